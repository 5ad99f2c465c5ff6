package dev.regente.sim.explore.kernel;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.sim.scenario.Detector;
import java.util.List;

/**
 * Describes a cluster to the model checker: its nodes, the {@linkplain Kernel kernel} on each node, and the properties
 * to check. Implementations must be stateless, because several threads call them concurrently.
 */
public interface ExploredCluster {
    /** Returns all nodes, in the order of configuration. There may be at most 16. */
    List<NodeId> nodes();

    /** Returns the nodes that are down at the beginning. */
    default List<NodeId> initiallyDownNodes() {
        return List.of();
    }

    /** Creates a kernel for {@code node}; {@code restarted} is true if the node has run before. */
    Kernel<?> createKernel(NodeId node, boolean restarted);

    /**
     * Returns whether the kernel's {@code save} and {@code restore} are known to cover all its state. If not, the model
     * checker verifies both methods at each step.
     */
    default boolean isSaveKnownComplete() {
        return true;
    }

    /** Returns the checks of the properties that must hold. */
    StateChecks propertyChecks();

    /**
     * Returns whether a kernel's state is within the limits of the exploration, such as the highest term. The model
     * checker does not continue from a state beyond the limits. The limits must therefore be chosen so that a kernel
     * can never return from such a state to a state within them; otherwise the search would miss states.
     */
    default boolean isWithinBounds(Kernel<?> kernel) {
        return true;
    }

    /** Returns true if the node may be restarted in the given state. */
    default boolean mayRestart(NodeState node) {
        return true;
    }

    /** Returns true if the node's stored data survives a restart. */
    default boolean keepsDisk(NodeId node) {
        return true;
    }

    /**
     * Returns true if the named store (a log on the node's disk) keeps only its latest record, and false if it keeps
     * all records.
     */
    default boolean keepsOnlyLatestRecord(String store) {
        return false;
    }

    /** Returns the name of a message's type. */
    default String messageType(Object message) {
        return message.getClass().getSimpleName();
    }

    /** Returns true if kernels receive an event when a connection opens or closes. */
    default boolean reportsConnectionChanges() {
        return true;
    }

    /** Returns the failure detector. An oracle also reports peers that were never connected, and may err. */
    default Detector detector() {
        return Detector.TIMEOUT;
    }

    /** Returns true if all messages sent at the start are delivered before the exploration begins. */
    default boolean deliversStartupMessagesFirst() {
        return false;
    }

    /**
     * Returns the initial state of the simulated application, which can track, for example, the requests made so far.
     */
    default Object initialApplicationState() {
        return "";
    }

    /**
     * Returns the requests that the simulated application may make to a node. Calls with the same arguments must return
     * the requests in the same order.
     *
     * @param application the current state of the application
     * @param node the zero-based index of the node
     */
    default List<PossibleRequest> listRequests(Object application, int node, NodeState state) {
        return List.of();
    }

    /**
     * A request that the application can make to a node.
     *
     * @param ask the request
     * @param after the state of the application after it has made the request
     */
    record PossibleRequest(Ask ask, Object after) {}
}
