package dev.regente.election.schedule;

import dev.regente.election.jdbc.BorrowedConnection;
import dev.regente.election.jdbc.IdleLimit;
import dev.regente.election.jdbc.Transaction;
import dev.regente.election.schedule.kernel.Row.Run;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A slot of an {@linkplain ScheduledJob#exactlyOnce exactly-once job} that this node has taken. The work begins a transaction, calls
 * {@link #begin}, writes, calls {@link #markDone}, and commits; after any exception it rolls back. When the transaction has ended either
 * way, and before its connection is used again, it calls {@link #end}. After a rollback it may call {@link #checkRolledBack} and begin
 * again. Used by one thread.
 */
public final class OpenSlot {
    private final JdbcSlots store;
    private final String row;
    private final Run run;
    private final Duration idleLimit;
    private BorrowedConnection.Work<Boolean> checkTransaction = any -> true;
    private Runnable endIdleLimit = () -> {};
    /** The row that the last transaction wrote at its beginning and deletes at its end; null if it has none. */
    private @Nullable String attemptRow;

    private boolean hasCommittedPart;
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

    /** Notes the transaction of this connection, so that {@link #markDone} notices if it has ended, as after a deadlock. */
    public void begin(Connection connection) throws SQLException {
        checkTransaction = Transaction.watch(connection, new Transaction.Claim() {
            // a new name each time, or a paused leader would keep the row locked against its successor
            private final String name = "regente-attempt-" + UUID.randomUUID();

            @Override
            public void make(Connection same) throws SQLException {
                attemptRow = name;
                store.insertIn(same, name, new SlotStore.Slot(time(), 0, false));
            }

            @Override
            public boolean holds(Connection same) throws SQLException {
                return store.readIn(same, name).isPresent();
            }
        });
    }

    /**
     * Checks after a rollback that the transaction has left nothing behind. Call it before you begin another attempt, while you hold no
     * connection.
     *
     * @throws SQLException if that cannot be checked, or if a statement such as {@code TRUNCATE} has committed a part of the
     *     transaction: do not begin again
     */
    public void checkRolledBack() throws SQLException {
        if (!hasCommittedPart && attemptRow != null && store.read(attemptRow).isPresent()) {
            hasCommittedPart = true;
            store.delete(attemptRow);
        }
        attemptRow = null;
        if (hasCommittedPart) {
            throw new PartialCommitException(time());
        }
    }

    /** Whether the failed work is proved to have committed some of its writes. */
    boolean hasCommittedPart() {
        try {
            checkRolledBack();
        } catch (SQLException e) {
            // without the database's answer there is no proof
        }
        return hasCommittedPart;
    }

    /**
     * Marks the slot as done in the transaction of this connection, directly before its commit. The transaction then locks the row of
     * the slot; so PostgreSQL, MySQL and MariaDB are told to end it if it now stays idle for the silence limit of the job.
     *
     * @throws SQLException also if another node has taken the slot: roll back
     */
    public void markDone(Connection connection) throws SQLException {
        checkTransaction.run(connection);
        if (attemptRow != null) {
            store.deleteIn(connection, attemptRow);
        }
        endIdleLimit = IdleLimit.set(connection, idleLimit);
        if (!store.replaceIn(connection, row, JobRows.encode(run), JobRows.encode(run.asDone()))) {
            isLost = true;
            throw new SQLException("another instance has taken the slot " + time() + " of " + row
                    + " during this run, which is therefore rolled back");
        }
        isMarked = true;
    }

    /** Gives the connection the idle limit back that it had before. */
    public void end() {
        endIdleLimit.run();
        endIdleLimit = () -> {};
    }

    boolean isLost() {
        return isLost;
    }

    boolean isMarked() {
        return isMarked;
    }
}
