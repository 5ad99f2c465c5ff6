package dev.regente.sim.explore.search;

import java.util.List;

/**
 * The result of a state-space search.
 *
 * @param generated the number of states that the search produced, including the initial states and counting a state
 *     again each time it is reached
 * @param distinct the number of different states that the search produced
 * @param depth the number of levels that the search reached. The initial states are level 1, their successors are level
 *     2, and so on
 * @param stopped why the search stopped early; empty if it visited all states
 * @param left the number of states that were found, but whose successors were not explored
 * @param nanos the duration of the search
 * @param findings one counterexample for each violated property, shortest first
 */
public record SearchResult<S>(
        long generated,
        long distinct,
        int depth,
        String stopped,
        long left,
        long nanos,
        List<ViolationPath<S>> findings) {
    static final String OUT_OF_MEMORY = "memory ran out";

    /** Copies the list. */
    public SearchResult {
        findings = List.copyOf(findings);
    }

    /** Returns true if the search visited all states within the bounds of the model. */
    public boolean isComplete() {
        return stopped.isEmpty();
    }

    /** Returns true if the search stopped at an {@link OutOfMemoryError}, and not at one of its limits. */
    public boolean ranOutOfMemory() {
        return stopped.equals(OUT_OF_MEMORY);
    }

    /** Returns the number of states generated per second. */
    public double statesPerSecond() {
        return nanos == 0 ? 0 : generated * 1e9 / nanos;
    }
}
