package dev.regente.sim.explore.kernel;

import dev.regente.sim.core.StableHash;

/**
 * The state that the property checks or the simulated application carry from step to step: a record of lists, maps and
 * plain values. Two instances are equal if their hashes are.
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
