package dev.regente.election.loop;

/**
 * Detects that the machine was suspended: its monotonic clock, which measures leases, may have stopped while other
 * clocks continued. Reads no clock itself. Not thread-safe.
 *
 * <p>A wall clock that is set forward looks the same and is treated the same: this can end a leadership needlessly, but
 * overlooking a real suspension could permit two leaders. A clock that is set back or corrected slowly does not count
 * as a suspension. Linux corrects both clocks together; Windows corrects only the wall clock, which then runs up to 50
 * % faster for minutes.
 */
public final class SuspensionDetector {
    private final long toleranceNanos;
    private final boolean correctsWallAlone;
    private ClockReading last;
    private boolean suspended;

    /**
     * Creates a detector that has no clock reading yet.
     *
     * @param toleranceNanos the longest standstill of the monotonic clock that is ignored. It should be more than the
     *     resolution of the clocks, and much less than a lease
     * @param correctsWallAlone whether the system corrects only the wall clock. Readings must then be frequent: up to
     *     half of the time between them counts as a correction
     */
    public SuspensionDetector(long toleranceNanos, boolean correctsWallAlone) {
        this.toleranceNanos = toleranceNanos;
        this.correctsWallAlone = correctsWallAlone;
    }

    /**
     * Compares a reading with the one before.
     *
     * @return the estimated time for which the monotonic clock was stopped in between; 0 if it was not
     */
    public long measureStoppedNanos(ClockReading now) {
        ClockReading previous = last;
        last = now;
        if (previous == null) {
            return 0;
        }
        // This is an upper bound of the monotonic time between the readings of the other clocks.
        long elapsed = now.afterNanos() - previous.beforeNanos();
        long wallGap = now.wallNanos() - previous.wallNanos() - elapsed;
        long corrected = correctsWallAlone ? elapsed / 2 : 0;
        long gap = wallGap - corrected > toleranceNanos ? wallGap : 0;
        suspended = false;
        if (now.uptimeNanos() != ClockReading.NO_UPTIME && previous.uptimeNanos() != ClockReading.NO_UPTIME) {
            long uptimeGap = now.uptimeNanos() - previous.uptimeNanos() - elapsed;
            suspended = uptimeGap > toleranceNanos;
            gap = suspended ? Math.max(gap, uptimeGap) : gap;
        }
        return gap;
    }

    /**
     * Returns whether the last reading of the uptime proves a suspension; otherwise the wall clock may have been set.
     */
    public boolean wasSuspended() {
        return suspended;
    }
}
