package dev.regente.bench.election;

import dev.regente.bench.tool.Report;
import dev.regente.bench.tool.Timings;
import dev.regente.election.loop.Waits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;

/**
 * Tells what happened in the fail-overs that took much longer than the others of their kind. A thread that wakes up all the time
 * measures how late it does: a busy or virtual machine that stands still is the usual cause.
 */
final class SlowTrials {
    private static final int KEPT = 20;
    private static final double FACTOR = 5;
    private static final long LOOK_NANOS = 2_000_000L;

    private static volatile long longestStall;

    private final List<Trial> slowest = new ArrayList<>();

    private record Trial(double millis, String story) {}

    static {
        Waits.inBackground("stalls", SlowTrials::measureStalls);
    }

    private static void measureStalls() {
        while (true) {
            long before = System.nanoTime();
            LockSupport.parkNanos(LOOK_NANOS);
            longestStall = Math.max(longestStall, System.nanoTime() - before - LOOK_NANOS);
        }
    }

    /** A fail-over begins. */
    void begin() {
        longestStall = 0;
    }

    /** A fail-over has ended. */
    void end(double millis, String events) {
        slowest.add(new Trial(
                millis,
                String.format(Locale.ROOT, "longest stall of the machine %.1f ms%s", longestStall / 1e6, events)));
        slowest.sort(Comparator.comparingDouble(Trial::millis).reversed());
        slowest.subList(Math.min(KEPT, slowest.size()), slowest.size()).clear();
    }

    /** Reports those that took more than five times the median. */
    void report(Report report, FailoverTrials.Kind kind, Timings all) {
        for (Trial trial : slowest) {
            if (trial.millis() > FACTOR * all.quantile(0.5)) {
                report.line(String.format(
                        Locale.ROOT,
                        "%n%.0f ms, %s of %d nodes, %s: %s",
                        trial.millis(),
                        kind.program(),
                        kind.nodes(),
                        kind.failure(),
                        trial.story()));
            }
        }
    }
}
