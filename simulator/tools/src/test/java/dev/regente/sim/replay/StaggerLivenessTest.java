package dev.regente.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Choices;
import dev.regente.sim.election.ElectionScenarios;
import dev.regente.sim.election.NominationAlgorithm;
import dev.regente.sim.election.SweptRuns;
import dev.regente.sim.property.Assumptions;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Assumption;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.Target;
import dev.regente.sim.yaml.ScenarioYaml;
import dev.regente.support.Seeds;
import dev.regente.support.Sweep;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The guarantees hold although nodes wait for better ones: when those cannot win, on slow links, and beside nodes that do not wait. */
@Tag("slow")
class StaggerLivenessTest {
    private static int[] drawSeeds() {
        return Seeds.of(12, 200);
    }

    /** What keeps the best nodes from winning. Their connections stay open, so the others wait for them. */
    private enum Obstacle {
        INELIGIBLE,
        DEAD,
        CANNOT_RECEIVE,
        CANNOT_SEND
    }

    @ParameterizedTest
    @CsvSource({"BULLY, tokens", "BULLY, leased", "RING, tokens", "RING, leased"})
    @Sweep
    void leaderIsReplacedOnSlowLinksWhenTheBestNodesCannotWin(NominationAlgorithm algorithm, String safety) {
        IntStream.of(drawSeeds()).asLongStream().parallel().forEach(seed -> {
            Choices.Stream draw = Choices.seeded(seed).stream("obstacle");
            Obstacle obstacle = Obstacle.values()[(int) (seed % Obstacle.values().length)];
            int nodes = List.of(5, 7, 11, 15).get(draw.choose(4));
            // a majority must be left, without the leader, which may be any node
            int most = obstacle == Obstacle.INELIGIBLE ? nodes - 2 : (nodes - 1) / 2 - 1;
            List<NodeId> ids = Scenario.Cluster.ids(nodes);
            List<NodeId> best = ids.subList(nodes - 1 - draw.choose(most), nodes);

            Scenario steady = SteadyScenarios.draw(algorithm, safety, seed);
            long crashNanos = steady.untilNanos() / 2;
            List<Fault> faults = new ArrayList<>();
            faults.add(new Fault.Crash(crashNanos, Target.Then.LEADER, draw.choose(2) == 1, 0));
            best.forEach(node -> faults.addAll(faultsOf(obstacle, node, ids, crashNanos)));
            Scenario scenario = steady.withFaults(List.of())
                    .with(steady.cluster().withNodes(nodes))
                    .withFaults(faults);
            SteadyScenarios.check(
                    VariedElection.USUAL.withIneligible(obstacle == Obstacle.INELIGIBLE ? best : List.of()), scenario);
        });
    }

    private static List<Fault> faultsOf(Obstacle obstacle, NodeId node, List<NodeId> ids, long atNanos) {
        List<NodeId> others = ids.stream().filter(other -> !other.equals(node)).toList();
        return switch (obstacle) {
            case INELIGIBLE -> List.of();
            case DEAD -> List.of(new Fault.Crash(atNanos, new Target.Ids(List.of(node)), true, 0));
            case CANNOT_RECEIVE ->
                others.stream()
                        .<Fault>map(other -> new Fault.Cut(atNanos, other, node, 0))
                        .toList();
            case CANNOT_SEND ->
                others.stream()
                        .<Fault>map(other -> new Fault.Cut(atNanos, node, other, 0))
                        .toList();
        };
    }

    @ParameterizedTest
    @CsvSource({"BULLY, tokens", "BULLY, leased", "RING, tokens", "RING, leased"})
    @Sweep
    void guaranteesHoldWithPrioritiesAndNodesThatDoNotWait(NominationAlgorithm algorithm, String safety) {
        IntStream.of(drawSeeds()).asLongStream().parallel().forEach(seed -> {
            Choices.Stream draw = Choices.seeded(seed).stream("mixed");
            int nodes = List.of(4, 5, 7).get(draw.choose(3));
            int waiting = draw.choose(1 << 8);
            int preferred = draw.choose(1 << 8);
            VariedElection mixed = VariedElection.USUAL
                    .withStagger(node -> ((waiting >> node.number()) & 1) == 1)
                    .withPriority(node -> (preferred >> node.number()) & 1);
            SteadyScenarios.check(mixed, SteadyScenarios.draw(algorithm, safety, seed));
            SweptRuns.check(
                    mixed,
                    ElectionScenarios.draw(algorithm, safety, nodes, seed, Choices.seeded(seed)),
                    GeneratedRun::check);
        });
    }

