package dev.regente.sim.explore.search;

import java.util.List;

/**
 * The result of a search.
 *
 * @param generated the number of initial states and computed successors
 * @param distinct the number of different states among them
 * @param depth the number of states on the longest of the shortest paths, with the initial state
 * @param stopped why the search stopped early; empty if it visited all states
 * @param left the number of states that were found but not visited
 * @param nanos the duration
 * @param findings one for each violated property, the shortest first
 */
public record SearchResult<S>(
        long generated, long distinct, int depth, String stopped, long left, long nanos, List<Finding<S>> findings) {
    /** Copies the list. */
    public SearchResult {
        findings = List.copyOf(findings);
    }

    /** Whether all states within the bounds of the model were visited. */
    public boolean complete() {
        return stopped.isEmpty();
    }

    /** The number of computed successors per second. */
    public double perSecond() {
        return nanos == 0 ? 0 : generated * 1e9 / nanos;
    }
}
