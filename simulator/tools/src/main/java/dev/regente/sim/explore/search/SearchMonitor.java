package dev.regente.sim.explore.search;

import java.util.Locale;
import java.util.function.Consumer;

/** Checks the limits of a state-space search, and reports its progress. */
final class SearchMonitor {
    private static final long SECOND = 1_000_000_000L;

    private final SearchLimits limits;
    private final Consumer<String> progress;
    private final long start = System.nanoTime();
    private long lastReport = start;

    SearchMonitor(SearchLimits limits, Consumer<String> progress) {
        this.limits = limits;
        this.progress = progress;
    }

    long elapsedNanos() {
        return System.nanoTime() - start;
    }

    boolean isTimeUp() {
        return elapsedNanos() > limits.nanos();
    }

    /**
     * Returns a description of the limit that the search has reached, or an empty string if it may continue.
     *
     * @param used the number of states or actions so far
     * @param unit the unit of {@code used}, for the description
     * @param bytes the memory used in addition to the table of visited states
     */
    String describeReachedLimit(VisitedStateTable seen, long used, String unit, long bytes) {
        if (used >= limits.states()) {
            return "the budget of " + limits.states() + " " + unit + " is used up";
        }
        if (isTimeUp()) {
            return "the time is up";
        }
        if (seen.isFull()) {
            return "the table of visited states has reached its maximum size; lower the bounds, or use a random"
                    + " --strategy";
        }
        return bytes + seen.sizeInBytes() > limits.bytes()
                ? "the budget of " + (limits.bytes() >> 20) + " MiB is used up"
                : "";
    }

    void reportProgressIfDue(long generated, long distinct, int depth, long waiting, long bytes) {
        if (System.nanoTime() - lastReport > SECOND) {
            lastReport = System.nanoTime();
            progress.accept(String.format(
                    Locale.ROOT,
                    "%,d generated, %,d distinct, depth %d, %,d waiting, %d MiB",
                    generated,
                    distinct,
                    depth,
                    waiting,
                    bytes >> 20));
        }
    }
}
