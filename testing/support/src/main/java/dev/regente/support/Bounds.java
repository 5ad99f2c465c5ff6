package dev.regente.support;

import java.util.Map;

/**
 * Judges what a correct program may rarely miss: a time, a count, or the test's own model of a caption. From fixed seeds, a miss fails
 * the test. From {@linkplain Seeds#areNew new ones}, it is counted and saved, and the sweep fails if their rate is clearly above {@link
 * #STATED_RATE}. Never report here what breaks safety, or a cluster that has not been seen to recover. Thread-safe.
 */
public final class Bounds {
    /** The share of the runs that may miss a bound. {@code docs/internals/verification.md} says how it was measured. */
    public static final double STATED_RATE = 1.0 / 10_000;

    private Bounds() {}

    /** Counts a run that has bounds to meet, whether or not it meets them. */
    public static void countRun() {
        Round.current().ifPresent(Round::countRun);
    }

    /**
     * Reports that a {@linkplain #countRun counted} run has missed a bound.
     *
     * @param seed what the run was drawn from. Runs with one seed are not independent, so their misses count once
     * @param files what replays the run: the text of each file by its extension, such as {@code yaml}
     * @throws AssertionError unless the seeds are new
     */
    public static void miss(long seed, String what, Map<String, String> files) {
        if (!Seeds.areNew()) {
            throw new AssertionError("seed " + seed + ": " + what);
        }
        Round.require().recordMiss(seed, what, files);
    }

    /** Counts a run of a scenario, and a miss if one of the assertions fails. An exception always fails the test. */
    public static void check(long seed, String yaml, Runnable assertions) {
        countRun();
        try {
            assertions.run();
        } catch (AssertionError e) {
            if (!Seeds.areNew()) {
                throw e;
            }
            miss(seed, String.valueOf(e.getMessage()), Map.of("yaml", yaml));
        }
    }

    /**
     * Adds runs to a share with a limit of its own, such as that of the runs which need an excuse. The sweep fails if the share
     * exceeds the limit: from fixed seeds by any amount, from new ones clearly.
     */
    public static void limitShare(String name, double mostPercent, long hits, long runs) {
        Round.require().addToShare(name, new Rate(mostPercent / 100, hits, runs));
    }
}
