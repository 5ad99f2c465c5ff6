package dev.regente.election.spring.internal.jobs;

import dev.regente.election.observe.QueuedLog;
import dev.regente.election.schedule.JobLock;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.spring.LeaderOnly;
import java.io.IOException;
import java.sql.SQLException;
import java.util.function.BooleanSupplier;

/**
 * Keeps a scheduled method without fixed times, such as one with {@code fixedDelay}, from running while a former leader
 * still runs it. Each call from the scheduler takes a {@link JobLock} first.
 */
public final class ExclusiveCallRunner {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class);
    /** The prefix of the SQL states for a missing table or a missing privilege. */
    private static final String NO_ACCESS = "42";

    private final String name;
    private final JobLock lock;
    private final SlotStore store;
    /**
     * Whether the lock's table is known to exist, because the store has answered this process at least once. Until
     * then, if the table or the privilege to use it is missing, a call runs without the lock and a warning is logged.
     * This keeps such methods working in applications that cannot have the table. Each call tries the lock again.
     */
    private volatile boolean hasTable;

    private volatile boolean hasLookedForTable;
    private volatile boolean hasWarned;

    private volatile boolean isWaiting;
    private volatile boolean isRetryRunning;

    public ExclusiveCallRunner(String name, JobLock lock, SlotStore store) {
        this.store = store;
        this.name = name;
        this.lock = lock;
    }

    /** Returns whether the last call found another run in progress, and must be retried. */
    public boolean needsRetry() {
        return isWaiting;
    }

    /**
     * Checks once whether the database table that stores the lock exists. Followers check too, so that they know the
     * answer before they are elected. Otherwise a new leader could mistake a database error for a missing table, and
     * run without the lock.
     */
    public void lookForTableOnce() {
        if (!hasLookedForTable) {
            hasLookedForTable = true;
            try {
                store.read("regente-table-check");
                hasTable = true;
            } catch (IOException | SQLException e) {
                // The first call on the leader reports the error.
            }
        }
    }

    /**
     * Runs {@code call} unless another run is in progress or {@code mayRun} returns false. Does not wait for the lock,
     * because the scheduler's thread has other tasks.
     */
    public void runUnderLock(BooleanSupplier mayRun, Runnable call) {
        boolean isRetry = isWaiting;
        isWaiting = false;
        Runnable checked = () -> {
            hasTable = true;
            isRetryRunning = isRetry;
            try {
                if (mayRun.getAsBoolean()) {
                    call.run();
                }
            } finally {
                isRetryRunning = false;
            }
        };
        try {
            if (mayRun.getAsBoolean() && !lock.tryRun(checked)) {
                hasTable = true;
                // A call that arrives during a retry is dropped. Retrying it too would leave no delay between the runs.
                isWaiting = !isRetryRunning;
            }
        } catch (IOException | SQLException e) {
            if (!hasTable
                    && e instanceof SQLException sql
                    && String.valueOf(sql.getSQLState()).startsWith(NO_ACCESS)) {
                if (!hasWarned) {
                    LOG.warn(
                            "{} may run on two nodes at once after a change of the leader, until its lock table can be used: {}",
                            name,
                            e.getMessage());
                }
                hasWarned = true;
                call.run();
            } else {
                LOG.warn(
                        "{} is skipped this time, because its lock cannot be read and another node may be running"
                                + " it: {}",
                        name,
                        e.toString());
            }
        }
    }
}
