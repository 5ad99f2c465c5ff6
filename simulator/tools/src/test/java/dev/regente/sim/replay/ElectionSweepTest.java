package dev.regente.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Choices;
import dev.regente.sim.election.ElectionScenarios;
import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.election.NominationAlgorithm;
import dev.regente.sim.election.SweptRuns;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Scenario;
import dev.regente.support.Seeds;
import dev.regente.support.Sweep;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The guarantees hold under the faults that {@code sim sweep} draws, for each algorithm and level, and for up to nine nodes. Repeated
 * runs must be identical. The test kit's {@code ElectionProperties} has better aimed faults, and more checks.
 */
@Tag("slow")
class ElectionSweepTest {
    static Stream<Arguments> clusters() {
        List<Arguments> clusters = new ArrayList<>();
        for (NominationAlgorithm algorithm : List.of(NominationAlgorithm.BULLY, NominationAlgorithm.RING)) {
            for (String safety : List.of("tokens", "leased")) {
                for (int nodes : List.of(3, 4, 5, 7, 9)) {
                    clusters.add(Arguments.of(algorithm, safety, nodes));
                }
            }
        }
        return clusters.stream();
    }

    static Stream<Arguments> smallClusters() {
        return clusters().filter(cluster -> (int) cluster.get()[2] <= 5);
    }

    @ParameterizedTest(name = "{0} {1} n={2}")
    @MethodSource("clusters")
    @Sweep(weight = 4)
    void promisesHoldForEverySeed(NominationAlgorithm algorithm, String safety, int nodes) {
        checkSeeds(nodes, 20, seed -> ElectionScenarios.draw(algorithm, safety, nodes, seed, Choices.seeded(seed)));
    }

    @ParameterizedTest(name = "{0} {1} n={2}")
    @MethodSource("clusters")
    @Sweep(weight = 4)
    void promisesHoldUnderEveryKindOfFault(NominationAlgorithm algorithm, String safety, int nodes) {
        checkSeeds(nodes, 5, seed -> ElectionScenarios.swarm(algorithm, safety, nodes, seed, Choices.seeded(seed)));
    }

    @ParameterizedTest(name = "{0} {1} n={2}")
    @MethodSource("smallClusters")
    @Sweep(weight = 4)
    void promisesHoldWhileTheMembersChange(NominationAlgorithm algorithm, String safety, int nodes) {
        checkSeeds(nodes, 5, seed -> ElectionScenarios.withOtherMembers(algorithm, safety, nodes, seed));
    }

    /** The figures of 0.14.0 are of the seeds 1 to 1000. */
    @ParameterizedTest
    @CsvSource({"bully, tokens, 452, 866", "bully, leased, 525, 881", "ring, tokens, 453, 920", "ring, leased, 525, 920"
    })
    void failoversTakeAsLongAsBefore(String algorithm, String safety, long medianMillis, long p99Millis) {
        Failovers before = new Failovers(medianMillis, p99Millis);
        Failovers now = Failovers.measure(
                algorithm,
                safety,
                IntStream.rangeClosed(1, Boolean.getBoolean("regente.long") ? 1_000 : 200)
                        .toArray());
        System.out.println("Failovers of " + algorithm + " at " + safety + ": " + now + "; with 0.14.0: " + before);
        assertThat(now.medianMillis()).isLessThan(medianMillis * 11 / 10);
        assertThat(now.p99Millis()).isLessThan(p99Millis * 3 / 2);
    }

    /** In these runs a leader resigns in favour of a node that a voter does not have among its members. */
    @ParameterizedTest
    @CsvSource({"BULLY, tokens, 4, 5389", "BULLY, leased, 5, 3193", "RING, leased, 4, 5849"})
    void successorThatIsNoMemberGetsNoVote(NominationAlgorithm algorithm, String safety, int nodes, long seed) {
        Scenario drawn = ElectionScenarios.withOtherMembers(algorithm, safety, nodes, seed);
        // the seeds lead there only if all nodes begin at once
        Scenario scenario = drawn.with(drawn.cluster().withStagger(false));
        assertThat(GeneratedRun.check(new ElectionSystem(), scenario).violations())
                .isEmpty();
    }

    /** Node 1 gets a yes to its pre-vote, is paused and cut off, and campaigns when its lap times out. */
    @Test
    void campaignJustAfterAPauseIsNoViolation() {
        long seed = 521_133_501;
        Scenario scenario = ElectionScenarios.swarm(NominationAlgorithm.RING, "tokens", 3, seed, Choices.seeded(seed));
        assertThat(GeneratedRun.check(new ElectionSystem(), scenario).violations())
                .isEmpty();
    }

    /** Otherwise the sweep with other members would prove nothing. */
    @Test
    void lastWantedMembersVoteInTheEnd() {
        // in run 28 the greeting of the new node is lost
        for (long seed : new long[] {1, 2, 3, 4, 5, 6, 7, 28}) {
            Scenario scenario =
                    ElectionScenarios.withOtherMembers(NominationAlgorithm.BULLY, "leased", seed == 28 ? 4 : 5, seed);
            List<Fault> faults = scenario.faults();
            assertThat(GeneratedRun.check(new ElectionSystem(), scenario)
                            .report()
                            .get("voters"))
                    .isEqualTo(faults.get(faults.size() - 1).named().stream()
                            .map(NodeId::number)
                            .toList());
        }
    }

    /** A run of a large cluster takes about three times as long, so the long sweep gives those fewer seeds. */
    private static void checkSeeds(int nodes, int usualCount, LongFunction<Scenario> scenarios) {
        int[] seeds = Seeds.of(usualCount, nodes <= 5 ? 2_000 : 500);
        long events = IntStream.of(seeds)
                .asLongStream()
                .parallel()
                .map(seed -> SweptRuns.check(new ElectionSystem(), scenarios.apply(seed), GeneratedRun::check)
                        .map(ScenarioRun.Outcome::events)
                        .orElse(0L))
                .sum();
        if (!Seeds.areNew()) {
            assertThat(events).as("something happened in these runs").isGreaterThan(100L * seeds.length);
        }
    }

    @ParameterizedTest(name = "{0} {1} n={2}")
    @MethodSource("clusters")
    void repeatedRunIsIdentical(NominationAlgorithm algorithm, String safety, int nodes) {
        Scenario scenario = ElectionScenarios.draw(algorithm, safety, nodes, nodes, Choices.seeded(nodes));
        assertThat(new ScenarioRun(scenario).twin()).isEmpty();
    }
}
