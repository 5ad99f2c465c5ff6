package dev.regente.election;

import static org.mockito.Mockito.mock;

import dev.regente.support.JdbcCall;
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
        return JdbcCall.intercept(mock(DataSource.class), call -> call.isDataSourceCall() ? connect() : send(call));
    }

    private Connection connect() throws InterruptedException, SQLException {
        awaitFreeConnection();
        if (trouble == Trouble.DOWN) {
            throw new SQLException("the database is down, for the test");
        }
        return DriverManager.getConnection(url);
    }

    private void awaitFreeConnection() throws InterruptedException {
        synchronized (change) {
            while (trouble == Trouble.NO_FREE_CONNECTION) {
                change.wait();
            }
        }
    }

    private Object send(JdbcCall call) throws Throwable {
        if (call.hasName("prepareStatement")) {
            statements.incrementAndGet();
            if (trouble == Trouble.READ_ONLY && !call.sql().startsWith("SELECT")) {
                throw new SQLException("the database is read-only, for the test");
            }
        }
        boolean losesAnswer = trouble == Trouble.ANSWERS_LOST
                && call.hasName("executeUpdate")
                && call.sql().startsWith("UPDATE");
        Object answer = call.proceed();
        if (losesAnswer) {
            lostAnswers.addAndGet(call.sql().contains("regente_elections") ? (Integer) answer : 0);
            throw new SQLException("the connection broke, for the test");
        }
        return answer;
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
}
