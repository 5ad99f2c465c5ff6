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
            Connection connection, String sql, TimeLimitedSql.RowReader<T> reader, @Nullable Object... values)
            throws SQLException {
        try {
            return TimeLimitedSql.query(connection, withTableName(sql), reader, values);
        } catch (SQLException e) {
            throw explainIfMissing(e);
        }
    }

    /**
     * Returns the rows of a query, once they are as durable as an acknowledged write. On PostgreSQL, a plain query can
     * see a commit that was never replicated, because its wait for the standby was cancelled. There, this method locks
     * the rows with {@code FOR UPDATE}: committing that lock waits for the standby again.
     */
    <T> List<T> queryReplicated(
            Connection connection, String sql, TimeLimitedSql.RowReader<T> reader, @Nullable Object... values)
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

    /**
     * Returns {@code e} itself, or an exception with an explanation for the user if {@code e} says that this table no
     * longer exists.
     */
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
