package dev.regente.sim.explore.kernel;

import dev.regente.sim.core.StableHash;

/** The memory of the checks or of the application: a record of lists, maps and plain values. Compared by its hash. */
record CheckerState(Object what, long hash) {
    static CheckerState of(Object what) {
        return new CheckerState(what, StableHash.of(what));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CheckerState that && hash == that.hash;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(hash);
    }
}
