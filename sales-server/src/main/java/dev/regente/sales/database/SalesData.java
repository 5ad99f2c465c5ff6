package dev.regente.sales.database;

import dev.regente.election.kernel.Value;
import dev.regente.sales.domain.User;
import java.util.Optional;
import java.util.function.Function;

/** Read access to the state of the sales system, in a node's own file or in a shared database. Thread-safe. */
public interface SalesData extends AutoCloseable {
    /** Runs a query on one consistent state. */
    <T> T read(Function<SalesView, T> query);

    /**
     * A session and its user.
     *
     * @param expiresMillis the wall-clock time at which the session expires, in milliseconds since 1970
     */
    record Login(User user, long expiresMillis) {}

    /** Returns the session with the given token hash, even if it has expired. Requests are authenticated this way. */
    default Optional<Login> findLogin(Value.Bytes tokenHash) {
        return read(view -> view.findLogin(tokenHash));
    }

    /** Returns the session if it is cached. Never blocks. */
    default Optional<Login> findCachedLogin(Value.Bytes tokenHash) {
        return Optional.empty();
    }

    /**
     * Returns the index of the last log entry whose effects are visible to {@link #read}, as far as this node knows.
     */
    long appliedIndex();

    /** Closes all connections. Call it when no thread reads any more. */
    @Override
    void close();
}
