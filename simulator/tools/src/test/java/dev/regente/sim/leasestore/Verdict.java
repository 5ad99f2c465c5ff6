package dev.regente.sim.leasestore;

import java.util.ArrayList;
import java.util.List;

/** What one run has shown. */
final class Verdict {
    /** What has broken safety, or has not come right even long after its bound. */
    final List<String> failures = new ArrayList<>();

    /** The bounds of the guarantees that the run has missed before it recovered. */
    final List<String> misses = new ArrayList<>();
    /** The usual times and numbers of requests that it has exceeded. Their formulas are tight, so only fixed seeds judge them. */
    final List<String> tightMisses = new ArrayList<>();
    /** What was drawn, and which checks applied. */
    final List<String> traits = new ArrayList<>();
    /** Whether something took longer than it would without the limit of the manual that applied to it. */
    boolean hasUsedLimit;

    void demand(boolean holds, String failure) {
        if (!holds) {
            failures.add(failure);
        }
    }

    void demandInTime(boolean holds, String miss) {
        if (!holds) {
            misses.add(miss);
        }
    }

    void demandTight(boolean holds, String miss) {
        if (!holds) {
            tightMisses.add(miss);
        }
    }

    /** Demands the usual time, or that of a stated limit, which the caller has chosen before the wait began. */
    void demandTight(long nanos, long usual, long withLimits, String what) {
        hasUsedLimit |= nanos > usual;
        demandTight(nanos <= withLimits, describeDelay(what, nanos, withLimits));
    }

    static String describeDelay(String what, long nanos, long bound) {
        return "%s after %d ms instead of %d ms".formatted(what, nanos / 1_000_000, bound / 1_000_000);
    }

    List<String> listAllMisses() {
        List<String> all = new ArrayList<>(failures);
        all.addAll(misses);
        all.addAll(tightMisses);
        return all;
    }
}
