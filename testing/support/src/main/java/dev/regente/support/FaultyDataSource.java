package dev.regente.support;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;

/**
 * Injects faults into the JDBC calls of a connection pool. The calls that may reach the database are numbered, and a test
 * chooses by number which of them fail or pause.
 */
public final class FaultyDataSource {
    private static final Set<String> NUMBERED =
            Set.of("getConnection", "execute", "executeQuery", "executeUpdate", "commit", "rollback", "setAutoCommit");

    /**
     * The fault to inject into a call. If the call is {@code getConnection}, every fault except {@link #PAUSE} makes it
     * refuse the connection.
     */
    public enum Fault {
        /** The call throws without being executed. */
        ERROR_BEFORE,
        /** The call is executed and then throws; the connection stays usable. */
        ERROR_AFTER,
        /** The call is executed, but the connection breaks before the reply arrives. */
        LOST_ANSWER,
        /** The database rolls the transaction back, as after a deadlock. */
        ABORTED,
        /** The call blocks until {@link #reset}, and so do the calls of all other threads, as in a paused process. */
        PAUSE
    }

    private final DataSource source;
    private final List<String> failed = new CopyOnWriteArrayList<>();
    private final AtomicInteger borrowed = new AtomicInteger();
    private final Set<Connection> broken = ConcurrentHashMap.newKeySet();
    private final AtomicReference<Callable<?>> beforeNextQuery = new AtomicReference<>();

    private volatile boolean isDown;
    private volatile CountDownLatch pause = new CountDownLatch(0);

    private Fault fault;
    private Set<Integer> chosen = Set.of();
    /** The only thread whose calls are numbered, or null for all threads. */
    private Thread thread;

    private int nextNumber;

    /** Wraps a pool that hands out a new {@code Connection} object each time, as HikariCP does. */
    public FaultyDataSource(DataSource pool) {
        source = JdbcCall.intercept(pool, this::intercept);
    }

    /** Returns the {@code DataSource} to give to the code under test. */
    public DataSource dataSource() {
        return source;
    }

    /** Injects a fault into the calls with the given numbers. The next call, on any thread, has the number 0. */
    public synchronized void injectFault(Fault how, Set<Integer> numbers) {
        fault = how;
        chosen = numbers;
        thread = null;
        nextNumber = 0;
    }

    /** Injects a fault into one call of the current thread, whose next call has the number 0. */
    public synchronized void injectFaultOnThisThread(Fault how, int number) {
        injectFault(how, Set.of(number));
        thread = Thread.currentThread();
    }

    /** Stops injecting faults, clears the list of failed calls, and ends a pause. */
    public synchronized void reset() {
        chosen = Set.of();
        failed.clear();
        pause.countDown();
    }

    /** Returns the method names of the calls into which a fault was injected. */
    public List<String> failedCalls() {
        return List.copyOf(failed);
    }

    /** Returns the number of connections that have not been closed. */
    public int openConnectionCount() {
        return borrowed.get();
    }

    /** Refuses new connections, or allows them again. */
    public void setDown(boolean down) {
        isDown = down;
    }

    /** Runs an action once, just before the next query, to simulate a concurrent process. */
    public void runBeforeNextQuery(Callable<?> action) {
        beforeNextQuery.set(action);
    }

    private Object intercept(JdbcCall call) throws Throwable {
        if (call.isDataSourceCall()) {
            return call.hasName("getConnection") ? connect(call) : call.proceed();
        }
        if (call.hasName("abort")) {
            // Only mark the connection as broken. The pool keeps the real connection and rolls it back.
            broken.add(call.connection());
            return null;
        }
        if (call.isConnectionCall()
                && call.hasName("close")
                && !call.connection().isClosed()) {
            borrowed.decrementAndGet();
        }
        return NUMBERED.contains(call.name()) ? executeWithFaults(call) : call.proceed();
    }

    private Object connect(JdbcCall call) throws Throwable {
        if (isDown || chooseFaultAndWaitIfPaused(call) != null) {
            throw new SQLException("injected fault: the connection was refused", "08001");
        }
        Object connection = call.proceed();
        borrowed.incrementAndGet();
        return connection;
    }

    private Object executeWithFaults(JdbcCall call) throws Throwable {
        if (broken.contains(call.connection())) {
            throw new SQLException("injected fault: the connection is closed", "08003");
        }
        Callable<?> action = call.hasName("executeQuery") ? beforeNextQuery.getAndSet(null) : null;
        if (action != null) {
            action.call();
        }
        Fault how = chooseFaultAndWaitIfPaused(call);
        if (how == null) {
            return call.proceed();
        }
        if (how == Fault.LOST_ANSWER) {
            broken.add(call.connection());
        }
        if (how == Fault.LOST_ANSWER || how == Fault.ERROR_AFTER) {
            call.proceed();
            throw new SQLException("injected fault: the database's reply was lost", "08006");
        }
        if (how == Fault.ABORTED && !call.connection().getAutoCommit()) {
            abortTransaction(call.connection());
        }
        throw new SQLException("injected fault: the call failed", how == Fault.ABORTED ? "40001" : "HY000");
    }

    /**
     * Gives a call the next number, and blocks while a {@link Fault#PAUSE} is in effect. Returns the fault to inject,
     * or null if the call should succeed.
     */
    private Fault chooseFaultAndWaitIfPaused(JdbcCall call) throws InterruptedException {
        Fault how = assignNumberAndFault(call);
        pause.await();
        return how == Fault.PAUSE ? null : how;
    }

    private synchronized Fault assignNumberAndFault(JdbcCall call) {
        boolean isNumbered = thread == null || thread.equals(Thread.currentThread());
        if (!isNumbered || !chosen.contains(nextNumber++)) {
            return null;
        }
        if (fault == Fault.PAUSE) {
            pause = new CountDownLatch(1);
        }
        failed.add(call.name());
        return fault;
    }

    /**
     * Aborts the transaction. PostgreSQL keeps an aborted transaction open and refuses further statements; to reproduce
     * that, the error is raised on the server.
     */
    private static void abortTransaction(Connection connection) throws SQLException {
        if (connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
            try (Statement statement = connection.createStatement()) {
                statement.execute("DO 'BEGIN RAISE serialization_failure; END'");
            }
        }
        connection.rollback();
    }
}
