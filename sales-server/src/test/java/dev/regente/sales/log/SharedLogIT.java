package dev.regente.sales.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.ElectionEvent;
import dev.regente.election.kernel.NodeId;
import dev.regente.sales.database.SharedDatabase;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.domain.DemoData;
import dev.regente.sales.http.PostgresFixture;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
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
}
