package dev.regente.sales.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.sales.file.model.BadLine;
import dev.regente.sales.file.model.CatalogEntry;
import dev.regente.sales.file.model.ImportOptions;
import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.file.model.SaleVisitor;
import dev.regente.sales.file.model.StoreAndSellerCatalog;
import dev.regente.sales.table.UnusableFileException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files in the formats of shops, tills, web shops and spreadsheets. */
class SalesFileFormatsTest {
    private static final StoreAndSellerCatalog KNOWN = StoreAndSellerCatalog.of(
            List.of(
                    new CatalogEntry("centro", "Loja do Centro"),
                    new CatalogEntry("sul", "Praça Sul"),
                    new CatalogEntry("007", "Bond")),
            List.of(new CatalogEntry("01234567890", "Zé"), new CatalogEntry("34567890123", "Rita Lima")));

    @TempDir
    private Path directory;

    /** The result of reading a file. A sale is written as date, store, seller and amount. */
    private static final class ReadSales implements SaleVisitor<RuntimeException> {
        private final List<String> sales = new ArrayList<>();
        private final List<String> notes = new ArrayList<>();
        private final List<BadLine> bad = new ArrayList<>();
        private final List<String> texts = new ArrayList<>();

        @Override
        public void onSale(SaleRow row) {
            sales.add(row.date() + " " + row.store() + " " + row.seller() + " " + row.amount());
            texts.add(row.product() + "|" + row.note());
        }

        @Override
        public void onInvalidLine(BadLine line) {
            bad.add(line);
        }

        @Override
        public void onNote(String word, Object... arguments) {
            notes.add(word);
        }
    }

    private ReadSales read(String text, Charset charset) throws Exception {
        return read(Files.write(
                directory.resolve("sales.csv"), text.replace('/', '\n').getBytes(charset)));
    }

    private static ReadSales read(Path file) throws Exception {
        return SalesFile.open(file, ImportOptions.NONE, KNOWN).checkAndDetectFormat(ReadSales::new);
    }

