package dev.regente.election.spring.internal.fence;

import dev.regente.election.NotLeaderException;
import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.spring.TransactionFence;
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
 * A Spring transaction callback that lets a transaction commit only if its fencing token is still current. Each call of
 * the {@link TransactionFence} registers one instance. The token is checked when the transaction begins to commit, or
 * at once if the commit is already under way. If the token is refused, nothing of the transaction is committed, even if
 * the application catches the exception. An instance is used by only one thread.
 */
final class FencedTransaction implements TransactionSynchronization {
    private final ConnectionHolder holder;
    private final Connection connection;
    private final BooleanSupplier markRollbackOnly;
    /**
     * The method of the commit from which the fence was called, such as the callback {@code beforeCommit}. Null in the
     * usual case, in which the fence was called before the commit began.
     */
    private final @Nullable String commitStep = findCommitStep();

    private TokenCheck check = isDuringCommit -> () -> {};
    /**
     * Restores the connection's idle timeout, which the check limits so that a paused process cannot hold the row lock
     * for long. Null until the token has passed its check.
     */
    private @Nullable Runnable endIdleLimit;

    private @Nullable RuntimeException refusal;
    private Runnable endWatch = () -> {};

    /** Checks the token, and locks the database row that stores the resource's highest token. */
    @FunctionalInterface
    interface TokenCheck {
        /**
         * Runs the check, and returns the action that restores the connection after the transaction.
         *
         * @param isDuringCommit whether the fence was called when the commit was already under way
         */
        Runnable run(boolean isDuringCommit);
    }

    private FencedTransaction(ConnectionHolder holder, BooleanSupplier markRollbackOnly) {
        this.holder = holder;
        this.markRollbackOnly = markRollbackOnly;
        this.connection = holder.getConnection();
    }

    /**
     * Registers a new instance with the current transaction, whose connection is in {@code holder}.
     *
     * @param markRollbackOnly marks the transaction as rollback-only through its manager, and returns false if no
     *     manager was found
     */
    static FencedTransaction register(ConnectionHolder holder, BooleanSupplier markRollbackOnly) {
        FencedTransaction transaction = new FencedTransaction(holder, markRollbackOnly);
        TransactionSynchronizationManager.registerSynchronization(transaction);
        return transaction;
    }

    /**
     * Runs {@code registerToken}, which stores the token so that older leaders can no longer commit. Then arranges for
     * {@code atCommit} to check the token at the commit, or runs it at once if the commit is already under way.
     */
    void registerTokenAndScheduleCheck(Runnable registerToken, TokenCheck atCommit) {
        check = atCommit;
        try {
            registerToken.run();
            if (commitStep != null) {
                endIdleLimit = check.run(true);
            }
        } catch (RuntimeException e) {
            // Before the commit, only a stale token or a lost leadership dooms the transaction. After any other failure
            // to register the token, the check at the commit still decides.
            if (commitStep != null || e instanceof StaleTokenException || e instanceof NotLeaderException) {
                preventCommit(e);
            }
            throw e;
        }
    }

    /** Sets the action that ends {@link FenceWaits#watchTransaction}, which runs after the commit or rollback. */
    void setEndWatch(Runnable action) {
        endWatch = action;
    }

    /** Makes sure that the transaction does not commit. */
    void preventCommit(RuntimeException reason) {
        refusal = reason;
        FenceRefusals.countIfRefusal(reason);
        boolean isUndoneByCallback = commitStep == null
                || commitStep.equals("afterCommit")
                || (commitStep.equals("beforeCommit") && markRollbackOnly.getAsBoolean());
        if (!isUndoneByCallback) {
            rollBackAndClose();
        }
    }

    /**
     * Rolls back and closes the connection, which then can neither write nor commit. This is the last resort, because
     * the caller gets an error about the connection instead of the refusal.
     */
    private void rollBackAndClose() {
        rollBack();
        try {
            connection.close();
        } catch (SQLException e) {
            refusal.addSuppressed(e);
        }
    }

    /**
     * Rolls back if the token was refused while the commit was already under way. At that stage Spring's JDBC
     * transaction manager ignores a rollback-only mark and commits anyway, so the writes must be undone first. If later
     * callbacks could still write, the connection is closed too.
     */
    @Override
    public void beforeCompletion() {
        if (refusal != null && commitStep != null) {
            List<TransactionSynchronization> callbacks = TransactionSynchronizationManager.getSynchronizations();
            if (callbacks.get(callbacks.size() - 1) instanceof FencedTransaction) {
                rollBack();
            } else {
                rollBackAndClose();
            }
        }
    }

    @Override
    public void beforeCommit(boolean readOnly) {
        if (refusal != null) {
            throw refusal;
        }
        if (endIdleLimit == null) {
            try {
                endIdleLimit = check.run(false);
            } catch (RuntimeException e) {
                FenceRefusals.countIfRefusal(e);
                throw e;
            }
        }
    }

    @Override
    public void afterCompletion(int status) {
        endWatch.run();
        // If the token has not passed its check, roll back here, because Spring rolls back only a transaction that it
        // has begun. A method that is called after a commit merely joins the connection of the finished transaction,
        // and its writes would be committed when auto-commit is restored.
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
            // Ignored: a broken connection cannot commit anything either.
        }
    }

    /**
     * Finds out whether the current transaction is already committing. Returns the name of the callback that the commit
     * is running, or null if the commit has not begun. This matters because, once the commit has begun, Spring does not
     * call {@link #beforeCommit} of a newly registered callback, so the token would never be checked.
     *
     * <p>The method walks the stack, because the alternatives are less safe. Spring has no query for the stage of a
     * commit. Its {@code TransactionExecutionListener} is called only after the {@code
     * beforeCommit} callbacks. A callback of our own would have to be registered in advance, in every transaction of
     * every manager. The stack is reliable, because a transaction manager calls application code only through
     * callbacks.
     */
    private static @Nullable String findCommitStep() {
        List<TransactionSynchronization> registered = TransactionSynchronizationManager.getSynchronizations();
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(stream -> {
                    Iterator<StackWalker.StackFrame> frames = stream.iterator();
                    for (StackWalker.StackFrame callee = frames.next(), caller; frames.hasNext(); callee = caller) {
                        caller = frames.next();
                        if (isManagerOrHelperFrame(caller)
                                && !isManagerOrHelperFrame(callee)
                                && !isInNewTransaction(caller, callee, registered)) {
                            return isManagerFrame(caller) ? "commit" : callee.getMethodName();
                        }
                    }
                    return null;
                });
    }

    private static boolean isManagerOrHelperFrame(StackWalker.StackFrame frame) {
        return isManagerFrame(frame) || frame.getDeclaringClass() == TransactionSynchronizationUtils.class;
    }

    private static boolean isManagerFrame(StackWalker.StackFrame frame) {
        return frame.getDeclaringClass() == AbstractPlatformTransactionManager.class;
    }

    /**
     * Returns whether a running callback has begun another transaction, as with {@code REQUIRES_NEW}. That transaction
     * has its own list of callbacks, and its commit has not begun.
     */
    private static boolean isInNewTransaction(
            StackWalker.StackFrame caller,
            StackWalker.StackFrame callback,
            List<TransactionSynchronization> registered) {
        return !isManagerFrame(caller)
                && (callback.getMethodName().equals("afterCompletion")
                        || registered.stream().noneMatch(callback.getDeclaringClass()::isInstance));
    }
}
