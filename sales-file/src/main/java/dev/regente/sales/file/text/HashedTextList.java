package dev.regente.sales.file.text;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A list of texts that keeps only a hash of eight bytes for each, so that a file with millions of lines fits into a
 * small heap.
 */
public final class HashedTextList {
    /** The hashes are spread over this many arrays, because one array would need twice its memory while it grows. */
    static final int BUCKETS = 256;

    private final long[][] buckets = new long[BUCKETS][0];
    private final int[] sizes = new int[BUCKETS];

    /** For each bucket, the index of its first hash in the sorted list. */
    private final int[] starts = new int[BUCKETS];

    /**
     * Returns the 64-bit FNV-1a hash of a text, with a final mixing step. Among a million texts, the probability of a
     * collision is about one in ten million. Stored ids contain this hash, so it must never change.
     */
    public static long hash(String text) {
        long hash = 0xcbf29ce484222325L;
        for (byte next : text.getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ next) * 0x100000001b3L;
        }
        hash = (hash ^ (hash >>> 33)) * 0xff51afd7ed558ccdL;
        return hash ^ (hash >>> 33);
    }

    static int bucketOf(long hash) {
        return (int) (hash >>> 56);
    }

    public void add(String text) {
        addHash(hash(text));
    }

    void addHash(long hash) {
        int bucket = bucketOf(hash);
        int size = sizes[bucket]++;
        if (size == buckets[bucket].length) {
            buckets[bucket] = Arrays.copyOf(buckets[bucket], size + size / 8 + 8);
        }
        buckets[bucket][size] = hash;
    }

    /**
     * Sorts the hashes for binary search. Call this once, after the last {@link #add} and before the first
     * {@link #indexOf}.
     */
    public void sort() {
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            Arrays.sort(buckets[bucket], 0, sizes[bucket]);
            starts[bucket] = bucket == 0 ? 0 : starts[bucket - 1] + sizes[bucket - 1];
        }
    }

    /** Returns the index of the first occurrence of {@code text}, or -1 if the list does not contain it. */
    public int indexOf(String text) {
        return indexOfHash(hash(text));
    }

    /** Like {@link #indexOf}, for the {@link #hash} of a text. */
    public int indexOfHash(long wanted) {
        int bucket = bucketOf(wanted);
        int index = lowerBound(bucket, wanted);
        return index < sizes[bucket] && buckets[bucket][index] == wanted ? starts[bucket] + index : -1;
    }

    /**
     * Returns how often a text occurs in the sorted list.
     *
     * @param first the index of the text's first occurrence, as returned by {@link #indexOf}
     */
    public int countOccurrences(int first) {
        int bucket = 0;
        for (int step = BUCKETS / 2; step > 0; step /= 2) {
            bucket += starts[bucket + step] <= first ? step : 0;
        }
        int index = first - starts[bucket];
        long hash = buckets[bucket][index];
        return (hash == Long.MAX_VALUE ? sizes[bucket] : lowerBound(bucket, hash + 1)) - index;
    }

    /** Returns the index in a bucket of its first hash that is not below {@code least}. */
    private int lowerBound(int bucket, long least) {
        int low = 0;
        int high = sizes[bucket];
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (buckets[bucket][middle] < least) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    public int size() {
        return Arrays.stream(sizes).sum();
    }
}
