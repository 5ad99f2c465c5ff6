package dev.regente.sales.file;

import dev.regente.sales.table.Answers;
import dev.regente.sales.table.Columns;
import dev.regente.sales.table.Doubt;
import dev.regente.sales.table.Field;
import dev.regente.sales.table.Money;
import dev.regente.sales.table.TextNormalizer;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Collects the evidence that the sum of a file may be wrong, from all its lines. Its memory does not grow with their texts. */
final class Survey {
    /** Columns further to the right give no evidence. */
    private static final int MAX_COLUMNS = 300;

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
     */
    record Entry(List<String> cells, long written, SalesFile.Row row, long counted) {}

    private final Columns columns;
    private final Answers answers;
    private final AmountSurvey amounts;
    private final ValueSurvey values;
    private final OrderSurvey orders;
    private final Money.Decimals decimals;
    private String statedCurrency;
    private int sales;
    private long cents;

    Survey(Columns columns, Answers answers, ValueAnswers meanings, Money.Decimals decimals) {
        this.columns = columns;
        this.answers = answers;
        this.decimals = decimals;
        List<Integer> unknown = columns.unknown().stream()
                .filter(index -> index < MAX_COLUMNS && !columns.isRenamed(index))
                .toList();
        amounts = new AmountSurvey(columns, unknown, decimals);
        values = new ValueSurvey(columns, unknown, meanings, answers.currency());
        orders = new OrderSurvey(columns, unknown, decimals);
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
    void addSale(List<String> cells, SalesFile.Row row, BigDecimal amount) {
        Entry entry = new Entry(cells, written(cells), row, cents(amount));
        sales++;
        cents += entry.counted();
        amounts.add(entry);
        values.add(entry, null);
        orders.add(entry, true);
    }

    /** Adds a line that does not count. */
    void addOther(List<String> cells, InvalidLine reason) {
        values.add(new Entry(cells, written(cells), null, 0), reason);
    }

    /** Adds a line that is refused, because its amount may be that of the whole order again. */
    void addRepeatedOrder(List<String> cells, SalesFile.Row row) {
        orders.add(new Entry(cells, written(cells), row, cents(new BigDecimal(row.amount()))), false);
    }

    private long written(List<String> cells) {
        return cents(columns.amount(cells, decimals).orElse(BigDecimal.ZERO));
    }

    /** Returns the doubt about the column with the amounts. */
    Optional<Doubt> amountDoubt() {
        return amounts.doubt();
    }

    List<Doubt> doubts() {
        List<Doubt> found = new ArrayList<>(amounts.doubt().stream().toList());
        if (statedCurrency != null && sales > 0 && !columns.has(Field.CURRENCY)) {
            Doubt.Choice all =
                    new Doubt.Choice(statedCurrency, sales, amount(cents), List.of("currency=" + statedCurrency));
            found.add(new Doubt(Doubt.Kind.CURRENCY, "", true, List.of(all)));
        }
        found.addAll(values.doubts());
        if (!answers.coversOrders()) {
            orders.doubt(amounts.hasOtherColumns()).ifPresent(found::add);
        }
        return found;
    }

    List<SalesFile.Breakdown> breakdowns() {
        return values.breakdowns();
    }
}
