package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitState;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.net.LoopbackPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the methods that applications use, mostly on a single node, which leads at once. */
class LeaderElectionIT {
    private final Election election =
            SingleNode.builder("orders").volatileData().build();

    @Test
    void tryAsLeaderAndAwaitLeaderFollowElection() throws Exception {
        AtomicLong used = new AtomicLong();
        assertThat(election.tryAsLeader(used::set)).isFalse();
        assertThat(used).hasValue(0);
        assertThat(election.awaitLeader(Duration.ofMillis(1)).leader()).isEmpty();
        try (election) {
            election.start();
            Leadership leadership = election.awaitLeader(Duration.ofMinutes(5));
            assertThat(leadership.self()).isTrue();
            assertThat(election.tryAsLeader(used::set)).isTrue();
            assertThat(used).hasValue(leadership.term());
        }
        assertThat(election.awaitLeader(Duration.ofMinutes(5)).leader()).isEmpty();
    }

    @Test
    void awaitLeaderReturnsWhenNodeIsClosed() throws Exception {
        var executor = Executors.newSingleThreadExecutor();
        Election alone = Election.builder("orders")
                .node(1)
                .peers(LoopbackPorts.peers(3))
                .volatileData()
                .build();
        try (alone) {
            alone.start();
            CompletableFuture<Leadership> waiting = new CompletableFuture<>();
            executor.execute(() -> {
                try {
                    waiting.complete(alone.awaitLeader(Duration.ofMinutes(5)));
                } catch (InterruptedException e) {
                    waiting.completeExceptionally(e);
                }
            });
            alone.close();
            assertThat(waiting.get().leader()).isEmpty();
        } finally {
            executor.shutdown();
        }
    }

    @Test
    void allNodesKnowServiceOfLeader(@TempDir Path directory) throws Exception {
        try (ElectionCluster cluster = new ElectionCluster("orders", directory, 3)) {
            cluster.configure((id, node) -> node.advertise("https://n" + id, Map.of("zone", "z" + id)));
            int leader = cluster.startAll();

            for (Election node : cluster.nodes().values()) {
                awaitState(node, each -> each.services().size() == 3);
                assertThat(node.leaderService())
                        .contains(new Service("https://n" + leader, Map.of("zone", "z" + leader)));
            }
        }
    }
}
