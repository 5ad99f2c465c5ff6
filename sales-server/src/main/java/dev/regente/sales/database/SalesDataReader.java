package dev.regente.sales.database;

import dev.regente.election.kernel.Value;
import dev.regente.sales.domain.User;
import java.util.Optional;
import java.util.function.Function;

/** Read access to the state of the sales system, in a node's own file or in a shared database. Thread-safe. */
public interface SalesDataReader extends AutoCloseable {
    /** The number of reads that can run at the same time. */
    int CONNECTIONS = 8;

    /**
     * Runs {@code query} and returns its result. Everything that the query reads comes from one consistent state of the
     * data.
     */
    <T> T read(Function<SalesView, T> query);

    /**
     * A session and its user.
     *
     * @param expiresMillis the wall-clock time at which the session expires, in milliseconds since 1970
     */
    record Login(User user, long expiresMillis) {}

    /**
     * Returns the login session whose token has the given hash, even if the session has expired. The server calls this
     * to authenticate a request.
     */
    default Optional<Login> findLogin(Value.Bytes tokenHash) {
        return read(view -> view.findLogin(tokenHash));
    }

    /**
     * Works like {@link #findLogin}, but looks only in the cache, and so never blocks. An empty result does not mean
     * that the session does not exist.
     */
    default Optional<Login> findCachedLogin(Value.Bytes tokenHash) {
        return Optional.empty();
    }

    /**
     * Returns the index of the last entry of the replicated log whose effects are visible to {@link #read}. A shared
     * database may already be further ahead, if another node has written to it.
     */
    long appliedIndex();

    /** Closes all connections. Call it when no thread reads any more. */
    @Override
    void close();
}
