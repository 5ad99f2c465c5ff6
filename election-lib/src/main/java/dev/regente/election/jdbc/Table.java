package dev.regente.election.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One of the library's tables, known to exist. Its statements have the time limits of {@link TimeLimitedSql}, and {@code %s} in
 * them stands for the table's name.
 *
 * @param name the table's name, qualified with its schema if the database has schemas
 */
public record Table(String name) {
    /** Returns the rows of a query. */
    public <T> List<T> query(
            Connection connection, String sql, TimeLimitedSql.Row<T> reader, @Nullable Object... values)
            throws SQLException {
        try {
            return TimeLimitedSql.query(connection, withTableName(sql), reader, values);
        } catch (SQLException e) {
            throw explainIfMissing(e);
        }
    }

    /**
     * Returns the rows of a query once they are as durable as an acknowledged write. On PostgreSQL, a commit whose wait
     * for the standby was cancelled is visible without being replicated; this method therefore locks the rows, because
     * committing that lock waits for the standby again.
     */
    public <T> List<T> queryReplicated(
            Connection connection, String sql, TimeLimitedSql.Row<T> reader, @Nullable Object... values)
            throws SQLException {
        if (Dialect.of(connection) != Dialect.POSTGRESQL) {
            return query(connection, sql, reader, values);
        }
        try {
            return TimeLimitedSql.queryWithLock(connection, withTableName(sql) + " FOR UPDATE", reader, values);
        } catch (SQLException e) {
            throw explainIfMissing(e);
        }
    }

    /**
     * Executes a write, and returns the number of changed rows.
     *
     * @throws SQLException if the write is not acknowledged; it may have been committed all the same
     */
    public int update(Connection connection, String sql, @Nullable Object... values) throws SQLException {
        try {
            return TimeLimitedSql.update(connection, withTableName(sql), values);
        } catch (SQLException e) {
            throw explainIfMissing(e);
        }
    }

    private String withTableName(String sql) {
        return sql.replace("%s", name);
    }

    /** Returns the error of a statement on this table, with an explanation if the table is gone. */
    public SQLException explainIfMissing(SQLException e) {
        return !Dialect.isMissingTable(e)
                ? e
                : new SQLException(
                        "the table " + name + " has vanished. Regente does not recreate it while running,"
                                + " because fencing tokens would restart and jobs could run twice. Restore the table, or stop"
                                + " all instances and start them again",
                        e.getSQLState(),
                        e.getErrorCode(),
                        e);
    }
}
