package dev.regente.election.testing;

import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.fencing.MemoryGuard;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A {@link JdbcGuard} for unit tests, which keeps the largest token in memory and needs no database. It uses no {@code
 * DataSource} or {@code Connection} that is passed to it, so these may be null or stubs. Thread-safe.
 *
 * <p>It checks a token when the real guard does, but has no transactions: what refused work has done is not undone.
 */
public final class FakeJdbcGuard extends JdbcGuard {
    private static final String RESOURCE = "the fake guard";

    private final MemoryGuard tokens = new MemoryGuard(RESOURCE);
    private final Connection connection;

    /** Creates a guard whose work gets a connection that it may pass on, but not use. */
    public FakeJdbcGuard() {
        this(createUnusableConnection());
    }

    /** Creates a guard whose work gets this connection, such as a mock. */
    public FakeJdbcGuard(Connection forWork) {
        super(RESOURCE);
        connection = forWork;
    }

    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    private static Connection createUnusableConnection() {
        return (Connection) Proxy.newProxyInstance(
                FakeJdbcGuard.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "equals" -> self == arguments[0];
                    case "hashCode" -> System.identityHashCode(self);
                    case "toString" -> "the connection of a FakeJdbcGuard";
                    default ->
                        throw new UnsupportedOperationException(
                                "the work has called Connection." + method.getName()
                                        + ", but this guard has no database: pass a connection to new FakeJdbcGuard(connection)");
                });
    }

    /** Plays a leader that seals the guard with this token, so that smaller ones are refused. */
    public void seal(long token) {
        tokens.seal(token);
    }

    @Override
    public void seal(@Nullable DataSource database, long token) {
        seal(token);
    }

    @Override
    public void seal(@Nullable DataSource database, long token, Duration limit) {
        seal(token);
    }

    @Override
    public void prepare(@Nullable DataSource database) {}

    @Override
    public void admit(@Nullable Connection transaction, long token) {
        seal(token);
    }

    @Override
    public Runnable admitAtCommit(
            @Nullable DataSource database, @Nullable Connection transaction, long token, Duration limit) {
        seal(token);
        return () -> {};
    }

    @Override
    public <T extends @Nullable Object, X extends Exception> T callInTransaction(
            @Nullable DataSource database, long token, Work<T, X> work) throws SQLException, X {
        seal(token);
        return work.run(connection);
    }

    @Override
    public <T extends @Nullable Object, X extends Exception> T callFencedAtCommit(
            @Nullable DataSource database, long token, Duration limit, Work<T, X> work) throws SQLException, X {
        T result = callInTransaction(database, token, work);
        seal(token);
        return result;
    }

    @Override
    public long highest(@Nullable Connection any) {
        return tokens.highest();
    }

    @Override
    public FakeJdbcGuard inTable(String name) {
        return this;
    }

    @Override
    public FakeJdbcGuard inSchema(String schema) {
        return this;
    }

    @Override
    public FakeJdbcGuard schemaPerTenant() {
        return this;
    }

    @Override
    public FakeJdbcGuard neverCreateTables() {
        return this;
    }
}
