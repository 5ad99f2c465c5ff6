package dev.regente.election.schedule.kernel;

import dev.regente.election.schedule.kernel.Row.Run;
import java.time.Instant;

/** What the kernels of a job tell their host. No call changes a kernel. */
public interface JobNotices {
    /** This node has begun to wait for a run on another node. */
    default void waits(long limitMillis) {}

    /** This node has taken the lock from a silent one. */
    default void tookLock(long silentMillis) {}

    /** A slot was found open, and no run is in progress. */
    default void foundOpen(Run open, boolean isRepeated) {}

    /** The work of a slot has ended after another leader had taken or closed it. */
    default void endedLate(Run run) {}

    /** Slots will not run. */
    default void missed(int count) {}

    /** The slots from the first one up to, but without, the next one are too old to catch up. */
    default void dropped(Instant first, Instant next, int count) {
        missed(count);
    }

    /** The last leader had another schedule, which has this fingerprint. */
    default void scheduleDiffers(long fingerprint) {}

    /** A change of the schedule has ended the promise of an exactly-once job for the time between these moments. */
    default void givenUp(Instant lastSlot, Instant deployed, int count) {}

    /** The job cannot go on until the election has a token above this one. */
    default void needsTokenAbove(long stored, long own) {}
}
