package dev.regente.sales.file;

import dev.regente.sales.table.Answers;
import dev.regente.sales.table.Columns;
import dev.regente.sales.table.Doubt;
import dev.regente.sales.table.Field;
import dev.regente.sales.table.Money;
import dev.regente.sales.table.Table;
import dev.regente.sales.table.TextNormalizer;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Collects the evidence that the sum of a file may be wrong, from all its lines. Its memory does not grow with their texts. */
final class Survey {
    /** Columns further to the right give no evidence. */
    private static final int MAX_COLUMNS = 300;

    private static final int MAX_STORES = 10;

    private static final String CURRENCIES = "(" + ValueSurvey.COMMON_CURRENCIES + "|dolares|dollars|euros|pesos)\\b";
    private static final Pattern IN_HEADING = Pattern.compile("\\b" + CURRENCIES);
    private static final Pattern IN_TITLE =
            Pattern.compile("\\b(?:in|em|en|currency|moeda|moneda)\\W{1,5}" + CURRENCIES);

    /**
     * A line and what became of it.
     *
     * @param written its amount in cents, as it is in the file; 0 if it has none
     * @param row its sale; null if it is not counted
     * @param counted the cents of that sale, which are negative for a return
     * @param place its store and day
     * @param order the first line of the order to which {@link OrderLines} may join other lines; else 0
     */
    record Entry(List<String> cells, long written, SalesFile.Row row, long counted, String place, int order) {}

    private final Columns columns;
    private final Answers answers;
    private final AmountSurvey amounts;
    private final ValueSurvey values;
    private final OrderSurvey orders;
    private final ClosingLines closings;
    private final PaymentDates payments;
    private final Money.Decimals decimals;
    /** The store of lines without one, or null. */
    private final String store;

    private final Map<String, Doubt.Choice> unknownStores = new LinkedHashMap<>();
    private String statedCurrency;
    private int sales;
    private long cents;

    Survey(Columns columns, SalesFile.Hints hints, ValueAnswers meanings, Money.Decimals decimals) {
        this.columns = columns;
        answers = hints.answers();
        store = hints.store();
        this.decimals = decimals;
        List<Integer> unknown = columns.unknown().stream()
                .filter(index -> index < MAX_COLUMNS && !columns.isRenamed(index))
                .toList();
        amounts = new AmountSurvey(columns, unknown, decimals);
        values = new ValueSurvey(columns, unknown, meanings, answers.currency());
        orders = new OrderSurvey(columns, unknown, decimals);
        closings = new ClosingLines(columns, unknown, meanings);
        payments = new PaymentDates(columns, meanings);
        findCurrency(IN_HEADING, columns.heading(Field.AMOUNT));
    }

    static long cents(BigDecimal amount) {
        return amount.movePointRight(2).longValue();
    }

    static BigDecimal amount(long cents) {
        return BigDecimal.valueOf(cents, 2);
    }

    /** Adds a line above the headings, such as "All amounts in USD". */
    void addTitle(String text) {
        findCurrency(IN_TITLE, text);
    }

    private void findCurrency(Pattern pattern, String text) {
        Matcher found = pattern.matcher(TextNormalizer.normalize(text));
        if (found.find() && !found.group(1).equals(answers.currency())) {
            statedCurrency = found.group(1).toUpperCase(Locale.ROOT);
        }
    }

    /** Adds a line that counts. */
    void addSale(Table.Line line, String place, boolean beginsOrder, SalesFile.Row row) {
        long counted = cents(new BigDecimal(row.amount()));
        Entry entry =
                new Entry(line.cells(), written(line.cells()), row, counted, place, beginsOrder ? line.number() : 0);
        sales++;
        cents += counted;
        amounts.add(entry);
        closings.add(entry);
        payments.add(entry);
        values.add(entry, null, false);
        orders.add(entry, true);
    }

    /** Adds a line that does not count. */
    void addOther(Table.Line line, String place, boolean beginsOrder, InvalidLine reason) {
        Entry entry = new Entry(line.cells(), written(line.cells()), null, 0, place, beginsOrder ? line.number() : 0);
        values.add(entry, reason, false);
        if (OrderLines.ABOUT_REFUNDS.contains(reason.reason())) {
            orders.add(entry, true);
        }
        String name = Answers.shown(columns.text(Field.STORE, line.cells()));
        if (reason.reason().equals("unknown-store") || reason.reason().equals("ambiguous-store")) {
            addUnknownStore(name, amount(entry.written()));
        }
    }

