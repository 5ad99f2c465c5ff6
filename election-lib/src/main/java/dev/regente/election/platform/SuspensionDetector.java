package dev.regente.election.platform;

/**
 * Detects that the machine was suspended. During a suspension the monotonic clock, which measures leases, may stop
 * while the other clocks continue. This class compares the readings that it is given, and reads no clock itself. Not
 * thread-safe.
 *
 * <p>A wall clock that is set forward looks like a suspension, and is treated as a suspension. This can end a
 * leadership needlessly, but overlooking a real suspension could permit two leaders.
 *
 * <p>A wall clock that is set back or corrected gradually does not count as a suspension. Linux corrects the wall clock
 * and the monotonic clock together. Windows corrects only the wall clock, which then runs up to 50% faster for minutes.
 */
final class SuspensionDetector {
    private final long toleranceNanos;
    private final boolean correctsWallAlone;
    private ClockReading last;
    private boolean suspended;

    /**
     * Creates a detector that has no clock reading yet.
     *
     * @param toleranceNanos the longest standstill of the monotonic clock that is ignored. It should be more than the
     *     resolution of the clocks, and much less than a lease
     * @param correctsWallAlone whether the system corrects only the wall clock. If so, the wall clock may gain up to
     *     half of the time between two readings without counting as a suspension, so readings must be frequent
     */
    SuspensionDetector(long toleranceNanos, boolean correctsWallAlone) {
        this.toleranceNanos = toleranceNanos;
        this.correctsWallAlone = correctsWallAlone;
    }

    /**
     * Stores a reading of the clocks, and compares it with the previous reading.
     *
     * @return the estimated time for which the monotonic clock was stopped between the two readings; 0 if it was not
     *     stopped
     */
    long measureStoppedNanos(ClockReading now) {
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
     * Returns whether the system's uptime, in the last two readings, proves that the machine was suspended. If it does
     * not, a detected standstill may only mean that the wall clock was set forward.
     */
    boolean wasSuspended() {
        return suspended;
    }
}
