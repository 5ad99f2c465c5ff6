package dev.regente.support;

import java.util.Locale;

/** How often something has happened, beside the share of the runs in which it may. */
record Rate(double limit, long hits, long runs) {
    /** So small that a million comparisons, each at the very limit, seldom include one false alarm. */
    private static final double MOST_CHANCE = 1e-9;

    Rate plus(Rate more) {
        return new Rate(limit, hits + more.hits, runs + more.runs);
    }

    boolean isAboveLimit() {
        return (double) hits / runs > limit;
    }

    /** Returns whether chance cannot explain the hits. By Chernoff's bound, they are no more likely than e^-m (em/k)^k at a mean of m. */
    boolean isClearlyAboveLimit() {
        double mean = limit * runs;
        return hits > mean && hits - mean + hits * Math.log(mean / hits) < Math.log(MOST_CHANCE);
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%d of %d runs (%.4f %%; the limit is %.2f %%)",
                hits,
                runs,
                100.0 * hits / runs,
                100 * limit);
    }
}
