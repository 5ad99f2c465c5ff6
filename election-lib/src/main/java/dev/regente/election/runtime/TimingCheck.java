package dev.regente.election.runtime;

import dev.regente.election.protocol.ElectionSettings;
import java.util.Optional;

/**
 * Checks whether the network and the disk are fast enough for the configured timeout and lease. A heartbeat interval, a
 * round trip and a disk write together must take less than the timeout, and less than the time for which a lease lets
 * the leader act. These are conditions of the liveness guarantee L1 in {@code docs/concepts/guarantees.md}.
 */
final class TimingCheck {
    private static final long MILLI = 1_000_000;
    private static final long STEP_MILLIS = 100;

    private TimingCheck() {}

    /**
     * Names a starved process as the cause instead, because its pauses lengthen all that it measures. Only a link or a disk that is
     * much slower than those pauses is still named too.
     */
    static Optional<String> describeProblem(
            ElectionSettings settings,
            long roundTripNanos,
            long writeNanos,
            Optional<PauseLimits.Starvation> starvation) {
        Optional<String> slowness = describeProblem(settings, roundTripNanos, writeNanos);
        if (starvation.isEmpty()) {
            return slowness;
        }
        boolean hasOtherCause = slowness.isPresent()
                && Math.max(roundTripNanos, writeNanos) > 3 * starvation.get().longestNanos();
        return Optional.of(starvation.get().description() + (hasOtherCause ? ". Besides, " + slowness.get() : ""));
    }

    /**
     * Returns a text that says what is too slow and which settings to raise; empty if the network and the disk are fast
     * enough.
     *
     * @param roundTripNanos the time until a majority of the voters has answered this node
     * @param writeNanos the duration of a recent disk write, which an acknowledgement may have to wait for
     */
    static Optional<String> describeProblem(ElectionSettings settings, long roundTripNanos, long writeNanos) {
        long needed = settings.heartbeatNanos() + roundTripNanos + writeNanos;
        boolean exceedsTimeout = needed >= settings.timeoutNanos();
        boolean exceedsLease = settings.isLeased() && needed >= settings.leadershipValidityNanos();
        if (!exceedsTimeout && !exceedsLease) {
            return Optional.empty();
        }
        String timeout = "the timeout (" + settings.timeoutNanos() / MILLI + " ms)";
        String lease = "the lease (" + settings.barrierNanos() / MILLI + " ms)";
        // The configured timeout may be longer than the lease, which then takes its place.
        String both = settings.timeoutNanos() == settings.barrierNanos()
                ? lease + " and any shorter timeout"
                : timeout + " and " + lease;
        String tooShort = !exceedsLease ? timeout : exceedsTimeout ? both : lease;
        // The advised value is twice the disk write, because the liveness guarantee requires a write to take at most
        // half of the timeout or lease, plus 1.5 times the heartbeat interval and the round trip, as a margin for clock
        // drift and jitter. It is rounded up to the next 100 ms.
        long advisedMillis = ((needed * 3 + writeNanos) / 2 / MILLI / STEP_MILLIS + 1) * STEP_MILLIS;
        return Optional.of("a round trip to a majority takes " + roundTripNanos / MILLI + " ms"
                + (writeNanos < MILLI ? "" : " and a disk write " + writeNanos / MILLI + " ms")
                + ", which is too slow with a heartbeat of " + settings.heartbeatNanos() / MILLI + " ms: raise "
                + tooShort + " to " + advisedMillis + " ms or more on all nodes"
                + (exceedsLease
                        ? ". Because clocks may drift, a leader trusts only "
                                + settings.leadershipValidityNanos() / MILLI + " ms of the present lease"
                        : ""));
    }
}
