package dev.regente.sales.file.text;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A list of texts that keeps only a hash of eight bytes for each, so that a file with a million lines fits into a small
 * heap.
 */
public final class HashedTextList {
    private long[] values = new long[1024];
    private int size;

    /**
     * Returns the 64-bit FNV-1a hash of a text, with a final mixing step. Among a million texts, the probability of a
     * collision is about one in ten million.
     */
    public static long hash(String text) {
        long hash = 0xcbf29ce484222325L;
        for (byte next : text.getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ next) * 0x100000001b3L;
        }
        hash = (hash ^ (hash >>> 33)) * 0xff51afd7ed558ccdL;
        return hash ^ (hash >>> 33);
    }

    public void add(String text) {
        if (size == values.length) {
            values = Arrays.copyOf(values, size + size / 2);
        }
        values[size++] = hash(text);
    }

    /**
     * Sorts the hashes for binary search. Call this once, after the last {@link #add} and before the first
     * {@link #indexOf}.
     */
    public void sort() {
        Arrays.sort(values, 0, size);
    }

    /** Returns the index of the first occurrence of {@code text}, or -1 if the list does not contain it. */
    public int indexOf(String text) {
        long wanted = hash(text);
        int index = lowerBound(wanted);
        return index < size && values[index] == wanted ? index : -1;
    }

    /**
     * Returns how often a text occurs in the sorted list.
     *
     * @param first the index of the text's first occurrence, as returned by {@link #indexOf}
     */
    public int countOccurrences(int first) {
        return (values[first] == Long.MAX_VALUE ? size : lowerBound(values[first] + 1)) - first;
    }

    /** Returns the index of the first value that is not below {@code least}. */
    private int lowerBound(long least) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (values[middle] < least) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    public int size() {
        return size;
    }
}
