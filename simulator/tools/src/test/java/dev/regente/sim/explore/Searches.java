package dev.regente.sim.explore;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.explore.kernel.KernelModel;
import dev.regente.sim.explore.search.BreadthFirstSearch;
import dev.regente.sim.explore.search.ExplorationStrategy;
import dev.regente.sim.explore.search.Model;
import dev.regente.sim.explore.search.RandomWalkSearch;
import dev.regente.sim.explore.search.SearchLimits;
import dev.regente.sim.explore.search.SearchResult;
import dev.regente.sim.explore.system.ScenarioModelFactory;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;

/** Searches and models for tests: one thread, no progress messages. */
public final class Searches {
    /** A clock jump is half of this timeout and lease, and the kernel allows for a drift of 10,000 ppm. */
    private static final Scenario.Cluster CLUSTER = Scenario.Cluster.DEFAULT
            .withTimes(100_000_000, 500_000_000, 500_000_000)
            .withMaxDriftPpm(10_000);

    /** One thread. */
    public static final SearchLimits LIMITS = SearchLimits.defaults().withThreads(1);

    private Searches() {}

    /** Searches all states, up to the first level with a violation. */
    public static <S> SearchResult<S> all(Model<S> model, SearchLimits limits) {
        return new BreadthFirstSearch<>(model, limits, false, line -> {}).run();
    }

    /** Random walks of up to 80 actions. */
    public static <S> SearchResult<S> walk(Model<S> model, ExplorationStrategy strategy, long actions) {
        SearchLimits limits = LIMITS.withDepth(80).withStates(actions);
        return new RandomWalkSearch<>(model, strategy, 1, limits, line -> {}).run();
    }

    /** An election of three nodes. */
    public static KernelModel election(String algorithm, String safety, String bounds) {
        Scenario.Cluster cluster = CLUSTER.withNodes(3).with(algorithm, safety);
        return ScenarioModelFactory.createModel(
                Scenario.of("explored", "election").with(cluster), Bounds.parse(bounds));
    }

    /** An election by Bully. The first of these sets votes at first; a leader may be asked for each of them. */
    static KernelModel members(int nodes, String safety, String bounds, List<List<Integer>> voters) {
        List<Fault> changes = new ArrayList<>();
        for (List<Integer> set : voters) {
            changes.add(new Fault.Members(
                    changes.size(), set.stream().map(NodeId::of).toList()));
        }
        Scenario.Cluster cluster = CLUSTER.withNodes(nodes).with("bully", safety);
        return ScenarioModelFactory.createModel(
                Scenario.of("explored", "election").with(cluster).withFaults(changes), Bounds.parse(bounds));
    }
}
