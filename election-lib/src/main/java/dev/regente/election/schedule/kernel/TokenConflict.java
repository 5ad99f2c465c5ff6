package dev.regente.election.schedule.kernel;

import dev.regente.election.schedule.kernel.Row.Run;
import java.time.Duration;
import java.time.Instant;

/**
 * Tracks the conflict in which a job's last scheduled run (<em>slot</em>) has a larger fencing token than the current
 * leader. Such a leader runs no slot, so that the tokens of a job never decrease. This class decides when the leader
 * should ask its election for a larger token.
 *
 * <p>Usually the leader has just been replaced and does not know it yet. If the conflict persists, tokens have
 * restarted from 1 because all nodes lost their data directories. A third case is a deployment that moves a job into a
 * job group, which has its own election. Two elections then have a leader for the job, and each would take the job from
 * the other with a larger token every few seconds, so the group's leader waits until a slot is late.
 */
final class TokenConflict {
    private static final int REFUSALS_UNTIL_PERSISTENT = 3;
    private static final Duration LATE_AFTER = Duration.ofSeconds(1);
    /**
     * An unfinished run that is this old may have been interrupted. If it is still running, the job's lock makes the
     * next run wait.
     */
    private static final Duration LONG_RUN = Duration.ofMinutes(1);

    private int refusals;
    private long refusedBy;

    /** Records a conflict with the stored token. Returns true exactly once, when the same conflict has persisted. */
    boolean recordAndCheckPersistent(long stored) {
        refusals = stored == refusedBy ? Math.min(refusals, REFUSALS_UNTIL_PERSISTENT) + 1 : 1;
        refusedBy = stored;
        return refusals == REFUSALS_UNTIL_PERSISTENT;
    }

    boolean hasTokenConflict() {
        return refusals > 0;
    }

    void reset() {
        refusals = 0;
        refusedBy = 0;
    }

    /**
     * Returns the time after which the other election's leader is late: by then it should have updated the row
     * {@code last}.
     */
    static Instant computeTakeoverTime(Run last, DueSlots slots, Instant now) {
        if (last.slot().isAfter(now.plus(LONG_RUN))) {
            // The slot was claimed by a node whose clock was ahead.
            return now;
        }
        Instant next = slots.nextSlotAfter(last.slot());
        Instant end = last.done() ? Instant.MAX.minus(LATE_AFTER) : last.slot().plus(LONG_RUN);
        return (next != null && next.isBefore(end) ? next : end).plus(LATE_AFTER);
    }
}
