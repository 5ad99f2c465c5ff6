package dev.regente.sim.explore.kernel;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import java.util.List;

/** A cluster to explore, with one kernel on each node. Stateless: several threads call it at once. */
public interface ExploredCluster {
    /** All nodes, in the order of configuration; at most 16. */
    List<NodeId> nodes();

    /** The nodes that do not run at the beginning. */
    default List<NodeId> down() {
        return List.of();
    }

    /** Creates a kernel for this node. */
    Kernel<?> kernel(NodeId node, boolean restarted);

    /**
     * Returns whether the kernel's {@code save} and {@code restore} are known to cover all its state. If not, the
     * explorer verifies them at each step.
     */
    default boolean isSaveTested() {
        return true;
    }

    /** The properties that must hold. */
    StateChecks checks();

    /**
     * Returns whether a kernel's state is within the bounds. States outside them are not explored, so a kernel that has
     * left the bounds must never be able to return within them.
     */
    default boolean isWithinBounds(Kernel<?> kernel) {
        return true;
    }

    /** Whether a process may be restarted on this node. */
    default boolean mayRestart(NodeState node) {
        return true;
    }

    /** Whether this node has a disk that outlives its process. */
    default boolean keepsDisk(NodeId node) {
        return true;
    }

    /** Whether this store keeps only its last record instead of all. */
    default boolean keepsOnlyLast(String store) {
        return false;
    }

    /** The name of a message's type. */
    default String type(Object message) {
        return message.getClass().getSimpleName();
    }

    /** Whether kernels get an event when a connection opens or closes. */
    default boolean reportsLinks() {
        return true;
    }

    /** Whether all messages sent at the start are delivered before the exploration begins. */
    default boolean deliversStartMessages() {
        return false;
    }

    /** The initial state of the application, such as the requests that it has made. */
    default Object application() {
        return "";
    }

    /** Returns the requests that the application may make to this node; their order depends only on the arguments. */
    default List<Asking> asks(Object application, int node, NodeState state) {
        return List.of();
    }

    /**
     * A request of the application.
     *
     * @param after the state of the application afterwards
     */
    record Asking(Ask ask, Object after) {}
}
