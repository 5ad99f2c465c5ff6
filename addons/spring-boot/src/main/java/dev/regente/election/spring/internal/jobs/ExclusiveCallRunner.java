package dev.regente.election.spring.internal.jobs;

import dev.regente.election.observe.QueuedLog;
import dev.regente.election.schedule.JobLock;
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

    private final String name;
    private final JobLock lock;

    private volatile boolean isWaiting;
    private volatile boolean isRetryRunning;

    public ExclusiveCallRunner(String name, JobLock lock) {
        this.name = name;
        this.lock = lock;
    }

    /** Returns whether the last call found another run in progress, and must be retried. */
    public boolean needsRetry() {
        return isWaiting;
    }

    /**
     * Runs {@code call} unless another run is in progress or {@code mayRun} returns false. Does not wait for the lock,
     * because the scheduler's thread has other tasks.
     */
    public void runUnderLock(BooleanSupplier mayRun, Runnable call) {
        boolean isRetry = isWaiting;
        isWaiting = false;
        Runnable checked = () -> {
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
                // A call that arrives during a retry is dropped. Retrying it too would leave no delay between the runs.
                isWaiting = !isRetryRunning;
            }
        } catch (IOException | SQLException e) {
            LOG.warn(
                    "{} is skipped this time, because its lock cannot be read and another node may be running it: {}",
                    name,
                    e.toString());
        }
    }
}
