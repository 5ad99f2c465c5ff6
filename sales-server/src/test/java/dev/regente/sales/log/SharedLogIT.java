package dev.regente.sales.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.ElectionEvent;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.sales.database.SharedDatabase;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.domain.DemoData;
import dev.regente.sales.http.PostgresFixture;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The log in a shared database recovers from failures of that database. */
class SharedLogIT {
    private static final NodeId SELF = NodeId.of(1);

    @BeforeAll
    static void start() {
        PostgresFixture.start();
    }

    private static void execute(String url, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Test
    void newCoordinatorRetriesFailedDatabase() throws Exception {
        String url = PostgresFixture.url();
        try (SharedDatabase database = SharedDatabase.open(url, "test");
                SharedLog log =
                        new SharedLog(ReplicatedLogTest.election().config(), database, new IgnoringListener())) {
            log.connectToElection(ReplicatedLogTest.election());
            execute(url, "ALTER TABLE meta RENAME TO away");
            log.onElectionEvent(new ElectionEvent(ElectionEvent.Kind.ELECTED, SELF, 3, true, "", null, 0, 0));
            TimeUnit.MILLISECONDS.sleep(500);
            assertThat(log.isServing()).isFalse();
            execute(url, "ALTER TABLE away RENAME TO meta");
            long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(5);
            while (!log.isServing()) {
                assertThat(System.nanoTime()).as("it serves").isLessThan(end);
                TimeUnit.MILLISECONDS.sleep(20);
            }
            assertThat(log.submit(CommandCodec.encode(DemoData.createLoadCommandWithFixedDates("hash")))
                            .toCompletableFuture()
                            .get(5, TimeUnit.MINUTES))
                    .isEqualTo(new Decision.Seeded(9));
        }
    }

    @Test
    void queueThatOverflowedWithFailingWritesIsFreeAgain() throws Exception {
        String url = PostgresFixture.url();
        Value.Bytes command = CommandCodec.encode(DemoData.createLoadCommandWithFixedDates("hash"));
        Semaphore writerWaits = new Semaphore(0);
        Semaphore mayWrite = new Semaphore(0);
        NodeStatusListener holdsWriter = new IgnoringListener() {
            @Override
            public void onServingStarted(long token, long applied) {
                writerWaits.release();
                mayWrite.acquireUninterruptibly();
            }
        };
        try (SharedDatabase database = SharedDatabase.open(url, "test");
                SharedLog log = new SharedLog(ReplicatedLogTest.election().config(), database, holdsWriter)) {
            log.connectToElection(ReplicatedLogTest.election());
            for (int token = 1; token <= 2; token++) {
                log.onElectionEvent(new ElectionEvent(ElectionEvent.Kind.ELECTED, SELF, token, true, "", null, 0, 0));
                assertThat(writerWaits.tryAcquire(5, TimeUnit.MINUTES)).isTrue();
                execute(url, "ALTER TABLE meta RENAME TO away");
                List<CompletableFuture<Boolean>> wasFull = Stream.generate(() -> log.submit(command))
                        .limit(10_010)
                        .map(answer -> answer.handle(
                                (decision, failure) -> failure.getMessage().contains("too many")))
                        .map(CompletionStage::toCompletableFuture)
                        .toList();
                mayWrite.release();
                for (int i = 0; i < wasFull.size(); i++) {
                    assertThat(wasFull.get(i).get(5, TimeUnit.MINUTES)).isEqualTo(i >= 10_000);
                }
                execute(url, "ALTER TABLE away RENAME TO meta");
            }
            assertThat(log.submit(command).toCompletableFuture().get(5, TimeUnit.MINUTES))
                    .isEqualTo(new Decision.Seeded(9));
        }
    }
}
