package dev.regente.election.spring.internal.database;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import com.zaxxer.hikari.util.Credentials;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A small connection pool with the settings of the application's HikariCP pool. It reads the credentials from that pool
 * for each new connection, because they may rotate.
 */
public final class HikariPoolCopy extends HikariDataSource {
    /**
     * The longest wait for a connection. It is passed to each call instead of being set as HikariCP's {@code
     * connectionTimeout}, because that setting would also become the login timeout of all JDBC drivers in this JVM.
     */
    private static final long BORROW_MILLIS = 1_000;

    final HikariDataSource original;
    /** The database user under which the open connections were made. */
    private volatile @Nullable String user;

    private HikariPoolCopy(HikariDataSource original, String purpose, int maxSize) {
        this.original = original;
        user = original.getUsername();
        original.copyStateTo(this);
        setPoolName("regente-" + purpose.replace(' ', '-'));
        setMinimumIdle(1);
        setMaximumPoolSize(maxSize);
        setInitializationFailTimeout(1);
        setLeakDetectionThreshold(0);
        setRegisterMbeans(false);
        setHealthCheckRegistry(null);
        if (getMetricRegistry() == null) {
            setMetricsTrackerFactory(null);
        } else {
            setMetricRegistry(null);
        }
    }

    /**
     * Returns whether the {@code DataSource} is a HikariCP pool itself. A wrapper around a pool does not count, because
     * in a multi-tenant application it might send each tenant to a different database.
     */
    public static boolean isHikariPool(DataSource application) {
        return application instanceof HikariDataSource;
    }

    /** Returns the JDBC URL of a HikariCP pool, or else an empty string. It may contain a password. */
    static String readUrl(DataSource application) {
        return application instanceof HikariDataSource pool ? Objects.toString(pool.getJdbcUrl(), "") : "";
    }

    /** Returns a copy of the HikariCP pool that the {@code DataSource} is or wraps, or null if there is none. */
    public static @Nullable HikariPoolCopy of(DataSource application, String purpose, int maxSize) throws SQLException {
        if (!application.isWrapperFor(HikariDataSource.class)) {
            return null;
        }
        HikariDataSource original = application.unwrap(HikariDataSource.class);
        HikariPoolCopy copy = new HikariPoolCopy(original, purpose, maxSize);
        boolean isKept = false;
        try {
            isKept = !copy.usesSerializableIsolation();
        } finally {
            if (!isKept) {
                copy.close();
            }
        }
        if (!isKept) {
            // Regente's statements do not need serializable isolation. At that level, a heartbeat that renews a
            // scheduled job's lock would abort that job's own transaction.
            copy = new HikariPoolCopy(original, purpose, maxSize);
            copy.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
        }
        return copy;
    }

    /**
     * Returns whether connections use serializable isolation. It asks a real connection, because the level may come
     * from the pool, the URL or the server. For SQLite it returns false, because SQLite has no other level.
     */
    private boolean usesSerializableIsolation() throws SQLException {
        try (Connection connection = getConnection()) {
            return connection.getTransactionIsolation() == Connection.TRANSACTION_SERIALIZABLE
                    && !connection.getMetaData().getDatabaseProductName().equals("SQLite");
        }
    }

    /** Returns whether all connections of the application's pool are in use. */
    public static boolean isExhausted(DataSource application) {
        HikariDataSource pool = (HikariDataSource) application;
        return pool.getHikariPoolMXBean().getActiveConnections() >= pool.getMaximumPoolSize();
    }

    /** Borrows a connection from this pool. Once the pool has started, the call waits for at most one second. */
    public Connection borrow() throws SQLException {
        if (original.isClosed() || isClosed()) {
            throw new SQLException("the application's connection pool was closed or replaced");
        }
        if (!(getHikariPoolMXBean() instanceof HikariPool pool)) {
            return getConnection();
        }
        String current = original.getUsername();
        if (!Objects.equals(current, user)) {
            // The credentials have rotated. Replace the old user's connections, which may lose their rights at any
            // moment.
            user = current;
            pool.softEvictConnections();
        }
        return pool.getConnection(BORROW_MILLIS);
    }

    /** Returns whether this pool has open connections, even if all are busy. */
    boolean hasOpenConnections() {
        return !original.isClosed() && getHikariPoolMXBean().getTotalConnections() > 0;
    }

    @Override
    public String getUsername() {
        return original.getUsername();
    }

    @Override
    public String getPassword() {
        return original.getPassword();
    }

    @Override
    public Credentials getCredentials() {
        return original.getCredentials();
    }
}
