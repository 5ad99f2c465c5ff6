package dev.regente.sim.explore.kernel;

/**
 * A message in flight between two nodes, which are given as zero-based indexes. Two messages are equal if their hashes
 * are equal.
 */
record InFlightMessage(int from, int to, Object content, String type, long hash) {
    @Override
    public boolean equals(Object other) {
        return other instanceof InFlightMessage that && hash == that.hash;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(hash);
    }
}
