package dev.regente.kit;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Algorithm;
import dev.regente.election.ElectionBuilder;
import dev.regente.support.ClusterTimes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three nodes over real sockets, with links that are cut one way. */
class OneWayCutIT {
    private static final int NODES = 3;

    private ProxiedCluster cluster;
    private FaultyNetwork network;

    /** Returns the leader. */
    private int start(ClusterTimes times, BiConsumer<Integer, ElectionBuilder> settings) throws Exception {
        network = FaultyNetwork.of(NODES, 7);
        cluster = new ProxiedCluster(network, NODES, settings);
        cluster.useTimes(times);
        return cluster.startAll();
    }

    @AfterEach
    void stop() {
        cluster.close();
        if (network != null) {
            network.close();
        }
    }

    /** Whether another node leads. That this one does not is not enough: its lease may expire on a busy machine. */
    private boolean anotherLeads(int except) {
        for (int id = 1; id <= NODES; id++) {
            if (id != except && cluster.node(id).isLeader()) {
                return true;
            }
        }
        return false;
    }

    @Test
    void followerCutOffFromLeaderFollowsByHearsay(@TempDir Path directory) throws Exception {
        // The follower waits for the end of its timeout, but no stall ends the lease.
        int leader = start(
                ClusterTimes.LONG.withTimeout(ClusterTimes.SHORT.timeout()),
                (id, node) -> node.data(directory.resolve("n" + id)));
        int follower = leader == 1 ? 2 : 1;
        long term = cluster.node(leader).leadership().term();
        network.link(leader, follower).cut();
        await(
                "the follower knows its leader from others",
                () -> cluster.node(follower).leadership().hearsay());
        assertThat(cluster.node(leader).isLeader()).isTrue();
        assertThat(cluster.node(leader).leadership().term()).isEqualTo(term);
        network.heal();
        cluster.awaitLeader();
    }

    @ParameterizedTest
    @EnumSource(Algorithm.class)
    void leaderThatCannotSendOrReceiveIsReplaced(Algorithm algorithm) throws Exception {
        int mute =
                start(ClusterTimes.SHORT, (_, node) -> node.algorithm(algorithm).volatileData());
        long term = cluster.node(mute).leadership().term();
        network.cutOutbound(mute);
        await("another leads", () -> anotherLeads(mute));
        network.heal();
        int deaf = cluster.awaitLeader();
        assertThat(cluster.node(deaf).leadership().term()).isGreaterThan(term);

        for (int other = 1; other <= NODES; other++) {
            if (other != deaf) {
                network.link(other, deaf).delay(Duration.ofMillis(10), Duration.ofMillis(40));
                network.link(deaf, other).delay(Duration.ofMillis(10), Duration.ofMillis(40));
            }
        }
        network.cutInbound(deaf);
        await("another leads on a slow network", () -> anotherLeads(deaf));
        network.heal();
        cluster.awaitLeader();
    }
}
