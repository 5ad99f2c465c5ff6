package dev.regente.sim.core;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import java.util.List;

/**
 * A global view of a simulated run, for checkers and workloads. It shows all nodes at once, which no simulated node can
 * see.
 *
 * <p>A kernel is a protocol, written as a deterministic state machine.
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

    /** Returns how often a process has been started on the given node: 1 for the first process, 0 before it. */
    int incarnation(NodeId node);

    /** Returns whether messages can pass in the given direction, that is, whether no fault has cut it. */
    boolean passes(NodeId from, NodeId to);

    /** Returns whether the two nodes have a link, and no fault cuts it in either direction. */
    default boolean connected(NodeId one, NodeId other) {
        return passes(one, other) && passes(other, one);
    }

    /** Returns the node's kernel with the name {@code part}. If the node is down, returns that of its last process. */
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
