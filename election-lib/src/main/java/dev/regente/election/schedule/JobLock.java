package dev.regente.election.schedule;

import dev.regente.election.loop.Log;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * Keeps runs of periodic work without slots apart, as a {@link ScheduledJob} does for its own: a new leader waits for the run that the old
 * one has begun.
 *
 * <pre>{@code
 * JobLock lock = JobLock.of("outbox", SlotStore.inDatabase(database));
 * lock.run(election::isLeader, outbox::send);            // on every node, again and again
 * }</pre>
 *
 * <p>It is no fence: a node that is {@linkplain #silenceLimit silent} for too long counts as dead. Thread-safe.
 */
public final class JobLock {
    private static final Log LOG = Log.of(JobLock.class);
    private static final long BETWEEN_LOOKS_MILLIS = 500;

    private final String name;
    private final LockHost row;
    private final ReentrantLock turn = new ReentrantLock();
    private final Condition callEnded = turn.newCondition();

    private JobLock(String name, SlotStore slots) {
        this.name = name;
        this.row = new LockHost(new JobRows(name, slots), new JobReports(name, after -> null), () -> {});
    }

    /**
     * Creates a lock.
     *
     * @param name the same on all nodes, and unique in this store; 1 to 100 characters
     * @param slots unless it {@linkplain SlotStore#keepsRunsApart keeps runs apart}, only those on one node are
     */
    public static JobLock of(String name, SlotStore slots) {
        return new JobLock(name, slots);
    }

    /** Sets the same as {@link ScheduledJob#silenceLimit}. */
    public JobLock silenceLimit(Duration limit) {
        row.setLimit(limit);
        return this;
    }

    /**
     * Blocks until no other run is in progress, and does the work on this thread.
     *
     * @param mayRun asked while waiting, and just before the work
     * @return false if the condition was false; the work has not begun
     * @throws SQLException if the store fails, as {@code IOException}; the work has not begun
     */
    public boolean run(BooleanSupplier mayRun, Runnable work) throws IOException, SQLException, InterruptedException {
        turn.lockInterruptibly();
        try {
            while (mayRun.getAsBoolean()) {
                if (row.kernel().isHeld()) {
                    work.run();
                    return true;
                }
                if (!row.acquire()) {
                    // lets other threads of this node see that their condition has become false
                    callEnded.await(BETWEEN_LOOKS_MILLIS, TimeUnit.MILLISECONDS);
                }
            }
            return false;
        } finally {
            release();
        }
    }

    /**
     * Does the work on this thread if no other run is in progress, and does not wait otherwise. To notice a silent node, call it again
     * about once a second: one call counts for at most a third of the silence limit.
     *
     * @return false if another run is in progress; the work has not begun
     * @throws SQLException if the store fails, as {@code IOException}; the work has not begun
     */
    public boolean tryRun(Runnable work) throws IOException, SQLException {
        if (!turn.tryLock()) {
            return false;
        }
        try {
            boolean isFree = row.acquire();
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
            if (turn.getHoldCount() == 1) {
                row.release();
            }
        } catch (IOException | SQLException | RuntimeException e) {
            LOG.warn(
                    "{}: the end of its run cannot be stored now, and the next call tries again: {}",
                    name,
                    e.toString());
        } finally {
            callEnded.signalAll();
            turn.unlock();
        }
    }
}
