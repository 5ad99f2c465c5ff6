package dev.regente.sales.database;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.regente.election.observe.QueuedLog;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.postgresql.Driver;
import org.postgresql.PGConnection;

/**
 * Creates the connection pools through which one node reaches the PostgreSQL database that all nodes share. There are
 * separate pools for reads, for writes and for health checks.
 */
final class SharedDatabasePools {
    private static final QueuedLog LOG = QueuedLog.of(SharedDatabasePools.class);

    private static final int CONNECT_MILLIS = 5_000;
    /** The socket timeout, which is far longer than any statement of this program takes. */
    private static final int SOCKET_TIMEOUT_SECONDS = 30;
    /** Time limit for a health check. */
    static final int PROBE_SECONDS = 2;
    /**
     * The setting that makes the server end idle transactions. A coordinator that fails during a transaction leaves
     * locks behind. Without this setting the next coordinator would wait for these locks until the operating system
     * closes the connection, after two hours.
     */
    private static final String IDLE_TRANSACTION_TIMEOUT = "idle_in_transaction_session_timeout = '5s'";

    private final Supplier<HikariConfig> settings;
    private final boolean pooler;
    /**
     * The setting that makes the server cancel a statement shortly before the client's socket timeout. With the socket
     * timeout alone, the client would give up while the statement continued to wait on the server. PostgreSQL does not
     * apply this setting to commits. That is important, because a cancelled commit would report success without waiting
     * for the synchronous standby server.
     */
    private final String statementTimeout;

    private SharedDatabasePools(Supplier<HikariConfig> settings, boolean pooler, int socketMillis) {
        this.settings = settings;
        this.pooler = pooler;
        this.statementTimeout = "statement_timeout = " + (socketMillis - socketMillis / 6);
    }

    /**
     * Connects once to check the URL, and returns an object that creates connection pools for it.
     *
     * @throws SQLException if no suitable database answers at the URL
     */
    static SharedDatabasePools connect(String url) throws SQLException {
        if (Driver.parseURL(url, null) == null) {
            throw new SQLException("the URL is invalid; expected jdbc:postgresql://HOST/DATABASE?user=USER", "08004");
        }
        findUnencryptedHost(url)
                .ifPresent(host -> LOG.warn(
                        "Sales and password hashes may be sent to the database on {} without"
                                + " encryption. Add sslmode=verify-full to --store",
                        host));
        HikariConfig first = createPoolSettings(url);
        first.getDataSourceProperties().setProperty("loginTimeout", Integer.toString(CONNECT_MILLIS / 1_000));
        try (Connection connection = DriverManager.getConnection(url, first.getDataSourceProperties())) {
            boolean pooler = isPooler(connection);
            return new SharedDatabasePools(
                    () -> {
                        HikariConfig config = createPoolSettings(url);
                        if (pooler) {
                            // Turn off server-side prepared statements. A pooler such as PgBouncer may run the next
                            // transaction in another database session, which does not have the statements prepared in
                            // this session.
                            config.addDataSourceProperty("prepareThreshold", "0");
                        }
                        return config;
                    },
                    pooler,
                    connection.getNetworkTimeout());
        }
    }

    /** Returns the host of the database if it is another machine and the URL permits an unencrypted connection. */
    static Optional<String> findUnencryptedHost(String url) {
        Properties settings = Driver.parseURL(url, null);
        String mode = settings.getProperty("sslmode", settings.containsKey("ssl") ? "verify-full" : "prefer");
        return mode.startsWith("verify-") || mode.equals("require")
                ? Optional.empty()
                : Stream.of(settings.getProperty("PGHOST").split(","))
                        .filter(host -> !host.matches("localhost|127\\..*|\\[?::1]?"))
                        .findFirst();
    }

    /** Returns the settings of a connection pool. Parameters in the URL take precedence. */
    static HikariConfig createPoolSettings(String url) {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(url);
        config.setMaximumPoolSize(SalesDataReader.CONNECTIONS);
        config.setMinimumIdle(1);
        config.setConnectionTimeout(CONNECT_MILLIS);
        config.setPoolName("sales");
        // A machine that crashes does not close its connections. Without these settings the writer would wait about 15
        // minutes for TCP to give up, while its node still reports that it serves as the coordinator.
        config.addDataSourceProperty("socketTimeout", Integer.toString(SOCKET_TIMEOUT_SECONDS));
        config.addDataSourceProperty("tcpKeepAlive", "true");
        return config;
    }

    /**
     * Returns whether {@code connection} goes through a connection pooler such as PgBouncer. A pooler is recognized
     * because the process id reported at login differs from that of the process that runs statements.
     */
    private static boolean isPooler(Connection connection) throws SQLException {
        int loginPid = connection.unwrap(PGConnection.class).getBackendPID();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT pg_backend_pid()")) {
            return row.next() && row.getInt(1) != loginPid;
        }
    }

    HikariDataSource newReadPool() {
        return new HikariDataSource(settings.get());
    }

    /**
     * Creates the pool for writes. The timeouts are already in effect when a connection is borrowed, because the first
     * statement of every write checks the fencing token and may wait for a lock.
     */
    HikariDataSource newWritePool() {
        HikariConfig config = createSingleConnectionSettings("sales-writing");
        if (!pooler) {
            config.setConnectionInitSql("SET " + IDLE_TRANSACTION_TIMEOUT + "; SET " + statementTimeout);
            return new HikariDataSource(config);
        }
        // A pooler may run each transaction in another database session, so the timeouts must be set again for every
        // transaction.
        return new HikariDataSource(config) {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                try (Statement statement = connection.createStatement()) {
                    connection.setAutoCommit(false);
                    statement.execute("SET LOCAL " + IDLE_TRANSACTION_TIMEOUT + "; " + statementTimeoutSql());
                    return connection;
                } catch (SQLException e) {
                    connection.close();
                    throw e;
                }
            }
        };
    }

    /** Returns the SQL that sets the statement timeout for the current transaction. */
    String statementTimeoutSql() {
        return "SET LOCAL " + statementTimeout;
    }

    HikariDataSource newProbePool() {
        HikariConfig config = createSingleConnectionSettings("sales-probing");
        config.setConnectionTimeout(PROBE_SECONDS * 1_000L);
        config.setValidationTimeout(PROBE_SECONDS * 500L);
        config.addDataSourceProperty("socketTimeout", Integer.toString(PROBE_SECONDS));
        config.addDataSourceProperty("connectTimeout", Integer.toString(PROBE_SECONDS));
        return new HikariDataSource(config);
    }

    /**
     * Returns the settings of a pool with one connection. Such a pool can be created while the database is down; it
     * connects once the database answers.
     */
    private HikariConfig createSingleConnectionSettings(String name) {
        HikariConfig config = settings.get();
        config.setMaximumPoolSize(1);
        config.setInitializationFailTimeout(-1);
        config.setPoolName(name);
        return config;
    }
}
