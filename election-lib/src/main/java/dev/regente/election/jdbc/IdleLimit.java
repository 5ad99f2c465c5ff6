package dev.regente.election.jdbc;

import dev.regente.election.platform.Log;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sets a timeout after which the server closes a session that is idle in a transaction, so that a paused process does
 * not keep its locks. Works on PostgreSQL, MySQL and MariaDB. If the application has set a shorter timeout, that one
 * stays.
 */
public final class IdleLimit {
    private static final Log LOG = Log.of(IdleLimit.class).alwaysQueued();
    private static final String POSTGRESQL_SETTING = "'idle_in_transaction_session_timeout'";

    private static final int MAX_CAUSES = 20;

    private static final List<String> MYSQL_SETTINGS = List.of("wait_timeout");
    /**
     * MariaDB's idle timeouts. Inside a transaction, each of the last three overrides {@code wait_timeout} unless it is
     * 0.
     */
    private static final List<String> MARIADB_SETTINGS = List.of(
            "wait_timeout",
            "idle_transaction_timeout",
            "idle_write_transaction_timeout",
            "idle_readonly_transaction_timeout");

    private IdleLimit() {}

    /** Sets the timeout for the rest of the transaction. Returns the cleanup to run after the transaction. */
    public static Runnable set(Connection connection, Duration limit) throws SQLException {
        Dialect dialect = Dialect.of(connection);
        long seconds = Math.max(1, limit.plusMillis(999).toSeconds());
        if (dialect == Dialect.POSTGRESQL) {
            String sql =
                    "SELECT set_config(%1$s, ?, true) WHERE EXTRACT(EPOCH FROM CAST(current_setting(%1$s) AS interval))"
                            + " NOT BETWEEN 0.001 AND ?";
            TimeLimitedSql.query(connection, sql.formatted(POSTGRESQL_SETTING), row -> true, seconds + "s", seconds);
        } else if (dialect == Dialect.MYSQL) {
            return setInSession(connection, seconds);
        }
        return () -> {};
    }

    /** Returns whether this error is one that follows the timeout. MySQL's server only closes the connection. */
    public static boolean mayHaveEndedSession(SQLException e) {
        return Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .anyMatch(cause -> cause instanceof SQLException it
                        && String.valueOf(it.getSQLState()).matches("25P03|08.*"));
    }

    /**
     * Sets the timeout on MySQL or MariaDB, and returns the cleanup that restores the original settings. A cleanup is
     * needed because these settings outlast the transaction.
     *
     * <p>The cleanup may run after the connection is back in its pool, because Hibernate may return it as part of the
     * commit. The cleanup then uses the driver's underlying connection. By that time the next borrower may have set a
     * timeout too. The application's original values are therefore kept in session variables, so that they are restored
     * in whatever order the cleanups run.
     */
    private static Runnable setInSession(Connection connection, long seconds) throws SQLException {
        List<String> settings = Dialect.isMariaDb(connection) ? MARIADB_SETTINGS : MYSQL_SETTINGS;
        Connection physical = connection.unwrap(Connection.class);
        TimeLimitedSql.update(
                connection,
                formatAssignments(
                        settings,
                        "@regente_%1$s = COALESCE(@regente_%1$s, @@SESSION.%1$s),"
                                + " SESSION %1$s = CAST(LEAST(@@SESSION.%1$s, " + seconds + ") AS UNSIGNED)"));
        return () -> {
            try {
                TimeLimitedSql.update(
                        connection.isClosed() ? physical : connection,
                        formatAssignments(
                                settings,
                                "SESSION %1$s = CAST(COALESCE(@regente_%1$s, @@SESSION.%1$s) AS UNSIGNED), @regente_%1$s "
                                        + "= NULL"));
            } catch (SQLException e) {
                LOG.warn(
                        "cannot restore the wait_timeout of a pooled connection, so the database may close it "
                                + "early: {}",
                        TimeLimitedSql.extractFirstLine(e));
            }
        };
    }

    private static String formatAssignments(List<String> settings, String template) {
        return settings.stream().map(template::formatted).collect(Collectors.joining(", ", "SET ", ""));
    }
}
