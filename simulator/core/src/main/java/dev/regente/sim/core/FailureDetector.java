package dev.regente.sim.core;

/**
 * Configures how simulated nodes learn that another node's process has stopped or started, through the events {@code
 * LinkDown} and {@code LinkUp}. By default these events report the state of the connections, as with TCP. A connection
 * closes when a process stops, but it can also break while the process runs, or stay open after a crash.
 *
 * <p>Alternatively the events come from an {@linkplain dev.regente.sim.scenario.Detector oracle}, as papers assume (T.
 * D. Chandra and S. Toueg, "Unreliable failure detectors for reliable distributed systems", Journal of the ACM 43(2),
 * 1996).
 *
 * @param oracle whether the events come from an oracle instead of the connections
 * @param withinNanos the time within which the oracle reports every crash, regardless of the state of the links
 * @param accurateFromNanos the time from which the oracle is accurate; before that time it sometimes suspects running
 *     processes
 */
public record FailureDetector(boolean oracle, long withinNanos, long accurateFromNanos) {
    /** Suspects a process when its connection closes, as over TCP. */
    public static final FailureDetector CONNECTIONS = new FailureDetector(false, 0, 0);

    /**
     * Rejects an oracle whose detection time is not positive. With a time of zero, a crash and its report would happen
     * at the same instant, and could not be ordered.
     */
    public FailureDetector {
        if (oracle && withinNanos <= 0) {
            throw new IllegalArgumentException(
                    "the failure detector's detection time must be greater than 0, not " + withinNanos + " ns");
        }
    }
}
