package dev.regente.bench.election;

import dev.regente.bench.tool.MarkdownReport;
import dev.regente.bench.tool.Timings;
import dev.regente.election.platform.Threads;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps the slowest trials (measured failovers) of one kind, with the events that the nodes reported during them, so
 * that the report can explain outliers.
 *
 * <p>The usual cause of an outlier is that the whole machine stalled, because it is busy or virtual. To detect such
 * stalls, a background thread sleeps for 2 ms at a time and measures how late it wakes up.
 */
final class SlowTrialRecorder {
    private static final int MAX_TRIALS_KEPT = 20;
    private static final double OUTLIER_FACTOR = 5;
    private static final long SLEEP_NANOS = 2_000_000L;

    private static volatile long longestStall;

    private final List<Trial> slowest = new ArrayList<>();

    private record Trial(double millis, String details) {}

    static {
        Threads.runInBackground("stalls", SlowTrialRecorder::measureStalls);
    }

    private static void measureStalls() {
        while (true) {
            long before = System.nanoTime();
            LockSupport.parkNanos(SLEEP_NANOS);
            longestStall = Math.max(longestStall, System.nanoTime() - before - SLEEP_NANOS);
        }
    }

    /** Resets the longest measured stall, so that only stalls during the new failover count. */
    void onTrialStarted() {
        longestStall = 0;
    }

    /** Records a finished failover, and keeps only the slowest ones. */
    void onTrialFinished(double millis, String events) {
        slowest.add(new Trial(
                millis,
                String.format(Locale.ROOT, "longest stall of the machine %.1f ms%s", longestStall / 1e6, events)));
        slowest.sort(Comparator.comparingDouble(Trial::millis).reversed());
        slowest.subList(Math.min(MAX_TRIALS_KEPT, slowest.size()), slowest.size())
                .clear();
    }

    /** Reports the failovers that took more than five times the median. */
    void reportOutliers(MarkdownReport report, FailoverTrials.Kind kind, Timings all) {
        for (Trial trial : slowest) {
            if (trial.millis() > OUTLIER_FACTOR * all.quantile(0.5)) {
                report.addLine(String.format(
                        Locale.ROOT,
                        "%n%.0f ms, %s of %d nodes, %s: %s",
                        trial.millis(),
                        kind.program(),
                        kind.nodes(),
                        kind.failure(),
                        trial.details()));
            }
        }
    }
}
