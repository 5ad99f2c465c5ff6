package dev.regente.election.jdbc;

import dev.regente.election.loop.Log;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/**
 * Lets the server end a session that falls silent in its transaction, so that a paused process does not keep its locks. PostgreSQL, MySQL
 * and MariaDB can do that. A shorter limit of the application stays.
 */
public final class IdleLimit {
    private static final Log LOG = Log.of(IdleLimit.class).queued();
    private static final String POSTGRESQL_SETTING = "'idle_in_transaction_session_timeout'";

    private IdleLimit() {}

    /** Sets the limit for the rest of the transaction. Returns what must run after its end, before the connection is used again. */
    public static Runnable set(Connection connection, Duration limit) throws SQLException {
        Dialect dialect = Dialect.of(connection);
        long seconds = Math.max(1, limit.plusMillis(999).toSeconds());
        if (dialect == Dialect.POSTGRESQL) {
            String sql =
                    "SELECT set_config(%1$s, ?, true) WHERE EXTRACT(EPOCH FROM CAST(current_setting(%1$s) AS interval))"
                            + " NOT BETWEEN 0.001 AND ?";
            Sql.query(connection, sql.formatted(POSTGRESQL_SETTING), row -> true, seconds + "s", seconds);
        } else if (dialect == Dialect.MYSQL) {
            long before = Sql.query(connection, "SELECT @@SESSION.wait_timeout", row -> row.getLong(1))
                    .get(0);
            if (before > seconds) {
                Sql.update(connection, "SET SESSION wait_timeout = " + seconds);
                return () -> restore(connection, before);
            }
        }
        return () -> {};
    }

    private static void restore(Connection connection, long seconds) {
        try {
            Sql.update(connection, "SET SESSION wait_timeout = " + seconds);
        } catch (SQLException e) {
            LOG.warn("the wait_timeout of a connection cannot be restored: {}", Sql.firstLine(e));
        }
    }
}
