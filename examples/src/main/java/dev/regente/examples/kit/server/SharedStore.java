package dev.regente.examples.kit.server;

import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.platform.NativeLibrary;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.function.Function;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteDataSource;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteJDBCLoader;

/**
 * The database that all nodes share: a SQLite file for nodes on one machine, or PostgreSQL. Every write is fenced:
 * {@link JdbcGuard} checks the writer's fencing token in the same transaction. Thread-safe.
 */
public final class SharedStore implements AutoCloseable {
    private static final NativeLibrary SQLITE = new NativeLibrary("org.sqlite.tmpdir", SQLiteJDBCLoader::initialize);

    private static final int WAIT_MILLIS = 3000;
    private static final int TRANSACTION_MILLIS = 10_000;

    private static final Set<Integer> TEMPORARY_SQLITE_CODES = Set.of(
            SQLiteErrorCode.SQLITE_BUSY.code,
            SQLiteErrorCode.SQLITE_LOCKED.code,
            SQLiteErrorCode.SQLITE_FULL.code,
            SQLiteErrorCode.SQLITE_IOERR.code);

    private final DataSource database;
    private final JdbcGuard guard;
    /**
     * An unused connection that stays open so that SQLite keeps its journal files. SQLite deletes them when the last
     * connection closes, so every write would otherwise have to create them again.
     */
    private final Connection openConnection;

    /**
     * Opens the database.
     *
     * @param location a file for SQLite, or {@code jdbc:postgresql://...}
     * @param resource the name of the row in which {@link JdbcGuard} stores the highest token
     * @throws SQLException if the database cannot be opened
     */
    public SharedStore(String location, String resource) throws SQLException {
        database =
                location.startsWith("jdbc:postgresql:") ? createPostgresSource(location) : createSqliteSource(location);
        guard = JdbcGuard.of(resource);
        guard.prepare(database);
        openConnection = database.getConnection();
    }

    private static DataSource createSqliteSource(String location) throws SQLException {
        Path file = Path.of(location).toAbsolutePath();
        try {
            SQLITE.load(file.getParent());
        } catch (IOException e) {
            throw new SQLException(e.getMessage(), e.getCause());
        }
        SQLiteConfig config = new SQLiteConfig();
        // With a write-ahead log, reads never wait for writes.
        config.setJournalMode(SQLiteConfig.JournalMode.WAL);
        // Each commit waits until the data is on disk.
        config.setSynchronous(SQLiteConfig.SynchronousMode.FULL);
        config.setTransactionMode(SQLiteConfig.TransactionMode.IMMEDIATE);
        config.setBusyTimeout(WAIT_MILLIS);
        SQLiteDataSource source = new SQLiteDataSource(config) {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                try (Statement statement = connection.createStatement()) {
                    // On macOS, an ordinary fsync leaves the data in the drive's cache.
                    statement.execute("PRAGMA fullfsync = ON");
                    return connection;
                } catch (SQLException e) {
                    connection.close();
                    throw e;
                }
            }
        };
        // In a plain path, the driver takes '?' for the start of parameters.
        source.setUrl("jdbc:sqlite:" + file.toFile().toURI());
        return source;
    }

    private static DataSource createPostgresSource(String location) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(location);
        source.setConnectTimeout(WAIT_MILLIS / 1000);
        source.setSocketTimeout(TRANSACTION_MILLIS / 1000);
        // A node that is paused inside a transaction must not block the next leader forever.
        source.setOptions(
                "-c idle_in_transaction_session_timeout=" + TRANSACTION_MILLIS + " -c lock_timeout=" + WAIT_MILLIS);
        return source;
    }

    /**
     * Returns whether a failure to open the database is temporary, so that a retry with the same configuration may
     * succeed.
     */
    public static boolean isTemporary(SQLException failure) {
        String state = String.valueOf(failure.getSQLState());
        // The SQL state classes 08 (connection error), 53 (insufficient resources) and 57 (operator intervention) are
        // temporary. The exception is 08004, which means that the server's configuration rejects the connection.
        return TEMPORARY_SQLITE_CODES.contains(failure.getErrorCode() & 0xFF)
                || (state.matches("(08|53|57).*") && !state.equals("08004"));
    }

    /**
     * Changes data in one transaction that is fenced with the given token.
     *
     * @throws dev.regente.election.fencing.StaleTokenException if a leader with a newer token has already written; in
     *     that case nothing was changed
     * @throws Sql.Failure if the database fails; the transaction may have been committed
     */
    public <T> T write(long token, Function<Sql, T> work) {
        try {
            return guard.<T, RuntimeException>callInTransaction(
                    database, token, connection -> work.apply(new Sql(connection)));
        } catch (SQLException e) {
            throw new Sql.Failure(e);
        }
    }

    /** Reads committed data. Each statement sees a consistent snapshot. */
    public <T> T read(Function<Sql, T> work) {
        try (Connection connection = database.getConnection()) {
            return work.apply(new Sql(connection));
        } catch (SQLException e) {
            throw new Sql.Failure(e);
        }
    }

    @Override
    public void close() {
        try {
            openConnection.close();
        } catch (SQLException e) {
            // The connection was already broken, so there is nothing left to close.
            return;
        }
    }
}
