package dev.regente.sim.core;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import java.util.List;

/**
 * A view of the whole state of a simulated run. It shows all nodes at once, which no simulated node can see. It is used
 * by checkers, which verify the properties of the run, and by workloads, which simulate the application.
 *
 * <p>Each node runs one or more {@linkplain Kernel kernels}. The parameter {@code part} is the name of such a kernel.
 */
public interface World {

    /** Returns the virtual time in nanoseconds, from zero. */
    long now();

    /** Returns all nodes, in the order of configuration. */
    List<NodeId> nodes();

    /** Returns whether a process runs on the given node, paused or not. */
    boolean isUp(NodeId node);

    /** Returns whether the process on the given node is paused. */
    boolean isPaused(NodeId node);

    /**
     * Returns how often a process has been started on the given node: 0 if the node has never started, 1 after its
     * first start, and so on.
     */
    int incarnation(NodeId node);

    /**
     * Returns whether messages can pass from the node {@code from} to the node {@code to}, that is, whether no fault
     * has cut this direction of their link.
     */
    boolean passes(NodeId from, NodeId to);

    /** Returns whether the two nodes have a link, and no fault cuts it in either direction. */
    default boolean connected(NodeId one, NodeId other) {
        return passes(one, other) && passes(other, one);
    }

    /**
     * Returns the node's kernel with the name {@code part}. If the node is down, returns the kernel of the process that
     * last ran on the node.
     */
    Kernel<?> kernel(NodeId node, String part);

    /** Returns the node's kernel with the name {@code part}, cast to {@code type}. */
    default <K> K kernel(NodeId node, String part, Class<K> type) {
        return type.cast(kernel(node, part));
    }

    /** Returns the disk of the given node. */
    SimDisk disk(NodeId node);

    /**
     * Returns the value of the given node's clock at a moment of virtual time, as {@code host.now()} would return it on
     * that node.
     */
    long localNanos(NodeId node, long trueNanos);

    /** Returns the first moment of virtual time at which the given node's clock shows the given value or more. */
    long trueNanos(NodeId node, long localNanos);

    /** Reports a violated property, at the present moment. */
    void violation(String property, NodeId node, String detail);

    /**
     * Reports a finding: a property that is violated but not guaranteed under these conditions. It is shown, and does
     * not fail the run.
     */
    void finding(String property, NodeId node, String detail);
}
