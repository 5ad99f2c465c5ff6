package dev.regente.sales.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.table.AmountParser;
import dev.regente.sales.table.ImportAnswers;
import dev.regente.sales.table.ParsedDate;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.statistics.Statistics;

/**
 * Property tests: sales written in any common format are read back unchanged, and a file either raises a question or
 * has the right total.
 */
class SalesFileProperties {
    private static final String SEED = "7";
    private static final int MIN_PERCENT_WITH_FIVE_SALES = 35;

    private static final LocalDate FIRST = LocalDate.of(2024, 1, 1);

    record Sale(LocalDate day, BigDecimal amount, String product, String payment) {}

    @Provide
    Arbitrary<List<Sale>> sales() {
        return Combinators.combine(
                        Arbitraries.integers().between(0, 700).map(FIRST::plusDays),
                        Arbitraries.longs().between(100, 999_999).map(cents -> BigDecimal.valueOf(cents, 2)),
                        Arbitraries.of("Pão", "Kit; 3 peças", "TV 32\"", "a, b", "=1+1"),
                        Arbitraries.of("Pix", "Dinheiro", "Crédito", "Fiado"))
                .as(Sale::new)
                .list()
                .ofMinSize(1)
                .ofMaxSize(20);
    }

    @Provide
    Arbitrary<Locale> locales() {
        return Arbitraries.of(Locale.US, Locale.forLanguageTag("pt-BR"), Locale.FRANCE, Locale.forLanguageTag("de-CH"));
    }

    @Provide
    Arbitrary<String> amountForms() {
        return Arbitraries.of("0.00", "#,##0.00", "R$ #,##0.00", "#,##0.00 R$", "#,##0.00;(#,##0.00)", "0.00;0.00-");
    }

    @Provide
    Arbitrary<String> dateForms() {
        return Arbitraries.of(
                "uuuu-MM-dd",
                "dd/MM/uuuu",
                "d.M.uuuu '10:15'",
                "d MMM uuuu",
                "EEE, MMM d, uuuu '1:05 PM PST'",
                "d 'de' MMMM 'de' uuuu");
    }

    @Provide
    Arbitrary<String> unknownWords() {
        return Arbitraries.strings().withChars("bgjkqwxz").ofMinLength(3).ofMaxLength(8);
    }

    @Property(tries = 200, seed = SEED)
    void amountIsReadBack(
            @ForAll @LongRange(min = -9_999_999_999L, max = 9_999_999_999L) long cents,
            @ForAll("amountForms") String form,
            @ForAll("locales") Locale locale) {
        BigDecimal amount = BigDecimal.valueOf(cents, 2);
        String written = new DecimalFormat(form, DecimalFormatSymbols.getInstance(locale)).format(amount);

        assertThat(AmountParser.parse(written, AmountParser.Decimals.UNKNOWN))
                .as(written)
                .contains(amount);
    }

    @Property(tries = 200, seed = SEED)
    void dateIsReadBack(
            @ForAll @IntRange(max = 3_000) int days, @ForAll("dateForms") String form, @ForAll boolean portuguese) {
        LocalDate day = FIRST.plusDays(days);
        String written = DateTimeFormatter.ofPattern(form, portuguese ? Locale.forLanguageTag("pt-BR") : Locale.US)
                .format(day);

        assertThat(ParsedDate.parseCell(written, false, ZoneOffset.UTC)
                        .flatMap(read -> read.resolve(ParsedDate.Order.DAY_FIRST)))
                .as(written)
                .contains(day);
    }

    @Property(tries = 40, seed = SEED)
    void ordinaryFileIsReadWithoutQuestionAndWithSameIdsInEachDialect(@ForAll("sales") List<Sale> sales)
            throws Exception {

        Statistics.label("five sales or more")
                .collect(sales.size() >= 5)
                .coverage(tries -> tries.check(true).percentage(share -> share >= MIN_PERCENT_WITH_FIVE_SALES));
        List<String> ids = null;
        for (String separator : List.of(",", ";", "\t")) {
            Upload upload = Upload.check(file(separator, lines(sales)), List.of());

            assertThat(upload.result()).isEqualTo(expected(sales));
            List<String> own = upload.rows().stream().map(SaleRow::id).toList();
            assertThat(own).doesNotHaveDuplicates().isEqualTo(ids == null ? own : ids);
            ids = own;
        }
    }

    @Property(tries = 40, seed = SEED)
    void unknownKindIsAskedAboutAndItsAnswerKeepsTheIds(
            @ForAll("sales") List<Sale> sales,
            @ForAll("unknownWords") String word,
            @ForAll boolean named,
            @ForAll @IntRange(max = 20) int place)
            throws Exception {
        List<List<String>> lines = lines(sales);
        lines.forEach(line -> line.add(line.get(0).equals("Loja") ? (named ? "Type" : "Grupo") : "Venda"));
        lines.add(1 + place % (sales.size() + 1), List.of("sul", "2025-01-13", "0.07", "", "Pix", word));
        byte[] file = file(";", lines);
        String skip = "skip=" + lines.get(0).get(5) + "=" + word;

        Upload asked = Upload.check(file, List.of());
        Upload answered = Upload.check(file, List.of(skip));

        assertThat(asked.result()).startsWith("asks values");
        assertThat(asked.offeredAnswers()).contains(skip);
        assertThat(answered.result()).isEqualTo(expected(sales));
        assertThat(ids(Upload.check(file, List.of(ImportAnswers.GUESS)))).containsAllEntriesOf(ids(answered));
    }

    @Property(tries = 40, seed = SEED)
    void amountBeforeFeesIsFoundUnderAnyHeading(
            @ForAll("sales") List<Sale> sales,
            @ForAll("unknownWords") String heading,
            @ForAll @IntRange(min = 1, max = 25) int percent)
            throws Exception {
        List<List<String>> lines = lines(sales);
        lines.get(0).add(heading);
        for (List<String> line : lines.subList(1, lines.size())) {
            long cents = AmountParser.toCents(new BigDecimal(line.get(2)));
            line.add(line.set(
                    2, AmountParser.fromCents(cents - cents * percent / 100).toPlainString()));
        }
        byte[] file = file(";", lines);

        Upload answered = Upload.check(file, List.of("column=amount=" + heading));

        assertThat(Upload.result(file, List.of())).isEqualTo("asks amount Valor");
        assertThat(answered.result()).isEqualTo(expected(sales));
        assertThat(ids(answered)).isEqualTo(ids(Upload.check(file, List.of(ImportAnswers.GUESS))));
    }

    private static Map<Integer, String> ids(Upload upload) throws Exception {
        return upload.rows().stream().collect(Collectors.toMap(SaleRow::line, SaleRow::id));
    }

    private static String expected(List<Sale> sales) {
        return sales.size() + " sales, " + sales.stream().map(Sale::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static List<List<String>> lines(List<Sale> sales) {
        List<List<String>> lines = new ArrayList<>();
        lines.add(new ArrayList<>(List.of("Loja", "Data", "Valor", "Produto", "Tipo")));
        for (Sale sale : sales) {
            lines.add(new ArrayList<>(List.of(
                    "sul", sale.day().toString(), sale.amount().toPlainString(), sale.product(), sale.payment())));
        }
        return lines;
    }

    private static byte[] file(String separator, List<List<String>> lines) {
        return lines.stream()
                .map(line -> line.stream()
                        .map(cell -> cell.contains(separator) || cell.contains("\"")
                                ? '"' + cell.replace("\"", "\"\"") + '"'
                                : cell)
                        .collect(Collectors.joining(separator, "", "\r\n")))
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
    }
}
