package dev.regente.election.platform;

/**
 * Reads the clocks of the machine; no other class of this library reads a clock for its decisions. The monotonic clock
 * counts nanoseconds, may be negative, and may stop while the machine is suspended. The wall clock is used only to
 * detect such a stop.
 */
public final class NanoClock {
    private NanoClock() {}

    /** Returns the monotonic time. Only differences between two values of one process have a meaning. */
    public static long nanos() {
        return System.nanoTime();
    }

    /**
     * Returns the wall clock in milliseconds. It may be set at any time: use it only to detect that the monotonic clock
     * was stopped.
     */
    public static long wallMillis() {
        return System.currentTimeMillis();
    }
}
