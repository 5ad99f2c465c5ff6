package dev.regente.election.runtime;

import dev.regente.election.platform.PauseHistory;
import dev.regente.election.platform.PauseHistory.Pause;
import java.util.List;
import java.util.Optional;

/**
 * The settings that limit the pauses which a leader survives. A setting that plays no part is {@link #NONE}. A process is
 * <i>starved</i> while it keeps pausing for a third of the lower limit or more.
 */
public record PauseLimits(long timeoutNanos, long leaseNanos) {
    public static final long NONE = Long.MAX_VALUE;

    private static final long MILLI = 1_000_000;
    private static final long MINUTE = 60_000 * MILLI;
    private static final int MIN_PAUSES = 3;

    /**
     * The recent pauses of a starved process.
     *
     * @param description names the cause, and the settings to raise
     */
    record Starvation(long sinceNanos, long untilNanos, long longestNanos, String description) {}

    /** Returns the length below which a pause leaves time for the next heartbeat or renewal. */
    long harmlessNanos() {
        return Math.min(timeoutNanos, leaseNanos) / 3;
    }

    /** Finds three harmful pauses in the last minute, of which one was in its last third. */
    Optional<Starvation> findStarvation(PauseHistory history, long now) {
        List<Pause> pauses = history.listSince(now - MINUTE).stream()
                .filter(pause -> pause.nanos() > harmlessNanos())
                .toList();
        if (pauses.size() < MIN_PAUSES || now - pauses.get(pauses.size() - 1).endNanos() > MINUTE / 3) {
            return Optional.empty();
        }
        long longest = pauses.stream().mapToLong(Pause::nanos).max().orElseThrow();
        // With the advised value, such pauses are harmless. It is rounded up to the next 100 ms.
        long advisedMillis = (4 * longest / MILLI / 100 + 1) * 100;
        String timeout = timeoutNanos / MILLI < advisedMillis ? "the timeout (" + timeoutNanos / MILLI + " ms)" : "";
        String lease = leaseNanos / MILLI < advisedMillis ? "the lease (" + leaseNanos / MILLI + " ms)" : "";
        return Optional.of(new Starvation(
                pauses.get(0).endNanos(),
                pauses.get(pauses.size() - 1).endNanos(),
                longest,
                "this process was paused or overloaded " + pauses.size() + " times in the last minute, for up to "
                        + longest / MILLI + " ms: give it more processor time or memory, or raise " + timeout
                        + (timeout.isEmpty() || lease.isEmpty() ? "" : " and ") + lease + " to " + advisedMillis
                        + " ms or more on all nodes"));
    }

    /** Explains the end of a lease that is shorter than the timeout; empty with other settings. */
    Optional<String> describeShortLease() {
        if (timeoutNanos == NONE || leaseNanos >= timeoutNanos) {
            return Optional.empty();
        }
        return Optional.of("a leader survives only a pause that is shorter than both the timeout ("
                + timeoutNanos / MILLI + " ms) and the lease (" + leaseNanos / MILLI
                + " ms). To survive longer pauses, raise the lease too");
    }
}
