package dev.regente.sales.file;

import dev.regente.sales.file.text.TextCounters;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * The {@linkplain DuplicateFinder shifted lines} that may be similar to a recorded sale. There may be millions, so they
 * are packed into arrays.
 */
final class ShiftedLines {
    /**
     * The lines with one last day. Each has its negated number, and then its contents in the order of their dates. Each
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

    private final Map<LocalDate, Day> byLastDay = new TreeMap<>();

    void add(int number, LocalDate lastDay, int ownContent, int[] contents) {
        Day day = byLastDay.computeIfAbsent(lastDay, any -> new Day());
        day.add(-number);
        for (int content : contents) {
            day.add(2 * content + (content == ownContent ? 1 : 0));
        }
    }

    /**
     * Returns the numbers of the lines that find a sale. The earliest lines choose first, and each takes the earliest
     * sale, as later lines may need the others.
     *
     * @param mayChangeDay whether the line with this number may take a sale of another day than its own
     */
    BitSet claimSales(TextCounters sales, IntPredicate mayChangeDay) {
        TextCounters unclaimed = sales.copy();
        BitSet matched = new BitSet();
        int line = 0;
        for (Day day : byLastDay.values()) {
            for (int i = 0; i < day.size; i++) {
                int value = day.values[i];
                if (value < 0) {
                    line = -value;
                } else if (!matched.get(line)
                        && (value % 2 == 1 || mayChangeDay.test(line))
                        && unclaimed.decrement(value / 2)) {
                    matched.set(line);
                }
            }
        }
        return matched;
    }
}
