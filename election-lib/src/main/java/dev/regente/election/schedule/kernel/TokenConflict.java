package dev.regente.election.schedule.kernel;

import dev.regente.election.schedule.Schedule;
import dev.regente.election.schedule.kernel.JobStateRow.Run;
import java.time.Duration;
import java.time.Instant;

/**
 * Tracks the conflict in which a job's last {@linkplain Schedule slot} has a larger fencing token than this node has as
 * the leader. The node then runs no slot, so that the tokens of a job never decrease. This class decides when the node
 * should ask its election for a larger token. The conflict has three possible causes:
 *
 * <ul>
 *   <li>Usually this node has just been replaced as the leader and does not know it yet. The conflict ends by itself.
 *   <li>If the conflict persists, tokens have restarted from 1 because all nodes lost their data directories. The node
 * needs a larger token.
 *   <li>A deployment moves the job into a job group, which has its own election. Two elections then have a leader for
 * the job, and each would take the job from the other every few seconds. So the group's leader asks for a larger token
 * only when a slot is late.
 * </ul>
 */
final class TokenConflict {
    private static final int REFUSALS_UNTIL_PERSISTENT = 3;
    private static final Duration LATE_AFTER = Duration.ofSeconds(1);
    /**
     * After this time, an unfinished run is assumed to have been interrupted. A wrong assumption is harmless, because
     * the job's lock makes the next run wait for a run that is still in progress.
     */
    private static final Duration LONG_RUN = Duration.ofMinutes(1);

    private int refusals;
    private long refusedBy;

    /**
     * Records one more conflict with the token {@code stored}. Returns true only on the third consecutive call with the
     * same token, when the conflict counts as persistent.
     */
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
     * Returns the time from which this node may take the job over from another election's leader. By that time, the
     * other leader should have started the slot after {@code last}, or finished {@code last} if that run is unfinished.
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
