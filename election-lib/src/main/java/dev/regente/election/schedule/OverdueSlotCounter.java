package dev.regente.election.schedule;

import dev.regente.election.platform.Log;
import dev.regente.election.schedule.kernel.DueSlots;
import dev.regente.election.schedule.kernel.JobStateRow.RowKey;
import dev.regente.election.schedule.kernel.JobStateRow.Run;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets a follower count the {@linkplain Schedule slots} of a job that no node has run in time. The leader cannot always
 * report them, because the leader may be an instance that does not have this job. The counter reads the store once at
 * the start, and afterwards only when a slot should have been started, until it is done. Used by one thread at a
 * time.
 */
final class OverdueSlotCounter {
    private static final Log LOG = Log.of(ScheduledJob.class);
    /** How late a slot may be before it counts as overdue. This is longer than a failover with the default lease. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private static final Duration BETWEEN_READS = Duration.ofSeconds(5);

    private final DueSlots slots;
    private final Instant createdAt;
    private final JobRows rows;
    private final RunLockDriver lock;
    private final JobReporter reports;
    /**
     * Whether late slots count as overdue even while an earlier run is still in progress. True for exactly-once jobs.
     */
    private final boolean countsDuringRuns;
    /** The time of the last read; null before the first. */
    private @Nullable Instant readAt;
    /** No slot is overdue before this time. */
    private Instant quietUntil = Instant.MIN;

    /** The time of the last call of {@link #update}. */
    private Instant updatedAt = Instant.MIN;
    /** The time from which a leader has had the chance to run the job. */
    private Instant ledSince = Instant.MIN;
    /** Whether the slots that are overdue now have been logged. */
    private boolean hasWarned;

    private volatile int count;

    OverdueSlotCounter(
            DueSlots slots,
            Instant createdAt,
            JobRows rows,
            RunLockDriver lock,
            JobReporter reports,
            boolean countsDuringRuns) {
        this.countsDuringRuns = countsDuringRuns;
        this.slots = slots;
        this.createdAt = createdAt;
        this.rows = rows;
        this.lock = lock;
        this.reports = reports;
    }

    /** Returns the number of overdue slots. Thread-safe. */
    int count() {
        return count;
    }

    /** Sets the count to 0. Called when this node leads, and so runs the slots itself. */
    void reset() {
        setCount(0);
    }

    /**
     * Recounts the overdue slots from the store. Does nothing if the store was read recently, or no slot can be overdue
     * yet.
     *
     * @param initialDelay for how long after its deployment a new job has no overdue slots
     * @param knowsLeader whether this node knows a leader. The warning is about the leader, so it waits until one has had
     *     time to run the job. The election itself warns if it has no leader
     * @param onRead receives the job's row if it was read
     */
    void update(Instant now, Duration initialDelay, boolean knowsLeader, Consumer<@Nullable Run> onRead) {
        if (!knowsLeader) {
            // While a warning is pending, the times with a leader add up, or short leaderships would delay it forever.
            ledSince = count > 0 && !hasWarned ? ledSince.plus(Duration.between(updatedAt, now)) : now;
        }
        if (ledSince.isAfter(now)) {
            ledSince = now;
        }
        updatedAt = now;
        boolean isQuiet = readAt != null
                && !now.isBefore(readAt)
                && (now.isBefore(quietUntil) || now.isBefore(readAt.plus(BETWEEN_READS)));
        if (isQuiet) {
            return;
        }
        readAt = now;
        try {
            Run last = (Run) rows.read(RowKey.LAST);
            onRead.accept(last);
            // Count only slots after this process created the job. Earlier times may have been covered by another
            // schedule, or by the job's former name.
            Instant from = rows.readLastSlotAt(last, now)
                    .or(() -> Optional.of(findDeployment(last).plus(initialDelay)))
                    .filter(createdAt::isBefore)
                    .orElse(createdAt);
            Instant next = slots.nextSlotAfter(from);
            quietUntil = next == null ? Instant.MAX : next.plus(GRACE);
            if (last != null && !last.done()) {
                // Learn of the end of this run, or this node would repeat it if the row vanished.
                quietUntil = now;
            }
            int late = slots.countBetween(from, now.minus(GRACE));
            int overdue = late == 0 || (!countsDuringRuns && lock.observeOtherRun()) ? 0 : late;
            if (overdue > 0 && !hasWarned && now.isAfter(ledSince.plus(GRACE))) {
                hasWarned = true;
                LOG.warn(
                        "{}: no node has started the run scheduled for {}, and this node is not the leader. The"
                                + " leader's scheduler may be busy with other jobs or an earlier run, or the leader may"
                                + " lack this job or have another schedule. If instances have different jobs, use job"
                                + " groups or separate cluster names",
                        rows.job(),
                        next);
            }
            setCount(overdue);
        } catch (IOException | SQLException e) {
            lock.kernel().onStoreFailure();
            LOG.debug("{}: could not read the job's last run from the store", rows.job(), e);
        }
    }

    /** Returns when a job that has never run was first deployed, as far as this node knows. */
    private Instant findDeployment(@Nullable Run row) {
        return row != null && row.slot().isBefore(createdAt) ? row.slot() : createdAt;
    }

    private void setCount(int overdue) {
        if (overdue != count) {
            if (overdue == 0 && hasWarned) {
                hasWarned = false;
                LOG.info("{}: no scheduled run is overdue any more", rows.job());
            }
            count = overdue;
            reports.notifyListener(it -> it.overdue(rows.job(), overdue));
        }
    }
}
