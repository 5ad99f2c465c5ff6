package dev.regente.election.spring;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;

/** A pool that counts one thread's JDBC calls that may reach the server, and lets the chosen one fail or pauses its process there. */
final class InterruptedCalls {
    private static final Set<String> COUNTED =
            Set.of("getConnection", "execute", "executeQuery", "executeUpdate", "commit", "rollback", "setAutoCommit");

    enum Fault {
        /** The call is not carried out. */
        ERROR,
        /** The call is carried out, and then throws. */
        LOST_ANSWER,
        /** This call and those of all other threads wait. */
        PAUSE
    }

    final DataSource source;
    private volatile Thread thread;
    private volatile CountDownLatch pause = new CountDownLatch(0);
    private volatile String hit;
    private Fault fault;
    private int callsLeft;

    InterruptedCalls(DataSource pool) {
        source = wrap(DataSource.class, pool);
    }

    /** Chooses a call of this thread, counted from 0. */
    void choose(Fault how, int number) {
        fault = how;
        callsLeft = number;
        thread = Thread.currentThread();
    }

    /** Returns the name of the chosen call once it has come, or null. */
    String hit() {
        return hit;
    }

    void reset() {
        thread = null;
        hit = null;
        pause.countDown();
    }

    private <T> T wrap(Class<T> type, Object target) {
        return type.cast(Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) ->
                        method.getName().equals("equals") ? proxy == arguments[0] : call(target, method, arguments)));
    }

    private Object call(Object target, Method method, Object[] arguments) throws Throwable {
        boolean isCounted = COUNTED.contains(method.getName());
        boolean isChosen = isCounted && Thread.currentThread() == thread && callsLeft-- == 0;
        if (isChosen) {
            pause = new CountDownLatch(fault == Fault.PAUSE ? 1 : 0);
            hit = method.getName();
        }
        if (isCounted) {
            pause.await();
        }
        boolean fails = isChosen && fault != Fault.PAUSE;
        if (fails && (fault == Fault.ERROR || target instanceof DataSource)) {
            throw new SQLException("an error, for the test", "HY000");
        }
        Object result;
        try {
            result = method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
        if (fails) {
            throw new SQLException("the answer is lost, for the test", "08006");
        }
        Class<?> type = method.getReturnType();
        return (type == Connection.class && target instanceof DataSource) || Statement.class.isAssignableFrom(type)
                ? wrap(type, result)
                : result;
    }
}
