package dev.regente.sim.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.sales.replica.Position;
import dev.regente.sales.replica.ReplicaKernel;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Violation;
import dev.regente.sim.election.SweptRuns;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import dev.regente.support.Bounds;
import dev.regente.support.Seeds;
import dev.regente.support.Sweep;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole nodes begin with equal and unequal backups. A row gives each node's backup as a position, or "-" for none. */
@Tag("slow")
class RestoredNodesTest {
    private static final class RestoredNodes implements SystemUnderTest {
        private final String[] backups;
        private SalesNodesSimulation simulation;

        RestoredNodes(String row) {
            backups = row.split(" ", -1);
        }

        @Override
        public String name() {
            return "sales-nodes";
        }

        @Override
        public String description() {
            return "restored sales nodes";
        }

        @Override
        public SystemRun open(Scenario scenario) {
            simulation = new SalesNodesSimulation(scenario, Set.of());
            for (int i = 0; i < backups.length; i++) {
                if (!backups[i].equals("-")) {
                    simulation.backups.put(NodeId.of(i + 1), Position.parse(backups[i]));
                }
            }
            return simulation;
        }

        ScenarioRun.Outcome runWithFaults(long seed) {
            return new ScenarioRun(this, SalesScenarios.nodes(backups.length, seed, Choices.seeded(seed))).run();
        }

        List<Violation> runWithoutFaults() {
            Scenario calm = Scenario.of(description(), name())
                    .with(Scenario.Cluster.DEFAULT.withNodes(backups.length))
                    .until(SalesNodesSimulation.FAULT_FREE_NANOS + 2_000_000_000L);
            return new ScenarioRun(this, calm).run().violations();
        }

        /**
         * A node that has missed the founding cannot catch up with the log of a refused node. And restored nodes ignore an empty one
         * until it has copied their backup.
         */
        boolean hasNoMajorityWithoutLateNodes() {
            List<Integer> refused = listRefusedNodes();
            List<ReplicaKernel> others = simulation.world.nodes().stream()
                    .filter(node -> !refused.contains(node.number()))
                    .map(node -> SalesClusterSimulation.findReplica(simulation.world, node))
                    .toList();
            boolean hasBackup = simulation.backups.keySet().stream().anyMatch(node -> !refused.contains(node.number()));
            long voting = others.stream()
                    .filter(replica ->
                            replica.canVote() && !(hasBackup && replica.log().lastIndex() == 0))
                    .count();
            return !refused.isEmpty()
                    && !others.stream().allMatch(ReplicaKernel::canVote)
                    && 2 * voting <= backups.length;
        }

        List<Integer> listRefusedNodes() {
            return simulation.world.nodes().stream()
                    .filter(node -> SalesClusterSimulation.findReplica(simulation.world, node)
                            .isBackupUnconfirmed())
                    .map(NodeId::number)
                    .toList();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2.20 2.20 2.20        | []
            0.20 0.20 0.20        | []
            2.20 2.20 -           | []
            - 2.20 2.20           | []
            1.200 - -             | [1]
            - - 1.200             | [3]
            1.200 1.5 1.5         | [1]
            2.20 2.20 1.5         | [3]
            1.200 1.5 - 1.5 1.5   | [1]
            1.200 1.200 - - -     | [1, 2]
            """)
    @Sweep
    void majorityWithOneBeginningServesAndLosesNothing(String row, String refused) {
        RestoredNodes nodes = new RestoredNodes(row);
        assertThat(nodes.runWithoutFaults()).isEmpty();
        assertThat(nodes.listRefusedNodes()).hasToString(refused);
        int[] seeds = Seeds.of(2, 200);
        int waiting = 0;
        for (long seed : seeds) {
            ScenarioRun.Outcome outcome = nodes.runWithFaults(seed);
            boolean waits =
                    nodes.listRefusedNodes().toString().equals(refused) && nodes.hasNoMajorityWithoutLateNodes();
            if (waits) {
                assertThat(outcome.violations())
                        .as("seed %s", seed)
                        .allMatch(each -> each.property().equals("Agreed"));
                waiting++;
            } else {
                SweptRuns.judge(nodes, outcome);
            }
        }
        Bounds.limitShare(row + " waits for the operator", 10, waiting, seeds.length);
    }

    @ParameterizedTest
    @CsvSource({"- - 1.200, 342779452", "1.200 1.5 1.5, 148309336", "1.200 1.5 - 1.5 1.5, 345538273"})
    void nodeThatMissedTheFoundingWaitsBesideARefusedOne(String row, long seed) {
        RestoredNodes nodes = new RestoredNodes(row);

        assertThat(nodes.runWithFaults(seed).violations())
                .extracting(Violation::property)
                .containsExactly("Agreed");
        assertThat(nodes.hasNoMajorityWithoutLateNodes()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.20 1.5 -", "1.5 1.6 1.7", "2.20 2.20 1.5 - -"})
    @Sweep
    void nothingIsStoredWithoutSuchAMajority(String row) {
        RestoredNodes nodes = new RestoredNodes(row);
        for (long seed : Seeds.of(1, 50)) {
            assertThat(nodes.runWithFaults(seed).violations())
                    .extracting(Violation::property)
                    .containsOnly("Agreed");
            SalesNodesSimulation run = nodes.simulation;
            assertThat(nodes.listRefusedNodes()).hasSize(run.backups.size());
            for (NodeId node : run.world.nodes()) {
                assertThat(SalesClusterSimulation.findReplica(run.world, node)
                                .log()
                                .lastIndex())
                        .isEqualTo(
                                run.backups.getOrDefault(node, Position.START).index());
            }
        }
    }
}
