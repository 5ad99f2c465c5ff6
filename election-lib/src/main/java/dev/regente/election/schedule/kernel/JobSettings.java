package dev.regente.election.schedule.kernel;

/**
 * The settings of a job for one poll.
 *
 * @param catchUp how many of the due slots run, the newest ones
 * @param waitsUntilLate whether a larger token may belong to another election that still runs the job
 */
public record JobSettings(
        Mode mode,
        boolean repeatsInterrupted,
        int catchUp,
        long limitMillis,
        boolean hasFormerName,
        boolean waitsUntilLate) {
    /** How the work and the row of its slot belong together. */
    public enum Mode {
        /** The slot is taken, the work is done, and the slot is marked as done. */
        PLAIN,
        /** One transaction takes the slot as done and does the work. */
        IN_TRANSACTION,
        /** The slot is taken, and the transaction of the work marks it as done. */
        EXACTLY_ONCE
    }

    boolean repeats() {
        return repeatsInterrupted || mode == Mode.EXACTLY_ONCE;
    }
}
