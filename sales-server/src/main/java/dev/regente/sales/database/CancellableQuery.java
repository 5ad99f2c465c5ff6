package dev.regente.sales.database;

import java.util.concurrent.CancellationException;
import java.util.function.Function;

/** A query for {@link SalesDataReader#read} that another thread can end. Thread-safe. */
public final class CancellableQuery<T> implements Function<SalesView, T> {
    private final Function<SalesView, T> query;
    private volatile boolean isCancelled;

    /** The view while the query runs. The lock keeps a cancellation from reaching the connection's next user. */
    private SalesView running;

    public CancellableQuery(Function<SalesView, T> query) {
        this.query = query;
    }

    /**
     * Runs the query.
     *
     * @throws CancellationException if it was cancelled
     */
    @Override
    public T apply(SalesView view) {
        if (isCancelled) {
            throw new CancellationException();
        }
        setRunning(view);
        try {
            return query.apply(view);
        } catch (DatabaseException e) {
            throw isCancelled ? new CancellationException() : e;
        } finally {
            setRunning(null);
        }
    }

    private synchronized void setRunning(SalesView view) {
        running = view;
    }

    /** Ends the query, or keeps it from starting. May block. A call between two statements must be repeated. */
    public synchronized void cancel() {
        isCancelled = true;
        if (running != null) {
            running.statements.cancelQuery();
        }
    }
}
