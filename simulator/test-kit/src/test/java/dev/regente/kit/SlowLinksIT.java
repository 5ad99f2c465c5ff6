package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Algorithm;
import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.Safety;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongBiFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Nodes over real sockets, whose links are steadily slow. */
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
        start(NODES, (from, to) -> from == NODES || to == NODES ? highestNodeMillis : oneWayMillis, settings);
    }

    private void start(
            int count, ToLongBiFunction<Integer, Integer> oneWayMillis, UnaryOperator<ElectionBuilder> settings)
            throws Exception {
        network = FaultyNetwork.of(count, 7);
        for (int from = 1; from <= count; from++) {
            for (int to = 1; to <= count; to++) {
                if (from != to) {
                    network.link(from, to).delay(Duration.ofMillis(oneWayMillis.applyAsLong(from, to)));
                }
            }
        }
        for (int id = 1; id <= count; id++) {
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
        Election distant = nodes.get(NODES - 1);
        String advice =
                ".*tooSlow=a round trip to a majority takes ([5-9]..|\\d{4,}) ms.*raise the timeout \\(500 ms\\).*";
        awaitAny(node -> node.equals(distant) && node.explain().toString().matches(advice));
    }

    /** A close node may win before the distant ones have connected, so the first two leaders step down. */
    @Test
    void ringOfThreeCloseAndTwoDistantNodesGetsALastingLeader() throws Exception {
        start(5, (from, to) -> (from > 3) == (to > 3) ? 0 : 220, builder -> builder.algorithm(Algorithm.RING));
        for (int round = 0; round < 2; round++) {
            awaitLastingLeader();
            nodes.subList(0, 3).forEach(close -> close.stepDown(Duration.ofSeconds(2)));
        }
        awaitLastingLeader();
    }

    /** Waits until one leadership has lasted four timeouts. */
    private void awaitLastingLeader() throws InterruptedException {
        Map<Long, Long> firstSeenNanos = new HashMap<>();
        awaitAny(node -> node.lead()
                .filter(lead ->
                        System.nanoTime() - firstSeenNanos.computeIfAbsent(lead.token(), any -> System.nanoTime())
                                > Duration.ofSeconds(2).toNanos())
                .isPresent());
    }

    @Test
    void handshakeMayTakeAsLongAsTheTimeoutAllows() throws Exception {
        start(1_100, builder -> builder.safety(Safety.TOKENS).timeout(Duration.ofMinutes(1)));
        // only the node that calls waits for a whole round trip
        awaitAny(node -> node.explain().toString().contains("n1=connected"));
    }
}
