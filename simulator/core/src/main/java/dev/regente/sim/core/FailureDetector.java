package dev.regente.sim.core;

/**
 * The source of the events {@code LinkDown} and {@code LinkUp}, which report to kernels whether another node's
 * process runs: connections, as over TCP, which close when a process ends but also break or stay open wrongly; or an
 * oracle, as papers assume it (T. D. Chandra and S. Toueg, "Unreliable failure detectors for reliable distributed
 * systems", Journal of the ACM 43(2), 1996).
 *
 * @param oracle whether the events come from an oracle instead of the connections
 * @param withinNanos the oracle reports every end within this time, whatever the links do
 * @param accurateFromNanos before this moment the oracle sometimes suspects running processes; afterwards never
 */
public record FailureDetector(boolean oracle, long withinNanos, long accurateFromNanos) {
    /** Suspects a process when its connection closes, as over TCP. */
    public static final FailureDetector CONNECTIONS = new FailureDetector(false, 0, 0);

    /** Rejects a detection time of zero: events at the same instant have no order that an oracle could keep. */
    public FailureDetector {
        if (oracle && withinNanos <= 0) {
            throw new IllegalArgumentException("the detection time must be greater than 0, not " + withinNanos);
        }
    }
}
