package dev.regente.sales.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.regente.sales.file.model.BadLine;
import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.table.ImportQuestion;
import dev.regente.sales.table.UnusableFileException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Encodings, quoted line breaks and missing dates. The import ids are those that release 0.14.0 gave these files. */
class TextFileTest {
    private static final String HEADINGS = "data;valor;produto\n";
    private static final String SALE = "2026-03-02;5,00;";

    private static byte[] encode(String text, String encoding) {
        return text.getBytes(Charset.forName(encoding));
    }

    private static List<ImportQuestion.Choice> askedChoices(byte[] file) {
        return catchThrowableOfType(UnusableFileException.class, () -> Upload.check(file, List.of()))
                .questions()
                .get(0)
                .choices();
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, ''", "UTF-16, ''", "x-UTF-16LE-BOM, ''", "UTF-8, IBM850", "UTF-8, Shift_JIS", "UTF-16, IBM850"})
    void unicodeIsReadWithoutAQuestionAndWhateverALayoutSays(String encoding, String saved) throws IOException {
        List<String> answers = saved.isEmpty() ? List.of() : List.of("encoding=" + saved);

        assertThat(Upload.check(encode(HEADINGS + SALE + "Fogão", encoding), answers)
                        .rows())
                .map(SaleRow::product)
                .containsExactly("Fogão");
    }

    @ParameterizedTest
    @CsvSource({"windows-1252, 0", "IBM850, 0", "x-MacRoman, 0", "windows-1252, 5000", "IBM850, 5000"})
    void otherTextIsAskedAboutWithOneOfItsWordsAndKeepsItsIds(String encoding, int plainLines) throws IOException {
        String text = HEADINGS + (SALE + "tea\n").repeat(plainLines) + SALE + "um Fogão novo\n";
        byte[] file = encode(text, encoding);

        List<ImportQuestion.Choice> right = askedChoices(file).stream()
                .filter(choice -> choice.text().equals("Fogão"))
                .toList();

        assertThat(right)
                .singleElement()
                .extracting(ImportQuestion.Choice::answers)
                .isEqualTo(List.of("encoding=" + encoding));
        assertThat(Upload.check(file, right.get(0).answers()).rows())
                .isEqualTo(Upload.check(text.getBytes(UTF_8), List.of()).rows());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void utf16WithoutAMarkIsAskedAbout(String encoding) throws IOException {
        byte[] file = encode(HEADINGS + SALE + "tea\n", encoding);

        assertThat(Upload.result(file, askedChoices(file).get(0).answers())).isEqualTo("1 sales, 5.00");
    }

    @ParameterizedTest
    @CsvSource({
        "Pão, '', file-encodings",
        "Pão, windows-1252, file-encodings",
        "Pão, UTF-8, file-encoding-wrong",
        "tea, windows-1252, '2 sales, 10.00'"
    })
    void joinedFilesOfTwoEncodingsAreNeverGarbled(String product, String answer, String expected) throws IOException {
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        joined.writeBytes(encode(HEADINGS + SALE + "Fogão\n", "windows-1252"));
        joined.writeBytes(encode("\uFEFF" + HEADINGS + SALE + product + "\n", "UTF-8"));

        assertThat(Upload.result(joined.toByteArray(), answer.isEmpty() ? List.of() : List.of("encoding=" + answer)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SUCO “MAÇÃ” 1L", "MAÇÃ®"})
    void punctuationAfterAnAccentIsNotTakenForUtf8(String product) throws IOException {
        byte[] file = encode(HEADINGS + SALE + product + "\n", "windows-1252");

        assertThat(Upload.check(file, askedChoices(file).get(0).answers()).rows())
                .map(SaleRow::product)
                .containsExactly(product);
    }

    @Test
    void markOfAJoinedFileIsNotShownAsAWord() {
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        joined.writeBytes(encode("\uFEFF" + HEADINGS + SALE + "tea\n", "UTF-8"));
        joined.writeBytes(encode(HEADINGS + SALE + "Fogão\n", "windows-1252"));

        assertThat(askedChoices(joined.toByteArray()).get(0).text()).isEqualTo("Fogão");
    }

    @Test
    void fileThatWasImportedGarbledIsRecognizedInItsEncoding() throws IOException {
        byte[] file = encode(HEADINGS + SALE + "Fogão\n", "IBM850");
        ImportedSales servers = new ImportedSales();
        servers.importFile(Upload.check(file, List.of("encoding=windows-1252")));

        assertThat(servers.importFile(Upload.check(file, List.of("encoding=IBM850")))
                        .sameCount())
                .isEqualTo(1);
    }

    /** A slash stands for a line break. Each file has a sale of 10.50 with a text of several lines, and one of 20.00. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Date,Note,Amount/2026-03-02,"Deliver to:/Main Street, 12, flat 3",10.50/2026-03-02,b,20.00/       | 70599697-101d-3bd8-8e26-a373ec34bedc
            Date,Note,Amount/2026-03-02,"Deliver to:/Main Street, flat 3",10.50/2026-03-02,b,20.00/           | 30a96d22-1397-3b7d-8596-1b5ffc917c13
            Date,Note,Amount/2026-03-02,"Deliver to:/Rua A, 12, 300//Centro",10.50/2026-03-02,b,20.00/        | fed56f19-7a20-3337-b7b8-9b92a3425482
            Date,Amount,Note/2026-03-02,10.50,"Deliver to:/Main Street, 12, flat 3"/2026-03-02,20.00,b/       | a3c7d0c3-e9af-3c93-8f04-23c7bca8b21d
            Product,Note,Amount/a,"Deliver to:/Main Street, 12, flat 3",10.50/b,b,20.00/                      | d1b22342-0b61-3ba9-ae3f-4e5816756d88
            Date,Note,Amount/2026-03-02,"Main Street, 12/flat 3",10.50/2026-03-02,b,20.00/                    | b55f4f70-9b8c-3743-83a2-fb9dbe516ff6
            """)
    void quotedLineBreakIsReadAndTheFileKeepsItsIds(String text, String importId) throws IOException {
        Upload upload = Upload.check(text.replace("/", "\r\n").getBytes(UTF_8), List.of());

        assertThat(upload.result()).isEqualTo("2 sales, 30.50");
        assertThat(upload.file().importId()).hasToString(importId);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Date,Note,Amount/2026-03-02,\"tea,10.00/2026-03-02,b,20.00/2026-03-02,TV 32\",30.00/",
                "Date,Note,Amount/2026-03-02,\"tea,10/2026-03-02,b,20/2026-03-02,TV 32\",30/",
                "Date,Amount,Note/2026-03-02,10,\"tea/2026-03-02,20,b/2026-03-02,30,TV 32\"/",
                "Store,Amount,Note/sul,10,\"tea/sul,R$ 20,b/sul,30,TV 32\"/",
                "Product,Amount/\"tea,10.00/b,20.00/TV 32\",30.00/",
                "Product,Date,Amount/\"tea,2026-03-02,10.00/TV 32\",2026-03-02,30.00/b,2026-03-02,20.00/"
            })
    void strayQuoteSwallowsNoSale(String text) throws IOException {
        FileSummary summary =
                Upload.check(text.replace('/', '\n').getBytes(UTF_8), List.of()).summary();

        assertThat(summary.badLines()).map(BadLine::line).containsExactly(2);
        assertThat(summary.overallTotals().total()).isEqualByComparingTo("50");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Metric,Amount\nGross,100.00\nTips,5.00\n", "Date,Amount\n,100.00\n,5.00\n"})
    void fileWithoutDatesIsAskedAbout(String text) throws IOException {
        Upload asked = Upload.check(text.getBytes(UTF_8), Upload.HINTS);

        assertThat(asked.result()).isEqualTo("asks date");
        assertThat(Upload.result(text.getBytes(UTF_8), asked.offeredAnswers())).isEqualTo("2 sales, 105.00");
    }
}
