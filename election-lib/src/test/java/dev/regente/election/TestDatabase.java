package dev.regente.election;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;

/** A database that counts its statements, and has troubles when a test wants them. */
final class TestDatabase {
    /** What can go wrong. */
    enum Trouble {
        /** No connection can be made. */
        DOWN,
        /** The pool has no free connection, so that the caller waits. */
        NO_FREE_CONNECTION,
        /** The database refuses all changes: a full disk, or a read replica. */
        READ_ONLY,
        /** Changes are made, and their answers are lost. */
        ANSWERS_LOST;

        /** Those after which a lead cannot be extended. */
        static final List<Trouble> ENDING_LEADS = List.of(DOWN, NO_FREE_CONNECTION, READ_ONLY);
    }

    private final String url;
    private final AtomicInteger statements = new AtomicInteger();
    private final AtomicInteger lostAnswers = new AtomicInteger();
    private final Object change = new Object();
    private volatile Trouble trouble;

    TestDatabase(String url) {
        this.url = url;
    }

    DataSource source() {
        return proxy(DataSource.class, (method, arguments) -> {
            if (!method.getName().equals("getConnection")) {
                throw new UnsupportedOperationException(method.getName());
            }
            awaitFreeConnection();
            if (trouble == Trouble.DOWN) {
                throw new SQLException("the database is down, for the test");
            }
            return observed(DriverManager.getConnection(url));
        });
    }

    private void awaitFreeConnection() throws InterruptedException {
        synchronized (change) {
            while (trouble == Trouble.NO_FREE_CONNECTION) {
                change.wait();
            }
        }
    }

    private Connection observed(Connection connection) {
        return proxy(Connection.class, (method, arguments) -> {
            if (method.getName().equals("prepareStatement")) {
                String sql = (String) arguments[0];
                statements.incrementAndGet();
                if (trouble == Trouble.READ_ONLY && !sql.startsWith("SELECT")) {
                    throw new SQLException("the database is read-only, for the test");
                }
                if (trouble == Trouble.ANSWERS_LOST && sql.startsWith("UPDATE")) {
                    return unanswered((Statement) call(method, connection, arguments), sql);
                }
            }
            return call(method, connection, arguments);
        });
    }

    private Object unanswered(Statement statement, String sql) {
        return proxy(java.sql.PreparedStatement.class, (method, arguments) -> {
            Object answer = call(method, statement, arguments);
            if (method.getName().equals("executeUpdate")) {
                lostAnswers.addAndGet(sql.contains("regente_elections") ? (Integer) answer : 0);
                throw new SQLException("the connection broke, for the test");
            }
            return answer;
        });
    }

    void begin(Trouble next) {
        trouble = next;
    }

    void end() {
        synchronized (change) {
            trouble = null;
            change.notifyAll();
        }
    }

    /** Returns the number of changes of an election that were made, and whose answer was lost. */
    int lostAnswers() {
        return lostAnswers.get();
    }

    int statements() {
        return statements.get();
    }

    int count(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getInt(1);
        }
    }

    void execute(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private interface Handler {
        Object call(Method method, Object[] arguments) throws Throwable;
    }

    private static Object call(Method method, Object target, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private static <T> T proxy(Class<T> type, Handler handler) {
        return type.cast(Proxy.newProxyInstance(
                TestDatabase.class.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> handler.call(method, arguments)));
    }
}
