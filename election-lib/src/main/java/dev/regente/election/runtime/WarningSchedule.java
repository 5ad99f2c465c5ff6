package dev.regente.election.runtime;

/** Decides when to repeat a warning about a lasting problem. */
final class WarningSchedule {
    private final long[] delaysNanos;
    private int warnings;
    private boolean hasProblem;
    private long sinceNanos;
    private long nextNanos;

    /**
     * Creates a schedule for a problem that has not occurred yet.
     *
     * @param delaysNanos the delay from the start of the problem to the first warning, then the delay from the first
     *     warning to the second, and so on; the last delay applies to all further warnings
     */
    WarningSchedule(long... delaysNanos) {
        this.delaysNanos = delaysNanos.clone();
    }

    /**
     * Records whether the problem exists now, and returns whether a warning is due. Call it regularly, also while
     * there is no problem.
     */
    boolean updateAndCheckDue(boolean hasProblemNow, long now) {
        if (hasProblemNow != hasProblem) {
            warnings = 0;
            sinceNanos = now;
            nextNanos = now + delaysNanos[0];
        }
        hasProblem = hasProblemNow;
        if (!hasProblem || now - nextNanos < 0) {
            return false;
        }
        warnings++;
        nextNanos = now + delaysNanos[Math.min(warnings, delaysNanos.length - 1)];
        return true;
    }

    /** Returns whether a warning was due for the most recent problem. */
    boolean hasWarned() {
        return warnings > 0;
    }

    /** Returns the time at which the problem last began or ended. */
    long sinceNanos() {
        return sinceNanos;
    }
}
