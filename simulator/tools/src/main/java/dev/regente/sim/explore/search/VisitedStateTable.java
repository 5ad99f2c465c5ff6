package dev.regente.sim.explore.search;

/**
 * Stores the hash of each visited state together with the hash of its predecessor. It is an open-addressing hash table
 * from which entries are never removed.
 */
final class VisitedStateTable {
    private static final int MAX_SLOTS = 1 << 30;

    // The value 0 marks a free slot.
    private long[] hashes = new long[1 << 12];
    private long[] parents = new long[1 << 12];
    private int size;

    /** Adds a state; returns false if it is already present. */
    boolean add(long hash, long parent) {
        int slot = findSlot(hash);
        if (hashes[slot] != 0) {
            return false;
        }
        hashes[slot] = toNonZeroHash(hash);
        parents[slot] = parent;
        if (++size > hashes.length / 8 * 5 && hashes.length < MAX_SLOTS) {
            grow();
        }
        return true;
    }

    /** Returns the hash of a state's predecessor. An initial state is its own predecessor. */
    long findParent(long hash) {
        return parents[findSlot(hash)];
    }

    private static long toNonZeroHash(long hash) {
        return hash == 0 ? 1 : hash;
    }

    private int findSlot(long hash) {
        int mask = hashes.length - 1;
        int slot = (int) (hash ^ (hash >>> 32)) & mask;
        while (hashes[slot] != 0 && hashes[slot] != toNonZeroHash(hash)) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    int size() {
        return size;
    }

    long sizeInBytes() {
        return 16L * hashes.length;
    }

    /**
     * Estimates the most memory that the table will need while the next few thousand states are added. If a resize is
     * near, the estimate includes both the old and the new arrays, which are in memory together during the resize.
     */
    long estimatePeakBytes() {
        return size > hashes.length / 2 ? 3 * sizeInBytes() : sizeInBytes();
    }

    /** Returns true if the table has its maximum size and more than half of its slots are used. */
    boolean isFull() {
        return hashes.length == MAX_SLOTS && size > MAX_SLOTS / 2;
    }

    private void grow() {
        long[] oldHashes = hashes;
        long[] oldParents = parents;
        hashes = new long[2 * oldHashes.length];
        parents = new long[2 * oldHashes.length];
        for (int i = 0; i < oldHashes.length; i++) {
            if (oldHashes[i] != 0) {
                int slot = findSlot(oldHashes[i]);
                hashes[slot] = oldHashes[i];
                parents[slot] = oldParents[i];
            }
        }
    }
}
