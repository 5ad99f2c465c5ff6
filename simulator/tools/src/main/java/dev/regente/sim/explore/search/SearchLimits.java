package dev.regente.sim.explore.search;

/**
 * The resource limits at which a state-space search stops, even if it is incomplete.
 *
 * @param depth the maximum length of a path, in actions
 * @param states the approximate maximum number of distinct states or, for random walks, of actions
 * @param bytes the approximate maximum memory use
 * @param nanos the maximum duration of the search
 * @param threads the number of worker threads, which does not affect the result
 */
public record SearchLimits(int depth, long states, long bytes, long nanos, int threads) {
    /** Returns the default limits: half an hour, four fifths of the heap, and all cores. */
    public static SearchLimits defaults() {
        Runtime java = Runtime.getRuntime();
        return new SearchLimits(
                Integer.MAX_VALUE,
                Long.MAX_VALUE,
                java.maxMemory() / 5 * 4,
                1_800_000_000_000L,
                java.availableProcessors());
    }

    /** Rejects limits below 1, and more than 256 threads. */
    public SearchLimits {
        if (depth < 1 || states < 1 || bytes < 1 || nanos < 1 || threads < 1 || threads > 256) {
            throw new IllegalArgumentException(
                    "every search limit must be at least 1, and the number of threads at most 256");
        }
    }

    /** Returns a copy with the given maximum path length. */
    public SearchLimits withDepth(int limit) {
        return new SearchLimits(limit, states, bytes, nanos, threads);
    }

    /** Returns a copy with the given maximum number of states. */
    public SearchLimits withStates(long limit) {
        return new SearchLimits(depth, limit, bytes, nanos, threads);
    }

    /** Returns a copy with the given memory limit. */
    public SearchLimits withBytes(long limit) {
        return new SearchLimits(depth, states, limit, nanos, threads);
    }

    /** Returns a copy with the given time limit. */
    public SearchLimits withNanos(long limit) {
        return new SearchLimits(depth, states, bytes, limit, threads);
    }

    /** Returns a copy with the given number of threads. */
    public SearchLimits withThreads(int count) {
        return new SearchLimits(depth, states, bytes, nanos, count);
    }
}
