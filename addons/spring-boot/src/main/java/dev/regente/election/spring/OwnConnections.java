package dev.regente.election.spring;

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
 * Connections for one purpose of Regente that do not depend on a free one in the application's pool. They might lead to a second set of
 * tables, so the pool is used until it has found the tables and written a random value that an own connection sees. The pool also
 * stands in whenever there is no own connection. Thread-safe.
 */
final class OwnConnections implements AutoCloseable {
    static final boolean HAS_HIKARI =
            ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource", OwnConnections.class.getClassLoader());

    private static final QueuedLog LOG = QueuedLog.of(OwnConnections.class);
    private static final long RETRY_SECONDS = 10;
    /** Another instance may overwrite the random value. */
    private static final int ATTEMPTS = 3;

    private final DataSource application;
    private final String purpose;
    private final int most;
    private final Check check;
    private final DataSource dataSource;
    private final AtomicBoolean hasBegun = new AtomicBoolean();
    /** Null while the pool is used. */
    private final AtomicReference<@Nullable HikariCopy> checked = new AtomicReference<>();

    /** Set during {@link #onOwn}, also on the threads that the lease store starts for its statements. */
    private final ThreadLocal<Boolean> isOnOwn = new InheritableThreadLocal<>();

    private volatile @Nullable HikariCopy copy;
    private volatile boolean hasWarned;
    private volatile boolean isClosed;

    /** Compares the own connections with those of the pool. */
    @FunctionalInterface
    interface Check {
        /** Writes the value through {@link #dataSource}, and returns whether it is found in {@link #onOwn}. */
        boolean passes(OwnConnections connections, long random) throws Exception;
    }

    /** Creates at most that many connections when they are first needed; with 0 the pool is used. */
    OwnConnections(DataSource application, String purpose, int most, Check check) {
        this.application = application;
        this.purpose = purpose;
        this.most = most;
        this.check = check;
        ProxyFactory proxy = new ProxyFactory(DataSource.class, (MethodInterceptor)
                call -> call.getMethod().getName().equals("getConnection") ? connect() : call.proceed());
        proxy.setTarget(application);
        dataSource = (DataSource) proxy.getProxy();
    }

    /** Returns these connections. They follow neither the tenant nor the transaction of the calling thread. */
    DataSource dataSource() {
        return dataSource;
    }

    /** Makes the first check, and returns whether this call did. */
    boolean begin() {
        boolean begins = most > 0 && !hasBegun.getAndSet(true);
        if (begins) {
            open();
        }
        return begins;
    }

    /** Whether own connections are wanted, and have not been checked yet. */
    boolean awaitsFirstCheck() {
        return most > 0 && !hasBegun.get();
    }

    private Connection connect() throws SQLException {
        if (isOnOwn.get() != null) {
            return copy.borrow();
        }
        // the first caller is about to look for a table, which only the pool may do
        HikariCopy own = begin() ? null : checked.get();
        if (own != null) {
            try {
                return own.borrow();
            } catch (SQLException e) {
                if (!own.isUsable() && checked.compareAndSet(own, null)) {
                    retryLater(e.getMessage());
                }
            }
        }
        return WithoutTenant.connect(application);
    }

    /** Runs the part of a check that uses an own connection. */
    boolean onOwn(Callable<Boolean> read) throws Exception {
        isOnOwn.set(true);
        try {
            return read.call();
        } finally {
            isOnOwn.remove();
        }
    }

    private void open() {
        try {
            closeCopy();
            copy = HAS_HIKARI && !isClosed ? WithoutTenant.call(() -> HikariCopy.of(application, purpose, most)) : null;
            if (copy == null) {
                warn("it is not a pool of HikariCP, whose settings could be copied");
                return;
            }
            for (int i = 0; i < ATTEMPTS && checked.get() == null; i++) {
                checked.set(check.passes(this, new SecureRandom().nextLong(1, Long.MAX_VALUE)) ? copy : null);
            }
            if (checked.get() == null) {
                retryLater("a new connection with its settings does not see what it has written");
            } else {
                hasWarned = false;
                LOG.info("{} have connections of their own, at most {}", purpose, most);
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
        warn(reason + ". Regente tries again every " + RETRY_SECONDS + " s");
        CompletableFuture.delayedExecutor(RETRY_SECONDS, TimeUnit.SECONDS, WithoutTenant::start)
                .execute(this::open);
    }

    private void warn(String reason) {
        if (!hasWarned && !isClosed) {
            LOG.warn(
                    "{} use the application's DataSource, and stand still while its pool is empty: {}."
                            + " To use that DataSource for good, set regente.own-connections=false",
                    purpose,
                    reason);
        }
        hasWarned = true;
    }

    private void closeCopy() {
        HikariCopy own = copy;
        if (own != null) {
            own.close();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        closeCopy();
    }
}
