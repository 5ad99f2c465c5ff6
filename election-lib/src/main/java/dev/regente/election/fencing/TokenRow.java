package dev.regente.election.fencing;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.regente.election.jdbc.Dialect;
import dev.regente.election.jdbc.Sql;
import dev.regente.election.jdbc.Table;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.OptionalLong;
import java.util.zip.CRC32;

/**
 * The statements on the row of a {@link JdbcGuard}.
 *
 * @param waitSeconds the time limit of those in a transaction; with 0 they wait for as long as the application's settings allow
 */
record TokenRow(Table table, String resource, int waitSeconds) {
    /** The key of an advisory lock of PostgreSQL: the table, and a hash of the resource. */
    private static final String LOCK_KEY = "(CAST(CAST(CAST(? AS regclass) AS oid) AS int4), ?)";

    /** Returns the name of the column {@code resource}: a reserved word on Oracle, where it needs quotes. */
    static String resourceColumn(Dialect dialect) {
        return dialect == Dialect.ORACLE ? "\"RESOURCE\"" : "resource";
    }

    private static String isResource(Connection connection) throws SQLException {
        return " WHERE " + resourceColumn(Dialect.of(connection)) + " = ?";
    }

    /** Adds the row, unless it exists or another node does so at this moment. Returns whether it did. */
    boolean addIfMissing(Connection connection) throws SQLException {
        if (exists(connection)) {
            return false;
        }
        try {
            String column = resourceColumn(Dialect.of(connection));
            return table.update(connection, "INSERT INTO %s (" + column + ", token) VALUES (?, 0)", resource) == 1;
        } catch (SQLException e) {
            if (exists(connection)) {
                return false;
            }
            throw e;
        }
    }

    private boolean exists(Connection connection) throws SQLException {
        return !table.query(connection, "SELECT token FROM %s" + isResource(connection), row -> true, resource)
                .isEmpty();
    }

    /** Locks the row against larger tokens until the transaction ends, or throws if it has one. */
    void admit(Connection connection, long token) throws SQLException {
        Dialect dialect = Dialect.of(connection);
        if (dialect == Dialect.POSTGRESQL ? admitShared(connection, token) : raise(connection, token)) {
            return;
        }
        // on MySQL only a locking read is sure to return the current row
        throw stale(token, highest(connection, dialect == Dialect.MYSQL ? " FOR UPDATE" : ""));
    }

    /**
     * Transactions of one token share the row. A new shared row lock passes an update that waits, so that a busy old leader would keep
     * the new one out for ever. Advisory locks are granted in order: they are the queue, and the row lock is the fence.
     */
    private boolean admitShared(Connection connection, long token) throws SQLException {
        CRC32 hash = new CRC32();
        hash.update(resource.getBytes(UTF_8));
        int key = (int) hash.getValue();
        // locks nothing if the row has an older token: two such transactions would deadlock in the update
        OptionalLong seen = first(
                connection,
                "SELECT token, pg_advisory_xact_lock_shared" + LOCK_KEY + " FROM " + table.name()
                        + " WHERE resource = ? AND token >= ? FOR SHARE",
                table.name(),
                key,
                resource,
                token);
        if (seen.isPresent()) {
            return seen.getAsLong() == token;
        }
        first(connection, "SELECT 1, pg_advisory_xact_lock" + LOCK_KEY, table.name(), key);
        return raise(connection, token);
    }

    /** Writes the token into the row, unless that has a larger one. */
    boolean raise(Connection connection, long token) throws SQLException {
        String set = "UPDATE " + table.name() + " SET token = ?" + isResource(connection);
        if (Dialect.of(connection) != Dialect.MYSQL) {
            return update(connection, set + " AND token <= ?", token, resource, token);
        }
        // no count of rows decides: with useAffectedRows the driver does not count a row that had the token already
        long seen = highest(connection, " FOR UPDATE");
        if (seen > token) {
            return false;
        }
        if (seen == token) {
            // an update that changes nothing is not replicated, and on Galera conflicts with no seal on another node
            update(connection, set, token == Long.MAX_VALUE ? token - 1 : token + 1, resource);
        }
        update(connection, set, token, resource);
        return true;
    }

    /**
     * Returns the token of the row.
     *
     * @throws IllegalStateException if there is no row
     */
    long highest(Connection connection, String lock) throws SQLException {
        return first(connection, "SELECT token FROM " + table.name() + isResource(connection) + lock, resource)
                .orElseThrow(() -> new IllegalStateException("the table " + table.name() + " has no row for '"
                        + resource + "': call prepare(database) once before the first write"));
    }

    private StaleTokenException stale(long token, long seen) {
        return new StaleTokenException("'" + resource + "'", token, seen);
    }

    private OptionalLong first(Connection connection, String sql, Object... values) throws SQLException {
        return Sql.limited(connection, waitSeconds, sql, values, select -> {
            try (ResultSet row = select.executeQuery()) {
                return row.next() ? OptionalLong.of(row.getLong(1)) : OptionalLong.empty();
            }
        });
    }

    private boolean update(Connection connection, String sql, Object... values) throws SQLException {
        return Sql.limited(connection, waitSeconds, sql, values, update -> update.executeUpdate() == 1);
    }
}
