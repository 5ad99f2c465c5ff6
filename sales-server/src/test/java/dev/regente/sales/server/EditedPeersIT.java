package dev.regente.sales.server;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.runtime.StoppedNode;
import dev.regente.sales.log.ReplicatedLog;
import dev.regente.support.ClusterTimes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shop grows and shrinks by edits of {@code --peers}, and keeps its sales. */
class EditedPeersIT {
    /** The sales of the sample data. */
    private static final int SAMPLES = 9;

    private final AtomicInteger sold = new AtomicInteger();

    @TempDir
    Path directory;

    private TestCluster createCluster(int size, String... options) throws Exception {
        TestCluster cluster = new TestCluster(directory, size, ReplicatedLog.Settings.DEFAULTS, id -> List.of(options));
        // After an edit, the nodes wait for a timeout for those that are gone.
        cluster.useTimes(ClusterTimes.SHORT);
        return cluster;
    }

    private static String firstPeers(TestCluster cluster, int count) {
        return String.join(",", List.of(cluster.peers.split(",")).subList(0, count));
    }

    @Test
    void oneServerGrowsToThreeUnderLoad() throws Exception {
        try (TestCluster cluster = createCluster(3, "--join")) {
            cluster.start(1, firstPeers(cluster, 1));
            AtomicBoolean ends = new AtomicBoolean();
            CompletableFuture<Void> seller = CompletableFuture.runAsync(
                    () -> {
                        while (!ends.get()) {
                            sell(cluster, 1);
                        }
                    },
                    Thread.ofPlatform()::start);
            await("the first sales", () -> sold.get() > 20 || seller.isDone());
            cluster.start(2);
            cluster.start(3);
            awaitVoters(cluster, 3);
            cluster.stop(1);
            int before = sold.get();
            await("sales go on without the first server", () -> sold.get() > before + 20 || seller.isDone());
            ends.set(true);
            seller.get();
            cluster.start(1);
            awaitAllSales(cluster);
        }
    }

    @Test
    void oneServerGrowsToThreeAtAFullStop() throws Exception {
        try (TestCluster cluster = createCluster(3)) {
            cluster.start(1, firstPeers(cluster, 1));
            sell(cluster, 3);
            cluster.stop(1);
            startFirst(cluster, 3);
            awaitVoters(cluster, 3);
            awaitAllSales(cluster);
        }
    }

    /** Nodes 1 and 2 are a majority of the remaining voters, and lack the last sales. */
    @Test
    void fiveServersShrinkToThreeAtAFullStop() throws Exception {
        try (TestCluster cluster = createCluster(5)) {
            startFirst(cluster, 5);
            awaitVoters(cluster, 5);
            cluster.stop(1);
            cluster.stop(2);
            sell(cluster, 3);
            cluster.stopAll();
            startFirst(cluster, 3);
            awaitVoters(cluster, 3);
            cluster.stop(3);
            sell(cluster, 1);
            awaitAllSales(cluster);
        }
    }

    @Test
    void shopGrowsAndShrinksWithRetainedDirectories() throws Exception {
        try (TestCluster cluster = createCluster(5, "--join")) {
            for (int size : List.of(1, 3, 5, 3)) {
                // The new servers come up first.
                for (int id = size; id >= 1; id--) {
                    cluster.start(id, firstPeers(cluster, size));
                }
                awaitVoters(cluster, size);
                sell(cluster, 2);
                awaitAllSales(cluster);
                cluster.stopAll();
            }
            try (StoppedNode node = new StoppedNode(directory.resolve("n1"))) {
                node.forceAlone(node.votes().listMembers().get(0));
            }
            startFirst(cluster, 1);
            sell(cluster, 2);
            for (int id : List.of(2, 3)) {
                cluster.start(id, firstPeers(cluster, 3));
                await(
                        "the old directory is refused",
                        () -> askReadiness(cluster, id).contains("has dropped it"));
                cluster.stop(id);
                Files.move(directory.resolve("n" + id), directory.resolve("dropped" + id));
                cluster.start(id, firstPeers(cluster, 3));
            }
            awaitVoters(cluster, 3);
            cluster.stop(1);
            sell(cluster, 2);
            awaitAllSales(cluster);
        }
    }

    @Test
    void shopsThatWereFoundedApartNeverMix() throws Exception {
        try (TestCluster cluster = createCluster(3)) {
            cluster.start(1, firstPeers(cluster, 1));
            sell(cluster, 3);
            cluster.stop(1);
            String others = cluster.peers.substring(cluster.peers.indexOf(',') + 1);
            cluster.start(2, others);
            cluster.start(3, others);
            cluster.record("of-the-second-shop");
            cluster.stopAll();

            startFirst(cluster, 3);
            await("node 1 gives way", () -> askReadiness(cluster, 1).contains("founded apart"));
            assertThat(cluster.serves(1)).isFalse();
            await(
                    "the others raise the alarm",
                    () -> !cluster.node(2).election().control().foreignNodes().isEmpty());
            await("node 1 keeps its own sales", () -> countSales(cluster.node(1)) == SAMPLES + 3);
            await("the second shop keeps its own", () -> countSales(cluster.node(2)) == SAMPLES + 1);
        }
    }

    private static String askReadiness(TestCluster cluster, int id) throws Exception {
        return TestCluster.ask(cluster.uri(id, "/health/ready"), "GET", null, "")
                .body()
                .toString();
    }

    private static void startFirst(TestCluster cluster, int count) throws Exception {
        for (int id = 1; id <= count; id++) {
            cluster.start(id, firstPeers(cluster, count));
        }
    }

    private static void awaitVoters(TestCluster cluster, int count) throws Exception {
        List<String> wanted =
                IntStream.rangeClosed(1, count).mapToObj(id -> id + " voter").toList();
        for (int id = 1; id <= count; id++) {
            SalesNode node = cluster.node(id);
            await(
                    "node " + id + " knows the voters " + wanted,
                    () -> node.log().status().nodes().stream()
                            .map(member -> member.id().number() + " " + member.role())
                            .sorted()
                            .toList()
                            .equals(wanted));
            cluster.awaitReady(id);
        }
    }

    private void awaitAllSales(TestCluster cluster) {
        cluster.nodes()
                .forEach((id, node) ->
                        await("node " + id + " has all sales", () -> countSales(node) == SAMPLES + sold.get()));
    }

    private static long countSales(SalesNode node) {
        return node.database().read(view -> view.queryLastSequenceNumber());
    }

    private void sell(TestCluster cluster, int count) {
        try {
            for (int i = 0; i < count; i++) {
                cluster.record("s-" + sold.get());
                sold.incrementAndGet();
            }
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
