package dev.regente.election.schedule.kernel;

import dev.regente.election.schedule.kernel.Row.Run;
import java.time.Duration;
import java.time.Instant;

/**
 * Decides when a leader that finds a larger token in the last slot asks its election for a still larger one. The tokens of a job's
 * slots therefore never decrease.
 *
 * <p>Usually the leadership is just over and the node does not know it yet. If the larger token stays, tokens have begun anew, since
 * all nodes have lost their data directories. While a deployment moves a job into a group, two elections have a leader for it, and each
 * would outbid the other every few seconds; so the group waits until a slot is late.
 */
final class LargerToken {
    private static final int MOST_REFUSALS = 3;
    private static final Duration LATE = Duration.ofSeconds(1);
    /** After this time an open slot may have been interrupted. If its run goes on, the run lock makes the next one wait. */
    private static final Duration LONG_RUN = Duration.ofMinutes(1);

    private int refusals;
    private long refusedBy;

    /** Counts a refusal, and returns whether it is the one that shows that tokens began anew. */
    boolean hasLasted(long stored) {
        refusals = stored == refusedBy ? Math.min(refusals, MOST_REFUSALS) + 1 : 1;
        refusedBy = stored;
        return refusals == MOST_REFUSALS;
    }

    boolean isRefused() {
        return refusals > 0;
    }

    void reset() {
        refusals = 0;
        refusedBy = 0;
    }

    /** Returns the moment from which the other election's leader is late with its next change of this row. */
    static Instant lateAt(Run last, DueSlots slots, Instant now) {
        if (last.slot().isAfter(now.plus(LONG_RUN))) {
            return now; // taken by a node whose clock was ahead
        }
        Instant next = slots.next(last.slot());
        Instant end = last.done() ? Instant.MAX.minus(LATE) : last.slot().plus(LONG_RUN);
        return (next != null && next.isBefore(end) ? next : end).plus(LATE);
    }
}
