package dev.regente.sim.leasestore;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** What one run has shown. */
final class Verdict {
    /** The exceptions that {@code docs/limits.md} states, each with the share of runs that it may excuse. */
    enum Excuse {
        /** The answers of the store outlast the timeout for which the others leave the row to the successor. */
        OTHER_SUCCESSOR(2),
        /** Ring waits for a lap that the old leader, or a higher node with a lap of its own, has dropped. */
        RING_WAITS_FOR_LAP(1),
        /** At {@code tokens}, an instance that has not heard the leader waits for its lease, and lower ones wait too. */
        NOMINEE_WAITS_FOR_LEASE(0.2),
        /** An instance that has just lost a leader's heartbeats sees no renewal of the living one between its first two reads. */
        SECOND_POLL(0.2),
        /** An instance without a leader reads the last write of one that has just died, and names it once. */
        LAST_WRITE_READ_LATE(1.5);

        final double mostPercent;

        Excuse(double mostPercent) {
            this.mostPercent = mostPercent;
        }
    }

    /** Time or requests that the manual grants, but that few runs need. */
    enum Allowance {
        /** At {@code leased}, a connected heir whose read is open at the kill can miss the last renewal, and needs a poll. */
        OPEN_READ,
        /** An instance that is cut off from the store and the leader nominates its peers, which then read the row. */
        NOMINATIONS
    }

    final List<String> misses = new ArrayList<>();
    final Set<Excuse> excuses = EnumSet.noneOf(Excuse.class);
    final Set<Allowance> allowances = EnumSet.noneOf(Allowance.class);
    /** What was drawn, and which checks applied. */
    final List<String> traits = new ArrayList<>();

    void demand(boolean holds, String miss) {
        if (!holds) {
            misses.add(miss);
        }
    }

    void demandWithin(long nanos, long bound, String what) {
        if (nanos > bound) {
            misses.add("%s after %d ms instead of %d ms".formatted(what, nanos / 1_000_000, bound / 1_000_000));
        }
    }
}
