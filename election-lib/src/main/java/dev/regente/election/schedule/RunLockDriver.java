package dev.regente.election.schedule;

import dev.regente.election.platform.Durations;
import dev.regente.election.platform.Log;
import dev.regente.election.platform.NanoClock;
import dev.regente.election.schedule.kernel.JobStateRow.Lock;
import dev.regente.election.schedule.kernel.JobStateRow.RowKey;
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

/**
 * Drives a {@link RunLock}, the state machine that keeps two runs of a job from overlapping. This class performs the
 * lock's reads and writes on the real store, supplies the time, and sends the lock's heartbeats on a background thread.
 * Used by one thread at a time.
 */
final class RunLockDriver {
    private static final Log LOG = Log.of(ScheduledJob.class);
    private static final Duration DEFAULT_LIMIT = Duration.ofSeconds(30);
    private static final int HEARTBEATS_PER_LIMIT = 6;

    private final JobRows rows;
    private final RunLock kernel;
    private final Runnable afterHeartbeat;
    private final long holder = new SecureRandom().nextLong(1L << Lock.HOLDER_BITS);
    private volatile Duration limit = DEFAULT_LIMIT;
    /** Counted down to stop the heartbeat thread; null while there is none. */
    private @Nullable CountDownLatch heartbeatStop;

    RunLockDriver(JobRows rows, JobReporter reports, Runnable afterHeartbeat) {
        this.rows = rows;
        this.afterHeartbeat = afterHeartbeat;
        // A custom store may not expect additional rows or calls from a second thread, so it must opt in to the lock.
        this.kernel = new RunLock(holder, rows.supportsRunLock(), reports, Set.of());
    }

    static long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(NanoClock.nanos());
    }

    RunLock kernel() {
        return kernel;
    }

    /** Returns how long the lock stays valid without a heartbeat. */
    Duration heartbeatTimeout() {
        return limit;
    }

    long heartbeatTimeoutMillis() {
        return limit.toMillis();
    }

    void setHeartbeatTimeout(Duration newLimit) {
        if (newLimit.compareTo(Duration.ofMillis(1)) < 0) {
            throw new IllegalArgumentException("the silence limit of a job must be at least 1 ms, not " + newLimit);
        }
        limit = Duration.ofNanos(Durations.toClampedNanos(newLimit));
    }

    /** Takes the lock. Returns false if another node's run is in progress. */
    boolean acquire() throws IOException, SQLException {
        performSteps(
                () -> kernel.isHeld() ? null : kernel.nextAcquireStep(heartbeatTimeoutMillis(), monotonicMillis()));
        return kernel.isHeld();
    }

    /** Releases the lock. If this throws, the caller should try again later. */
    void release() throws IOException, SQLException {
        abandon();
        performSteps(kernel::nextReleaseStep);
    }

    private void performSteps(Supplier<@Nullable Step> steps) throws IOException, SQLException {
        try {
            for (Step step; (step = steps.get()) != null; ) {
                rows.performStep(step);
            }
            startOrStopHeartbeats();
        } catch (IOException | SQLException e) {
            kernel.onStoreFailure();
            throw e;
        }
    }

    /** Reads the lock's row, and returns whether another node holds the lock and its heartbeats have not timed out. */
    boolean observeOtherRun() throws IOException, SQLException {
        return rows.supportsRunLock()
                && kernel.observeOtherRun((Lock) rows.read(RowKey.LOCK), heartbeatTimeoutMillis(), monotonicMillis());
    }

    /** Stops the heartbeats without releasing the lock in the store. */
    void abandon() {
        kernel.abandon();
        startOrStopHeartbeats();
    }

    /** Starts the heartbeat thread while the lock is held, and stops the thread otherwise. */
    void startOrStopHeartbeats() {
        if (kernel.needsHeartbeats() && heartbeatStop == null) {
            CountDownLatch stop = new CountDownLatch(1);
            Thread thread = new Thread(() -> sendHeartbeats(stop), "regente-job-" + rows.job());
            thread.setDaemon(true);
            thread.start();
            heartbeatStop = stop;
        } else if (!kernel.needsHeartbeats() && heartbeatStop != null) {
            heartbeatStop.countDown();
            heartbeatStop = null;
        }
    }

    private void sendHeartbeats(CountDownLatch stop) {
        try {
            while (!stop.await(Math.max(1, heartbeatTimeoutMillis() / HEARTBEATS_PER_LIMIT), TimeUnit.MILLISECONDS)) {
                if (!sendHeartbeat()) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends one heartbeat. Returns false if another node has taken over the lock. */
    private boolean sendHeartbeat() {
        try {
            Lock stored = (Lock) rows.read(RowKey.LOCK);
            Lock next = kernel.createHeartbeatRow(stored);
            if (next != null) {
                rows.replace(RowKey.LOCK, stored, next);
            } else if (stored == null || stored.holder() != holder) {
                LOG.warn(
                        "{}: this node lost the job's lock during a run, because its heartbeats did not reach the"
                                + " store in time. Another node may be running the job too. Check for long pauses or"
                                + " outages, or raise silenceLimit",
                        rows.job());
                return false;
            }
            afterHeartbeat.run();
        } catch (IOException | SQLException | RuntimeException | OutOfMemoryError e) {
            LOG.alwaysQueued().debug("{}: could not write a heartbeat for the job's lock", rows.job(), e);
        }
        return true;
    }
}
