package dev.regente.kit;

import static dev.regente.support.Await.await;

import dev.regente.election.Algorithm;
import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.Safety;
import dev.regente.support.ClusterTimes;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Nodes over real sockets, whose links are steadily slow. */
class SlowLinksIT {
    private static final int NODES = 3;

    private ProxiedCluster cluster;
    private FaultyNetwork network;

    private void start(long oneWayMillis, Consumer<ElectionBuilder> settings) throws Exception {
        start(oneWayMillis, oneWayMillis, settings);
    }

    private void start(long oneWayMillis, long highestNodeMillis, Consumer<ElectionBuilder> settings) throws Exception {
        network = FaultyNetwork.of(NODES, 7);
        for (int from = 1; from <= NODES; from++) {
            for (int to = 1; to <= NODES; to++) {
                if (from != to) {
                    network.link(from, to)
                            .delay(Duration.ofMillis(from == NODES || to == NODES ? highestNodeMillis : oneWayMillis));
                }
            }
        }
        // The delays are chosen for these times, and may let nobody lead.
        cluster = new ProxiedCluster(network, NODES, (_, node) -> settings.accept(node.volatileData()));
        cluster.useTimes(ClusterTimes.SHORT);
        for (int id : cluster.ids()) {
            cluster.start(id);
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
        network.close();
    }

    private void awaitAny(Predicate<Election> condition) {
        await(() -> cluster.nodes().values().stream().anyMatch(condition));
    }

    @Test
    void explanationNamesRoundTripAndLease() throws Exception {
        start(
                300,
                builder -> builder.safety(Safety.LEASED)
                        .timeout(Duration.ofMinutes(1))
                        .lease(Duration.ofMillis(500)));
        awaitAny(
                node -> node.explain()
                        .toString()
                        .matches(
                                ".*tooSlow=a round trip to a majority takes ([6-9]..|\\d{4,}) ms.*raise the lease \\(500 ms\\).*"));
    }

    @Test
    void distantNodeOfARingNamesItsRoundTripAndTheTimeout() throws Exception {
        start(0, 250, builder -> builder.algorithm(Algorithm.RING).safety(Safety.TOKENS));
        Election distant = cluster.node(NODES);
        String advice =
                ".*tooSlow=a round trip to a majority takes ([5-9]..|\\d{4,}) ms.*raise the timeout \\(500 ms\\).*";
        awaitAny(node -> node.equals(distant) && node.explain().toString().matches(advice));
    }

    @Test
    void handshakeMayTakeAsLongAsTheTimeoutAllows() throws Exception {
        start(1_100, builder -> builder.safety(Safety.TOKENS).timeout(Duration.ofMinutes(1)));
        // only the node that calls waits for a whole round trip
        awaitAny(node -> node.explain().toString().contains("n1=connected"));
    }
}
