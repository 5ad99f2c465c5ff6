package dev.regente.election.schedule;

import dev.regente.election.platform.Log;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * A lock that keeps runs of periodic work from overlapping across nodes: a new leader waits for the run that the old
 * leader has begun. Use it for work without a fixed schedule; a {@link ScheduledJob} has such a lock built in.
 *
 * <pre>{@code
 * JobLock lock = JobLock.of("outbox", SlotStore.inDatabase(database));
 * lock.run(election::isLeader, outbox::send);            // on every node, again and again
 * }</pre>
 *
 * <p>The lock does not replace fencing: it expires if its holder sends no heartbeat for longer than the {@linkplain
 * #silenceLimit timeout}, even if that node is only paused. Thread-safe.
 */
public final class JobLock {
    private static final Log LOG = Log.of(JobLock.class);
    private static final long POLL_INTERVAL_MILLIS = 500;

    private final String name;
    private final RunLockDriver storedLock;
    private final ReentrantLock localLock = new ReentrantLock();
    private final Condition callEnded = localLock.newCondition();

    private JobLock(String name, SlotStore slots) {
        this.name = name;
        JobRows rows = new JobRows(name, slots);
        this.storedLock = new RunLockDriver(rows, new JobReporter(rows, after -> null), () -> {});
    }

    /**
     * Creates a lock.
     *
     * @param name the name of the lock, of 1 to 100 characters; it must be the same on all nodes and unique in the
     *     store
     * @param slots the store of the lock. Unless it {@linkplain SlotStore#keepsRunsApart supports the lock}, only runs
     *     on the same node exclude each other
     */
    public static JobLock of(String name, SlotStore slots) {
        return new JobLock(name, slots);
    }

    /** Sets how long the lock stays valid without a heartbeat; see {@link ScheduledJob#silenceLimit}. */
    public JobLock silenceLimit(Duration limit) {
        storedLock.setHeartbeatTimeout(limit);
        return this;
    }

    /**
     * Blocks until no other run is in progress, and does the work on this thread. An election's {@code close()}
     * does not wait for this work, so wait for it yourself before you close the election.
     *
     * @param mayRun the condition for running, which is checked while waiting and again just before the work starts
     * @return false if {@code mayRun} returned false, in which case the work was not started
     * @throws SQLException if a database store fails; the work has not begun
     * @throws IOException if another kind of store fails; the work has not begun
     */
    public boolean run(BooleanSupplier mayRun, Runnable work) throws IOException, SQLException, InterruptedException {
        localLock.lockInterruptibly();
        try {
            while (mayRun.getAsBoolean()) {
                if (storedLock.kernel().isHeld()) {
                    work.run();
                    return true;
                }
                if (!storedLock.acquire()) {
                    // Waiting releases the local lock, so that other threads can check their conditions.
                    callEnded.await(POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
                }
            }
            return false;
        } finally {
            release();
        }
    }

    /**
     * Does the work on this thread if no other run is in progress. Otherwise returns false without waiting.
     * As with {@link #run}, an election's {@code close()} does not wait for this work.
     *
     * <p>Call this method about once a second, so that it notices in time when the lock's holder has stopped sending
     * heartbeats. The calls add up how long they have seen no heartbeat, and take over the lock when that sum reaches
     * the {@linkplain #silenceLimit heartbeat timeout}. One call adds at most a third of the timeout, so rare calls
     * delay the takeover.
     *
     * @return false if another run is in progress; the work has not begun
     * @throws SQLException if a database store fails; the work has not begun
     * @throws IOException if another kind of store fails; the work has not begun
     */
    public boolean tryRun(Runnable work) throws IOException, SQLException {
        if (!localLock.tryLock()) {
            return false;
        }
        try {
            boolean isFree = storedLock.acquire();
            if (isFree) {
                work.run();
            }
            return isFree;
        } finally {
            release();
        }
    }

    private void release() {
        try {
            if (localLock.getHoldCount() == 1) {
                storedLock.release();
            }
        } catch (IOException | SQLException | RuntimeException e) {
            LOG.warn(
                    "{}: could not release the job's lock in the store, so other nodes may have to wait. The"
                            + " next run tries again. Cause: {}",
                    name,
                    e.toString());
        } finally {
            callEnded.signalAll();
            localLock.unlock();
        }
    }
}
