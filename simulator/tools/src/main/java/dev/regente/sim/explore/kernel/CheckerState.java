package dev.regente.sim.explore.kernel;

import dev.regente.sim.core.StableHash;

/**
 * A value that the model checker carries from step to step, together with its hash. The value is the state of the
 * property checks or of the simulated application, and is a record of lists, maps and plain values. Two instances are
 * equal if their hashes are equal.
 */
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
