package dev.regente.election.schedule;

import dev.regente.election.loop.Durations;
import dev.regente.election.loop.Log;
import dev.regente.election.loop.NanoClock;
import dev.regente.election.schedule.kernel.Row.Lock;
import dev.regente.election.schedule.kernel.Row.RowKey;
import dev.regente.election.schedule.kernel.RunLock;
import dev.regente.election.schedule.kernel.Step;
import java.io.IOException;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Gives a {@link RunLock} its store, its clock and the thread of its heartbeats. Used by one thread at a time. */
final class LockHost {
    private static final Log LOG = Log.of(ScheduledJob.class);
    private static final Duration DEFAULT_LIMIT = Duration.ofSeconds(30);
    private static final int HEARTBEATS_PER_LIMIT = 6;

    private final JobRows rows;
    private final RunLock kernel;
    private final Runnable afterHeartbeat;
    private final long holder = new SecureRandom().nextLong(1L << Lock.HOLDER_BITS);
    private volatile Duration limit = DEFAULT_LIMIT;
    /** Ends the heartbeats; null while there are none. */
    private @Nullable CountDownLatch end;

    LockHost(JobRows rows, JobReports reports, Runnable afterHeartbeat) {
        this.rows = rows;
        this.afterHeartbeat = afterHeartbeat;
        // stores of the application get no rows and no calls from other threads that they do not know
        this.kernel = new RunLock(holder, rows.keepsRunsApart(), reports, Set.of());
    }

    static long millis() {
        return TimeUnit.NANOSECONDS.toMillis(NanoClock.nanos());
    }

    RunLock kernel() {
        return kernel;
    }

    Duration limit() {
        return limit;
    }

    long limitMillis() {
        return limit.toMillis();
    }

    void setLimit(Duration newLimit) {
        if (newLimit.compareTo(Duration.ofMillis(1)) < 0) {
            throw new IllegalArgumentException("the silence limit of a job is at least 1 ms, not " + newLimit);
        }
        limit = Duration.ofNanos(Durations.nanos(newLimit));
    }

    /** Takes the lock. Returns false if another node's run is in progress. */
    boolean acquire() throws IOException, SQLException {
        drive(() -> kernel.isHeld() ? null : kernel.acquire(limitMillis(), millis()));
        return kernel.isHeld();
    }

    /** Lets the next run begin. After a failure, it is to be called again. */
    void release() throws IOException, SQLException {
        abandon();
        drive(kernel::release);
    }

    private void drive(Supplier<@Nullable Step> steps) throws IOException, SQLException {
        try {
            for (Step step; (step = steps.get()) != null; ) {
                rows.perform(step);
            }
            adjustHeartbeats();
        } catch (IOException | SQLException e) {
            kernel.storeFailed();
            throw e;
        }
    }

    /** Whether a run on another node is in progress, as far as this node has watched it. */
    boolean isHeldByOther() throws IOException, SQLException {
        return rows.keepsRunsApart() && kernel.observeOtherRun((Lock) rows.read(RowKey.LOCK), limitMillis(), millis());
    }

    void abandon() {
        kernel.abandon();
        adjustHeartbeats();
    }

    /** Begins or ends the heartbeats, as the kernel needs them. */
    void adjustHeartbeats() {
        if (kernel.needsHeartbeats() && end == null) {
            CountDownLatch ended = new CountDownLatch(1);
            Thread thread = new Thread(() -> sendHeartbeats(ended), "regente-job-" + rows.job());
            thread.setDaemon(true);
            thread.start();
            end = ended;
        } else if (!kernel.needsHeartbeats() && end != null) {
            end.countDown();
            end = null;
        }
    }

    private void sendHeartbeats(CountDownLatch ended) {
        try {
            while (!ended.await(Math.max(1, limitMillis() / HEARTBEATS_PER_LIMIT), TimeUnit.MILLISECONDS)) {
                if (!sendHeartbeat()) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns false if the row is no longer this node's. */
    private boolean sendHeartbeat() {
        try {
            Lock stored = (Lock) rows.read(RowKey.LOCK);
            Lock next = kernel.heartbeat(stored);
            if (next != null) {
                rows.replace(RowKey.LOCK, stored, next);
            } else if (stored == null || stored.holder() != holder) {
                LOG.warn(
                        "{}: this node counted as dead while it runs the job, and another run may have begun",
                        rows.job());
                return false;
            }
            afterHeartbeat.run();
        } catch (IOException | SQLException | RuntimeException | OutOfMemoryError e) {
            LOG.queued().debug("{}: a heartbeat of its run failed", rows.job(), e);
        }
        return true;
    }
}
