package dev.regente.election.schedule.kernel;

import dev.regente.election.schedule.Schedule;

/**
 * The settings of a job for one poll, which is one check for {@linkplain Schedule slots} that are due.
 *
 * <p>A leader <em>claims</em> a slot by writing it into the store before the run. The <em>run lock</em> keeps runs of
 * the job on two nodes from overlapping.
 *
 * @param repeatsInterrupted whether a run that was started but never finished is repeated instead of skipped
 * @param catchUp the maximum number of due slots to run; older ones are skipped
 * @param limitMillis how long the run lock stays valid without a heartbeat
 * @param hasFormerName whether the job was renamed, and must continue after the last run under its former name
 * @param waitsUntilLate whether this leader waits until a slot is late before it takes the job over from a leader with
 *     a larger fencing token. That other leader may belong to another election that still runs the job
 */
public record JobSettings(
        Mode mode,
        boolean repeatsInterrupted,
        int catchUp,
        long limitMillis,
        boolean hasFormerName,
        boolean waitsUntilLate) {
    /** How the work is coordinated with the row that records its slot. */
    public enum Mode {
        /** Claim the slot, do the work, and mark the slot as done, in three separate steps. */
        PLAIN,
        /** One transaction claims the slot, marks it as done, and does the work. */
        IN_TRANSACTION,
        /** Claim the slot first. The work's own transaction then marks it as done. */
        EXACTLY_ONCE
    }

    boolean shouldRepeatInterrupted() {
        return repeatsInterrupted || mode == Mode.EXACTLY_ONCE;
    }
}
