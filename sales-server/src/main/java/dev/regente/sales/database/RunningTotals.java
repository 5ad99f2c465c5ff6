package dev.regente.sales.database;

import dev.regente.sales.domain.Period;
import dev.regente.sales.domain.Sale;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Maintains the table {@code totals}, which holds the number and sum of the sales by day and by month, for the whole
 * business (called the "network"), for each store and for each seller. Reports read these totals, so their cost does
 * not grow with the number of sales. This class collects the changes of one transaction in memory, so that it writes
 * each affected row only once.
 */
final class RunningTotals {
    static final String NETWORK = "n";
    static final String STORE = "s";
    static final String SELLER = "v";

    /** Every value of the column {@code kind}, with its description for messages. */
    static final Map<String, String> DESCRIPTIONS = new TreeMap<>(Map.of(
            NETWORK,
            "daily totals of all sales",
            STORE,
            "daily totals of the stores",
            SELLER,
            "daily totals of the sellers",
            toMonthlyKind(NETWORK),
            "monthly totals of all sales",
            toMonthlyKind(STORE),
            "monthly totals of the stores",
            toMonthlyKind(SELLER),
            "monthly totals of the sellers"));

    /** The length of the month prefix of an ISO date, such as {@code 2023-05}. */
    private static final int MONTH_LENGTH = 7;

    /** The order of the primary key of the table {@code totals}. All nodes write the rows in this order. */
    private static final Comparator<Key> ORDER =
            Comparator.comparing(Key::kind).thenComparing(Key::span).thenComparing(Key::id);

    private record Key(String kind, String span, String id) {}

    /**
     * An inclusive range of days or months. {@code kind} is the value of the column {@code kind} in the table
     * {@code totals}.
     */
    record SpanRange(String kind, String from, String to) {}

    /**
     * The changes that have not been written yet. For each daily total, the array holds the change in the number of
     * sales and the change in their sum, in cents.
     */
    private final Map<Key, long[]> days = new HashMap<>();

    /** Adds a sale to the pending totals if {@code count} is 1, or subtracts it if {@code count} is -1. */
    void add(Sale sale, int count) {
        String day = sale.date().toString();
        long cents = count * sale.cents();
        add(days, new Key(NETWORK, day, ""), count, cents);
        add(days, new Key(STORE, day, sale.store()), count, cents);
        add(days, new Key(SELLER, day, sale.seller().digits()), count, cents);
    }

    private static void add(Map<Key, long[]> rows, Key key, long count, long cents) {
        long[] sums = rows.computeIfAbsent(key, none -> new long[2]);
        sums[0] += count;
        sums[1] += cents;
    }

    /** Writes the pending changes to the table {@code totals}, and then discards them. */
    void flush(StatementRunner statements) {
        Map<Key, long[]> rows = new TreeMap<>(ORDER);
        rows.putAll(days);
        days.forEach((key, sums) -> add(
                rows,
                new Key(toMonthlyKind(key.kind()), key.span().substring(0, MONTH_LENGTH), key.id()),
                sums[0],
                sums[1]));
        rows.forEach((key, sums) -> statements.executeUpdate(
                "INSERT INTO totals (kind, span, id, count, cents) VALUES (?, ?, ?, ?, ?) ON CONFLICT (kind,"
                        + " span, id) DO UPDATE SET count = totals.count + excluded.count, cents = totals.cents +"
                        + " excluded.cents",
                key.kind(),
                key.span(),
                key.id(),
                sums[0],
                sums[1]));
        days.clear();
    }

    void clear() {
        days.clear();
    }

    /**
     * Converts a value of the column {@code kind} for daily totals into the value for the corresponding monthly totals.
     * For example, {@code s} (stores by day) becomes {@code S} (stores by month).
     */
    static String toMonthlyKind(String kind) {
        return kind.toUpperCase(java.util.Locale.ROOT);
    }

    /** Splits a period into the fewest ranges: its whole months, and the days before and after them. */
    static List<SpanRange> splitIntoRanges(String kind, Period period) {
        LocalDate from = period.from();
        LocalDate to = period.to();
        LocalDate firstMonth =
                from.getDayOfMonth() == 1 ? from : from.withDayOfMonth(1).plusMonths(1);
        LocalDate afterMonths = to.getDayOfMonth() == to.lengthOfMonth() ? to.plusDays(1) : to.withDayOfMonth(1);
        List<SpanRange> spans = new ArrayList<>();
        if (!firstMonth.isBefore(afterMonths)) {
            spans.add(new SpanRange(kind, from.toString(), to.toString()));
            return spans;
        }
        if (from.isBefore(firstMonth)) {
            spans.add(
                    new SpanRange(kind, from.toString(), firstMonth.minusDays(1).toString()));
        }
        spans.add(new SpanRange(
                toMonthlyKind(kind),
                firstMonth.toString().substring(0, MONTH_LENGTH),
                afterMonths.minusDays(1).toString().substring(0, MONTH_LENGTH)));
        if (!afterMonths.isAfter(to)) {
            spans.add(new SpanRange(kind, afterMonths.toString(), to.toString()));
        }
        return spans;
    }
}
