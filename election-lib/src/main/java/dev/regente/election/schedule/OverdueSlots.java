package dev.regente.election.schedule;

import dev.regente.election.loop.Log;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.IntConsumer;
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

    private final String job;
    private final Schedule schedule;
    private final Instant createdAt;
    private final LastSlot lastSlot;
    private final RunLock runLock;
    private final IntConsumer onChange;
    /** The time of the last read; null before the first. */
    private @Nullable Instant readAt;
    /** No slot is overdue before this. */
    private Instant quietUntil = Instant.MIN;

    private volatile int count;

    /** Reads the last slot that was taken. */
    @FunctionalInterface
    interface LastSlot {
        Optional<Instant> at(Instant now) throws IOException, SQLException;
    }

    OverdueSlots(
            String job,
            Schedule schedule,
            Instant createdAt,
            LastSlot lastSlot,
            RunLock runLock,
            IntConsumer onChange) {
        this.job = job;
        this.schedule = schedule;
        this.createdAt = createdAt;
        this.lastSlot = lastSlot;
        this.runLock = runLock;
        this.onChange = onChange;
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
        readAt = now;
        try {
            // earlier slots may be those of another schedule, or of a former name
            Instant from = lastSlot.at(now).filter(createdAt::isBefore).orElse(createdAt);
            Instant next = schedule.next(from);
            quietUntil = next == null ? Instant.MAX : next.plus(GRACE);
            int late = DueSlots.countMissed(schedule, from, now.minus(GRACE));
            int overdue = late == 0 || runLock.isHeldByOther() ? 0 : late;
            if (overdue > 0 && count == 0) {
                LOG.warn(
                        "{}: no node has run the slot {}, and this one does not lead. Either the leader's scheduler is busy"
                                + " with other jobs, and needs more threads; or the leader lacks this job, or has another schedule."
                                + " Instances with different jobs need job groups or other cluster names",
                        job,
                        next);
            }
            set(overdue);
        } catch (IOException | SQLException e) {
            runLock.storeFailed();
            LOG.debug("{}: its last slot cannot be read", job, e);
        }
    }

    private void set(int overdue) {
        if (overdue != count) {
            if (overdue == 0) {
                LOG.info("{}: no slot is overdue any more", job);
            }
            count = overdue;
            onChange.accept(overdue);
        }
    }
}
