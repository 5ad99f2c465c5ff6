package dev.regente.sim.explore.kernel;

import dev.regente.sim.core.StableHash;

/**
 * A state together with its hash, so that the model checker can compare states quickly. Two instances are equal if
 * their hashes are equal.
 *
 * @param what the state of the property checks or of the simulated application, which the model checker carries from
 *     step to step. It is built from records, lists, maps and plain values
 * @param hash the hash of that state's content
 */
record HashedState(Object what, long hash) {
    static HashedState of(Object what) {
        return new HashedState(what, StableHash.of(what));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof HashedState that && hash == that.hash;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(hash);
    }
}
