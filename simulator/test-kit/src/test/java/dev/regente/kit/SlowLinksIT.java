package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Algorithm;
import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.Safety;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Three nodes over real sockets, whose links are steadily slow. */
class SlowLinksIT {
    private static final int NODES = 3;
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final List<Election> nodes = new ArrayList<>();
    private FaultyNetwork network;

    private void start(long oneWayMillis, UnaryOperator<ElectionBuilder> settings) throws Exception {
        start(oneWayMillis, oneWayMillis, settings);
    }

    private void start(long oneWayMillis, long highestNodeMillis, UnaryOperator<ElectionBuilder> settings)
            throws Exception {
        network = FaultyNetwork.of(NODES, 7);
        for (int from = 1; from <= NODES; from++) {
            for (int to = 1; to <= NODES; to++) {
                if (from != to) {
                    long millis = from == NODES || to == NODES ? highestNodeMillis : oneWayMillis;
                    network.link(from, to).delay(Duration.ofMillis(millis));
                }
            }
        }
        for (int id = 1; id <= NODES; id++) {
            ElectionBuilder builder = Election.builder("slow")
                    .node(id)
                    .peers(network.peers(id))
                    .volatileData()
                    .withoutWarmUp();
            nodes.add(settings.apply(builder).build().start());
        }
    }

    @AfterEach
    void stop() {
        nodes.forEach(Election::close);
        network.close();
    }

    private void awaitAny(Predicate<Election> condition) throws InterruptedException {
        long start = System.nanoTime();
        while (nodes.stream().noneMatch(condition)) {
            assertThat(Duration.ofNanos(System.nanoTime() - start))
                    .as(() -> nodes.stream().map(Election::explain).toList().toString())
                    .isLessThan(LIMIT);
            Thread.sleep(10);
        }
    }

    @Test
    void bullyElectsWhenRoundTripIsLongerThanHalfTheTimeout() throws Exception {
        start(130, builder -> builder.safety(Safety.TOKENS));
        awaitAny(Election::isLeader);
    }

    @Test
    void explanationNamesRoundTripAndLease() throws Exception {
        start(300, builder -> builder.safety(Safety.LEASED)
                .timeout(Duration.ofMinutes(1))
                .lease(Duration.ofMillis(500)));
        awaitAny(
                node -> node.explain()
                        .toString()
                        .matches(
                                ".*tooSlow=a round trip to a majority takes ([6-9]..|\\d{4,}) ms.*raise the lease \\(500 ms\\).*"));
    }

    /** Such a node can hold up a ring, which {@code docs/limits.md} lists as a limit. */
    @Test
    void distantNodeOfARingNamesItsRoundTripAndTheTimeout() throws Exception {
        start(0, 250, builder -> builder.algorithm(Algorithm.RING).safety(Safety.TOKENS));
        Election distant = nodes.get(NODES - 1);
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
