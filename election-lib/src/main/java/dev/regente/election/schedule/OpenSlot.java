package dev.regente.election.schedule;

import dev.regente.election.jdbc.BorrowedConnection;
import dev.regente.election.jdbc.IdleLimit;
import dev.regente.election.jdbc.Transaction;
import dev.regente.election.schedule.kernel.Row.Run;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;

/**
 * A slot of an {@linkplain ScheduledJob#exactlyOnce exactly-once job} that this node has taken. The work begins a transaction, calls
 * {@link #begin}, writes, calls {@link #markDone}, and commits; after any exception it rolls back. When the transaction has ended either
 * way, and before its connection is used again, it calls {@link #end}. Used by one thread.
 */
public final class OpenSlot {
    private final JdbcSlots store;
    private final String row;
    private final Run run;
    private final Duration idleLimit;
    private BorrowedConnection.Work<Boolean> checkTransaction = any -> true;
    private Runnable endIdleLimit = () -> {};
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

    /** Notes the transaction of this connection, so that {@link #markDone} notices if MySQL has replaced it after a deadlock. */
    public void begin(Connection connection) throws SQLException {
        checkTransaction = Transaction.watch(connection);
    }

    /**
     * Marks the slot as done in the transaction of this connection, directly before its commit. The transaction then locks the row of
     * the slot; so PostgreSQL, MySQL and MariaDB are told to end it if it now stays idle for the silence limit of the job.
     *
     * @throws SQLException also if another node has taken the slot: roll back
     */
    public void markDone(Connection connection) throws SQLException {
        checkTransaction.run(connection);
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
