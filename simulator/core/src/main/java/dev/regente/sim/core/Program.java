package dev.regente.sim.core;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import java.util.List;

/**
 * The software that simulated nodes run. A process consists of one or more <i>parts</i>, each a named kernel (a
 * deterministic state machine). Methods are called on the simulation's thread. They must not use clocks, randomness or
 * hidden state, so that runs can be repeated.
 */
public interface Program {
    /** The largest cluster in which all nodes are connected to each other by default. */
    int MESH = 1_000;

    /**
     * The largest number of nodes for which a ring algorithm gets an event for each connection at start-up. A larger
     * ring starts with its connections open, because these n² events would dominate the run.
     */
    int MOST_ANNOUNCED = 100;

    /**
     * Creates the kernels of one process. Called once for each start of a node, and returns new objects each time, so
     * that everything not on disk is lost. Messages of a part go to the part of the same name on the other node.
     */
    List<Part<?>> parts(NodeId node);

    /**
     * Returns the requests that a notice (a notification that a part publishes) triggers for other parts of the same
     * node. The requests are delivered later as separate events, in order, as through a queue between two threads; a
     * crash in between loses them.
     */
    default List<Routed> route(NodeId node, String part, Notice notice) {
        return List.of();
    }

    /**
     * Returns the peers with which the given node keeps a connection; its kernels are notified when one opens or
     * closes. If a node lists another, the other must list it too; the node itself may be included. Messages can be
     * sent between any two nodes.
     *
     * <p>The default is all nodes, or none if there are more than {@value #MESH}, because a larger full mesh is too
     * expensive.
     *
     * @param all all nodes, in the order of configuration
     */
    default List<NodeId> connections(NodeId node, List<NodeId> all) {
        return all.size() <= MESH ? all : List.of();
    }

    /**
     * Returns whether the connections are already open when the run starts, so that kernels get no event for opening
     * them.
     */
    default boolean startsConnected() {
        return false;
    }

    /**
     * Returns whether the given node has a disk that outlives its process. Otherwise each process has a new, empty
     * disk.
     */
    default boolean keepsDisk(NodeId node) {
        return true;
    }

    /**
     * Returns whether time passes as in textbooks:
     *
     * <ul>
     *   <li>A message that arrives at the very instant of a timeout is in time.
     *   <li>A connection opens without delay, so that peers do not skip a restarted node in an election because they
     *       still consider it down.
     * </ul>
     */
    default boolean hasTextbookTiming() {
        return false;
    }

    /** Returns whether the given store (a named file on the node's disk) keeps only its last record, instead of all. */
    default boolean keepsOnlyLast(String part, String store) {
        return false;
    }

    /** Returns the name under which a message is counted and traced: the textbook name where there is one. */
    default String messageType(String part, Object message) {
        return message.getClass().getSimpleName();
    }

    /**
     * A kernel with its name.
     *
     * @param name the name, which must be unique on the node and equal on all nodes that run this protocol
     */
    record Part<M>(String name, Kernel<M> kernel) {}

    /** A request, with the name of the part that receives it. */
    record Routed(String part, Ask ask) {}
}
