package dev.regente.sim.algorithm;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.sim.core.Program;
import dev.regente.sim.scenario.Scenario;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A simulated program whose nodes run Bully or Ring at the safety level {@code classic}, where no majority confirms the
 * leader. If the scenario asks for a perfect failure detector, each {@linkplain Kernel kernel} is wrapped in a
 * {@link OracleDetectorKernel}.
 */
public final class ClassicElectionProgram implements Program {

    private final Scenario.Cluster cluster;
    private final boolean connected;
    private final boolean startsConnected;
    private final Maker kernels;
    private final Set<NodeId> started = new HashSet<>(); // never iterated: its order is undefined

    /** Creates the kernel of a node, each time the node starts. */
    @FunctionalInterface
    public interface Maker {
        /** Creates a kernel for {@code node}; {@code first} tells whether the node is starting for the first time. */
        Kernel<ElectionMessage> createKernel(NodeId node, boolean first);
    }

    /**
     * Creates the program.
     *
     * @param connected whether kernels are notified when a connection opens or closes
     */
    public ClassicElectionProgram(Scenario.Cluster cluster, boolean connected, Maker kernels) {
        this(cluster, connected, false, kernels);
    }

    /**
     * Creates the program for a ring. Normally each connection is announced to its nodes by an event. To avoid an event
     * for each pair of nodes, a ring of more than {@link Program#MOST_ANNOUNCED} nodes starts with its connections
     * already open, unless its failure detector or its network settings need those events.
     *
     * @param connected whether kernels are notified when a connection opens or closes
     */
    public static ClassicElectionProgram ofRing(Scenario scenario, boolean connected, Maker kernels) {
        Scenario.Cluster cluster = scenario.cluster();
        boolean startsConnected =
                cluster.ids().size() > MOST_ANNOUNCED && !cluster.detector().oracle();
        return new ClassicElectionProgram(cluster, connected, startsConnected, kernels);
    }

    private ClassicElectionProgram(
            Scenario.Cluster cluster, boolean connected, boolean startsConnected, Maker kernels) {
        this.startsConnected = startsConnected;
        this.cluster = cluster;
        this.connected = connected;
        this.kernels = kernels;
    }

    /** Creates the kernels that a starting node runs; here, only the election kernel. */
    @Override
    public List<Part<?>> parts(NodeId node) {
        Kernel<ElectionMessage> kernel = kernels.createKernel(node, started.add(node));
        boolean oracle = cluster.detector().oracle();
        return List.of(
                new Part<>(SimulatedAlgorithm.PART, oracle ? new OracleDetectorKernel(kernel, node, cluster) : kernel));
    }

    @Override
    public List<NodeId> connections(NodeId node, List<NodeId> all) {
        return connected ? Program.super.connections(node, all) : List.of();
    }

    @Override
    public boolean startsConnected() {
        return startsConnected;
    }

    @Override
    public boolean hasTextbookTiming() {
        return cluster.hasTextbookRules();
    }

    @Override
    public String messageType(String part, Object message) {
        return ((ElectionMessage) message).body().type();
    }
}
