package dev.regente.sales.server;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.Election;
import dev.regente.election.ElectionRequest;
import dev.regente.election.VotingState;
import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.platform.RecordStore;
import dev.regente.kit.FreePorts;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.log.ReplicatedLog;
import dev.regente.sales.log.SalesLogException;
import dev.regente.support.ClusterTimes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that it is safe for a rolling update to stop the next node as soon as {@code /health/ready} answers 200. */
class ReadinessIT {
    private static TestCluster.Answer ready(TestCluster cluster, int id) throws Exception {
        return TestCluster.ask(cluster.uri(id, "/health/ready"), "GET", null, "");
    }

    @Test
    void nodeWithAnEmptyDiskIsReadyOnlyWhenAnotherMayStop(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 3)) {
            cluster.useTimes(ClusterTimes.SHORT);
            cluster.startAll();
            cluster.record("before");
            cluster.stop(1);
            Files.move(cluster.data(1), directory.resolve("lost"));
            cluster.start(1);

            await("node 1 knows the coordinator, and says why it is not ready", () -> {
                TestCluster.Answer answer = ready(cluster, 1);
                assertThat(answer.status()).isEqualTo(503);
                return answer.body().path("detail").asText().contains("does not count towards a majority");
            });

            cluster.stop(1);
            cluster.replaceDisk(1);
            cluster.start(1);
            cluster.awaitReady(1);
            cluster.stop(2);
            cluster.record("after");
        }
    }

    @Test
    void nodeThatAVoterIgnoresIsReadyOnlyAfterAnotherReplacement(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 3)) {
            cluster.useTimes(ClusterTimes.SHORT);
            cluster.startAll();
            cluster.record("before");
            Path votes = cluster.data(1).resolve("election-term.record");
            await(
                    "node 1 knows the disk that will be lost",
                    () -> RecordStore.readWithoutLocking(votes).stream()
                            .map(TermRecord::fromValue)
                            .anyMatch(
                                    stored -> stored.disk().peers().listNodes().contains(NodeId.of(2))));
            cluster.stop(1);
            cluster.stop(2);
            Files.move(cluster.data(2), directory.resolve("lost"));
            try (Election forced = cluster.startReplacement(2, cluster.peers, true)) {
                await("forced", () -> forced.votingState().kind() == VotingState.Kind.VOTING);
            }
            cluster.start(1);
            cluster.start(2);
            await(
                    "node 2 says why it is not ready",
                    () -> ready(cluster, 2).body().toString().contains("ignored by node 1"));

            cluster.stop(2);
            try (Election again = cluster.startReplacement(2, cluster.peers, false)) {
                await("ignored", () -> again.votingState().kind() == VotingState.Kind.IGNORED_DISK);
                again.control().request(new ElectionRequest.Replace(false));
                await("replaced", () -> again.votingState().kind() == VotingState.Kind.VOTING);
            }
            cluster.start(2);
            cluster.awaitReady(1);
            cluster.awaitReady(2);
            cluster.stop(3);
            assertThat(cluster.record("before")).as("it was there already").isTrue();
        }
    }

    @Test
    void nodeThatGetsNothingFromTheCoordinatorNamesTheLink(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 3)) {
            cluster.useTimes(ClusterTimes.SHORT);
            cluster.startAll();
            checkBrokenLinkIsNamed(cluster);
        }
    }

    /** Breaks the link between node 1 and the coordinator for good. */
    static void checkBrokenLinkIsNamed(TestCluster cluster) throws Exception {
        // Nodes 1 and 3 look for each other at ports where nobody listens.
        String[] right = cluster.peers.split(",");
        String[] wrong = FreePorts.peers(3).split(",");
        cluster.stop(1);
        cluster.stop(3);
        cluster.start(3, String.join(",", wrong[0], right[1], right[2]));
        await("node 3 serves", () -> cluster.serves(3));
        cluster.start(1, String.join(",", right[0], right[1], wrong[2]));

        await(
                "node 1 names the link",
                () -> ready(cluster, 1).body().toString().contains("the link between node 1 and node 3"));
        await(
                "its status says so",
                () -> TestCluster.ask(cluster.uri(1, "/api/cluster"), "GET", null, "")
                        .body()
                        .path("hearsay")
                        .asBoolean());
        cluster.awaitReady(2);
        cluster.awaitReady(3);
    }

    @Test
    void nodeCatchesUpWithTheSalesThatItsCloneAcknowledged(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 3);
                TestCluster clones = new TestCluster(
                        Files.createDirectory(directory.resolve("clones")),
                        3,
                        ReplicatedLog.Settings.DEFAULTS,
                        id -> List.of("--bind=127.0.0.1:0"))) {
            cluster.useTimes(ClusterTimes.SHORT);
            clones.useTimes(ClusterTimes.SHORT);
            cluster.startAll();
            cluster.stop(3);
            Files.createDirectory(clones.data(3));
            try (Stream<Path> files = Files.list(cluster.data(3))) {
                for (Path file : files.toList()) {
                    Files.copy(file, clones.data(3).resolve(file.getFileName()));
                }
            }
            cluster.start(3);
            cluster.awaitReady(3);
            SalesNode original = cluster.remove(3);
            try {
                original.election().control().isolate(true);
                clones.start(3, cluster.peers);
                clones.awaitReady(3);
                cluster.add(3, clones.remove(3));
                cluster.stop(1);
                cluster.record("of-the-clone");
                cluster.stop(3);
            } finally {
                if (cluster.nodes().containsKey(3)) {
                    cluster.stop(3);
                }
                cluster.add(3, original);
            }

            original.election().control().isolate(false);
            await("its election and its log wait for node 1", () -> {
                String state = original.election().explain().toString();
                return state.contains("waits for the records of [n1]")
                        && original.createHealthView().ineligibleReason().isPresent();
            });
            assertThat(ready(cluster, 3).status()).isEqualTo(503);
            cluster.start(1);
            cluster.awaitLeader();
            cluster.stop(2);
            assertThat(cluster.record("of-the-clone"))
                    .as("it was there already")
                    .isTrue();
        }
    }

    @Test
    void serverWithoutItsDirectoryAcknowledgesNothingAndStaysLive(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 1)) {
            cluster.startAll();
            cluster.record("before");
            Files.move(cluster.data(1), directory.resolve("lost"));

            Value.Bytes command =
                    CommandCodec.encode(new Command.CloseAccount(new Cpf(TestCluster.LUCAS), Optional.empty(), 1));
            assertThatThrownBy(cluster.node(1).log().submit(command).toCompletableFuture()::join)
                    .hasCauseInstanceOf(SalesLogException.class);
            await(
                    "it says why it is not ready",
                    () -> ready(cluster, 1).body().path("detail").asText().contains("was deleted"));
            assertThat(TestCluster.ask(cluster.uri(1, "/health/live"), "GET", null, "")
                            .status())
                    .isEqualTo(200);
            assertThat(cluster.data(1)).doesNotExist();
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
