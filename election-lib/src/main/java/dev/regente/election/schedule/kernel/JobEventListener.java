package dev.regente.election.schedule.kernel;

import dev.regente.election.schedule.kernel.JobStateRow.Run;
import java.time.Instant;

/**
 * The events that the state machines of a scheduled job report, for logs and metrics. An implementation must not change
 * those state machines.
 */
public interface JobEventListener {
    /** Called when this node starts to wait for a run on another node. */
    default void onWaitingForLock(long limitMillis) {}

    /** Called when this node has taken over the run lock from a node that stopped sending heartbeats. */
    default void onLockTakenOver(long silentMillis) {}

    /** Called when a slot is claimed but not done, although no run is in progress. */
    default void onUnfinishedRunFound(Run open, boolean isRepeated) {}

    /** Called when the work of a slot ends after another leader has claimed the slot or marked it as done. */
    default void onRunEndedLate(Run run) {}

    /** Called when the job's row had vanished, and this node has written it again as it last saw it. */
    default void onRowRecreated(Run known) {}

    /**
     * Called when a job without a row drops the slots from {@code first} to {@code until}, both inclusive. They do not
     * count as missed, because another node may have run them.
     */
    default void onRunsPresumedDone(Instant first, Instant until, int count) {}

    /** Called when slots will never run. */
    default void onRunsMissed(int count) {}

    /** Called when the slots from {@code first} (inclusive) to {@code next} (exclusive) are too old to catch up. */
    default void onRunsDropped(Instant first, Instant next, int count) {
        onRunsMissed(count);
    }

    /**
     * Called when an exactly-once job loses the slots between {@code lastSlot} and {@code deployed} because its
     * schedule has changed.
     */
    default void onRunsLostToScheduleChange(Instant lastSlot, Instant deployed, int count) {}

    /**
     * Called when the job cannot continue because the token {@code stored} of its last run is larger than this leader's
     * token {@code own}. The election must issue a token above {@code stored}.
     */
    default void onLargerTokenNeeded(long stored, long own) {}
}
