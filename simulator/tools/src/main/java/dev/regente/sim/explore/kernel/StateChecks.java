package dev.regente.sim.explore.kernel;

import dev.regente.election.kernel.Kernel;
import dev.regente.sim.explore.search.BrokenProperty;
import java.util.List;
import java.util.function.Consumer;

/**
 * The properties that must hold. Their memory is an immutable record and a part of the state: the more it holds, the
 * more states there are. Several threads call the methods at once.
 */
public interface StateChecks {
    /** Returns the memory before the first step. */
    Object begin();

    /** Whether this step may change the memory; if not, {@link #after} is not called. */
    boolean concerns(Step step);

    /** Returns the violation that this step alone shows; null if there is none. */
    default BrokenProperty check(Step step) {
        return null;
    }

    /** Returns the memory after this step, and reports violations to {@code broken}. */
    Object after(Object memory, Step step, Consumer<BrokenProperty> broken);

    /**
     * Returns what {@link #judge} needs of a node; called once for each state of a node.
     *
     * @param kernel the node's kernel in this state; null if no process runs
     */
    default Object fact(NodeState node, Kernel<?> kernel) {
        return null;
    }

    /**
     * Returns the violations in the state of a cluster.
     *
     * @param facts the results of {@link #fact}, by node
     */
    default List<BrokenProperty> judge(Object memory, List<Object> facts) {
        return List.of();
    }

    /** Returns what is violated if a run ends with this memory: no message, timer or write is left. */
    default List<BrokenProperty> judgeEnd(Object memory) {
        return List.of();
    }
}
