package dev.regente.sim.core;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import java.util.List;

/**
 * The software that simulated nodes run. A process consists of one or more <i>parts</i>, each a named
 * {@linkplain Kernel kernel}. Methods are called on the simulation's thread. They must not use clocks, randomness or
 * hidden state, so that runs can be repeated.
 */
public interface Program {
    /** The largest cluster in which all nodes are connected to each other by default. */
    int MESH = 1_000;

    /**
     * The largest number of nodes for which the nodes of a ring algorithm are notified of each connection that opens at
     * start-up. A larger ring starts with its connections already open, because the n² notifications would make up most
     * of the run.
     */
    int MOST_ANNOUNCED = 100;

    /**
     * Creates the kernels for one process of the given node. This method is called each time the node starts. It must
     * return new objects each time, so that a restart loses everything that is not on disk. A message that a part sends
     * is delivered to the part with the same name on the receiving node.
     */
    List<Part<?>> parts(NodeId node);

    /**
     * Lets the parts of one node talk to each other. When the part named {@code part} publishes a notice, this method
     * returns the requests that other parts of the same node must receive as a result. The requests are delivered later
     * as separate events, in order, as through a queue between two threads. They are lost if the node crashes before
     * then.
     */
    default List<Routed> route(NodeId node, String part, Notice notice) {
        return List.of();
    }

    /**
     * Routes a notice like {@link #route(NodeId, String, Notice)}, for a program that needs to know when it was
     * published.
     *
     * @param localNanos the time on the node's clock
     */
    default List<Routed> route(NodeId node, String part, Notice notice, long localNanos) {
        return route(node, part, notice);
    }

    /**
     * Returns the peers with which the given node keeps a connection. The node's kernels are notified when such a
     * connection opens or closes. If the list of node A contains node B, the list of B must contain A. A list may
     * include the node itself. The lists do not restrict messages, which can be sent between any two nodes.
     *
     * <p>The default is all nodes, or none if there are more than {@value #MESH}, because connecting all pairs of a
     * larger cluster is too expensive.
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
     * Returns whether the given node keeps the contents of its disk when it restarts. If it does not, each of its
     * processes starts with a new, empty disk.
     */
    default boolean keepsDisk(NodeId node) {
        return true;
    }

    /**
     * Returns whether the simulation follows two idealized timing rules that textbook algorithms assume:
     *
     * <ul>
     * <li>A message that arrives at the very instant of a timeout is handled before the timeout.
     * <li>A connection opens without delay. Otherwise peers could skip a restarted node in an election, because they
     * would still consider it down.
     * </ul>
     */
    default boolean hasTextbookTiming() {
        return false;
    }

    /**
     * Returns whether the node's state is costly to save. Such states enter the run's {@link Fingerprint} in turn, eight
     * at each interval.
     */
    default boolean hasLargeState(NodeId node) {
        return false;
    }

    /** Returns whether the given store (a named file on the node's disk) keeps only its last record, instead of all. */
    default boolean keepsOnlyLast(String part, String store) {
        return false;
    }

    /**
     * Returns the type name under which a message appears in message counts and in traces. If textbooks have a name for
     * this kind of message, implementations return that name.
     */
    default String messageType(String part, Object message) {
        return message.getClass().getSimpleName();
    }

    /**
     * A kernel with its name.
     *
     * @param name the name, which must be unique on the node and equal on all nodes that run this protocol
     */
    record Part<M>(String name, Kernel<M> kernel) {}

    /**
     * A request from one part of a node to another part.
     *
     * @param part the name of the part that receives the request
     * @param ask the request
     */
    record Routed(String part, Ask ask) {}
}
