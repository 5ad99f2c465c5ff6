package dev.regente.sim.core;

/**
 * Configures how simulated nodes learn that another node's process has stopped or started, through the events
 * {@code LinkDown} and {@code LinkUp}. By default the events follow the connections, as with TCP: a connection closes
 * when a process stops, but it can also break or stay open wrongly. Alternatively they come from an oracle, as papers
 * assume (T. D. Chandra and S. Toueg, "Unreliable failure detectors for reliable distributed systems", Journal of the
 * ACM 43(2), 1996).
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
     * Rejects an oracle with a detection time of zero, because it could not order events that happen at the same
     * instant.
     */
    public FailureDetector {
        if (oracle && withinNanos <= 0) {
            throw new IllegalArgumentException(
                    "the failure detector's detection time must be greater than 0, not " + withinNanos + " ns");
        }
    }
}
