package dev.regente.election.jdbc;

import dev.regente.election.platform.NanoClock;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTimeoutException;
import java.sql.SQLWarning;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs the library's own statements, each with a time limit after which the server cancels it. A limit on the socket
 * alone would leave the session waiting on the server.
 *
 * <p>If a commit is cancelled while it waits for a synchronous standby, the database reports <em>success</em>, although
 * the commit was not replicated. So a write counts as <i>acknowledged</i> only if it ended before its time limit, and
 * PostgreSQL did not warn of a cancelled wait.
 */
public final class TimeLimitedSql {
    /** The time limit of a statement. */
    static final int LIMIT_SECONDS = 4;

    /** The SQL state of PostgreSQL's "canceling wait for synchronous replication". */
    private static final String WARNING = "01000";

    private TimeLimitedSql() {}

    /** Converts the current row of a result to a value. */
    @FunctionalInterface
    public interface RowReader<T> {
        /** Converts the current row to a value. */
        T read(ResultSet row) throws SQLException;
    }

    /** Executes a statement whose parameters are set. */
    @FunctionalInterface
    public interface Execution<T> {
        /** Executes the statement and returns its result. */
        T run(PreparedStatement statement) throws SQLException;
    }

    /** Returns the rows of a query. */
    static <T> List<T> query(Connection connection, String sql, RowReader<T> reader, @Nullable Object... values)
            throws SQLException {
        return runWithTimeout(connection, LIMIT_SECONDS, sql, values, statement -> readRows(statement, reader));
    }

    /**
     * Returns the rows of a query that locks them, such as {@code SELECT ... FOR UPDATE}. Its commit must be
     * acknowledged like that of a write.
     *
     * @throws SQLException if the query fails or its commit is not acknowledged
     */
    static <T> List<T> queryWithLock(Connection connection, String sql, RowReader<T> reader, @Nullable Object... values)
            throws SQLException {
        return executeAcknowledged(connection, sql, values, statement -> readRows(statement, reader));
    }

    /**
     * Executes a write, and returns the number of changed rows.
     *
     * @throws SQLException if the write is not acknowledged; it may have been committed all the same
     */
    static int update(Connection connection, String sql, @Nullable Object... values) throws SQLException {
        return executeAcknowledged(connection, sql, values, PreparedStatement::executeUpdate);
    }

    private static <T> List<T> readRows(PreparedStatement statement, RowReader<T> reader) throws SQLException {
        List<T> all = new ArrayList<>();
        try (ResultSet row = statement.executeQuery()) {
            while (row.next()) {
                all.add(reader.read(row));
            }
        }
        return all;
    }

    private static <T> T executeAcknowledged(
            Connection connection, String sql, @Nullable Object[] values, Execution<T> execution) throws SQLException {
        Dialect dialect = Dialect.of(connection);
        return runWithTimeout(connection, LIMIT_SECONDS, sql, values, statement -> {
            long began = NanoClock.nanos();
            T result = execution.run(statement);
            // Check the duration as well as the warning, because client_min_messages can hide the warning.
            if (dialect != Dialect.SQLITE && NanoClock.nanos() - began >= TimeUnit.SECONDS.toNanos(LIMIT_SECONDS)) {
                throw new SQLTimeoutException("a write took more than " + LIMIT_SECONDS
                        + " s and may not have been replicated. Check whether the database is waiting for a"
                        + " synchronous standby");
            }
            SQLWarning warning = dialect == Dialect.POSTGRESQL ? statement.getWarnings() : null;
            for (; warning != null; warning = warning.getNextWarning()) {
                if (WARNING.equals(warning.getSQLState())) {
                    throw new SQLException("a write may not have been replicated: " + warning.getMessage(), warning);
                }
            }
            return result;
        });
    }

    /** Runs a statement with a time limit. If {@code seconds} is 0, the application's own limit applies. */
    public static <T> T runWithTimeout(
            Connection connection, int seconds, String sql, @Nullable Object[] values, Execution<T> execution)
            throws SQLException {
        Dialect dialect = Dialect.of(connection);
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, values);
            // H2 keeps the timeout for the whole session, so it must be restored afterwards.
            int before = dialect == Dialect.H2 ? statement.getQueryTimeout() : 0;
            // SQLite has no server, and its driver would replace the application's busy_timeout.
            if (dialect != Dialect.SQLITE && seconds > 0) {
                setQueryTimeout(statement, seconds);
            }
            try {
                return execution.run(statement);
            } finally {
                if (dialect == Dialect.H2 && seconds > 0 && !connection.isClosed()) {
                    setQueryTimeout(statement, before);
                }
            }
        }
    }

    private static void setQueryTimeout(PreparedStatement statement, int seconds) throws SQLException {
        try {
            statement.setQueryTimeout(seconds);
        } catch (SQLFeatureNotSupportedException e) {
            // The driver has no statement timeout, so only the socket timeout applies.
        }
    }

    /**
     * Sets the parameters of a statement. Each value is a {@code Long}, an {@code Integer}, a {@code String}, or null
     * for a text that is SQL NULL.
     */
    private static void bind(PreparedStatement statement, @Nullable Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            if (values[i] instanceof Long number) {
                statement.setLong(i + 1, number);
            } else if (values[i] instanceof Integer number) {
                statement.setInt(i + 1, number);
            } else {
                statement.setString(i + 1, (String) values[i]);
            }
        }
    }

    /** Returns the first line of the error message. Drivers add the statement or a position in further lines. */
    static String extractFirstLine(SQLException e) {
        return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    }
}
