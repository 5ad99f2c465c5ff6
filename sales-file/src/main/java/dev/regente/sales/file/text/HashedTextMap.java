package dev.regente.sales.file.text;

import java.util.Arrays;

/**
 * A map from texts to numbers that keeps only a hash of each text, so that a file with millions of lines fits into a
 * small heap.
 */
public final class HashedTextMap {
    private static final double MAX_LOAD = 0.85;

    /**
     * For each {@linkplain HashedTextList#BUCKETS bucket}, an open-addressing table with two elements per entry: the
     * hash of the text, then its value. A hash of zero marks a free slot.
     */
    private final long[][] tables = new long[HashedTextList.BUCKETS][0];

    private final int[] sizes = new int[HashedTextList.BUCKETS];

    /**
     * Stores a value for a text, unless the text already has one.
     *
     * @param value the value, which must not be zero
     * @return the existing value, or zero if the text is new
     */
    public long putIfAbsent(String text, long value) {
        long key = HashedTextList.hash(text);
        int bucket = HashedTextList.bucketOf(key);
        if (2 * sizes[bucket] >= tables[bucket].length * MAX_LOAD) {
            tables[bucket] = grow(tables[bucket]);
        }
        long[] table = tables[bucket];
        int slot = findSlot(table, key);
        if (table[slot] != 0) {
            return table[slot + 1];
        }
        table[slot] = key;
        table[slot + 1] = value;
        sizes[bucket]++;
        return 0;
    }

    /** Adds the texts to a list, and removes them here, so that both together never need more memory than this map. */
    public void moveTextsTo(HashedTextList list) {
        for (int bucket = 0; bucket < tables.length; bucket++) {
            for (int slot = 0; slot < tables[bucket].length; slot += 2) {
                if (tables[bucket][slot] != 0) {
                    list.addHash(tables[bucket][slot]);
                }
            }
            tables[bucket] = new long[0];
        }
        clear();
    }

    public void clear() {
        Arrays.fill(tables, new long[0]);
        Arrays.fill(sizes, 0);
    }

    private static int findSlot(long[] table, long key) {
        int slot = Math.floorMod((int) key, table.length / 2) * 2;
        while (table[slot] != 0 && table[slot] != key) {
            slot = (slot + 2) % table.length;
        }
        return slot;
    }

    private static long[] grow(long[] old) {
        long[] table = new long[old.length + old.length / 12 * 2 + 16];
        for (int i = 0; i < old.length; i += 2) {
            if (old[i] != 0) {
                int slot = findSlot(table, old[i]);
                table[slot] = old[i];
                table[slot + 1] = old[i + 1];
            }
        }
        return table;
    }
}