    /** A slash stands for a line break. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a title and empty rows above | Vendas de novembro;;;/;;;/Loja;Data;Valor;Vendedor/centro;2.11.2026;5,00;34567890123",
                "empty columns                | loja;data;valor;vendedor;;/centro;2.11.2026;5,00;34567890123;;",
                "names with units             | LOJA:;Data da Venda;Valor (R$);CPF do vendedor/centro;2.11.2026;5,00;34567890123",
                "names for ids                | loja;data;valor;vendedor/LOJA DO  CENTRO;2.11.2026;5,00;rita lima",
                "a total and a remark below   | loja;data;valor;vendedor/centro;2.11.2026;5,00;34567890123/Total;;5,00;/;;;/Gerado em 3.11.2026 10:00",
                "a sum alone below            | data;loja;valor;vendedor/2.11.2026;centro;5,00;34567890123/;;5,00;",
                "the names once more          | loja;data;valor;vendedor/centro;2.11.2026;5,00;34567890123/loja;data;valor;vendedor",
                "separators named             | sep=;/loja;data;valor;vendedor/centro;2.11.2026;5,00;345.678.901-23",
                "a number made of a CPF       | store,date,amount,seller/centro,2026-11-02,5.0,34567890123.0",
                "a number with an exponent  | loja;data;valor;vendedor/centro;2.11.2026;5,00;3,4567890123E+10",
                "an order of two lines       | Pedido;Loja;Data;Total do pedido;Vendedor;Item/7;centro;2.11.2026;5,00;34567890123;A/7;centro;2.11.2026;5,00;34567890123;B",
                "in German                    | Filiale;Datum;Betrag;Verkäufer/centro;Mo., 2. Nov. 2026;5,00;34567890123",
                "an empty column for voids    | loja;data;valor;vendedor;voided/centro;2.11.2026;5,00;34567890123;não"
            })
    void saleIsFoundInEveryFormat(String form, String text) throws Exception {
        ReadSales read = read(text, StandardCharsets.UTF_8);

        assertThat(read.bad).as(form).isEmpty();
        assertThat(read.sales).as(form).containsExactly("2026-11-02 centro 34567890123 5.00");
    }

    /** Only the sum shows the decimal separator, and only with that separator is it the sum. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "loja;data;valor;vendedor/sul;2.11.2026;1.234;Zé/sul;2.11.2026;2.468;Zé/;;3.702,00;",
                "loja;data;valor;vendedor/sul;2026-11-02;1,234;Zé/sul;2026-11-02;2,468;Zé/;;3,702.00;"
            })
    void decimalSeparatorIsDetectedFromTheSumAlone(String text) throws Exception {
        ReadSales read = read(text, StandardCharsets.UTF_8);

        assertThat(read.bad).isEmpty();
        assertThat(read.sales)
                .containsExactly("2026-11-02 sul 01234567890 1234.00", "2026-11-02 sul 01234567890 2468.00");
        assertThat(read.notes).contains("total");
    }

    @Test
    void idsDamagedBySpreadsheetAreRestoredAndTextsAreKept() throws Exception {
        ReadSales read = read(
                "loja;data;valor;vendedor;nota;observação/7;2.11.2026;5,00;1234567890;000123;\"a /b\"/7;3.11.2026;5,00;1234567890;7,89123E+12;",
                StandardCharsets.UTF_8);

        assertThat(read.sales).containsExactly("2026-11-02 007 01234567890 5.00", "2026-11-03 007 01234567890 5.00");
        assertThat(read.texts).containsExactly("null|000123 / a b", "null|7,89123E+12");
    }

    @Test
    void returnHasNegativeAmount() throws Exception {
        ReadSales read = read(
                "loja;data;valor;vendedor;tipo/sul;2.11.2026;5,00;Zé;Venda/sul;2.11.2026;5,00;Zé;Devolução/sul;2.11.2026;-5,00;Zé;Devolução/sul;2.11.2026;R$ (5,00);Zé;",
                StandardCharsets.UTF_8);

        assertThat(read.sales)
                .extracting(sale -> sale.substring(sale.lastIndexOf(' ') + 1))
                .containsExactly("5.00", "-5.00", "-5.00", "-5.00");
    }

    @Test
    void unclosedQuoteAffectsOnlyItsLine() throws Exception {
        ReadSales read = read(
                "loja;data;valor;vendedor;nota/centro;2.11.2026;5,00;Zé;\"TV 32/sul;2.11.2026;6,00;Zé;24\"/sul;2.11.2026;7,00;Zé;\"ok\"",
                StandardCharsets.UTF_8);

        assertThat(read.bad).extracting(BadLine::line).containsExactly(2);
        assertThat(read.sales).containsExactly("2026-11-02 sul 01234567890 6.00", "2026-11-02 sul 01234567890 7.00");
    }

    /** Commas separate the dates. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "01/02/2026,13/02/2026      | .  | 2026-02-01 2026-02-13",
                "01/02/2026,02/13/2026      | .  | 2026-01-02 2026-02-13",
                "01/02/2026                 | ,  | 2026-02-01",
                "01/02/2026,,,03/02/2026    | ,  | 2026-02-01 2026-02-01 2026-02-01 2026-02-03",
                "01/02/2026                 | .  | file-days-unclear",
                "13/02/2026,02/13/2026      | ,  | file-days-mixed [13/02/2026, 02/13/2026]",
                "01/02/2026,01/02/2026,     | ,  | no date, though other lines have one",
                "'',01/02/2026              | ,  | no date, though other lines have one",
                "01/02/2099                 | ,  | in the future"
            })
    void orderOfDayAndMonthFollowsFromWholeFile(String days, String decimals, String expected) throws Exception {
        StringBuilder text = new StringBuilder("store;date;amount;seller\n");
        for (String day : days.replace("''", "").split(",", -1)) {
            text.append("sul;").append(day).append(";5").append(decimals).append("00;Zé\n");
        }
        Path file = Files.writeString(directory.resolve("days.csv"), text);

        String result;
        try {
            ReadSales read = read(file);
            result = read.bad.isEmpty()
                    ? String.join(
                            " ",
                            read.sales.stream()
                                    .map(sale -> sale.substring(0, 10))
                                    .toList())
                    : read.bad.get(0).detail();
        } catch (UnusableFileException e) {
            result = e.getMessage();
        }
        assertThat(result).contains(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "loja;valor;vendedor/norte;5,00;Zé          | unknown-store",
                "loja;valor;vendedor/sul;5,00;Davi          | unknown-seller",
                "loja;valor;vendedor/sul;5,00;3,45679E+10   | damaged-seller",
                "loja;valor;vendedor/sul;1.234;Zé           | unclear-amount",
                "loja;valor;vendedor;voided/sul;5,00;Zé;SIM | line-voided",
                "loja;valor;vendedor;voided/sul;5,00;Zé;ok? | bad-voided-word",
                "loja;valor;vendedor;status/sul;5,00;Zé;Pago/sul;5,00;Zé;não cancelado/sul;5,00;Zé;not refunded/sul;5,00;Zé;Cancelado | line-voided",
                "loja;valor;vendedor;Cancelada;Devolvida/sul;5,00;Zé;não;0,00/sul;5,00;Zé;não;sim | line-voided",
                "loja;valor;vendedor;Status/sul;5,00;Zé;Partially refunded | partly-refunded",
                "loja;valor;vendedor;Cancelled at/sul;5,00;Zé;2026-11-02 10:00 | line-voided",
                "loja;valor;vendedor;original/sul;5,00;Zé;v-1 | no-return",
                "loja;valor;vendedor/sul;000000001073;Zé    | unclear-amount",
                "loja;valor;vendedor/sul;5,00 €;Zé          | other-currency",
                "loja;valor;vendedor/sul;5,00;Zé/sul;5      | line-cut"
            })
    void invalidLineIsReportedWithReason(String text, String reason) throws Exception {
        assertThat(read(text, StandardCharsets.UTF_8).bad)
                .extracting(BadLine::reason)
                .containsExactly(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sul;Zé;50,00;", "\"sul\";\"Zé\";50,00;", "\"sul\";\"Zé\";\"50,00\";"})
    void lastLineThatIsCutOffBeforeItsLastColumnIsReported(String line) throws Exception {
        for (int length = 1; length < line.length(); length++) {
            String text = "loja;vendedor;valor;nota/sul;Zé;5,00;/" + line.substring(0, length);

            assertThat(read(text, StandardCharsets.UTF_8).bad).as(text).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "<html><table><tr><td>loja                      | file-html",
                "loja;valor/sul;5,00                            | file-seller",
                "loja;total;valor total;vendedor/sul;5;5;Zé     | file-columns [total, valor total, column=amount=total]",
                "loja,valor,nota,vendedor/sul,10,50,Zé          | file-commas",
                "loja;qtd;preço;vendedor/sul;2;5,00;Zé          | file-price",
                "loja;qtd;valor;total;vendedor/sul;2;5;11;Zé    | file-price",
                "loja;valor;vendedor;Data do movimento/sul;5;Zé; | file-date [Data do movimento, column=date=Data do movimento",
                "filial;quanto/sul;5                            | file-amount [filial, quanto]"
            })
    void unusableFileIsRejectedWithReason(String text, String message) {
        assertThatThrownBy(() -> read(text, StandardCharsets.UTF_8))
                .isInstanceOfSatisfying(
                        UnusableFileException.class,
                        e -> assertThat(e.getMessage()).contains(message));
    }

    @Test
    void firstVisibleSheetOfWorkbookIsReadWithDatesAndNumbers() throws Exception {
        Path file = directory.resolve("sales.xlsx");
        try (OutputStream out = Files.newOutputStream(file);
                Workbook workbook = new Workbook(out, "test", "1.0")) {
            workbook.newWorksheet("Listas").setVisibilityState(org.dhatim.fastexcel.VisibilityState.HIDDEN);
            Worksheet sheet = workbook.newWorksheet("Vendas");
            workbook.newWorksheet("Resumo").value(0, 0, "x");
            sheet.value(0, 0, "Vendas de fevereiro");
            List<String> names = List.of("Data", "Loja", "Valor", "Vendedor");
            for (int column = 0; column < names.size(); column++) {
                sheet.value(2, column, names.get(column));
            }
            sheet.value(3, 0, LocalDate.of(2026, 2, 1));
            sheet.style(3, 0).format("dd/mm/yyyy").set();
            sheet.value(3, 1, 7);
            sheet.value(3, 2, 0.1 + 0.2);
            sheet.value(3, 3, 1234567890L);
            sheet.value(4, 0, 46055);
            sheet.value(4, 1, "sul");
            sheet.value(4, 2, 17.991);
            sheet.style(4, 2).format("\"R$\" #,##0.00").set();
            sheet.value(4, 3, "Zé");
        }

        ReadSales read = read(file);

        assertThat(read.bad).isEmpty();
        assertThat(read.sales).containsExactly("2026-02-01 007 01234567890 0.30", "2026-02-02 sul 01234567890 17.99");
        assertThat(read.notes).containsExactly("sheet");
    }

    /** The first version recorded sales with these ids. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "loja;valor;data;vendedor;produto;nota;obs/s1;\"R$ 1.234,5\";01062023;123.456.789-01;Pão;\"a; b\";x/s1;7,5o;01062023;;;;/s2;5;02062023;;;;/s2;5;1.6.2023;;;;/"
                        + "| 1a7794c0-edcf-32a8-b49c-cec907389c1d b73eb614-f1dc-3623-ba0d-0b7e9961ccbb",
                "loja;valor;obs/s1;5,00;x/ | 07e3b3d7-ee4e-3724-adf8-9abd42684a9f"
            })
    void idsOfLinesAreStable(String text, String ids) throws Exception {
        Path file = Files.writeString(directory.resolve("old.csv"), text.replace('/', '\n'));

        assertThat(WholeFile.read(file).rows()).extracting(SaleRow::id).contains(ids.split(" "));
    }
}
