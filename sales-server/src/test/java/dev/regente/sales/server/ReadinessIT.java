package dev.regente.sales.server;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.ElectionRequest;
import dev.regente.election.Safety;
import dev.regente.sales.log.ReplicatedLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rolling update stops the next node as soon as {@code /health/ready} answers 200. */
class ReadinessIT {
    private static TestCluster.Answer ready(TestCluster cluster, int id) throws Exception {
        return TestCluster.ask(cluster.uri(id, "/health/ready"), "GET", null, "");
    }

    /** Does what {@code regente node replace} does. */
    private static void replaceDisk(TestCluster cluster, int id) throws Exception {
        try (Election replacing = Election.builder("test")
                .node(id)
                .peers(cluster.peers)
                .safety(Safety.TOKENS)
                .data(cluster.data(id))
                .build()) {
            replacing.start().control().request(new ElectionRequest.Replace(false));
            await("replaced", () -> !replacing.explain().toString().matches("does-not-answer.*|.*mute=.*"));
        }
    }

    @Test
    void nodeWithAnEmptyDiskIsReadyOnlyWhenAnotherMayStop(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.start(directory, ReplicatedLog.Settings.DEFAULTS, id -> List.of())) {
            cluster.awaitServingNode();
            cluster.record("before");
            for (int id : List.of(1, 2, 3)) {
                cluster.awaitReady(id);
            }
            cluster.stop(1);
            Files.move(cluster.data(1), directory.resolve("lost"));
            cluster.start(1);

            await("node 1 knows the coordinator, and says why it is not ready", () -> {
                TestCluster.Answer answer = ready(cluster, 1);
                assertThat(answer.status()).isEqualTo(503);
                return answer.body().path("detail").asText().contains("does not count towards a majority");
            });

            cluster.stop(1);
            replaceDisk(cluster, 1);
            cluster.start(1);
            cluster.awaitReady(1);
            cluster.stop(2);
            cluster.record("after");
        }
    }

    @Test
    void nodeListensWhereBindSays(@TempDir Path directory) throws Exception {
        try (TestCluster cluster =
                new TestCluster(directory, 1, ReplicatedLog.Settings.DEFAULTS, id -> List.of("--bind=127.0.0.1:0"))) {
            cluster.start(1, "1=127.0.0.1:1");
            assertThat(cluster.node(1).election().port()).isGreaterThan(1);
            cluster.awaitReady(1);
        }
    }
}
