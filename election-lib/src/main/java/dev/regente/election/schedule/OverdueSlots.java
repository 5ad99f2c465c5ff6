package dev.regente.election.schedule;

import dev.regente.election.loop.Log;
import dev.regente.election.schedule.kernel.DueSlots;
import dev.regente.election.schedule.kernel.Row.RowKey;
import dev.regente.election.schedule.kernel.Row.ScheduleVersion;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Counts the slots of a job that nobody takes, on a node that does not lead. The leader may be an instance without this job, which cannot
 * know of it. Reads the store once at the start, and then only when a slot should have been taken. Used by one thread at a time.
 */
final class OverdueSlots {
    private static final Log LOG = Log.of(ScheduledJob.class);
    /** Longer than a failover with the default lease. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private static final Duration BETWEEN_READS = Duration.ofSeconds(5);

    private final DueSlots slots;
    private final Instant createdAt;
    private final JobRows rows;
    private final LockHost lock;
    private final JobReports reports;
    /** Whether slots that pass during a run must still run, and so count. */
    private final boolean waitBehindRuns;
    /** The time of the last read; null before the first. */
    private @Nullable Instant readAt;
    /** No slot is overdue before this. */
    private Instant quietUntil = Instant.MIN;

    private volatile int count;

    OverdueSlots(
            DueSlots slots,
            Instant createdAt,
            JobRows rows,
            LockHost lock,
            JobReports reports,
            boolean waitBehindRuns) {
        this.waitBehindRuns = waitBehindRuns;
        this.slots = slots;
        this.createdAt = createdAt;
        this.rows = rows;
        this.lock = lock;
        this.reports = reports;
    }

    /** Thread-safe. */
    int count() {
        return count;
    }

    /** This node leads, and runs the slots itself. */
    void reset() {
        set(0);
    }

    void check(Instant now) {
        boolean isQuiet = readAt != null
                && !now.isBefore(readAt)
                && (now.isBefore(quietUntil) || now.isBefore(readAt.plus(BETWEEN_READS)));
        if (isQuiet) {
            return;
        }
        boolean isFirst = readAt == null;
        readAt = now;
        try {
            if (isFirst && reports.dependsOnZone() && rows.read(RowKey.SCHEDULE) instanceof ScheduleVersion leaders) {
                reports.scheduleDiffers(leaders.fingerprint());
            }
            // earlier slots may be those of another schedule, or of a former name
            Instant from = rows.lastSlotAt(now).filter(createdAt::isBefore).orElse(createdAt);
            Instant next = slots.next(from);
            quietUntil = next == null ? Instant.MAX : next.plus(GRACE);
            int late = slots.countBetween(from, now.minus(GRACE));
            int overdue = late == 0 || (!waitBehindRuns && lock.isHeldByOther()) ? 0 : late;
            if (overdue > 0 && count == 0) {
                LOG.warn(
                        "{}: no node has run the slot {}, and this one does not lead. Either the leader's scheduler is busy"
                                + " with other jobs or an earlier slot; or the leader lacks this job, or has another schedule."
                                + " Instances with different jobs need job groups or other cluster names",
                        rows.job(),
                        next);
            }
            set(overdue);
        } catch (IOException | SQLException e) {
            lock.kernel().storeFailed();
            LOG.debug("{}: its last slot cannot be read", rows.job(), e);
        }
    }

    private void set(int overdue) {
        if (overdue != count) {
            if (overdue == 0) {
                LOG.info("{}: no slot is overdue any more", rows.job());
            }
            count = overdue;
            reports.tell(it -> it.overdue(rows.job(), overdue));
        }
    }
}
