package dev.regente.sales.file.parse;

import dev.regente.sales.file.text.HashedTextMap;
import dev.regente.sales.table.AmountParser;
import dev.regente.sales.table.ColumnMapping;
import dev.regente.sales.table.SaleField;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Matches an order in a sales file with refunds that were made on later days. Some web shops export such a refund as a
 * separate line that has the later date, but the same order number and total as the order. The refund's line may come
 * before or after the order's line.
 */
public final class LateRefundMatcher {
    private record Order(long total, SortedMap<Long, Integer> linesByDay) {}

    private final ColumnMapping columns;
    private final AmountParser.Decimals decimals;
    /** The day on which each order number was first seen. */
    private final HashedTextMap firstDays = new HashedTextMap();
    /**
     * Maps an order number and total to the first line that has them. The value packs the line number and a flag into
     * one number: {@code 2 * lineNumber + (hasRefund ? 1 : 0)}.
     */
    private final HashedTextMap firstLines = new HashedTextMap();

    /** The orders with a later refund, by their first line in the file. */
    private final Map<Integer, Order> refunded = new HashMap<>();

    private final HashedTextMap otherDays = new HashedTextMap();
    /**
     * How often an order number recurs on another day, either for a refund or because the till restarts its numbering
     * daily.
     */
    private int reusedNumbers;

    public LateRefundMatcher(ColumnMapping columns, AmountParser.Decimals decimals) {
        this.columns = columns;
        this.decimals = decimals;
    }

    /**
     * Returns the refunded amount of a line in cents. Returns 0 if the line has no refund, or if the file's amounts
     * already have the refunds subtracted.
     */
    long parseRefundCents(List<String> cells) {
        return columns.hasNetAmounts()
                ? 0
                : Math.abs(
                        AmountParser.toCents(AmountParser.parse(columns.cellText(SaleField.REFUNDED, cells), decimals)
                                .orElse(BigDecimal.ZERO)));
    }

    /**
     * Records one line of the order with the given order number.
     *
     * @param groupKey the store, till and date, as returned by {@link SaleParser#buildGroupKey}
     * @param firstLine the line number of the order's first line on the same day
     */
    public void addOrderLine(String number, String groupKey, long total, List<String> cells, int firstLine) {
        int dayStart = groupKey.lastIndexOf('\n') + 1;
        long day = columns.hasField(SaleField.REFUNDED) && columns.hasField(SaleField.DATE)
                ? parseDayNumber(groupKey.substring(dayStart))
                : 0;
        if (day == 0) {
            return;
        }
        boolean hasRefund = parseRefundCents(cells) > 0;
        String order = number + '\n' + groupKey.substring(0, dayStart);
        long firstDay = firstDays.putIfAbsent(order, day);
        long first = firstLines.putIfAbsent(order + total, 2L * firstLine + (hasRefund ? 1 : 0));
        if (firstDay == 0 || firstDay == day) {
            return;
        }
        reusedNumbers += otherDays.putIfAbsent(order + day, 1) == 0 ? 1 : 0;
        if (first != 0 && first / 2 != firstLine && (day > firstDay ? hasRefund : first % 2 == 1)) {
            Order found = refunded.computeIfAbsent((int) (first / 2), any -> new Order(total, new TreeMap<>()));
            found.linesByDay().put(firstDay, (int) (first / 2));
            found.linesByDay().put(day, firstLine);
        }
    }

    /**
     * Subtracts the later refunds from their orders. Returns a map from line numbers to amounts in cents. The line of
     * an order's earliest day maps to the order's total minus all refunds. The lines of later days map to {@code
     * OrderLineMerger.SKIPPED}, so that they are not imported as sales.
     *
     * @param remaining maps a line number to the cents that remain after the refunds of that line's own day. A line
     *     that is missing from this map has no refund.
     */
    Map<Integer, Long> mergeRefunds(Map<Integer, Long> remaining) {
        Map<Integer, Long> joined = new HashMap<>();
        for (Order order : hasLateRefunds() ? refunded.values() : List.<Order>of()) {
            List<Integer> lines = List.copyOf(order.linesByDay().values());
            List<Long> remainders = lines.stream()
                    .map(line -> remaining.getOrDefault(line, order.total()))
                    .toList();
            if (remainders.stream().allMatch(remainder -> remainder >= 0)) {
                long later = remainders.stream()
                        .skip(1)
                        .mapToLong(remainder -> order.total() - remainder)
                        .sum();
                lines.forEach(line -> joined.put(line, OrderLineMerger.SKIPPED));
                // The original sale line may already include the same refunds, so do not subtract them twice.
                joined.put(
                        lines.get(0),
                        later > order.total()
                                ? OrderLineMerger.UNCLEAR
                                : Math.min(remainders.get(0), order.total() - later));
            }
        }
        return joined;
    }

    /** Returns a positive number that increases with the date, or 0 if the text is not a date. */
    private static long parseDayNumber(String day) {
        try {
            return LocalDate.parse(day).toEpochDay() - LocalDate.MIN.toEpochDay();
        } catch (DateTimeParseException e) {
            return 0;
        }
    }

    /**
     * Returns whether this file seems to list refunds as separate lines on later days. An order number may also recur
     * by coincidence, so the result is true only if most of the recurrences come with a refund.
     */
    public boolean hasLateRefunds() {
        return 2
                        * refunded.values().stream()
                                .mapToInt(order -> order.linesByDay().size() - 1)
                                .sum()
                > reusedNumbers;
    }
}
