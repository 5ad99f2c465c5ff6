package dev.regente.sim.explore.kernel;

import dev.regente.sim.explore.search.BrokenProperty;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * One state of a single node in the model checker, with a cache of the outcomes of the node's actions. All cluster
 * states in which the node is in this state share the instance. The checker state is the history that the property
 * checks carry from step to step.
 */
final class CachedNode {
    final NodeState state;
    final long hash;
    /** The part of this node's state that the property checks need, as returned by {@link StateChecks#extractFact}. */
    final Object fact;

    final boolean withinBounds;

    final Map<KernelAction, List<Outcome>> outcomes = new ConcurrentHashMap<>();
    /** The application requests that are possible at this node, cached by application state. */
    final Map<CheckerState, List<KernelAction>> applicationRequests = new ConcurrentHashMap<>();

    CachedNode(NodeState state, long hash, Object fact, boolean withinBounds) {
        this.state = state;
        this.hash = hash;
        this.fact = fact;
        this.withinBounds = withinBounds;
    }

    /**
     * An outcome of an action at this node.
     *
     * @param step the executed step, or null if it does not affect the property checks
     * @param remembered a cache of the results of the property checks, keyed by the checker state before the step
     */
    record Outcome(
            CachedNode after,
            List<InFlightMessage> sent,
            Step step,
            String choice,
            BrokenProperty violation,
            Map<CheckerState, CheckResult> remembered) {}

    /** The checker state after a step, and the violation that the step caused (null if none). */
    record CheckResult(CheckerState memory, BrokenProperty violation) {}
}
