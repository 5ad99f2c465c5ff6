package dev.regente.election.spring;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import com.zaxxer.hikari.util.Credentials;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** A small pool with the settings of the application's. It asks that pool for the credentials of each new connection, since they may rotate. */
final class HikariCopy extends HikariDataSource {
    /** Not the {@code connectionTimeout}: that would also become the login timeout of all drivers in this JVM. */
    private static final long BORROW_MILLIS = 1_000;

    private final HikariDataSource original;

    private HikariCopy(HikariDataSource original, String purpose, int most) {
        this.original = original;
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
        return application.isWrapperFor(HikariDataSource.class)
                ? new HikariCopy(application.unwrap(HikariDataSource.class), purpose, most)
                : null;
    }

    /** Returns a connection. Once the first one exists, waits for at most a second. */
    Connection borrow() throws SQLException {
        if (original.isClosed() || isClosed()) {
            throw new SQLException("the pool was closed or replaced");
        }
        return getHikariPoolMXBean() instanceof HikariPool pool ? pool.getConnection(BORROW_MILLIS) : getConnection();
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

    /** HikariCP calls this since its version 6. */
    @Override
    public Credentials getCredentials() {
        return original.getCredentials();
    }
}
