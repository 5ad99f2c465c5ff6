package dev.regente.sim.explore.kernel;

import dev.regente.election.kernel.Kernel;
import dev.regente.sim.explore.search.BrokenProperty;
import java.util.List;
import java.util.function.Consumer;

/**
 * Checks the properties that must hold in every state and step that the model checker explores. Implementations must be
 * thread-safe.
 *
 * <p>Some checks need to know what happened earlier, for example which nodes have been leader. They keep this history
 * in an immutable record called the memory. The memory is part of each explored state, so the more it records, the more
 * distinct states the model checker must explore.
 */
public interface StateChecks {
    /** Returns the memory before the first step. */
    Object initialMemory();

    /** Returns true if the step may change the memory. {@link #updateMemory} is called only for such steps. */
    boolean affectsMemory(Step step);

    /**
     * Checks the properties that need no history. Returns the violation that the step causes, or null if there is none.
     */
    default BrokenProperty checkStep(Step step) {
        return null;
    }

    /** Returns the memory after {@code step}, and reports violations to {@code broken}. */
    Object updateMemory(Object memory, Step step, Consumer<BrokenProperty> broken);

    /**
     * Extracts the information about one node that {@link #checkState} needs. The model checker calls this once for each
     * state of a node.
     *
     * @param kernel the node's {@linkplain Kernel kernel} in the state {@code node}, or null if the node is down
     */
    default Object extractFact(NodeState node, Kernel<?> kernel) {
        return null;
    }

    /**
     * Checks a state of the whole cluster and returns the violated properties.
     *
     * @param facts the result of {@link #extractFact} for each node
     */
    default List<BrokenProperty> checkState(Object memory, List<Object> facts) {
        return List.of();
    }

    /**
     * Returns the properties that are violated if a run ends with the given {@code memory}. A run ends when no message,
     * timer or write is pending.
     */
    default List<BrokenProperty> checkFinalState(Object memory) {
        return List.of();
    }
}
