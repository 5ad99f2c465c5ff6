package dev.regente.sales.file;

import dev.regente.sales.table.Columns;
import dev.regente.sales.table.Field;
import dev.regente.sales.table.Money;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Pairs an order with a line of a later day that repeats its number and total, and has a refund. Either may come first in the file. */
final class LaterRefunds {
    private record Order(long total, SortedMap<Long, Integer> linesByDay) {}

    private final Columns columns;
    private final Money.Decimals decimals;
    /** The day on which each order number was first seen. */
    private final HashTable firstDays = new HashTable();
    /** For each number and total: twice the number of its first line, plus one if that line has a refund. */
    private final HashTable firstLines = new HashTable();

    /** The orders with a later refund, by their first line in the file. */
    private final Map<Integer, Order> refunded = new HashMap<>();

    private final HashTable otherDays = new HashTable();
    /** How often a number came again on another day, for a refund or because the till counts from 1 each day. */
    private int reusedNumbers;

    LaterRefunds(Columns columns, Money.Decimals decimals) {
        this.columns = columns;
        this.decimals = decimals;
    }

    /** Returns the refund of a line in cents; 0 if it has none, or if the amounts are net of refunds. */
    long refund(List<String> cells) {
        return columns.hasNetAmounts()
                ? 0
                : Math.abs(Survey.cents(Money.parse(columns.text(Field.REFUNDED, cells), decimals)
                        .orElse(BigDecimal.ZERO)));
    }

    /**
     * Adds a line.
     *
     * @param place as {@link SaleParser#place} returns it
     * @param firstLine the number of the first line that its order has on this day
     */
    void add(String number, String place, long total, List<String> cells, int firstLine) {
        int dayStart = place.lastIndexOf('\n') + 1;
        long day = columns.has(Field.REFUNDED) && columns.has(Field.DATE) ? dayNumber(place.substring(dayStart)) : 0;
        if (day == 0) {
            return;
        }
        boolean hasRefund = refund(cells) > 0;
        String order = number + '\n' + place.substring(0, dayStart);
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
     * Returns what is left of the lines that pair: the earliest is the sale less all refunds, and the others are skipped.
     *
     * @param left as {@link OrderLines#left} gives it for each day by itself; a line that it lacks has its whole total
     */
    Map<Integer, Long> join(Map<Integer, Long> left) {
        Map<Integer, Long> joined = new HashMap<>();
        for (Order order : isEvident() ? refunded.values() : List.<Order>of()) {
            List<Integer> lines = List.copyOf(order.linesByDay().values());
            List<Long> rests = lines.stream()
                    .map(line -> left.getOrDefault(line, order.total()))
                    .toList();
            if (rests.stream().allMatch(rest -> rest >= 0)) {
                long later = rests.stream()
                        .skip(1)
                        .mapToLong(rest -> order.total() - rest)
                        .sum();
                lines.forEach(line -> joined.put(line, OrderLines.SKIPPED));
                // the line of the sale may show the same refunds
                joined.put(
                        lines.get(0),
                        later > order.total() ? OrderLines.UNCLEAR : Math.min(rests.get(0), order.total() - later));
            }
        }
        return joined;
    }

    /** Returns a positive number that grows with the day; 0 for a text that is no day. */
    private static long dayNumber(String day) {
        try {
            return LocalDate.parse(day).toEpochDay() - LocalDate.MIN.toEpochDay();
        } catch (DateTimeParseException e) {
            return 0;
        }
    }

    /** Whether most numbers that come again on another day do so for a refund, so that it is not chance. */
    boolean isEvident() {
        return 2
                        * refunded.values().stream()
                                .mapToInt(order -> order.linesByDay().size() - 1)
                                .sum()
                > reusedNumbers;
    }
}
