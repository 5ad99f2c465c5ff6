package dev.regente.election.spring.internal.database;

import dev.regente.election.observe.QueuedLog;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.util.ClassUtils;

/**
 * A few database connections that are reserved for one purpose, such as elections, so that Regente keeps working when
 * the application's pool is exhausted. Thread-safe.
 *
 * <p>The connections come from a small pool that copies the settings of the application's pool. That copy might still
 * reach a different database or schema. So the application's pool is used until a check has passed: a random value that
 * is written through the application's pool must be visible through a dedicated connection. The application's pool is
 * also the fallback whenever no dedicated connection is available.
 */
public final class DedicatedConnections implements AutoCloseable {
    public static final boolean HAS_HIKARI =
            ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource", DedicatedConnections.class.getClassLoader());

    private static final QueuedLog LOG = QueuedLog.of(DedicatedConnections.class);
    private static final long RETRY_SECONDS = 10;
    /**
     * How often the check is attempted. One attempt is not enough, because another instance may overwrite the random
     * value.
     */
    private static final int ATTEMPTS = 3;

    private final DataSource application;
    private final String purpose;
    private final int maxSize;
    private final SameTablesCheck check;
    private final DataSource dataSource;
    private final AtomicBoolean hasBegun = new AtomicBoolean();
    /** The dedicated pool once it has passed its check; null while the application's pool is used. */
    private final AtomicReference<@Nullable HikariPoolCopy> checked = new AtomicReference<>();

    /**
     * Makes the current thread use a dedicated connection even though the check has not passed yet. It is set during
     * {@link #callOnDedicated}. It is inheritable, because the lease store runs its statements on threads that it
     * starts.
     */
    private final ThreadLocal<Boolean> forcesDedicated = new InheritableThreadLocal<>();

    private volatile @Nullable HikariPoolCopy copy;
    private volatile boolean hasWarned;
    private volatile boolean isClosed;

    /** Checks that the dedicated connections reach the same tables as the application's pool. */
    @FunctionalInterface
    public interface SameTablesCheck {
        /**
         * Writes {@code random} through {@link #dataSource}, and returns whether a read inside {@link #callOnDedicated}
         * finds that value.
         */
        boolean seesSameTables(DedicatedConnections connections, long random) throws Exception;
    }

    /**
     * Prepares up to {@code maxSize} connections, which are opened at their first use. If {@code maxSize} is 0, the
     * application's pool is used instead.
     */
    public DedicatedConnections(DataSource application, String purpose, int maxSize, SameTablesCheck check) {
        this.application = application;
        this.purpose = purpose;
        this.maxSize = maxSize;
        this.check = check;
        ProxyFactory proxy = new ProxyFactory(DataSource.class, (MethodInterceptor)
                call -> call.getMethod().getName().equals("getConnection") ? connect() : call.proceed());
        proxy.setTarget(application);
        dataSource = (DataSource) proxy.getProxy();
    }

    /**
     * Returns a {@code DataSource} for these connections. It ignores the tenant and the transaction of the calling
     * thread.
     */
    public DataSource dataSource() {
        return dataSource;
    }

    /**
     * Opens and checks the dedicated connections, unless that has been tried before. Returns true if this call made the
     * attempt.
     */
    public boolean openOnce() {
        boolean begins = maxSize > 0 && !hasBegun.getAndSet(true);
        if (begins) {
            openAndCheckPool();
        }
        return begins;
    }

    /** Returns whether dedicated connections are wanted, but have not been checked yet. */
    public boolean isFirstCheckPending() {
        return maxSize > 0 && !hasBegun.get();
    }

    private Connection connect() throws SQLException {
        if (forcesDedicated.get() != null) {
            return copy.borrow();
        }
        // The very first call opens the dedicated pool, but still gets a connection of the application's pool. Its
        // caller is about to look up a table, and must find the table that the application sees.
        HikariPoolCopy dedicated = openOnce() ? null : checked.get();
        if (dedicated != null) {
            try {
                return dedicated.borrow();
            } catch (SQLException e) {
                if (!dedicated.hasOpenConnections() && checked.compareAndSet(dedicated, null)) {
                    retryLater(e.getMessage());
                }
            }
        }
        return TenantFreeConnector.connect(application);
    }

    /** Runs the part of a check that must use a dedicated connection. */
    public boolean callOnDedicated(Callable<Boolean> read) throws Exception {
        forcesDedicated.set(true);
        try {
            return read.call();
        } finally {
            forcesDedicated.remove();
        }
    }

    private void openAndCheckPool() {
        try {
            closeCopy();
            copy = HAS_HIKARI && !isClosed
                    ? TenantFreeConnector.openOnNewThread(() -> HikariPoolCopy.of(application, purpose, maxSize))
                    : null;
            if (copy == null) {
                warnOnce("only the settings of a HikariCP pool can be copied, and this DataSource is of another type");
                return;
            }
            for (int i = 0; i < ATTEMPTS && checked.get() == null; i++) {
                checked.set(check.seesSameTables(this, new SecureRandom().nextLong(1, Long.MAX_VALUE)) ? copy : null);
            }
            if (checked.get() == null) {
                retryLater("a new connection with the pool's settings does not see the same tables as the"
                        + " application's own connections");
            } else {
                hasWarned = false;
                LOG.info("{} use up to {} dedicated database connection(s)", purpose, maxSize);
            }
        } catch (Exception e) {
            retryLater(e.getMessage());
        } finally {
            if (isClosed || checked.get() == null) {
                closeCopy();
            }
        }
    }

    private void retryLater(@Nullable String reason) {
        warnOnce(reason + ". Regente tries again every " + RETRY_SECONDS + " s");
        CompletableFuture.delayedExecutor(RETRY_SECONDS, TimeUnit.SECONDS, TenantFreeConnector::startThread)
                .execute(this::openAndCheckPool);
    }

    private void warnOnce(String reason) {
        if (!hasWarned && !isClosed) {
            LOG.warn(
                    "{} use the application's DataSource, so they stall whenever its pool is exhausted."
                            + " Dedicated connections are not available: {}. To accept this, set"
                            + " regente.own-connections=false",
                    purpose,
                    reason);
        }
        hasWarned = true;
    }

    private void closeCopy() {
        HikariPoolCopy dedicated = copy;
        if (dedicated != null) {
            dedicated.close();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        closeCopy();
    }
}
