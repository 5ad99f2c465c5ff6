package dev.regente.election.spring;

import dev.regente.election.NotLeaderException;
import dev.regente.election.fencing.StaleTokenException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/**
 * One call of the {@link TransactionFence} in one transaction. The token is checked when the transaction begins to commit, or at once if it
 * has begun to already. After a refusal nothing of the transaction is committed, whatever the application catches. Used by one thread.
 */
final class FencedTransaction implements TransactionSynchronization {
    private final ConnectionHolder holder;
    private final Connection connection;
    private final BooleanSupplier markRollbackOnly;
    /** The method in which the commit is running, such as {@code beforeCommit}; null if the commit has not begun. */
    private final @Nullable String commitStep = findCommitStep();

    private Check check = isLate -> () -> {};
    /** Null until the token has passed its check. */
    private @Nullable Runnable endIdleLimit;

    private @Nullable RuntimeException refusal;

    /** Checks the token and locks the guard's row. */
    @FunctionalInterface
    interface Check {
        /** Returns what must run after the end of the transaction. */
        Runnable run(boolean isLate);
    }

    private FencedTransaction(ConnectionHolder holder, BooleanSupplier markRollbackOnly) {
        this.holder = holder;
        this.markRollbackOnly = markRollbackOnly;
        this.connection = holder.getConnection();
    }

    /**
     * Registers a new instance with the current transaction, which has this connection.
     *
     * @param markRollbackOnly marks the transaction through its manager; false if that is unknown
     */
    static FencedTransaction register(ConnectionHolder holder, BooleanSupplier markRollbackOnly) {
        FencedTransaction transaction = new FencedTransaction(holder, markRollbackOnly);
        TransactionSynchronizationManager.registerSynchronization(transaction);
        return transaction;
    }

    /** Seals, and arranges the check. */
    void fence(Runnable seal, Check atCommit) {
        check = atCommit;
        try {
            seal.run();
            if (commitStep != null) {
                endIdleLimit = check.run(true);
            }
        } catch (RuntimeException e) {
            // after any other failure of the seal, the check at the commit still decides
            if (commitStep != null || e instanceof StaleTokenException || e instanceof NotLeaderException) {
                refuse(e);
            }
            throw e;
        }
    }

    /** Lets the commit fail. */
    void refuse(RuntimeException reason) {
        refusal = reason;
        boolean isUndoneByCallback = commitStep == null
                || commitStep.equals("afterCommit")
                || (commitStep.equals("beforeCommit") && markRollbackOnly.getAsBoolean());
        if (!isUndoneByCallback) {
            close();
        }
    }

    /** The last resort, because the caller then gets an error about the connection: a closed one neither writes nor commits. */
    private void close() {
        rollBack();
        try {
            connection.close();
        } catch (SQLException e) {
            refusal.addSuppressed(e);
        }
    }

    /** Spring's JDBC manager commits even a transaction that was marked during the commit, so nothing may be left in it. */
    @Override
    public void beforeCompletion() {
        if (refusal != null && commitStep != null) {
            List<TransactionSynchronization> callbacks = TransactionSynchronizationManager.getSynchronizations();
            if (callbacks.get(callbacks.size() - 1) instanceof FencedTransaction) {
                rollBack();
            } else {
                close();
            }
        }
    }

    @Override
    public void beforeCommit(boolean readOnly) {
        if (refusal != null) {
            throw refusal;
        }
        if (endIdleLimit == null) {
            endIdleLimit = check.run(false);
        }
    }

    @Override
    public void afterCompletion(int status) {
        // Spring rolls back only a transaction that it has begun. A method that is called after a commit merely joins
        // the
        // connection, and what it has written would be committed when auto-commit is restored.
        if (endIdleLimit == null) {
            rollBack();
        } else {
            endIdleLimit.run();
        }
    }

    private void rollBack() {
        holder.setRollbackOnly();
        try {
            if (!connection.isClosed() && !connection.getAutoCommit()) {
                connection.rollback();
            }
        } catch (SQLException e) {
            // a broken connection commits nothing
        }
    }

    /**
     * Returns the method in which the current transaction's commit is running, or null. Once the commit has begun, Spring does not call
     * {@link #beforeCommit} of a new callback. It has no query for this in all supported versions, but application code runs below a
     * transaction manager only as a callback.
     */
    private static @Nullable String findCommitStep() {
        List<TransactionSynchronization> registered = TransactionSynchronizationManager.getSynchronizations();
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(stream -> {
                    Iterator<StackWalker.StackFrame> frames = stream.iterator();
                    for (StackWalker.StackFrame callee = frames.next(), caller; frames.hasNext(); callee = caller) {
                        caller = frames.next();
                        if (isManager(caller)
                                && !isManager(callee)
                                && !isInNewTransaction(caller, callee, registered)) {
                            return isManagerItself(caller) ? "commit" : callee.getMethodName();
                        }
                    }
                    return null;
                });
    }

    private static boolean isManager(StackWalker.StackFrame frame) {
        return isManagerItself(frame) || frame.getDeclaringClass() == TransactionSynchronizationUtils.class;
    }

    private static boolean isManagerItself(StackWalker.StackFrame frame) {
        return frame.getDeclaringClass() == AbstractPlatformTransactionManager.class;
    }

    /** Whether a running callback has begun another transaction, as with {@code REQUIRES_NEW}: that has a list of callbacks of its own. */
    private static boolean isInNewTransaction(
            StackWalker.StackFrame caller,
            StackWalker.StackFrame callback,
            List<TransactionSynchronization> registered) {
        return !isManagerItself(caller)
                && (callback.getMethodName().equals("afterCompletion")
                        || registered.stream().noneMatch(callback.getDeclaringClass()::isInstance));
    }
}
