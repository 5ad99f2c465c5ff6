package dev.regente.sales.database;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * A pool of read-only connections to a node's SQLite file. A thread waits at most ten seconds for a connection to
 * become idle.
 */
final class ReadConnectionPool {
    private static final int COUNT = SalesDataReader.CONNECTIONS;
    private static final int WAIT_SECONDS = 10;

    private final BlockingQueue<StatementRunner> idle = new ArrayBlockingQueue<>(COUNT);

    /** Opens all connections of the pool. Call this only while the pool has no open connections. */
    void open(Path file) throws SQLException {
        for (int i = 0; i < COUNT; i++) {
            idle.add(new StatementRunner(DatabaseFile.connect(file, true)));
        }
    }

    /** Borrows a connection, runs {@code work} on it, and returns the connection to the pool. */
    <T> T withConnection(Function<StatementRunner, T> work) {
        StatementRunner reader = null;
        try {
            reader = idle.poll(WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (reader == null) {
            throw new DatabaseException(
                    "the database is busy: no read connection became free within " + WAIT_SECONDS + " s");
        }
        try {
            return work.apply(reader);
        } finally {
            idle.add(reader);
        }
    }

    /**
     * Waits until all connections are idle, and closes them.
     *
     * @return false if a reader takes too long; all connections then stay open
     */
    boolean closeWhenIdle() throws InterruptedException {
        List<StatementRunner> acquired = new ArrayList<>();
        for (int i = 0; i < COUNT; i++) {
            StatementRunner reader = idle.poll(WAIT_SECONDS, TimeUnit.SECONDS);
            if (reader == null) {
                idle.addAll(acquired);
                return false;
            }
            acquired.add(reader);
        }
        acquired.forEach(StatementRunner::close);
        return true;
    }

    /** Closes the idle connections. */
    void close() {
        for (StatementRunner reader = idle.poll(); reader != null; reader = idle.poll()) {
            reader.close();
        }
    }
}
