package dev.regente.examples.atm;

import static dev.regente.examples.kit.Replies.OK;
import static dev.regente.examples.kit.Replies.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.client.ClusterClient;
import dev.regente.examples.kit.server.LineServer;
import dev.regente.examples.kit.server.PasswordChecker;
import dev.regente.examples.kit.server.TestCluster;
import dev.regente.support.ClusterTimes;
import dev.regente.support.Postgres;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same server with a shared PostgreSQL, which this test starts. */
class AtmPostgresIT {
    private static Postgres postgres;

    @TempDir
    Path dir;

    @BeforeAll
    static void start() throws IOException {
        postgres = Postgres.start();
    }

    @AfterAll
    static void stop() throws IOException {
        if (postgres != null) {
            postgres.close();
        }
    }

    @Test
    void operationsAreDoneOnceAndSurviveTheirCoordinator() throws IOException {
        PasswordChecker passwords = new PasswordChecker(4, System::nanoTime);
        String url = postgres.url();
        try (TestCluster cluster = new TestCluster(
                        "atm",
                        dir,
                        new TestCluster.Setup(url, LineServer.Limits.DEFAULT, ClusterTimes.LONG),
                        3,
                        node -> new AtmService(node, Clock.systemUTC(), 100_000, passwords, AtmServerCommand.SAMPLES));
                ClusterClient atm = cluster.createClient()) {
            assertThat(atm.login("LOGIN", "20230001", "123456")).is(OK);
            Line first = atm.call("TRANSFERENCIA", "t1", "20230002", "10,00");
            assertThat(first.getText(1)).isEqualTo("990,00");
            cluster.stop(cluster.awaitActive());
            assertThat(atm.call("TRANSFERENCIA", "t1", "20230002", "10,00")).isEqualTo(first);
            assertThat(atm.call("SAQUE", "s1", "990,01")).is(refused("402"));
            assertThat(atm.call("SAQUE", "s2", "990,00")).isEqualTo(Line.ok("0,00", "Saque de R$ 990,00 realizado"));
            assertThat(atm.call("EXTRATO").getNestedLinesFrom(1)).hasSize(2);
        }
    }
}
