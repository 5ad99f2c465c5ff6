package dev.regente.election.spring;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import com.zaxxer.hikari.util.Credentials;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/** A small pool with the settings of the application's. It asks that pool for the credentials of each new connection, since they may rotate. */
sealed class HikariCopy extends HikariDataSource {
    /** Not the {@code connectionTimeout}: that would also become the login timeout of all drivers in this JVM. */
    private static final long BORROW_MILLIS = 1_000;

    private static final boolean HAS_CREDENTIALS =
            ClassUtils.isPresent("com.zaxxer.hikari.util.Credentials", HikariCopy.class.getClassLoader());

    final HikariDataSource original;
    /** The user of the open connections. */
    private volatile @Nullable String user;

    private HikariCopy(HikariDataSource original, String purpose, int most) {
        this.original = original;
        user = original.getUsername();
        original.copyStateTo(this);
        setPoolName("regente-" + purpose.replace(' ', '-'));
        setMinimumIdle(1);
        setMaximumPoolSize(most);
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

    /** Whether this is a pool itself, and no wrapper, which might route. */
    static boolean isPool(DataSource application) {
        return application instanceof HikariDataSource;
    }

    /** Returns a copy of the pool that this is or wraps; null if there is none. */
    static @Nullable HikariCopy of(DataSource application, String purpose, int most) throws SQLException {
        if (!application.isWrapperFor(HikariDataSource.class)) {
            return null;
        }
        HikariDataSource original = application.unwrap(HikariDataSource.class);
        HikariCopy copy = create(original, purpose, most);
        boolean isKept = false;
        try {
            isKept = !copy.isSerializable();
        } finally {
            if (!isKept) {
                copy.close();
            }
        }
        if (!isKept) {
            // Regente's statements need no isolation, and its heartbeats would abort each serializable job that
            // outlasts one
            copy = create(original, purpose, most);
            copy.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
        }
        return copy;
    }

    private static HikariCopy create(HikariDataSource original, String purpose, int most) {
        return HAS_CREDENTIALS
                ? WithCredentials.create(original, purpose, most)
                : new HikariCopy(original, purpose, most);
    }

    /** The level may come from the pool, the URL or the server. SQLite has no other one. */
    private boolean isSerializable() throws SQLException {
        try (Connection connection = getConnection()) {
            return connection.getTransactionIsolation() == Connection.TRANSACTION_SERIALIZABLE
                    && !connection.getMetaData().getDatabaseProductName().equals("SQLite");
        }
    }

    /** Whether this pool has handed out all connections that it may have. */
    static boolean isEmpty(DataSource application) {
        HikariDataSource pool = (HikariDataSource) application;
        return pool.getHikariPoolMXBean().getActiveConnections() >= pool.getMaximumPoolSize();
    }

    /** Returns a connection. Once the first one exists, waits for at most a second. */
    Connection borrow() throws SQLException {
        if (original.isClosed() || isClosed()) {
            throw new SQLException("the pool was closed or replaced");
        }
        if (!(getHikariPoolMXBean() instanceof HikariPool pool)) {
            return getConnection();
        }
        String current = original.getUsername();
        if (!Objects.equals(current, user)) {
            // the former user may lose its rights at any moment
            user = current;
            pool.softEvictConnections();
        }
        return pool.getConnection(BORROW_MILLIS);
    }

    /** Whether it has connections, though all may be busy. */
    boolean isUsable() {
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

    /** For HikariCP 6 and later. Earlier versions lack the type {@link Credentials}, and fail when their debug log lists these methods. */
    private static final class WithCredentials extends HikariCopy {
        private WithCredentials(HikariDataSource original, String purpose, int most) {
            super(original, purpose, most);
        }

        private static HikariCopy create(HikariDataSource original, String purpose, int most) {
            return new WithCredentials(original, purpose, most);
        }

        @Override
        public Credentials getCredentials() {
            return original.getCredentials();
        }
    }
}
