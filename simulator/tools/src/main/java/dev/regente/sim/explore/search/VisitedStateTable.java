package dev.regente.sim.explore.search;

/**
 * Stores the hash of each visited state together with the hash of its predecessor. It is an open-addressing hash table
 * from which entries are never removed. Its segments grow one by one, so that a resize needs little extra memory.
 */
final class VisitedStateTable {
    private static final int SEGMENT_BITS = 6;
    private static final int FIRST_SLOTS = 64;
    private static final int MAX_SIZE = 1 << 29;

    // The value 0 marks a free slot.
    private final long[][] hashes = new long[1 << SEGMENT_BITS][FIRST_SLOTS];
    private final long[][] parents = new long[1 << SEGMENT_BITS][FIRST_SLOTS];
    private final int[] sizes = new int[1 << SEGMENT_BITS];
    private long slots = FIRST_SLOTS << SEGMENT_BITS;
    private int size;

    /** Adds a state; returns false if it is already present. */
    boolean add(long hash, long parent) {
        int segment = findSegment(hash);
        int slot = findSlot(hashes[segment], hash);
        if (hashes[segment][slot] != 0) {
            return false;
        }
        hashes[segment][slot] = toNonZeroHash(hash);
        parents[segment][slot] = parent;
        size++;
        if (++sizes[segment] > hashes[segment].length / 8 * 7) {
            grow(segment);
        }
        return true;
    }

    /** Returns the hash of a state's predecessor. An initial state is its own predecessor. */
    long findParent(long hash) {
        int segment = findSegment(hash);
        return parents[segment][findSlot(hashes[segment], hash)];
    }

    private static long toNonZeroHash(long hash) {
        return hash == 0 ? 1 : hash;
    }

    private static int findSegment(long hash) {
        return (int) (hash >>> (Long.SIZE - SEGMENT_BITS));
    }

    private static int findSlot(long[] segment, long hash) {
        long stored = toNonZeroHash(hash);
        int mask = segment.length - 1;
        int slot = (int) (stored ^ (stored >>> 32)) & mask;
        while (segment[slot] != 0 && segment[slot] != stored) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    int size() {
        return size;
    }

    long sizeInBytes() {
        return 16 * slots;
    }

    /** Returns whether the table should take no further states. */
    boolean isFull() {
        return size > MAX_SIZE;
    }

    private void grow(int segment) {
        long[] oldHashes = hashes[segment];
        long[] oldParents = parents[segment];
        long[] newHashes = new long[2 * oldHashes.length];
        long[] newParents = new long[2 * oldHashes.length];
        for (int i = 0; i < oldHashes.length; i++) {
            if (oldHashes[i] != 0) {
                int slot = findSlot(newHashes, oldHashes[i]);
                newHashes[slot] = oldHashes[i];
                newParents[slot] = oldParents[i];
            }
        }
        hashes[segment] = newHashes;
        parents[segment] = newParents;
        slots += oldHashes.length;
    }
}