    private void addUnknownStore(String name, BigDecimal amount) {
        if (!name.isEmpty() && (unknownStores.size() < MAX_STORES || unknownStores.containsKey(name))) {
            unknownStores.merge(
                    name,
                    new Doubt.Choice(name, 1, amount, List.of()),
                    (old, one) ->
                            new Doubt.Choice(name, old.lines() + 1, old.sum().add(amount), List.of()));
        }
    }

    /**
     * Adds a further line of an order.
     *
     * @param left what {@link OrderLines} found to be left of the order; null if that is its total
     * @param cause why this line makes its order unclear, or null
     */
    void addFurtherItem(Table.Line line, int first, Long left, InvalidLine cause) {
        long written = written(line.cells());
        if (left == null || left > 0 || cause != null) {
            long counted = cause != null ? 0 : left == null ? written : left;
            values.add(new Entry(line.cells(), written, null, counted, "", first), cause, true);
        }
    }

    /** Adds a line that is refused, because its amount may be that of the whole order again. */
    void addRepeatedOrder(Table.Line line, String place) {
        orders.add(new Entry(line.cells(), written(line.cells()), null, 0, place, 0), false);
    }

    private long written(List<String> cells) {
        return cents(columns.amount(cells, decimals).orElse(BigDecimal.ZERO));
    }

    AmountSurvey amounts() {
        return amounts;
    }

    /** Returns the sum of the sales. */
    BigDecimal total() {
        return amount(cents);
    }

    List<Doubt> doubts(AnswerTrials trials) throws IOException {
        List<Doubt> found = new ArrayList<>(amounts.doubt(trials).stream().toList());
        if (statedCurrency != null && sales > 0 && !columns.has(Field.CURRENCY)) {
            Doubt.Choice all =
                    new Doubt.Choice(statedCurrency, sales, amount(cents), List.of("currency=" + statedCurrency));
            found.add(new Doubt(Doubt.Kind.CURRENCY, "", true, List.of(all)));
        }
        found.addAll(values.doubts());
        for (Optional<Doubt> doubt : List.of(closings.doubt(sales, cents, trials), payments.doubt())) {
            doubt.filter(one -> found.stream()
                            .noneMatch(asked -> asked.stops() && asked.column().equals(one.column())))
                    .ifPresent(found::add);
        }
        if (!answers.coversOrders()) {
            orders.doubt(amounts.hasOtherColumns(), trials).ifPresent(found::add);
        }
        storeDoubt(trials).ifPresent(found::add);
        return found;
    }

    /** Offers the store of lines without one for each name that the servers lack, with the sales that this would add. */
    Optional<Doubt> storeDoubt(AnswerTrials trials) throws IOException {
        List<Doubt.Choice> choices = new ArrayList<>();
        for (Doubt.Choice lines : unknownStores.values()) {
            var answer = new AnswerTrials.Candidate(lines.text(), "store-name=" + lines.text() + "=" + store);
            List<Doubt.Choice> after = store == null ? List.of() : trials.run(List.of(answer));
            choices.add(after.stream()
                    .filter(all -> all.lines() > sales)
                    .map(all -> answer.with(all.lines() - sales, all.sum().subtract(total())))
                    .findFirst()
                    .orElse(lines));
        }
        return choices.isEmpty()
                ? Optional.empty()
                : Optional.of(new Doubt(Doubt.Kind.STORE, columns.label(columns.first(Field.STORE)), false, choices));
    }

    /** Returns the answers that give the expected sum, and the unused columns whose sum is the difference. */
    List<Doubt.Choice> explain(BigDecimal expected, AnswerTrials trials) throws IOException {
        long excess = cents - cents(expected);
        List<Doubt.Choice> found = new ArrayList<>(trials.run(values.answersThatRemove(excess)));
        found.addAll(trials.run(orders.answers()));
        found.addAll(trials.run(amounts.allCandidates()));
        found.removeIf(choice -> choice.sum().compareTo(expected) != 0);
        amounts.unused().stream()
                .filter(column -> Math.abs(cents(column.sum())) == Math.abs(excess))
                .forEach(found::add);
        return found;
    }

    List<SalesFile.Breakdown> breakdowns() {
        return values.breakdowns();
    }
}
