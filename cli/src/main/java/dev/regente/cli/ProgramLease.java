package dev.regente.cli;

import dev.regente.election.protocol.ElectionSettings.Times;
import java.time.Duration;

/**
 * The leases with which {@code regente run} can keep a program running. The program runs only while the part of the
 * lease that the leader trusts still covers the time that the program needs to stop.
 *
 * @param grace the time between SIGTERM and SIGKILL
 */
record ProgramLease(Duration grace, Duration heartbeat, boolean usesLeaseStore) {
    private static final int HEARTBEATS_IN_LEASE = 3;
    private static final long SHORTEST_USUAL_MILLIS = 5_000;
    private static final long SHORTEST_USUAL_STORE_MILLIS = 15_000;
    private static final long LONGEST_MILLIS = 3_600_000;
    private static final long OUTAGE_MILLIS = 5_000;
    private static final double TRUSTED = (1e6 - Times.USUAL.driftPpm()) / (1e6 + Times.USUAL.driftPpm());
    /** A lease store's lease is renewed at the latest when this part of it has passed. */
    private static final double RENEWED_AFTER = 1.0 / 3;

    /** Returns the shortest lease that lets the program run. With a store, it also leaves time for a slow renewal. */
    Duration shortest() {
        long neededMillis =
                usesLeaseStore ? 2 * stopMillis() : stopMillis() + HEARTBEATS_IN_LEASE * heartbeat.toMillis();
        return Duration.ofMillis(roundUp(neededMillis / TRUSTED));
    }

    /** Returns the default. With a store, the program outlasts an outage of five seconds that begins just before a renewal. */
    Duration usual() {
        long millis = usesLeaseStore
                ? Math.max(
                        SHORTEST_USUAL_STORE_MILLIS,
                        roundUp((OUTAGE_MILLIS + stopMillis()) / (TRUSTED - RENEWED_AFTER)))
                : SHORTEST_USUAL_MILLIS;
        return Duration.ofMillis(
                Math.min(LONGEST_MILLIS, Math.max(millis, shortest().toMillis())));
    }

    private long stopMillis() {
        return grace.plus(LeaderOnlyProgram.MARGIN).toMillis();
    }

    private static long roundUp(double millis) {
        return (long) Math.ceil(millis / 100) * 100;
    }
}
