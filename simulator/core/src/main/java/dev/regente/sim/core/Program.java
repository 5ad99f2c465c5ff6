package dev.regente.sim.core;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import java.util.List;

/**
 * The program that runs on the nodes. Called on the simulation's thread. Must be free of clocks, randomness and hidden
 * state, so that runs can be repeated.
 */
public interface Program {
    /** The most nodes that are all connected to each other by default. */
    int MESH = 1_000;

    /** The largest textbook ring that gets an event for each connection at its start; n² events would be most of a larger run. */
    int MOST_ANNOUNCED = 100;

    /**
     * Creates the kernels of one process. Called once for each start of a node, and returns new objects each time, so
     * that everything not on disk is lost. Messages of a part go to the part of the same name on the other node.
     */
    List<Part<?>> parts(NodeId node);

    /**
     * Returns the asks that follow from a notice, for parts of the same node. They arrive later as events of their own,
     * in order, as between two threads; a crash in between loses them.
     */
    default List<Routed> route(NodeId node, String part, Notice notice) {
        return List.of();
    }

    /**
     * The peers with which this node keeps a connection; its kernels are notified when one opens or closes. If a node
     * lists another, the other must list it too; the node itself may be included. Messages can be sent between any two
     * nodes.
     *
     * <p>By default all nodes, or none if there are more than {@value #MESH}, because a larger full mesh is too
     * expensive.
     *
     * @param all all nodes, in the order of configuration
     */
    default List<NodeId> connections(NodeId node, List<NodeId> all) {
        return all.size() <= MESH ? all : List.of();
    }

    /** Whether the connections between the first processes are open from the start, without an event for each. */
    default boolean startsConnected() {
        return false;
    }

    /** Whether this node has a disk that outlives its process. Otherwise each process has a new disk, with another identity. */
    default boolean keepsDisk(NodeId node) {
        return true;
    }

    /**
     * Whether time passes as in textbooks: a message that arrives at the very instant of a timeout is in time, and a
     * connection opens without delay, so that a node that has returned is not skipped.
     */
    default boolean hasTextbookTiming() {
        return false;
    }

    /** Whether this store keeps only its last record, instead of all. */
    default boolean keepsOnlyLast(String part, String store) {
        return false;
    }

    /** The name under which a message is counted and traced: the textbook name where there is one. */
    default String messageType(String part, Object message) {
        return message.getClass().getSimpleName();
    }

    /**
     * A kernel with its name.
     *
     * @param name unique on the node; the same for the same protocol on all nodes
     */
    record Part<M>(String name, Kernel<M> kernel) {}

    /** An ask for one part. */
    record Routed(String part, Ask ask) {}
}
