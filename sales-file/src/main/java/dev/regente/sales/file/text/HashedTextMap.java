package dev.regente.sales.file.text;

/**
 * A map from texts to numbers that keeps only a hash of each text, so that a file with a million lines fits into a
 * small heap.
 */
public final class HashedTextMap {
    /**
     * An open-addressing table with two elements per entry: the hash of the text, then its value. A hash of zero marks
     * a free slot.
     */
    private long[] table = new long[2048];

    private int size;

    /**
     * Stores a value for a text, unless the text already has one.
     *
     * @param value the value, which must not be zero
     * @return the existing value, or zero if the text is new
     */
    public long putIfAbsent(String text, long value) {
        long key = HashedTextList.hash(text);
        int slot = findSlot(key);
        if (table[slot] != 0) {
            return table[slot + 1];
        }
        table[slot] = key;
        table[slot + 1] = value;
        if (++size > table.length / 8 * 3) {
            grow();
        }
        return 0;
    }

    private int findSlot(long key) {
        int slot = (int) (key & (table.length / 2 - 1)) * 2;
        while (table[slot] != 0 && table[slot] != key) {
            slot = (slot + 2) % table.length;
        }
        return slot;
    }

    private void grow() {
        long[] old = table;
        table = new long[old.length * 2];
        for (int i = 0; i < old.length; i += 2) {
            if (old[i] != 0) {
                int slot = findSlot(old[i]);
                table[slot] = old[i];
                table[slot + 1] = old[i + 1];
            }
        }
    }
}
