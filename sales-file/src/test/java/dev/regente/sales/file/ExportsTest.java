package dev.regente.sales.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.sales.file.model.CatalogEntry;
import dev.regente.sales.file.model.ImportOptions;
import dev.regente.sales.file.model.StoreAndSellerCatalog;
import dev.regente.sales.table.FileContent;
import dev.regente.sales.table.FileReadLimits;
import dev.regente.sales.table.ImportAnswers;
import dev.regente.sales.table.ImportQuestion;
import dev.regente.sales.table.UnusableFileException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files in {@code exports.txt}: each gives the right sales, asks the right question, or is refused for the right reason. */
@Tag("slow")
class ExportsTest {
    private static final String KINDS =
            "Data;Tipo;Valor/2026-03-05;Venda;100,00/2026-03-05;Venda;20,00/2026-03-06;Bônus;5,00";

    static List<Export> exports() {
        return Export.all("exports.txt");
    }

    /** A slash stands for a line break. */
    private static byte[] file(String text) {
        return text.replace('/', '\n').getBytes(StandardCharsets.UTF_8);
    }

    private static List<String> sums(List<ImportQuestion.Choice> choices) {
        return choices.stream()
                .map(choice -> choice.text() + " " + choice.lines() + " " + choice.sum())
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("exports")
    void exportIsReadByWhatItMeans(Export export) throws Exception {
        String[] steps = export.expected().split(" then --|: ", -1);

        assertThat(Upload.result(export.bytes(), List.of())).as(export.text()).isEqualTo(steps[0]);
        if (steps.length > 1) {
            assertThat(Upload.result(export.bytes(), List.of(steps[1].split(" --", -1))))
                    .as(export.text())
                    .isEqualTo(steps[2]);
        }
    }

    @Test
    void columnInCentsThatUserChoosesIsReadAsCents() throws Exception {
        byte[] file = file("data;valor_centavos;item/2026-03-01;1990;Pão/2026-03-02;500;Café");
        Map<String, String> chosen = Map.of("valor_centavos", "valor");
        ImportOptions options = new ImportOptions(
                null, null, null, "centro", null, ZoneId.of("UTC"), ZoneId.of("UTC"), chosen, ImportAnswers.NONE);

        assertThat(Upload.check(file, options).result()).isEqualTo("2 sales, 24.90");
        assertThat(Upload.result(file, List.of("column=amount=valor_centavos"))).isEqualTo("2 sales, 24.90");
    }

    @Test
    void fileInDoubtGivesNoSalesButCountsSumsAndAnswers() throws Exception {
        Upload upload = Upload.check(file(KINDS), List.of());

        assertThatThrownBy(upload::rows).hasMessageContaining(SalesFile.NEEDS_ANSWERS);
        assertThat(sums(upload.file().questions().get(0).choices())).containsExactly("Venda 2 120.00", "Bônus 1 5.00");
        assertThat(upload.offeredAnswers()).containsExactly("sale=Tipo=Bônus", "return=Tipo=Bônus", "skip=Tipo=Bônus");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            skip=Tipo=Prêmio     | true
            sale=Tipo=Prêmio     | true
            once-per=Tipo        | true
            store-name=Feira=sul | true
            column=paid=Pago em  | true
            skip=Tipo=Bônus      | false
            sale=Tipo=Bônus      | false
            return=Tipo=Bônus    | false
            column=amount=Valor  | false
            """)
    void answerThatChangesNothingIsNamed(String answer, boolean isNamed) throws Exception {
        String text = "Data;Pago em;Tipo;Valor/2026-03-05;2026-03-05;Venda;100,00/2026-03-06;2026-03-06;Bônus;5,00";
        SalesFile sales = Upload.check(file(text), List.of(answer)).file();

        assertThat(sales.findAnswersWithoutEffect(ImportAnswers.NONE.withAdded(List.of(answer))))
                .hasSize(isNamed ? 1 : 0);
    }

    @Test
    void expectedTotalIsExplainedByUnitPrices() throws Exception {
        SalesFile sales =
                Upload.check(file("Qtd;Total/3;5,00/2;8,00"), List.of()).file();

        assertThatThrownBy(() -> sales.requireTotal(new BigDecimal("31")))
                .isInstanceOfSatisfying(
                        UnusableFileException.class,
                        e -> assertThat(sums(e.questions().get(0).choices())).containsExactly("Total × Qtd 2 31.00"));
    }

    @Test
    void onlyShopWithOneStoreNeedsNoColumnForIt() throws Exception {
        FileContent content =
                FileContent.of(file("Produto;Valor/Pão;4,00"), FileReadLimits.forUpload(Duration.ofMinutes(5)));
        StoreAndSellerCatalog one = StoreAndSellerCatalog.of(List.of(new CatalogEntry("sul", "Praça Sul")), List.of());

        FileSummary summary = SalesFile.open(content, ImportOptions.NONE, one)
                .checkAndDetectFormat(() -> new FileSummary(LocalDate.of(2026, 3, 31), false, lines -> {}));

        assertThat(summary.totalsByStore()).containsOnlyKeys("sul");
        assertThatThrownBy(() -> SalesFile.open(content, ImportOptions.NONE, Upload.STORES))
                .hasMessageContaining("file-store");
    }

    @Test
    void guessCountsWhatIsNotKnownAsSale() throws Exception {
        assertThat(Upload.result(file(KINDS), List.of(ImportAnswers.GUESS))).isEqualTo("3 sales, 125.00");
    }

    @Test
    void answeredColumnAsksAgainOnlyAtNewValue() throws Exception {
        List<String> saved = List.of("skip=Tipo=bonus", "sale=Tipo=Balcão");

        assertThat(Upload.result(file("Tipo;Valor/Balcão;9,00/Bônus;5,00/Estorno;2,00"), saved))
                .isEqualTo("2 sales, 7.00");
        assertThat(Upload.check(file("Tipo;Valor/Balcão;9,00/Prêmio;5,00"), saved)
                        .offeredAnswers())
                .containsExactly("sale=Tipo=Prêmio", "return=Tipo=Prêmio", "skip=Tipo=Prêmio");
    }

    @Test
    void unknownColumnOfFewValuesIsShownWithItsSums() throws Exception {
        Upload upload = Upload.check(file("Canal;Valor/Feira;9,00/Site;5,00/Feira;1,00"), List.of());

        assertThat(upload.result()).isEqualTo("3 sales, 15.00");
        assertThat(sums(upload.file().breakdowns().get(0).values())).containsExactly("Feira 2 10.00", "Site 1 5.00");
    }

    @Test
    void twoKnownColumnsOfAmountsAreShownWithTheirSums() {
        assertThatThrownBy(() -> Upload.check(file("Valor bruto;Valor líquido/10,00;9,00/20,00;18,00"), List.of()))
                .isInstanceOfSatisfying(
                        UnusableFileException.class,
                        e -> assertThat(sums(e.questions().get(0).choices()))
                                .containsExactly("Valor bruto 2 30.00", "Valor líquido 2 27.00"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Qtd;Preço/2;30,00/1;5,00             | Preço × Qtd 2 65.00, Preço 2 35.00
            Qty;Unit price/2;30,00               | Unit price × Qty 1 60.00, Unit price 1 30.00
            Sales number;Price (Gross)/101;14,00 | Price (Gross) 1 14.00
            Valor bruto;Valor líquido/;9,00      | Valor líquido 1 9.00
            """)
    void unknownAmountIsAskedWithTheSumOfEachReading(String text, String choices) {
        assertThatThrownBy(() -> Upload.check(file(text), List.of()))
                .isInstanceOfSatisfying(
                        UnusableFileException.class,
                        e -> assertThat(sums(e.questions().get(0).choices())).containsExactly(choices.split(", ")));
    }

    @Test
    void questionOffersTheLikeliestSumFirstAndTheRefusalSuggestsIt() {
        byte[] file = file("Pedido;Qtd;Preço;Total/7;2;5,00;23,00/7;1;8,00;23,00/8;3;2,00;11,00");

        assertThatThrownBy(() -> Upload.check(file, List.of()))
                .hasMessageContaining("once-per=Pedido=Total")
                .isInstanceOfSatisfying(
                        UnusableFileException.class,
                        e -> assertThat(sums(e.questions().get(0).choices()))
                                .containsExactly(
                                        "Total (Pedido) 2 34.00",
                                        "Preço × Qtd 3 24.00",
                                        "Total 3 57.00",
                                        "Preço 3 15.00"));
    }

    @Test
    void unitOfMeasureThatTheUserMappedToAStoreStaysAStore() throws Exception {
        Upload upload = Upload.check(file("Unidade;Valor/kg;5,00"), List.of("store-name=kg=sul"));

        assertThat(upload.summary().totalsByStore()).containsOnlyKeys("sul");
    }

    @Test
    void unknownStoreIsOfferedTheGivenOne() throws Exception {
        Upload upload = Upload.check(file("Store;Gross sales;Net sales/Bakery;6,00;6,00/sul;1,00;1,00"), List.of());

        assertThat(sums(upload.file().questions().get(0).choices())).containsExactly("Bakery 1 6.00");
        assertThat(upload.offeredAnswers()).containsExactly("store-name=Bakery=centro");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Produto;Quantidade;Valor/Lápis;10;2,00/Caderno;3;15,00   |                         | 17.00 [Valor, 65.00]
            Qty;Total/2;5.00/3;-1.00                                 |                         | 4.00 [Total, 7.00]
            Produto;Qtd;Valor/Lápis;1;2,00/Caderno;1;15,00           |                         | 17.00
            Produto;Qtd;Valor/Lápis;10;20,00/Lápis;3;6,00            |                         | 26.00
            Qtd;Unitário;Valor/10;2,00;20,00/3;15,00;45,00           |                         | 65.00
            Qtd;Valor pago/10;2,00/3;15,00                           |                         | 17.00
            Name;Total;Qty;Item price/#1;50.00;2;20.00/#1;;1;10.00   |                         | 50.00
            Quantidade;Valor/10;2,00/3;15,00                         | column=amount=Valor     | 17.00
            Quantidade;Valor/10;2,00/3;15,00                         | column=unit-price=Valor | 65.00
            """)
    void amountBesideAQuantityGetsANoteUnlessItsMeaningIsKnown(String text, String answer, String expected)
            throws Exception {
        Upload upload = Upload.check(file(text), answer == null ? List.of() : List.of(answer));

        assertThat(upload.file().questions()).isEmpty();
        assertThat(upload.summary().notes().stream()
                        .filter(note -> note.word().equals("unit-price"))
                        .map(note -> " " + note.arguments())
                        .reduce(upload.summary().overallTotals().total().toString(), String::concat))
                .isEqualTo(expected);
    }

    @Test
    void unusedColumnsOfMoneyAreNamedWithTheirSums() throws Exception {
        Upload upload = Upload.check(
                file("Subtotal;Shipping;Order Total;Adjusted Order Total/40,00;5;45,00;0,00/30,00;5;35,00;15,00"),
                List.of());

        assertThat(upload.result()).isEqualTo("2 sales, 80.00");
        assertThat(upload.summary().notes())
                .filteredOn(note -> note.word().equals("not-counted"))
                .map(note -> note.arguments().toString())
                .containsExactlyInAnyOrder("[Subtotal, 70.00]", "[Shipping, 10.00]", "[Adjusted Order Total, 15.00]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            70.00 | Subtotal [column=amount=Subtotal], Frete []
            45.00 | Canal: Feira [skip=Canal=Feira]
            10.00 | Canal: Feira [return=Canal=Feira], Frete [column=amount=Frete], Subtotal []
            79.99 | ''
            """)
    void otherTotalIsRefusedWithWhatExplainsIt(BigDecimal expected, String causes) throws Exception {
        SalesFile sales = Upload.check(
                        file("Canal;Subtotal;Frete;Total/Site;40,00;5,00;45,00/Feira;30,00;5,00;35,00"), List.of())
                .file();

        sales.requireTotal(new BigDecimal("80"));
        assertThatThrownBy(() -> sales.requireTotal(expected))
                .isInstanceOfSatisfying(
                        UnusableFileException.class,
                        e -> assertThat(e.questions().stream()
                                        .flatMap(question -> question.choices().stream())
                                        .map(choice -> choice.text() + " " + choice.answers())
                                        .collect(Collectors.joining(", ")))
                                .isEqualTo(causes));
    }

    @Test
    void rareKindAmongManyValuesIsFound() throws Exception {
        StringBuilder text = new StringBuilder("Tipo;Valor");
        for (int i = 0; i < 500; i++) {
            text.append("/Venda ").append(i).append(";1,00");
        }

        assertThat(Upload.result(file(text.toString()), List.of())).isEqualTo("500 sales, 500.00");
        assertThat(Upload.result(file(text + "/Bônus;5,00"), List.of())).isEqualTo("asks values Tipo");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Descrição", "Histórico"})
    void otherEntryAmongManyPaymentsOfBankStatementIsFound(String heading) throws Exception {
        StringBuilder text = new StringBuilder(heading + ";Valor");
        for (int i = 0; i < 500; i++) {
            text.append("/Pix recebido de cliente ").append(i).append(";1,00");
        }
        byte[] withSavings = file(text + "/Resgate CDB;900,00");

        assertThat(Upload.result(file(text.toString()), List.of())).isEqualTo("500 sales, 500.00");
        assertThat(Upload.result(withSavings, List.of())).isEqualTo("asks values " + heading);
        assertThat(Upload.result(withSavings, List.of("skip=" + heading + "=*")))
                .isEqualTo("500 sales, 500.00");
    }

    @ParameterizedTest
    @ValueSource(strings = {"skip=Typ=Bônus", "column=date=#4", "once-per=Pedido"})
    void answerAboutMissingColumnIsRefused(String answer) throws Exception {
        assertThat(Upload.result(file(KINDS), List.of(answer))).isEqualTo("file-no-column");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "skip=Tipo",
                "column=Valor",
                "column=price=Valor",
                "once-per",
                "encoding=",
                "encoding=none",
                "yes"
            })
    void textThatIsNoAnswerIsRefused(String text) {
        assertThatThrownBy(() -> ImportAnswers.NONE.withAdded(List.of(text)))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
