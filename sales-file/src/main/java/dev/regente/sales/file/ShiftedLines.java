package dev.regente.sales.file;

import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.file.text.TextCounters;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The {@linkplain DuplicateFinder shifted lines} that may be similar to a recorded sale. There may be millions, so they
 * are packed into arrays.
 */
final class ShiftedLines {
    /** The store and the ISO dates that a group of lines has in common: their own, their first and their last. */
    record Dates(String store, String own, String first, String last) {}

    /** A line's number, and the content of the sale of another day that it takes. */
    record Claim(int line, int content) {}

    /**
     * The lines with the same {@link Dates}. Each has its negated number, and then its contents in the order of their dates. Each
     * content is doubled, and the line's own has one added.
     */
    private static final class Day {
        private int[] values = new int[0];
        private int size;

        void add(int value) {
            if (size == values.length) {
                values = Arrays.copyOf(values, size + size / 8 + 8);
            }
            values[size++] = value;
        }
    }

    private final Map<Dates, Day> byLastDay = new TreeMap<>(Comparator.comparing(Dates::last)
            .thenComparing(Dates::own)
            .thenComparing(Dates::first)
            .thenComparing(Dates::store));

    /** For each store and day that has unshifted lines, whether any of them is similar to a recorded sale. */
    private final Map<String, Boolean> overlaps = new HashMap<>();

    /** Like {@link #overlaps}, but whether all of them are. */
    private final Map<String, Boolean> fullOverlaps = new HashMap<>();

    /** For each store and day, the shifted lines that are similar only to sales of another day, minus the other ones. */
    private final Map<String, Integer> misdatedMargins = new HashMap<>();

    private boolean hasOverlap;

    void addUnshifted(SaleRow row, boolean isSimilar) {
        hasOverlap |= isSimilar;
        overlaps.merge(row.store() + row.date(), isSimilar, Boolean::logicalOr);
        fullOverlaps.merge(row.store() + row.date(), isSimilar, Boolean::logicalAnd);
    }

    void countShifted(SaleRow row, boolean isOnlyOnOtherDay) {
        misdatedMargins.merge(row.store() + row.date(), isOnlyOnOtherDay ? 1 : -1, Integer::sum);
    }

    /** Returns whether some day has all of its unshifted lines recorded, and most shifted ones only on another day. */
    boolean hasMisdatedDay() {
        return misdatedMargins.entrySet().stream()
                .anyMatch(day -> day.getValue() > 0 && fullOverlaps.getOrDefault(day.getKey(), false));
    }

    /**
     * Returns whether the lines' own day has unshifted lines, and none of their days has a similar one. Lines of the early
     * morning need a file without any overlap, because the earlier export may have ended right after them.
     */
    boolean areOnNewDays(Dates dates) {
        return overlaps.containsKey(dates.store() + dates.own())
                && !(hasOverlap && dates.own().equals(dates.last()))
                && Stream.of(dates.first(), dates.own(), dates.last())
                        .noneMatch(date -> overlaps.getOrDefault(dates.store() + date, false));
    }

    void add(SaleRow row, List<String> sortedDates, int ownContent, int[] contents) {
        Dates dates = new Dates(row.store(), row.date(), sortedDates.get(0), sortedDates.get(sortedDates.size() - 1));
        Day day = byLastDay.computeIfAbsent(dates, any -> new Day());
        day.add(-row.line());
        for (int content : contents) {
            day.add(2 * content + (content == ownContent ? 1 : 0));
        }
    }

    /**
     * Returns the numbers of the lines that find a sale. The earliest lines choose first, and each takes the earliest
     * sale, as later lines may need the others.
     *
     * @param mayChangeDay whether the line with these dates and this number may take a sale of another day than its own
     */
    BitSet claimSales(TextCounters sales, BiPredicate<Dates, Integer> mayChangeDay) {
        return claimSales(sales, mayChangeDay, claim -> {});
    }

    private BitSet claimSales(
            TextCounters sales, BiPredicate<Dates, Integer> mayChangeDay, Consumer<Claim> onOtherDay) {
        TextCounters unclaimed = sales.copy();
        BitSet matched = new BitSet();
        int line = 0;
        for (Map.Entry<Dates, Day> group : byLastDay.entrySet()) {
            Day day = group.getValue();
            for (int i = 0; i < day.size; i++) {
                int value = day.values[i];
                if (value < 0) {
                    line = -value;
                } else if (!matched.get(line)
                        && (value % 2 == 1 || mayChangeDay.test(group.getKey(), line))
                        && unclaimed.decrement(value / 2)) {
                    matched.set(line);
                    if (value % 2 == 0) {
                        onOtherDay.accept(new Claim(line, value / 2));
                    }
                }
            }
        }
        return matched;
    }

    /** Returns a line that takes a sale of another day, if possible one outside {@code onOwnDay}; null if none does. */
    Claim findClaimOnOtherDay(TextCounters sales, BiPredicate<Dates, Integer> mayChangeDay, BitSet onOwnDay) {
        Claim[] example = {null};
        claimSales(sales, mayChangeDay, claim -> {
            if (example[0] == null || onOwnDay.get(example[0].line())) {
                example[0] = claim;
            }
        });
        return example[0];
    }
}