    /** The lower nodes lose their laps and split the vote. Their nominations arrive long after that, and must not stop the best node. */
    @Test
    void bestNodeOfRingDoesNotWaitForNomineesThatHaveFailed() {
        SteadyScenarios.check(ScenarioYaml.read("late-nominations.yaml", """
                until: 39400ms
                cluster: { algorithm: ring, safety: tokens, nodes: 11, heartbeat: 100ms, timeout: 1100ms }
                network: { latency: 373ms }
                storage: { sync: 258ms }
                faults: [{ at: 19700ms, crash: [9, 10, 11], silent: true }]
                """));
    }

    /**
     * The nodes suspect the leader at different times. If each began with the short deadline, one lower node after another
     * would campaign too early, and defeat the best one.
     */
    @Test
    void bullyKeepsTheBoundIfACampaignTakesLongerThanTheTimeout() {
        String cuts = IntStream.rangeClosed(1, 10)
                .mapToObj(node -> "  - { at: 9200ms, cut: " + node + "->11 }\n")
                .collect(Collectors.joining());
        Scenario scenario = ScenarioYaml.read("slow-campaigns.yaml", """
                seed: 187659842
                until: 18400ms
                cluster: { algorithm: bully, safety: leased, nodes: 11, lease: 350ms, max-clock-drift: 1% }
                network: { latency: 119770us }
                storage: { sync: 168666174ns }
                faults:
                  - { at: 9200ms, crash: leader }
                """ + cuts);
        ScenarioRun.Outcome outcome = new ScenarioRun(scenario).run();
        assertThat(outcome.firstFailure()).isEqualTo("none");
        assertThat(outcome.judgedGuarantees()).contains("L1");
    }

    /** One lap takes longer than the whole bound of L1 in the larger rings, and a few attempts do in the smallest. */
    @ParameterizedTest
    @CsvSource({"11, 3, 200ms, 549ms", "21, 10, 499ms, 549ms", "33, 16, 499ms, 1ms"})
    void ringElectsWithoutItsLapWhenThatIsSlow(int nodes, int dead, String latency, String sync) {
        List<Integer> best =
                IntStream.rangeClosed(nodes - dead + 1, nodes).boxed().toList();
        SteadyScenarios.check(ScenarioYaml.read("slow-lap.yaml", """
                seed: 61
                until: 39400ms
                cluster: { algorithm: ring, safety: tokens, nodes: %s, heartbeat: 100ms, timeout: 1100ms }
                network: { latency: %s }
                storage: { sync: %s }
                faults: [{ at: 19700ms, crash: %s, silent: true }]
                """.formatted(nodes, latency, sync, best)));
    }

    /** Only low nodes have links with a majority, and each needs the vote of the other. They must not keep campaigning together. */
    @Test
    void lowNodesOfRingDoNotWaitAgainForBetterOnesThatCannotWin() {
        String links = """
                1->4 1->5 1->7 1->8 2->3 2->5 2->6 2->8 2->9 2->11 3->1 3->2 3->10 3->11 4->3 4->5 4->7 4->11 5->10
                5->11 6->5 6->10 7->4 7->5 7->8 7->10 8->1 8->9 9->4 9->6 9->7 9->10 10->2 10->4 10->7 10->8 11->2
                11->4 11->5 11->9 11->10
                """;
        String cuts = Stream.of(links.strip().split("\\s+"))
                .map(link -> "  - { at: 7s, cut: " + link + ", silent: true }\n")
                .collect(Collectors.joining());
        SteadyScenarios.check(ScenarioYaml.read("few-links.yaml", """
                seed: 2262
                until: 17s
                cluster: { algorithm: ring, safety: tokens, nodes: 11, timeout: 500ms, lease: 500ms, heartbeat: 80ms }
                network: { latency: 198ms }
                storage: { sync: 243ms }
                faults:
                  - { at: 7s, crash: leader, silent: false }
                """ + cuts));
    }

    @Test
    void switchBreaksNoAssumption() {
        Scenario scenario = ScenarioYaml.read("off.yaml", "cluster: { nodes: 5, stagger: false }");
        assertThat(scenario.cluster().staggers()).isFalse();
        assertThat(new Assumptions(scenario).describeFirstBroken(Set.of(Assumption.ALL_RULES)))
                .isNull();
    }
}
