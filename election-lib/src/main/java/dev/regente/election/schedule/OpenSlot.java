package dev.regente.election.schedule;

import dev.regente.election.jdbc.BorrowedConnection;
import dev.regente.election.jdbc.IdleLimit;
import dev.regente.election.jdbc.Transaction;
import dev.regente.election.schedule.kernel.JobStateRow.Run;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A {@linkplain Schedule slot} of an {@linkplain ScheduledJob#exactlyOnce exactly-once job} that this node has reserved
 * in the store and not yet committed. Used by one thread.
 *
 * <p>The work begins a transaction, calls {@link #begin}, does its writes, calls {@link #markDone}, and commits. After
 * any exception it rolls back. When the transaction has ended either way, and before its connection is used again, the
 * work calls {@link #end}. To retry after a rollback, it calls {@link #checkRolledBack} and begins again.
 */
public final class OpenSlot {
    private final JdbcSlots store;
    private final String row;
    private final Run run;
    private final Duration idleLimit;
    private BorrowedConnection.Work<Boolean> checkTransaction = any -> true;
    private Runnable endIdleLimit = () -> {};
    /**
     * A marker row that the transaction inserts first and deletes last, or null. If the row is still there after a
     * rollback, a part of the transaction was committed.
     */
    private @Nullable String attemptRow;

    private boolean hasPartialCommit;
    private boolean isMarked;
    private boolean isLost;

    OpenSlot(JdbcSlots store, String row, Run run, Duration idleLimit) {
        this.store = store;
        this.row = row;
        this.run = run;
        this.idleLimit = idleLimit;
    }

    /** Returns the time when the job was due. */
    public Instant time() {
        return run.slot();
    }

    /** Returns the fencing token, for writes outside the transaction. */
    public long token() {
        return run.token();
    }

    /**
     * Starts to watch the transaction of {@code connection}, so that {@link #markDone} notices if the database has
     * ended that transaction early, for example after a deadlock. Call this at the start of the transaction.
     */
    public void begin(Connection connection) throws SQLException {
        checkTransaction = Transaction.watchForEarlyEnd(connection, new Transaction.Claim() {
            // Each attempt uses a new name for the marker row. Otherwise a paused leader's database lock on that row
            // would block the next leader.
            private final String name = "regente-attempt-" + UUID.randomUUID();

            @Override
            public void acquire(Connection watched) throws SQLException {
                attemptRow = name;
                store.insertInTransaction(watched, name, new SlotStore.Slot(time(), 0, false));
            }

            @Override
            public boolean isStillHeld(Connection watched) throws SQLException {
                return store.readInTransaction(watched, name).isPresent();
            }
        });
    }

    /**
     * Checks after a rollback that the transaction has left nothing behind. Call it before you begin another attempt,
     * while you hold no connection.
     *
     * @throws SQLException if the database cannot be queried, or if a statement such as {@code TRUNCATE} has committed
     *     a part of the transaction; the caller must then not begin another attempt
     */
    public void checkRolledBack() throws SQLException {
        if (!hasPartialCommit && attemptRow != null && store.read(attemptRow).isPresent()) {
            hasPartialCommit = true;
            store.delete(attemptRow);
        }
        attemptRow = null;
        if (hasPartialCommit) {
            throw new PartialCommitException(time());
        }
    }

    /**
     * Checks in the database whether the failed work has committed some of its writes. Returns false if that is
     * unknown.
     */
    boolean detectPartialCommit() {
        try {
            checkRolledBack();
        } catch (SQLException e) {
            // Either the database did not answer, or checkRolledBack has just set hasPartialCommit.
        }
        return hasPartialCommit;
    }

    /**
     * Marks this run as done in the transaction of the given connection. Call it directly before the commit. The
     * transaction then holds a lock on the job's row, so PostgreSQL, MySQL and MariaDB are told to abort the
     * transaction if it stays idle for longer than the job's {@linkplain ScheduledJob#silenceLimit heartbeat timeout}.
     *
     * @throws SQLException if the database fails or another node has taken over the run; the caller must then roll back
     */
    public void markDone(Connection connection) throws SQLException {
        checkTransaction.run(connection);
        if (attemptRow != null) {
            store.deleteInTransaction(connection, attemptRow);
        }
        endIdleLimit = IdleLimit.set(connection, idleLimit);
        if (!store.replaceInTransaction(connection, row, JobRows.encode(run), JobRows.encode(run.asDone()))) {
            isLost = true;
            throw new SQLException("another instance has taken over the run of " + row + " scheduled for " + time()
                    + ", so this attempt is rolled back");
        }
        isMarked = true;
    }

    /**
     * Restores the idle timeout that the connection had before {@link #markDone}. Call this after the commit or
     * rollback, before the connection is used again.
     */
    public void end() {
        endIdleLimit.run();
        endIdleLimit = () -> {};
    }

    /** Returns whether {@link #markDone} found that another node has taken over this run. */
    boolean wasTakenOverByOtherNode() {
        return isLost;
    }

    boolean isMarkedDone() {
        return isMarked;
    }
}
