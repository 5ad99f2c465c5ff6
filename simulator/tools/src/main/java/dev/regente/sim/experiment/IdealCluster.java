package dev.regente.sim.experiment;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Conditions;
import dev.regente.sim.core.Latency;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Detector;
import dev.regente.sim.scenario.Scenario;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Describes a simulated cluster under the idealized assumptions of the literature, so that measurements can be compared
 * with theory. The cluster has no failure detector. By default each message takes one millisecond, and the timeout is
 * three milliseconds.
 *
 * @param ids the ids of the nodes; for a ring algorithm, in the order in which messages travel
 * @param down the nodes that are down from the start
 * @param starters the nodes that start an election at time 0, or null for the algorithm's default, which is usually all
 *     nodes
 */
record IdealCluster(
        String algorithm,
        List<Integer> ids,
        List<Integer> down,
        List<Integer> starters,
        Latency latency,
        long timeoutNanos) {
    static final long MILLI = 1_000_000;
    private static final SystemUnderTest SYSTEM = SystemUnderTest.named("election");

    static IdealCluster of(String algorithm, List<Integer> ids) {
        return new IdealCluster(algorithm, ids, List.of(), null, Latency.fixed(MILLI), 3 * MILLI);
    }

    /** Creates a cluster of the nodes 1 to {@code n}. */
    static IdealCluster of(String algorithm, int n) {
        return of(algorithm, idRange(1, n));
    }

    static List<Integer> idRange(int from, int to) {
        return IntStream.rangeClosed(from, to).boxed().toList();
    }

    IdealCluster withDownNodes(List<Integer> nodes) {
        return new IdealCluster(algorithm, ids, nodes, starters, latency, timeoutNanos);
    }

    IdealCluster withStarters(List<Integer> nodes) {
        return new IdealCluster(algorithm, ids, down, nodes, latency, timeoutNanos);
    }

    IdealCluster withTiming(Latency delay, long timeout) {
        return new IdealCluster(algorithm, ids, down, starters, delay, timeout);
    }

    private static List<NodeId> toNodeIds(List<Integer> numbers) {
        return numbers.stream().map(NodeId::of).toList();
    }

    Scenario toScenario() {
        Scenario.Starters all = algorithm.equals("raft-like") ? Scenario.Starters.AS_IT_COMES : Scenario.Starters.ALL;
        Scenario.Cluster cluster = new Scenario.Cluster(
                algorithm,
                "classic",
                toNodeIds(ids),
                toNodeIds(down),
                0,
                timeoutNanos,
                MILLI,
                "sticky",
                0,
                starters == null ? all : Scenario.Starters.of(toNodeIds(starters)),
                null,
                List.of(),
                Detector.TIMEOUT,
                false,
                Map.of());
        Scenario base = Scenario.of(algorithm, "election").with(cluster).until(1_000_000_000 * MILLI);
        // Writes are durable immediately, because the papers assume that disks have no latency.
        return base.with(
                new Conditions.Network(latency, 0, 0, 0, 1, false),
                base.clocks(),
                new Conditions.Storage(Latency.fixed(0), true));
    }

    /** Simulates the cluster once and returns the measurements. Throws if the run violates a property. */
    IdealClusterMeasurements simulate(long seed) {
        ScenarioRun.Outcome outcome = new ScenarioRun(SYSTEM, toScenario()).run(Choices.unrecorded(seed));
        if (!outcome.held()) {
            throw new IllegalStateException(algorithm + " on " + ids + ": " + outcome.firstFailure());
        }
        return new IdealClusterMeasurements(outcome);
    }
}
