package dev.regente.sim.algorithm;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.nomination.ClassicRing;
import dev.regente.election.nomination.ClassicRingSettings;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionMessage.HopAck;
import dev.regente.election.protocol.ElectionMessage.RingMessage;
import dev.regente.sim.core.Program;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.scenario.Assumption;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A simulated ring election that uses the election library's {@linkplain Kernel kernels} for the safety level
 * {@code classic}, at which no majority confirms the leader.
 *
 * <p>If something can fail in the scenario (it has a failure detector, nodes that are down, or faults), each node
 * acknowledges the messages of its predecessor, and nodes skip a silent successor after the timeout. In a scenario
 * without failures they neither acknowledge nor skip, so that the message counts match those in the published papers.
 *
 * @param claims the properties that the algorithm guarantees, each with the assumptions that it needs
 * @param onlyStartersCompete whether a node whose timer starts an election during another one can win beside its winner
 */
record ClassicRingAlgorithm(
        String name,
        String description,
        Map<String, Set<Assumption>> claims,
        boolean onlyStartersCompete,
        KernelFactory kernel)
        implements SimulatedAlgorithm {
    /** Creates the kernel of one node. */
    @FunctionalInterface
    interface KernelFactory {
        /** Creates a kernel for a ring of {@code nodes} nodes; {@code initial} is the initial leader, or null. */
        ClassicRing create(ClassicRingSettings settings, NodeId initial, int nodes);
    }

    /**
     * The name of the rule that lets a node know several successors. Without the rule, a node knows only its direct
     * successor and cannot skip that successor if it fails.
     */
    private static final String SUCCESSOR_LIST = "successor-list";

    @Override
    public boolean supportsOracleDetector() {
        return true;
    }

    @Override
    public boolean noticesClosedConnections() {
        return true;
    }

    private static boolean isFaultFree(Scenario scenario) {
        return scenario.cluster().heartbeatNanos() == 0
                && scenario.cluster().down().isEmpty()
                && scenario.faults().stream().allMatch(Fault.Elect.class::isInstance);
    }

    /**
     * Returns the guaranteed properties, each with the assumptions that it needs in this scenario. If nodes can be
     * skipped, each property also needs an accurate failure detector, because skipping a running node can produce a
     * second leader.
     */
    @Override
    public Map<String, Set<Assumption>> claims(Scenario scenario) {
        if (isFaultFree(scenario)) {
            return claims;
        }
        Map<String, Set<Assumption>> withSkipping = new TreeMap<>();
        claims.forEach((property, assumptions) -> {
            Set<Assumption> all = EnumSet.of(Assumption.ACCURATE_DETECTOR);
            all.addAll(assumptions);
            // An oracle does not hold back the timer of a node that knows no leader.
            if (onlyStartersCompete || !scenario.cluster().detector().oracle()) {
                all.addAll(List.of(Assumption.SYNCHRONY, Assumption.CLOCK_BOUND));
            }
            withSkipping.put(property, all);
        });
        return withSkipping;
    }

    @Override
    public boolean supportsTextbookExercises() {
        return true;
    }

    /** Creates the program that the simulated nodes run in the given scenario. */
    @Override
    public Program createProgram(Scenario scenario) {
        Scenario.Cluster cluster = scenario.cluster();
        boolean oracle = cluster.detector().oracle();
        if (oracle && cluster.heartbeatNanos() == 0) {
            throw new ScenarioException(
                    name
                            + " ignores cluster.detector when cluster.heartbeat is off; set a heartbeat, or remove cluster.detector");
        }
        boolean faultFree = isFaultFree(scenario);
        Map<NodeId, NodeId> successors = new TreeMap<>();
        for (int i = 0; i < cluster.ids().size(); i++) {
            successors.put(
                    cluster.ids().get(i),
                    cluster.ids().get((i + 1) % cluster.ids().size()));
        }
        return ClassicElectionProgram.ofRing(scenario, !faultFree, (node, first) -> {
            boolean isRejoining =
                    cluster.hasTextbookRules() && (!first || cluster.down().contains(node));
            ClassicRingSettings settings = new ClassicRingSettings(
                    node,
                    // Without failures a node needs only its successor, which saves memory in a very large ring.
                    faultFree && cluster.ids().size() > 1 ? List.of(node, successors.get(node)) : cluster.ids(),
                    List.of(),
                    isRejoining || (first && cluster.starters().starts(node, cluster.initialLeader() == null)),
                    true,
                    faultFree ? 0 : oracle ? OracleDetectorKernel.UNLIMITED_NANOS : cluster.timeoutNanos(),
                    faultFree || cluster.without().contains(SUCCESSOR_LIST)
                            ? 1
                            : Math.max(1, cluster.ids().size() - 1),
                    0,
                    cluster.heartbeatNanos(),
                    cluster.timeoutNanos());
            return kernel.create(
                    settings,
                    first && !isRejoining ? cluster.initialLeader() : null,
                    cluster.ids().size());
        });
    }

    /** Classifies a message as part of the election, of the announcement, or of failure detection. */
    @Override
    public SystemRun.Purpose classifyMessage(Object message) {
        ElectionMessage.Body body = ((ElectionMessage) message).body();
        if (body instanceof Heartbeat || body instanceof HopAck) {
            return SystemRun.Purpose.LIVENESS;
        }
        return body instanceof RingMessage ring && ring.kind() != RingMessage.Kind.ELECTION
                ? SystemRun.Purpose.ANNOUNCE
                : SystemRun.Purpose.ELECTION;
    }

    /** Returns how many node ids the message carries, as a measure of its size. */
    @Override
    public int countCarriedIds(Object message) {
        if (((ElectionMessage) message).body() instanceof RingMessage ring) {
            return ring.ids().size() + (ring.node() == null ? 0 : 1);
        }
        return 0;
    }
}
