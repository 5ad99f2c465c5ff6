package dev.regente.sim.explore.system;

import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.sim.explore.Bound;
import dev.regente.sim.explore.Bounds;
import dev.regente.sim.explore.Network;
import dev.regente.sim.explore.kernel.ClusterSnapshot;
import dev.regente.sim.explore.kernel.KernelModel;
import dev.regente.sim.explore.kernel.NodeState;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.scenario.Expect;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import java.util.List;

/**
 * Creates the model checker's state space for a scenario. The nodes, algorithm, safety level and disabled rules come
 * from the scenario. The scenario's faults, network and duration are replaced by {@link Bounds}, such as a maximum
 * number of crashes.
 */
public final class ScenarioModelFactory {
    private ScenarioModelFactory() {}

    /**
     * Returns the default bounds for a scenario. For the library's own election, they allow one crash and one restart.
     * For textbook algorithms, they allow no faults.
     */
    public static Bounds defaultBounds(Scenario scenario) {
        return confirmsLeaders(scenario) ? Bounds.NONE.with(Bound.CRASHES, 1).with(Network.SET) : Bounds.NONE;
    }

    /**
     * Returns whether a node of the scenario needs a majority's votes, or a lease in a database, before it may lead.
     */
    static boolean confirmsLeaders(Scenario scenario) {
        return new ScenarioCluster(scenario, 1, Expect.Goals.NONE).confirmsLeaders();
    }

    /** Creates the state space of a scenario within the given bounds. */
    public static KernelModel createModel(Scenario scenario, Bounds bounds) {
        return createModel(
                scenario,
                bounds,
                ExplorationCoverage.of(scenario, bounds, what -> true).checked());
    }

    static KernelModel createModel(Scenario scenario, Bounds bounds, Expect.Goals goals) {
        if (bounds.get(Bound.TERMS) < 1) {
            throw new ScenarioException(
                    "terms must be at least 1: the first election is held before the exploration begins");
        }
        return buildModel(applyBounds(scenario, bounds).arranged(), bounds, goals, null);
    }

    private static KernelModel buildModel(
            Scenario scenario, Bounds bounds, Expect.Goals goals, ClusterSnapshot snapshot) {
        if (scenario.cluster().fromZero()) {
            throw new IllegalArgumentException("explore numbers nodes from 1; add 1 to each id of the scenario");
        }
        if (scenario.cluster().smallestWins()) {
            throw new IllegalArgumentException(
                    "explore lets the highest id win; remove cluster.wins from the scenario");
        }
        long jump = bounds.get(Bound.TICK_MILLIS) * 1_000_000L;
        long half =
                Math.max(scenario.cluster().timeoutNanos(), scenario.cluster().leaseNanos()) / 2;
        return new KernelModel(
                new ScenarioCluster(scenario, bounds.get(Bound.TERMS), goals),
                bounds,
                bounds.network() == null ? Network.MULTISET : bounds.network(),
                jump > 0 ? jump : half,
                snapshot);
    }

    private static Scenario applyBounds(Scenario scenario, Bounds bounds) {
        Scenario.Cluster cluster = scenario.cluster();
        Scenario adapted = scenario;
        if (bounds.get(Bound.NODES) > 0) {
            cluster = cluster.withNodes(bounds.get(Bound.NODES));
            List<NodeId> ids = cluster.ids();
            // The resized cluster may lack nodes that the scenario mentions. So drop all expectations, and every fault
            // that mentions a removed node.
            adapted = scenario.with(Expect.NOTHING)
                    .withFaults(scenario.faults().stream()
                            .filter(fault -> ids.containsAll(fault.named()))
                            .toList());
        }
        return adapted.with(bounds.without().isEmpty() ? cluster : cluster.without(bounds.without()));
    }

    /**
     * Creates the state space that is reachable from the state of a recorded run at the time {@code atNanos}, within
     * the given bounds.
     */
    static KernelModel createModelFromRun(RunFile file, long atNanos, Bounds bounds, Expect.Goals goals) {
        if (bounds.get(Bound.NODES) > 0 || !bounds.without().isEmpty()) {
            throw new ScenarioException("--nodes and --without cannot be used with a recorded run, which fixes both");
        }
        ScenarioCluster cluster = new ScenarioCluster(file.scenario(), 1, goals);
        ClusterSnapshot moment = RunSnapshotter.takeSnapshot(file, atNanos, cluster);
        int reached = findHighestTerm(moment);
        if (!bounds.numbers().containsKey(Bound.TERMS)) {
            return buildModel(file.scenario(), bounds.with(Bound.TERMS, reached + 1), goals, moment);
        }
        if (bounds.get(Bound.TERMS) < reached) {
            // Otherwise no step would be within the bounds, and all properties would appear to hold.
            throw new ScenarioException("terms must be at least " + reached + ", because the recorded run has already"
                    + " reached that election term at the chosen time");
        }
        return buildModel(file.scenario(), bounds, goals, moment);
    }

    private static int findHighestTerm(ClusterSnapshot moment) {
        long highest = 0;
        for (NodeState each : moment.nodes()) {
            for (Value record : each.durable(TermRecord.STORE)) {
                highest = Math.max(highest, ((Value.Rec) record).num("promisedTerm"));
            }
        }
        return (int) Math.min(100_000, highest);
    }
}
