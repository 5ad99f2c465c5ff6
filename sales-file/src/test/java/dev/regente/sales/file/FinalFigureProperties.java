package dev.regente.sales.file;

import static dev.regente.sales.file.TillTable.Column.DISCOUNT;
import static dev.regente.sales.file.TillTable.Column.FREIGHT;
import static dev.regente.sales.file.TillTable.Column.ORDER;
import static dev.regente.sales.file.TillTable.Column.ORDER_TOTAL;
import static dev.regente.sales.file.TillTable.Column.PRICE;
import static dev.regente.sales.file.TillTable.Column.QUANTITY;
import static dev.regente.sales.file.TillTable.Column.SUBTOTAL;
import static dev.regente.sales.file.TillTable.Column.TAX;
import static dev.regente.sales.file.TillTable.Column.TOTAL;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.table.ImportQuestion;
import dev.regente.sales.table.UnusableFileException;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;

/** Any {@link TillTable} gives its true sum, or a question that offers it, unless no reader could know that sum. */
@Tag("slow")
class FinalFigureProperties {
    private static final int MIN_PERCENT_WITHOUT_QUESTION = 15;
    private static final int MAX_PERCENT_OFFERED_LATER = 12;
    private static final int MIN_PERCENT_OF_EACH_HEADING = 5;

    /** What a table says about its true sum. Each shape but the first also fits a table with another true sum. */
    enum Shape {
        READABLE,
        /** No column is the final figure. The table looks like one whose prices include discount, tax and freight. */
        NO_FINAL_FIGURE,
        /** Unit prices without a heading for the quantity look like totals beside some number, such as that of a till. */
        PRICES_WITHOUT_QUANTITY,
        /** The only figure is a unit price that is called "Amount". It looks like the total of its line. */
        PRICES_CALLED_AMOUNT,
        /** Totals of orders without an order number look like sales of equal amounts. */
        ORDERS_WITHOUT_NUMBER,
        /** An order's "Total" after the quantity repeats only once, so it looks like two items with equal totals. */
        SINGLE_REPEAT_AFTER_QUANTITY,
        /** Discounts that are not shown take more than half, so the final figure looks like a tax or a fee. */
        LARGE_HIDDEN_DISCOUNT,
        /** So it does if the discounts are shown, but a hidden tax or freight keeps the columns from adding up. */
        LARGE_DISCOUNT_AND_HIDDEN_SURCHARGE,
        /** A net amount beside a fee for delivery and a hidden discount looks like what a card's fee has left. */
        NET_AMOUNT_BESIDE_A_FEE
    }

    enum Outcome {
        TRUE_SUM,
        OFFERED_FIRST,
        OFFERED,
        WRONG
    }

    @Provide
    Arbitrary<TillTable> tables() {
        return Arbitraries.randomValue(random -> new TillTable(random.nextLong()));
    }

    @Property(tries = 600, seed = "91", shrinking = ShrinkingMode.OFF)
    void resultIsTheTrueSumOrAQuestionThatOffersIt(@ForAll("tables") TillTable table) throws IOException {
        Shape shape = shapeOf(table);
        Outcome outcome = read(table);

        Statistics.label("shape").collect(shape).coverage(shapes -> {
            shapes.check(Shape.READABLE).percentage(share -> share >= 60);
        });
        if (shape == Shape.READABLE) {
            assertThat(outcome).as("%s in%n%s", table.trueSum(), table.text()).isNotEqualTo(Outcome.WRONG);
            // A reader that always asks, or that offers the columns in any order, must fail too.
            Statistics.label("outcome").collect(outcome).coverage(outcomes -> {
                outcomes.check(Outcome.TRUE_SUM).percentage(share -> share >= MIN_PERCENT_WITHOUT_QUESTION);
                outcomes.check(Outcome.OFFERED).percentage(share -> share <= MAX_PERCENT_OFFERED_LATER);
            });
            Stream.of(TillTable.Column.values())
                    .forEach(column -> Statistics.label(column.name())
                            .collect(
                                    table.showsUnderKnownHeading(column)
                                            ? "known"
                                            : table.shows(column) ? "unknown" : "absent")
                            .coverage(headings -> List.of("known", "unknown", "absent")
                                    .forEach(heading -> headings.check(heading)
                                            .percentage(share -> share >= MIN_PERCENT_OF_EACH_HEADING))));
        } else if (outcome == Outcome.WRONG
                && (shape == Shape.LARGE_DISCOUNT_AND_HIDDEN_SURCHARGE || shape == Shape.NET_AMOUNT_BESIDE_A_FEE)) {
            assertThat(Upload.check(table.text().getBytes(UTF_8), List.of())
                            .summary()
                            .notes())
                    .as("a note with %s in%n%s", table.trueSum(), table.text())
                    .anyMatch(note -> note.arguments().contains(table.trueSum()));
        }
    }

