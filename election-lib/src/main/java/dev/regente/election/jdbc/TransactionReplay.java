package dev.regente.election.jdbc;

import dev.regente.election.platform.Log;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Detects the option {@code transactionReplay} of MariaDB's driver. When a session is lost, that driver repeats the
 * statements of its transaction in a new one, savepoints included, and ignores their results. Thread-safe.
 */
public final class TransactionReplay {
    private static final Log LOG = Log.of(TransactionReplay.class);
    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    private TransactionReplay() {}

    /** Warns of the option, once in a process. Sends nothing to the database. */
    public static void warnIfEnabled(Connection connection) throws SQLException {
        if (isEnabled(connection) && !HAS_WARNED.getAndSet(true)) {
            LOG.warn("the database connection has transactionReplay=true, so the driver may repeat a former leader's"
                    + " transaction without its checks. Not every replay can be detected, so a stale write may be"
                    + " committed, or a scheduled run committed twice. Remove that option");
        }
    }

    /** Returns the id of the session if the driver may replace that session unnoticed; otherwise 0, without a query. */
    static long identifySession(Connection connection) throws SQLException {
        if (!isEnabled(connection)) {
            return 0;
        }
        warnIfEnabled(connection);
        return TimeLimitedSql.query(connection, "SELECT CONNECTION_ID()", row -> row.getLong(1))
                .get(0);
    }

    private static boolean isEnabled(Connection connection) throws SQLException {
        // The driver reports a normalised URL, which includes the options that were given as properties.
        return Dialect.of(connection) == Dialect.MYSQL
                && String.valueOf(connection.getMetaData().getURL()).contains("transactionReplay=true");
    }
}
