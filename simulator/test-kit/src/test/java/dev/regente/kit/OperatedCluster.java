package dev.regente.kit;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.observe.SimulatedReadiness;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.election.ElectionProgram;
import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioFormat;
import dev.regente.sim.scenario.YamlTree;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Three simulated voters, and what an operator can do to them and see of them. */
final class OperatedCluster {
    static final List<NodeId> VOTERS = List.of(NodeId.of(1), NodeId.of(2), NodeId.of(3));
    private static final long MILLI = 1_000_000L;
    private static final int POLL_MILLIS = 50;

    final Simulation simulation;

    /** Starts the nodes. {@code settings} are further keys of the scenario's cluster. */
    OperatedCluster(String settings, long seed) {
        Scenario scenario = ScenarioFormat.read(YamlTree.parse("the cluster", """
                name: operated
                until: 600s
                cluster: { nodes: 3, %s }
                network: { latency: { uniform: [1ms, 5ms] } }
                """.formatted(settings)));
        simulation = new Simulation(
                        scenario.conditions(),
                        new ElectionSystem().open(scenario).program(),
                        Choices.unrecorded(seed))
                .withoutFingerprint();
    }

    ElectionKernel kernel(NodeId node) {
        return simulation.kernel(node, ElectionProgram.PART, ElectionKernel.class);
    }

    void runFor(int millis) {
        simulation.run(simulation.now() + millis * MILLI);
    }

    /** Runs for this time, and returns whether the condition has held at each poll. Stops at the first that fails. */
    boolean holdsFor(int millis, BooleanSupplier condition) {
        for (int waited = 0; waited < millis && condition.getAsBoolean(); waited += POLL_MILLIS) {
            runFor(POLL_MILLIS);
        }
        return condition.getAsBoolean();
    }

    boolean await(int millis, BooleanSupplier condition) {
        return !holdsFor(millis, () -> !condition.getAsBoolean());
    }

    Optional<String> whyNotReady(NodeId node) {
        return simulation.isUp(node)
                ? SimulatedReadiness.whyNotReady(kernel(node), simulation.localNanos(node, simulation.now()))
                : Optional.of("it is down");
    }

    boolean areAllReady() {
        return VOTERS.stream().allMatch(each -> whyNotReady(each).isEmpty());
    }

    Optional<NodeId> findLeader() {
        return VOTERS.stream()
                .filter(simulation::isUp)
                .filter(each -> kernel(each).isLeader(simulation.localNanos(each, simulation.now())))
                .findFirst();
    }

    void ask(NodeId node, ElectionAsk request) {
        simulation.ask(node, ElectionProgram.PART, request);
    }

    void cut(NodeId one, NodeId other) {
        simulation.cut(one, other);
        simulation.cut(other, one);
    }

    void restart(NodeId node) {
        simulation.crash(node, false);
        runFor(POLL_MILLIS);
        simulation.restart(node);
    }

    /** Lets a node lose its disk, and starts it with an empty one that replaces it. */
    void replaceDisk(NodeId node, boolean force) {
        simulation.crash(node, false);
        simulation.wipe(node);
        runFor(1_000);
        simulation.restart(node);
        runFor(POLL_MILLIS);
        ask(node, new ElectionAsk.Replace(force));
    }
}
