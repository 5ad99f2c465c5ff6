package dev.regente.election.schedule;

import dev.regente.election.LeaderElection;
import dev.regente.election.platform.Log;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The clock by which a job runs: this node's own, or the cluster's time if this node's clock is wrong. */
final class SlotClock {
    private static final Log LOG = Log.of(ScheduledJob.class);
    /** The largest tolerated difference from the other nodes' clocks. Network delays cannot explain a larger one. */
    private static final Duration TOLERATED = Duration.ofSeconds(10);

    private final String job;
    private final Clock clock;
    private volatile boolean wrong;

    SlotClock(String job, Clock clock) {
        this.job = job;
        this.clock = clock;
    }

    /** Returns the time of this node, in whole milliseconds. */
    Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }

    /**
     * Returns this node's time, corrected by its offset from the cluster if that is too large. Logs a warning when the
     * offset first exceeds the limit.
     */
    Instant readClusterCorrectedTime(LeaderElection election) {
        Duration ahead = election.clockOffset().orElse(Duration.ZERO);
        boolean wasWrong = wrong;
        wrong = ahead.abs().compareTo(TOLERATED) > 0;
        if (wrong && !wasWrong) {
            LOG.warn(
                    "{}: the clock of this node is {} s {} those of the other nodes, so the job uses the"
                            + " cluster's time instead. Synchronize the clock, for example with NTP",
                    job,
                    ahead.abs().toSeconds(),
                    ahead.isNegative() ? "behind" : "ahead of");
        }
        return wrong ? now().minus(ahead).truncatedTo(ChronoUnit.MILLIS) : now();
    }
}
