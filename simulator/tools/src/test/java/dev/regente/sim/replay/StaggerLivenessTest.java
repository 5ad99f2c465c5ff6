package dev.regente.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Choices;
import dev.regente.sim.election.ElectionScenarios;
import dev.regente.sim.election.Nomination;
import dev.regente.sim.property.Assumptions;
import dev.regente.sim.scenario.Assumption;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.Target;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The guarantees hold although nodes wait for better ones: when those cannot win, on slow links, and beside nodes that do not wait. */
@Tag("slow")
class StaggerLivenessTest {
    private static final int SEEDS =
            Integer.getInteger("regente.schedules", Boolean.getBoolean("regente.long") ? 1_000 : 12);

    /** What keeps the best nodes from winning. Their connections stay open, so the others wait for them. */
    private enum Obstacle {
        INELIGIBLE,
        DEAD,
        CANNOT_RECEIVE,
        CANNOT_SEND
    }

    @ParameterizedTest
    @CsvSource({"BULLY, tokens", "BULLY, leased", "RING, tokens", "RING, leased"})
    void leaderIsReplacedOnSlowLinksWhenTheBestNodesCannotWin(Nomination algorithm, String safety) {
        LongStream.rangeClosed(1, SEEDS).parallel().forEach(seed -> {
            Choices.Stream draw = Choices.seeded(seed).stream("obstacle");
            Obstacle obstacle = Obstacle.values()[(int) (seed % Obstacle.values().length)];
            // a lap takes a link's latency for each node, so Ring meets the bound only up to the advised nine voters
            int nodes = List.of(5, 7, algorithm == Nomination.RING ? 9 : 11).get(draw.choose(3));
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
    void guaranteesHoldWithPrioritiesAndNodesThatDoNotWait(Nomination algorithm, String safety) {
        LongStream.rangeClosed(1, SEEDS).parallel().forEach(seed -> {
            Choices.Stream draw = Choices.seeded(seed).stream("mixed");
            int nodes = List.of(4, 5, 7).get(draw.choose(3));
            int waiting = draw.choose(1 << 8);
            int preferred = draw.choose(1 << 8);
            VariedElection mixed = VariedElection.USUAL
                    .withStagger(node -> ((waiting >> node.number()) & 1) == 1)
                    .withPriority(node -> (preferred >> node.number()) & 1);
            SteadyScenarios.check(mixed, SteadyScenarios.draw(algorithm, safety, seed));
            GeneratedRun.check(mixed, ElectionScenarios.draw(algorithm, safety, nodes, seed, Choices.seeded(seed)));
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

    @Test
    void switchBreaksNoAssumption() {
        Scenario scenario = ScenarioYaml.read("off.yaml", "cluster: { nodes: 5, stagger: false }");
        assertThat(scenario.cluster().staggers()).isFalse();
        assertThat(new Assumptions(scenario).firstBroken(Set.of(Assumption.ALL_RULES)))
                .isNull();
    }
}
