package dev.regente.sim.sales;

import dev.regente.election.kernel.NodeId;
import dev.regente.kit.FaultKind;
import dev.regente.kit.FaultScenarios;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Conditions;
import dev.regente.sim.core.Latency;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.FaultSchedules;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Generates random scenarios for the simulated sales systems. */
final class SalesScenarios {
    private static final long SECOND = 1_000_000_000L;
    private static final FaultSchedules.Limits FAULTS = new FaultSchedules.Limits(10, 15_000_000_000L, false, true);
    private static final FaultSchedules.Limits FEW_FAULTS =
            new FaultSchedules.Limits(3, FAULTS.busyNanos(), false, true);

    private SalesScenarios() {}

    /** Returns the test kit's scenarios for this system, with the times that its election has. */
    static FaultScenarios generated(String system) {
        return FaultScenarios.ofNodes(3, 5)
                .safety("tokens")
                .times(Duration.ofMillis(100), Duration.ofMillis(500), Duration.ofMillis(500))
                .faults(
                        FaultKind.CRASH,
                        FaultKind.PAUSE,
                        FaultKind.PARTITION,
                        FaultKind.ONE_WAY_CUT,
                        FaultKind.SLOW_LINK,
                        FaultKind.SLOW_DISK,
                        FaultKind.FAILING_DISK,
                        FaultKind.UNRELIABLE_NETWORK)
                .set("system=" + system);
    }

    /** Replicas in this storm, with its own network. */
    static Scenario replicas(String storm, int nodes, long seed) {
        return Scenario.of("replicas in " + storm, "replicas")
                .with(Scenario.Cluster.DEFAULT.withNodes(nodes))
                .with(RandomWorkload.ALL.get(storm).network(), Conditions.Clocks.PERFECT, Conditions.Storage.NORMAL)
                .with(new Scenario.Workload(storm, 1, 1, true))
                .until(new WorstCaseElectionSimulation(nodes, Set.of(), RandomWorkload.ALL.get(storm)).runEndNanos())
                .withSeed(seed);
    }

    /** Whole nodes with a network and faults drawn from these choices, and no faults at the end. */
    static Scenario nodes(int nodes, long seed, Choices choices) {
        return drawn("sales-nodes", nodes, seed, choices, FAULTS);
    }

    /** The same with any kind of fault. */
    static Scenario nodesInSwarm(int nodes, long seed, Choices choices) {
        return swarm("sales-nodes", nodes, seed, choices);
    }

    /**
     * The same; three times the disk of node 1 returns from an older copy. With more nodes, no disk might have a sale.
     */
    static Scenario nodesWithReturns(int nodes, long seed) {
        Scenario drawn = nodes(nodes, seed, Choices.seeded(seed));
        Choices.Stream draw = Choices.seeded(seed).stream("returns");
        List<Fault> faults = new ArrayList<>(drawn.faults());
        for (int i = 1; i <= 3; i++) {
            long at = draw.between(SECOND, FAULTS.busyNanos());
            faults.add(new Fault.Restore(at, Target.of(NodeId.of(1)), draw.between(SECOND / 100, at), false));
        }
        return drawn.withFaults(faults);
    }

    /** The same, but all copies are made at this time. */
    static Scenario nodesWithReturns(int nodes, long seed, long copiedNanos) {
        Scenario drawn = nodesWithReturns(nodes, seed);
        return drawn.withFaults(drawn.faults().stream()
                .map(fault -> fault instanceof Fault.Restore restore
                        ? new Fault.Restore(restore.atNanos(), restore.target(), restore.atNanos() - copiedNanos, false)
                        : fault)
                .toList());
    }

    /** The same, and an operator who wants other voters again and again. */
    static Scenario nodesWithOtherMembers(Scenario drawn) {
        return FaultSchedules.withOtherMembers(drawn, FAULTS.busyNanos());
    }

    /** Whole nodes with a few such faults, to which {@link ChangesWithLostDisks} adds its own. */
    static Scenario nodesWithOtherMembersAndLostDisks(long seed) {
        Scenario drawn = drawn("sales-nodes", seed % 3 == 0 ? 5 : 3, seed, Choices.seeded(seed), FEW_FAULTS);
        return new ChangesWithLostDisks(drawn).addFaultsUntil(FAULTS.busyNanos());
    }

    /** The service under such conditions; every second seed draws from every kind of fault. */
    static Scenario service(long seed) {
        Choices choices = Choices.seeded(seed);
        int nodes = seed % 4 < 2 ? 3 : 5;
        return seed % 2 == 0
                ? drawn("sales-service", nodes, seed, choices, FAULTS)
                : swarm("sales-service", nodes, seed, choices);
    }

    /**
     * Draws no start under a wrong id: a real server reads its own record before it sends anything, and stops; here its
     * parts start one after the other.
     */
    private static Scenario swarm(String system, int nodes, long seed, Choices choices) {
        Scenario drawn = drawn(system, nodes, seed, choices, FAULTS.withSwarm());
        return drawn.withFaults(drawn.faults().stream()
                .map(fault -> fault instanceof Fault.Restart restart
                        ? new Fault.Restart(restart.atNanos(), restart.target())
                        : fault)
                .toList());
    }

    private static Scenario drawn(String system, int nodes, long seed, Choices choices, FaultSchedules.Limits limits) {
        Choices.Stream draw = choices.stream("world");
        long most = draw.between(1, 10) * 1_000_000;
        Conditions.Network network = new Conditions.Network(
                new Latency.Uniform(200_000, most),
                draw.choose(3) * 5_000,
                draw.choose(2) * 10_000,
                draw.choose(2) * 2_000,
                1_000_000_000,
                draw.choose(2) == 1);
        Scenario calm = Scenario.of(system.replace('-', ' '), system)
                .with(Scenario.Cluster.DEFAULT.withNodes(nodes))
                .with(network, new Conditions.Clocks(100_000, 1_000_000_000), Conditions.Storage.NORMAL)
                .withSeed(seed);
        return calm.withFaults(FaultSchedules.draw(calm.cluster().ids(), limits, choices))
                .until(FAULTS.busyNanos() + SalesNodesSimulation.FAULT_FREE_NANOS);
    }
}
