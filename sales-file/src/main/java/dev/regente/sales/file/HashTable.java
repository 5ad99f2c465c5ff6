package dev.regente.sales.file;

/** A map from texts to numbers that keeps only a hash of each text, so that a file with a million lines fits into a small heap. */
final class HashTable {
    /** Two places for each text: its hash, and its number. Zero is a free place. */
    private long[] table = new long[2048];

    private int size;

    /**
     * Stores a number for a text, unless it has one.
     *
     * @param value not zero
     * @return the earlier number of this text; zero if it is new
     */
    long putIfAbsent(String text, long value) {
        long key = HashedTexts.hash(text);
        int place = find(key);
        if (table[place] != 0) {
            return table[place + 1];
        }
        table[place] = key;
        table[place + 1] = value;
        if (++size > table.length / 8 * 3) {
            grow();
        }
        return 0;
    }

    private int find(long key) {
        int place = (int) (key & (table.length / 2 - 1)) * 2;
        while (table[place] != 0 && table[place] != key) {
            place = (place + 2) % table.length;
        }
        return place;
    }

    private void grow() {
        long[] old = table;
        table = new long[old.length * 2];
        for (int i = 0; i < old.length; i += 2) {
            if (old[i] != 0) {
                int place = find(old[i]);
                table[place] = old[i];
                table[place + 1] = old[i + 1];
            }
        }
    }
}
