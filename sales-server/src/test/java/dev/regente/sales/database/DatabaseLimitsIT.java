package dev.regente.sales.database;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.http.PostgresFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Crosses the limits of size and time of both kinds of database, also after a restart. */
class DatabaseLimitsIT {
    private static final long WAL_LIMIT = 2 * 16_000 * 4096L;

    @Test
    void writeAheadLogOfAReopenedDatabaseShrinksAfterALongReport(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("sales.db");
        Path wal = directory.resolve("sales.db-wal");
        SalesDatabase.open(file, "n1").close();
        try (Connection writer = DatabaseFile.connect(file, false);
                Statement writes = writer.createStatement()) {
            writer.setAutoCommit(true);
            writes.execute("CREATE TABLE filler AS SELECT 1 AS bytes");
            try (Connection reader = DatabaseFile.connect(file, true);
                    Statement report = reader.createStatement()) {
                assertThat(report.executeQuery("SELECT * FROM meta").next()).isTrue();
                for (int i = 0; i < 135; i++) {
                    writes.execute("UPDATE filler SET bytes = randomblob(1000000)");
                }
                assertThat(Files.size(wal)).isGreaterThan(WAL_LIMIT);
            }
            writes.execute("UPDATE filler SET bytes = 2");
            writes.execute("UPDATE filler SET bytes = 3");
            assertThat(Files.size(wal)).isLessThanOrEqualTo(WAL_LIMIT);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void readBeyondTheLastConnectionWaitsForAFreeOne(boolean isShared, @TempDir Path directory) throws Exception {
        if (isShared) {
            PostgresFixture.start();
        }
        String url = isShared ? PostgresFixture.url() : null;
        for (int start = 0; start < 2; start++) {
            try (SalesDataReader database = isShared
                    ? SharedDatabase.open(url, "test")
                    : SalesDatabase.open(directory.resolve("sales.db"), "n1")) {
                Semaphore finish = new Semaphore(0);
                List<FutureTask<Long>> reads = new ArrayList<>();
                for (int count = 1; count <= 9; count++) {
                    FutureTask<Long> read = new FutureTask<>(() -> database.read(view -> {
                        finish.acquireUninterruptibly();
                        return view.queryLastSequenceNumber();
                    }));
                    reads.add(read);
                    Thread thread = new Thread(read);
                    thread.start();
                    await(
                            "the read runs or waits",
                            () -> finish.getQueueLength() == reads.size()
                                    || (reads.size() == 9 && thread.getState() == Thread.State.TIMED_WAITING));
                }
                int running = finish.getQueueLength();
                finish.release(9);
                assertThat(running).isEqualTo(8);
                for (FutureTask<Long> read : reads) {
                    assertThat(read.get()).isZero();
                }
            }
        }
    }

    @Test
    void indexThatTakesTooLongIsAddedAtTheNextStart() throws Exception {
        PostgresFixture.start();
        String url = PostgresFixture.url();
        String hasIndex = "SELECT 1 WHERE to_regclass('sales_voided') IS NOT NULL";
        SharedDatabase.open(url, "test").close();
        try (StatementRunner other = new StatementRunner(DriverManager.getConnection(url))) {
            other.executeUpdate("DROP INDEX sales_voided");
            other.executeUpdate("BEGIN; LOCK sales IN ROW EXCLUSIVE MODE");
            SharedDatabase.open(url + "&socketTimeout=6", "test").close();
            other.executeUpdate("ROLLBACK");
            assertThat(other.hasRows(hasIndex)).isFalse();

            SharedDatabase.open(url, "test").close();
            assertThat(other.hasRows(hasIndex)).isTrue();
        }
    }
}
