package dev.regente.election.contract;

import dev.regente.election.jdbc.Dialect;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.sql.DataSource;

/** A pool that counts the JDBC calls that may reach the server, and fails those that the test has chosen. */
final class FaultyDataSource {
    private static final Set<String> COUNTED =
            Set.of("getConnection", "execute", "executeQuery", "executeUpdate", "commit", "rollback", "setAutoCommit");

    /** How a call fails. */
    enum Fault {
        /** It is not carried out. */
        ERROR_BEFORE,
        /** It is carried out, and the connection breaks before the answer. */
        LOST_ANSWER,
        /** The database ends the transaction, as after a deadlock. */
        ABORTED
    }

    final DataSource source;
    /** The names of the calls that were failed. */
    final List<String> failed = new ArrayList<>();
    /** The number of connections that are not given back. */
    final AtomicInteger borrowed = new AtomicInteger();

    volatile boolean isDown;
    /** What another process does just before the next query; or null. */
    volatile Database.Step beforeNextQuery;

    private Fault fault;
    private Set<Integer> failing = Set.of();
    private int calls;

    FaultyDataSource(DataSource pool) {
        source = proxy(DataSource.class, (any, method, arguments) -> {
            if (isDown || isFailing(method)) {
                throw new SQLException("no connection, for the test", "08001");
            }
            Connection real = pool.getConnection();
            borrowed.incrementAndGet();
            return new Line(real).wrap(Connection.class, real);
        });
    }

    /** Returns a {@code DataSource} that always hands out this connection, and neither resets nor closes it. */
    static DataSource sharing(Connection connection) {
        Connection lasting = proxy(
                Connection.class,
                (any, method, arguments) ->
                        method.getName().equals("close") ? null : call(connection, method, arguments));
        return proxy(DataSource.class, (any, method, arguments) -> lasting);
    }

    /** Returns a {@code DataSource} that asks for its target each time. */
    static DataSource routing(Supplier<DataSource> target) {
        return proxy(DataSource.class, (any, method, arguments) -> call(target.get(), method, arguments));
    }

    /** Fails the calls with these numbers, counted from 0 from now on. */
    void fail(Fault how, Set<Integer> numbers) {
        fault = how;
        failing = numbers;
        calls = 0;
    }

    private synchronized boolean isFailing(Method method) {
        boolean fails = COUNTED.contains(method.getName()) && failing.contains(calls++);
        if (fails) {
            failed.add(method.getName());
        }
        return fails;
    }

    /** A connection and its statements. */
    private final class Line {
        private final Connection connection;
        private boolean isBroken;

        Line(Connection connection) {
            this.connection = connection;
        }

        <T> T wrap(Class<T> type, Object target) {
            return proxy(type, (any, method, arguments) -> {
                String name = method.getName();
                if (target == connection && name.equals("close") && !connection.isClosed()) {
                    borrowed.decrementAndGet();
                } else if (name.equals("abort")) {
                    isBroken = true; // the pool keeps the real one, and rolls it back
                    return null;
                } else if (COUNTED.contains(name)) {
                    check(target, method, arguments);
                }
                Object result = call(target, method, arguments);
                return result instanceof Statement ? wrap(method.getReturnType(), result) : result;
            });
        }

        private void check(Object target, Method method, Object[] arguments) throws Throwable {
            if (isBroken) {
                throw new SQLException("the connection is closed, for the test", "08003");
            }
            Database.Step step = method.getName().equals("executeQuery") ? beforeNextQuery : null;
            if (step != null) {
                beforeNextQuery = null;
                step.run();
            }
            if (!isFailing(method)) {
                return;
            }
            if (fault == Fault.LOST_ANSWER) {
                isBroken = true;
                call(target, method, arguments);
                throw new SQLException("the connection broke, for the test", "08006");
            }
            if (fault == Fault.ABORTED && !connection.getAutoCommit()) {
                if (Dialect.of(connection) == Dialect.POSTGRESQL) {
                    Database.execute(connection, "DO 'BEGIN RAISE serialization_failure; END'");
                }
                connection.rollback();
            }
            throw new SQLException("an error, for the test", fault == Fault.ABORTED ? "40001" : "HY000");
        }
    }

    private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(FaultyDataSource.class.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
