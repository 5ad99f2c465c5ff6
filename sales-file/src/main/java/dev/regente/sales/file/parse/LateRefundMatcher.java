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
 * Matches an order with its later refunds. Some web shops export a refund as another line on a later day, with the same
 * order number and total. Either line may come first in the file.
 */
public final class LateRefundMatcher {
    private record Order(long total, SortedMap<Long, Integer> linesByDay) {}

    private final ColumnMapping columns;
    private final AmountParser.Decimals decimals;
    /** The day on which each order number was first seen. */
    private final HashedTextMap firstDays = new HashedTextMap();
    /** For each order number and total, its first line encoded as {@code 2 * lineNumber + (hasRefund ? 1 : 0)}. */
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

    /** Returns the refund of a line in cents, or 0 if the line has none or if the amounts are net of refunds. */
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
    public void add(String number, String groupKey, long total, List<String> cells, int firstLine) {
        int dayStart = groupKey.lastIndexOf('\n') + 1;
        long day = columns.has(SaleField.REFUNDED) && columns.has(SaleField.DATE)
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
     * Returns the amount in cents that remains after refunds for each line of a refunded order, by line number. The
     * earliest line of an order gets the total minus all refunds, and its later lines are marked as skipped.
     *
     * @param remaining the remaining cents of each order when each day is considered separately; a line without an
     *     entry has its full total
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

    /** Returns whether most order numbers that recur on another day have a refund, which makes coincidence unlikely. */
    public boolean hasLateRefunds() {
        return 2
                        * refunded.values().stream()
                                .mapToInt(order -> order.linesByDay().size() - 1)
                                .sum()
                > reusedNumbers;
    }
}