    @Example
    void netAmountIsOfferedOnlyIfTheFeeWasAdded() throws IOException {
        String table = """
                Date;Taxa de entrega;QuantitySold;Valor;Campo S;Unit price;Net amount
                2026-03-14;%s;5;93,00;1,86;18,60;%s
                2026-03-14;0,00;6;149,82;43,44;24,97;106,38
                2026-03-14;0,00;3;194,22;46,61;64,74;147,61
                """;

        assertThat(listQuestions(table.formatted("25,77", "116,91")))
                .flatMap(ImportQuestion::choices)
                .anyMatch(choice -> choice.sum().toString().equals("370.90"));
        assertThat(listQuestions(table.formatted("25,77", "65,37"))).isEmpty();
        assertThat(listQuestions(table.formatted("-25,77", "65,37"))).isEmpty();
    }

    private static List<ImportQuestion> listQuestions(String table) throws IOException {
        return Upload.check(table.getBytes(UTF_8), List.of()).file().questions();
    }

    static Shape shapeOf(TillTable table) {
        if (table.heading(ORDER_TOTAL).equals("Total")
                && table.showsSideBySide(QUANTITY, ORDER_TOTAL)
                && table.countFurtherItems() == 1
                && Stream.of(TOTAL, SUBTOTAL, PRICE).noneMatch(table::shows)) {
            return Shape.SINGLE_REPEAT_AFTER_QUANTITY;
        }
        if (Stream.of(TOTAL, SUBTOTAL, PRICE, ORDER_TOTAL).anyMatch(table::addsUp)
                || (table.shows(ORDER_TOTAL) && table.shows(ORDER))) {
            boolean isSmall = 2 * table.trueSum().unscaledValue().longValue() < table.sum(SUBTOTAL);
            if (isSmall && !table.shows(DISCOUNT)) {
                return Shape.LARGE_HIDDEN_DISCOUNT;
            } else if (isSmall && (table.hides(TAX) || table.hides(FREIGHT))) {
                return Shape.LARGE_DISCOUNT_AND_HIDDEN_SURCHARGE;
            }
            boolean looksLikeFee = table.hides(DISCOUNT)
                    && table.heading(FREIGHT).startsWith("Taxa")
                    && table.heading(TOTAL).startsWith("Net");
            return looksLikeFee ? Shape.NET_AMOUNT_BESIDE_A_FEE : Shape.READABLE;
        }
        boolean isPriceTimesQuantity = table.shows(PRICE)
                && table.sum(SUBTOTAL) == table.trueSum().unscaledValue().longValue();
        if (isPriceTimesQuantity && table.showsUnderKnownHeading(QUANTITY)) {
            return table.heading(PRICE).matches("Amount|Valor") ? Shape.PRICES_CALLED_AMOUNT : Shape.READABLE;
        }
        return table.shows(ORDER_TOTAL)
                ? Shape.ORDERS_WITHOUT_NUMBER
                : isPriceTimesQuantity ? Shape.PRICES_WITHOUT_QUANTITY : Shape.NO_FINAL_FIGURE;
    }

    /** Reads a table, and checks that the answer which shows the true sum also gives it. */
    static Outcome read(TillTable table) throws IOException {
        byte[] file = table.text().getBytes(UTF_8);
        List<ImportQuestion> questions;
        try {
            Upload upload = Upload.check(file, List.of());
            questions = upload.file().questions();
            if (questions.isEmpty()) {
                return givesTrueSum(upload, table) ? Outcome.TRUE_SUM : Outcome.WRONG;
            }
        } catch (UnusableFileException e) {
            questions = e.questions();
        }
        List<ImportQuestion.Choice> choices =
                questions.stream().flatMap(one -> one.choices().stream()).toList();
        for (int i = 0; i < choices.size(); i++) {
            if (choices.get(i).sum().compareTo(table.trueSum()) == 0
                    && givesTrueSum(Upload.check(file, choices.get(i).answers()), table)) {
                return i == 0 ? Outcome.OFFERED_FIRST : Outcome.OFFERED;
            }
        }
        return Outcome.WRONG;
    }

    private static boolean givesTrueSum(Upload upload, TillTable table) {
        return upload.summary().badLineCount() == 0
                && upload.summary().overallTotals().total().compareTo(table.trueSum()) == 0;
    }
}
