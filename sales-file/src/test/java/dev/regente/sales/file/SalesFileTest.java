package dev.regente.sales.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.sales.file.model.BadLine;
import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.table.UnusableFileException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SalesFileTest {
    @TempDir
    private Path directory;

    private WholeFile readFile(String text) throws IOException {
        Path file = directory.resolve("sales.csv");
        Files.writeString(file, text, StandardCharsets.UTF_8);
        return WholeFile.read(file);
    }

    private List<SaleRow> readValidRows(String text) throws IOException {
        WholeFile content = readFile(text);
        assertThat(content.bad()).isEmpty();
        return content.rows();
    }

    private static List<String> ids(List<SaleRow> rows) {
        return rows.stream().map(SaleRow::id).toList();
    }

    @Test
    void columnsMayHaveAnyOrderAndFieldsMayHaveQuotes() throws Exception {
        List<SaleRow> rows = readValidRows(
                "\uFEFFDate,Amount,Store,Note,Other\n2023-01-31,\"199,90\",\"a \"\"b\"\"\",\"x, y\",1\n\n,5.00, s2 ,,\n01/02/2023,1,s3,,\n");

        assertThat(rows).extracting(SaleRow::line).containsExactly(2, 4, 5);
        assertThat(rows.get(0).store()).isEqualTo("a \"b\"");
        assertThat(rows.get(0).amount()).isEqualTo("199.90");
        assertThat(rows.get(0).date()).isEqualTo("2023-01-31");
        assertThat(rows.get(0).note()).isEqualTo("x, y");
        assertThat(rows.get(1).store()).isEqualTo("s2");
        assertThat(rows.get(1).date()).as("of the line above").isEqualTo("2023-01-31");
        assertThat(rows.get(1).note()).isNull();
        assertThat(rows.get(2).date()).isEqualTo("2023-02-01");
    }

    @Test
    void amountsMayHaveCommasIfSemicolonsSeparateFields() throws Exception {
        assertThat(readValidRows("store;amount\r\ns1;199,90\r\n").get(0).amount())
                .isEqualTo("199.90");
    }

    @Test
    void idsAreUniquePerLineAndStablePerFile() throws Exception {
        List<String> first = ids(readValidRows("store,amount\ns1,5.00\ns1,5.00\ns2,7.00\n"));
        List<String> again = ids(readValidRows("store,amount\ns1,5.00\ns1,5.00\ns2,7.00\n"));
        List<String> tomorrow = ids(readValidRows("store,amount\ns1,5.00\n"));

        assertThat(first).doesNotHaveDuplicates().isEqualTo(again).doesNotContainAnyElementsOf(tomorrow);
    }

    /** If a file is opened and saved in a spreadsheet program, its sales must not be recorded a second time. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "\uFEFFstore,amount,date\r\ns1,1234.50,2023-06-01\r\ns2,5.00,\r\n",
                "store;amount;date\ns1;1234,5;01/06/2023\n\ns2;5;\n;;\n",
                "sep=;\nloja;valor;data\ns1;\" R$ 1.234,50 \";01/06/2023\ns2;5,00;\n",
                "Date\tStore\tAmount\n2023-06-01\ts1\t1,234.50\n\ts2\t5\n",
            })
    void fileSavedAgainBySpreadsheetKeepsItsIds(String text) throws Exception {
        List<SaleRow> original = readValidRows("store,amount,date\ns1,1234.50,2023-06-01\ns2,5.00,\n");
        List<SaleRow> saved = readValidRows(text);

        assertThat(ids(saved)).isEqualTo(ids(original));
        assertThat(saved).extracting(SaleRow::amount).containsExactly("1234.50", "5.00");
        assertThat(saved.get(0).date()).isEqualTo("2023-06-01");
    }

    @Test
    void unicodeTextOfSpreadsheetIsRead() throws Exception {
        Path file = directory.resolve("unicode.txt");
        Files.write(file, "\uFEFFloja\tvalor\tnota\r\ns1\t5,00\tp\u00e3o\r\n".getBytes(StandardCharsets.UTF_16LE));

        SaleRow row = WholeFile.read(file).rows().get(0);

        assertThat(row.note()).isEqualTo("p\u00e3o");
        assertThat(row.store()).isEqualTo("s1");
    }

    @Test
    void givenIdIsKept() throws Exception {
        assertThat(ids(readValidRows("id,store,amount\n11111111-2222-3333-4444-555555555555,s1,5.00\n")))
                .containsExactly("11111111-2222-3333-4444-555555555555");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''                        | file-empty",
                "boutique,amount           | file-store",
                "store,sum of all          | file-amount",
                "boutique,how much         | file-header",
                "\"store,amount\"/\"x,1\"    | file-quoted-lines",
                "\"data;valor\"/\"1;2,00\"   | file-quoted-lines",
                "\"foo,bar\";;/\"x,1\";;     | file-quoted-lines",
                "Report/\"a,\"\"b\"\"\"/\"x,1\" | file-quoted-lines",
                "\"Sales, May\"/boutique,how much | file-header",
                "store,amount,store/x,1,y  | file-columns",
                "\"store,amount/x,1        | file-quote [1]"
            })
    void unusableFileIsRejectedWithReason(String text, String message) {
        assertThatThrownBy(() -> readFile(text.replace('/', '\n')))
                .isInstanceOfSatisfying(
                        UnusableFileException.class,
                        e -> assertThat(e.getMessage()).contains(message));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "s1                 | line-fields | 1 fields, not 2",
                "s1,199,90          | line-fields | 3 fields, not 2 (an amount with a comma needs quotes",
                "\"s1,5.00          | line-quotes | a quote is not closed",
                "\"s1\"x,5.00       | line-quotes | text after a closing quote",
                "s1,0,00            | line-fields | 3 fields",
                "s1,0               | bad-amount  | '0' is not a valid amount",
                "s1,1e3             | bad-amount  | '1e3' is not an amount",
                ",5.00              | bad-store   | the store is missing"
            })
    void invalidLineIsReportedAndOthersAreRead(String line, String reason, String detail) throws Exception {
        WholeFile content = readFile("store,amount\ns1,1.00\n" + line + "\ns1,2.00\n");

        assertThat(content.rows()).extracting(SaleRow::line).containsExactly(2, 4);
        assertThat(content.bad()).hasSize(1);
        BadLine bad = content.bad().get(0);
        assertThat(bad.line()).isEqualTo(3);
        assertThat(bad.reason()).isEqualTo(reason);
        assertThat(bad.detail()).contains(detail);
        assertThat(bad.text()).isEqualTo(line);
    }

    @Test
    void invalidIdsAndDatesAndVoidedSalesAreReported() throws Exception {
        WholeFile content =
                readFile("id,store,amount,date,voided\nx y,s1,5.00,,\n,s1,5.00,31/02/2023,no\na,s1,5.00,,yes\n");

        assertThat(content.rows()).isEmpty();
        assertThat(content.bad()).extracting(BadLine::reason).containsExactly("bad-id", "bad-date", "line-voided");
    }

    @Test
    void idHasUpTo64AsciiCharacters() throws Exception {
        String longest = "aZ0._-" + "x".repeat(58);
        WholeFile content =
                readFile("id,store,amount\n" + longest + ",s1,5.00\n" + longest + "x,s1,5.00\npão,s1,5.00\n");

        assertThat(content.rows()).extracting(SaleRow::id).containsExactly(longest);
        assertThat(content.bad()).extracting(BadLine::reason).containsExactly("bad-id", "bad-id");
    }
}
