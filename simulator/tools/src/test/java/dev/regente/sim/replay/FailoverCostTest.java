package dev.regente.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.scenario.Scenario;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failover costs a number of messages that is linear in the number of nodes, and takes no longer than without the stagger. */
@Tag("slow")
class FailoverCostTest {
    private static final String LOCAL_NETWORK = "{ uniform: [1ms, 5ms] }";
    private static final VariedElection STAGGERED = VariedElection.USUAL;
    private static final VariedElection ALL_AT_ONCE = STAGGERED.withStagger(node -> false);
    /** The leader is the best node, and the ring runs from better nodes to worse ones. */
    private static final VariedElection LOW_IDS_FIRST = STAGGERED.withPriority(node -> 100 - node.number());

    private static final double TURN_MILLIS = 500 / 32.0;
    /** Runs with and without the stagger draw other latencies. */
    private static final double NOISE_MILLIS = 4;

    private static List<Scenario> crashes(String algorithm, int nodes, String latency) {
        return List.of(
                Failover.scenario(algorithm, "tokens", nodes, false, latency),
                Failover.scenario(algorithm, "tokens", nodes, true, latency),
                Failover.scenario(algorithm, "leased", nodes, false, latency),
                Failover.scenario(algorithm, "leased", nodes, true, latency));
    }

    private static String name(Scenario crash) {
        return crash.cluster().safety() + ", " + crash.faults();
    }

    @ParameterizedTest
    @CsvSource({
        "bully, 5, 8", "bully, 9, 8", "bully, 24, 8", "bully, 64, 8",
        "ring, 5, 12", "ring, 9, 12", "ring, 24, 12", "ring, 64, 12",
        "database, 9, 8", "database, 64, 8"
    })
    void messagesPerNodeAreBounded(String algorithm, int nodes, int bound) {
        for (Scenario crash : crashes(algorithm, nodes, LOCAL_NETWORK)) {
            assertThat(Failover.median(STAGGERED, crash, nodes > 9 ? 3 : 5).messagesPerNode())
                    .as(name(crash))
                    .isLessThanOrEqualTo(bound);
        }
    }

    @ParameterizedTest
    @CsvSource({"bully, 8", "ring, 12", "database, 8"})
    void turnsFollowThePriorities(String algorithm, int bound) {
        for (Scenario crash : crashes(algorithm, 16, LOCAL_NETWORK)) {
            assertThat(Failover.median(LOW_IDS_FIRST, crash, 3).messagesPerNode())
                    .as(name(crash))
                    .isLessThanOrEqualTo(bound);
        }
    }

    @ParameterizedTest
    @CsvSource({"bully", "ring", "database"})
    void failoverIsCheaperAndNoSlowerThanWithoutStagger(String algorithm) {
        for (Scenario crash : crashes(algorithm, 9, LOCAL_NETWORK)) {
            Failover staggered = Failover.median(STAGGERED, crash, 5);
            Failover allAtOnce = Failover.median(ALL_AT_ONCE, crash, 5);
            assertThat(staggered.millis()).as(name(crash)).isLessThan(allAtOnce.millis() + NOISE_MILLIS);
            assertThat(staggered.messagesPerNode()).as(name(crash)).isLessThan(allAtOnce.messagesPerNode() / 2);
        }
    }

    /** The pre-vote of the best node arrives after two more nodes have begun, and keeps the rest waiting. */
    @ParameterizedTest
    @CsvSource({"bully, 10", "ring, 14"})
    void costStaysLinearOnLinksBetweenRegions(String algorithm, int bound) {
        for (Scenario crash : crashes(algorithm, 16, "40ms")) {
            Failover staggered = Failover.median(STAGGERED, crash, 1);
            assertThat(staggered.messagesPerNode()).as(name(crash)).isLessThanOrEqualTo(bound);
            assertThat(staggered.millis())
                    .as(name(crash))
                    .isLessThan(Failover.median(ALL_AT_ONCE, crash, 1).millis() + NOISE_MILLIS);
        }
    }

    /** At {@code leased} the turn that all but the best four share begins after the lease, and its pre-vote takes time too. */
    @ParameterizedTest
    @CsvSource({
        "bully, 1, 1", "bully, 3, 3", "bully, 7, 6",
        "ring, 1, 1", "ring, 3, 3", "ring, 7, 6",
        "database, 1, 1", "database, 3, 3", "database, 6, 6"
    })
    void ineligibleBestNodesCostOneTurnEach(String algorithm, int ineligible, int turns) {
        int best = algorithm.equals("database") ? 8 : 9;
        VariedElection election = STAGGERED.withIneligible(IntStream.range(0, ineligible)
                .mapToObj(i -> NodeId.of(best - i))
                .toList());
        for (Scenario crash : crashes(algorithm, 9, LOCAL_NETWORK)) {
            double allAtOnce = Failover.median(election.withStagger(node -> false), crash, 3)
                    .millis();
            assertThat(Failover.median(election, crash, 3).millis())
                    .as(name(crash))
                    .isLessThan(allAtOnce + (turns + 0.5) * TURN_MILLIS);
        }
    }
}
