package dev.regente.election.jdbc;

import java.sql.SQLException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Runs a series of statements on one connection, and <i>hedges</i> each of them: if a statement has no answer after
 * half a second, it is sent again on a second connection. The first successful answer counts, and the series continues
 * on the connection that gave it. So a single connection that stops responding does not cost the leader its lease. The
 * first attempt is not cancelled, because if the database is merely slow, the first attempt is answered first.
 *
 * <p>Each statement must therefore be safe to run twice. Used by one thread.
 */
final class HedgedCalls implements AutoCloseable {
    private static final long HEDGE_MILLIS = 500;
    /**
     * How much longer to wait for the first attempt after the second has ended. A second attempt that waited for the
     * row lock of the first ends at almost the same time, and only the first one reports the changed row.
     */
    private static final long PREFER_FIRST_MILLIS = 50;

    private final DataSource database;
    private Worker worker;
    private boolean wasHedged;

    HedgedCalls(DataSource database) {
        this.database = database;
        worker = new Worker();
    }

    /**
     * Runs the work, and runs it again on a second connection if the first attempt is slow. Returns the result of the
     * attempt that succeeds first. If all attempts fail, throws the failure of the first attempt.
     */
    <T extends @Nullable Object> T runHedged(BorrowedConnection.Work<T> work) throws SQLException {
        try {
            CompletableFuture<T> first = worker.submit(work);
            wasHedged = !awaitCompletion(first, HEDGE_MILLIS);
            return (wasHedged ? raceSecondAttempt(first, work) : first).get();
        } catch (InterruptedException e) {
            worker.abandon();
            worker = new Worker();
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted while waiting for the database", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof SQLException failure) {
                throw failure;
            } else if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) e.getCause();
        }
    }

    /**
     * Returns whether the last call was sent twice. The attempt whose answer did not count may have changed a row, or
     * may still do so.
     */
    boolean wasHedged() {
        return wasHedged;
    }

    private <T extends @Nullable Object> CompletableFuture<T> raceSecondAttempt(
            CompletableFuture<T> first, BorrowedConnection.Work<T> work) throws InterruptedException {
        Worker other = new Worker();
        try {
            CompletableFuture<T> second = other.submit(work);
            awaitCompletion(CompletableFuture.anyOf(first, second), Long.MAX_VALUE);
            awaitCompletion(first, second.isCompletedExceptionally() ? Long.MAX_VALUE : PREFER_FIRST_MILLIS);
            if (hasSucceeded(first)) {
                return first;
            }
            awaitCompletion(second, Long.MAX_VALUE);
            if (!hasSucceeded(second)) {
                return first;
            }
            Worker silent = worker;
            worker = other;
            other = silent;
            return second;
        } finally {
            other.abandon();
        }
    }

    private static boolean hasSucceeded(CompletableFuture<?> attempt) {
        return attempt.isDone() && !attempt.isCompletedExceptionally();
    }

    private static boolean awaitCompletion(CompletableFuture<?> attempt, long millis) throws InterruptedException {
        try {
            attempt.get(millis, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException e) {
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }

    /** Blocks until the connection of the series is back in its pool. */
    @Override
    public void close() {
        worker.abandon();
        worker.returned.join();
    }

    /**
     * A connection with a thread of its own. The thread is needed so that the caller can stop waiting: neither a pool
     * nor a driver that waits for a socket can be interrupted.
     */
    private final class Worker {
        private final ExecutorService thread = Executors.newSingleThreadExecutor(task -> {
            Thread created = new Thread(task, Thread.currentThread().getName() + "-jdbc");
            created.setDaemon(true);
            return created;
        });
        private final CompletableFuture<Void> returned = new CompletableFuture<>();
        private volatile boolean isAbandoned;
        private @Nullable BorrowedConnection connection;

        <T extends @Nullable Object> CompletableFuture<T> submit(BorrowedConnection.Work<T> work) {
            CompletableFuture<T> result = new CompletableFuture<>();
            thread.execute(() -> {
                try {
                    result.complete(runOnConnection(work));
                } catch (Throwable e) {
                    result.completeExceptionally(e);
                }
            });
            return result;
        }

        private <T extends @Nullable Object> T runOnConnection(BorrowedConnection.Work<T> work) throws SQLException {
            if (connection == null) {
                connection = BorrowedConnection.borrowOnLibraryThread(database);
            }
            if (isAbandoned) {
                throw new CancellationException();
            }
            return connection.runInAutoCommit(work);
        }

        /**
         * Prevents further statements, and returns the connection to its pool once the running statement has ended.
         * Does not block.
         */
        void abandon() {
            isAbandoned = true;
            thread.execute(this::returnConnection);
            thread.shutdown();
        }

        private void returnConnection() {
            try {
                if (connection != null) {
                    connection.close();
                }
            } finally {
                returned.complete(null);
            }
        }
    }
}
