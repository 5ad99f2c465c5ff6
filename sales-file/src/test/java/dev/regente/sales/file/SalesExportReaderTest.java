package dev.regente.sales.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.file.text.CsvEscaper;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SalesExportReaderTest {
    private static final String HEADER = "id,date,store,seller,amount,voided,note\n";
    private static final String SALE = "sale-0001,2025-09-01,martins-1,45678901234,5.00,no,";

    @TempDir
    Path directory;

    private SaleRow readFirst(String text) throws IOException {
        try (var reader = new SalesExportReader(Files.writeString(directory.resolve("sales.csv"), text))) {
            return reader.readNextSale().orElseThrow().sale();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "a, \"b\"", "=1+1", "'=1", "a;@b", "#1", " a "})
    void exportedTextIsReadBack(String note) throws IOException {
        StringWriter field = new StringWriter();
        CsvEscaper.createFormat(false, 4)
                .build(field)
                .writeRecord(CsvEscaper.escape(note, false))
                .close();

        assertThat(readFirst("\uFEFF" + HEADER + SALE + field).note()).isEqualTo(note);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"open\n" + SALE + "closed\"\n", "\"open", "\"a\"b\n", "a,b\n"})
    void strayQuoteOrCommaIsRefusedWithItsLine(String rest) {
        assertThatThrownBy(() -> readFirst(HEADER + SALE + rest)).hasMessage("line 2 is not in the export format");
    }

    @Test
    void emptyFileIsNoExport() {
        assertThatThrownBy(() -> readFirst("")).hasMessage("line 1 is not in the export format");
    }

    @Test
    void textWithACommaIsQuotedBetweenSemicolonsButAnAmountIsNot() throws IOException {
        StringWriter line = new StringWriter();
        CsvEscaper.createFormat(true, 0)
                .build(line)
                .writeRecord("-5,00", CsvEscaper.escape("a,=b", true), "")
                .close();

        assertThat(line).hasToString("-5,00;\"a,'=b\";\r\n");
    }
}
