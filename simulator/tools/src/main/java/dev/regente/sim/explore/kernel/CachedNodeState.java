package dev.regente.sim.explore.kernel;

import dev.regente.sim.explore.search.BrokenProperty;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * One state of a single node in the model checker, with a cache of what each action does in that state. The same node
 * state occurs in many states of the whole cluster. All of them share one instance, so that the result of an action can
 * be reused instead of being computed again.
 */
final class CachedNodeState {
    final NodeState state;
    final long hash;
    /** The part of this node's state that the property checks need, as returned by {@link StateChecks#extractFact}. */
    final Object fact;

    final boolean withinBounds;

    final Map<KernelAction, List<Outcome>> outcomes = new ConcurrentHashMap<>();
    /**
     * Caches the requests that the simulated application can make to this node. The key is the state of the
     * application.
     */
    final Map<HashedState, List<KernelAction>> applicationRequests = new ConcurrentHashMap<>();

    CachedNodeState(NodeState state, long hash, Object fact, boolean withinBounds) {
        this.state = state;
        this.hash = hash;
        this.fact = fact;
        this.withinBounds = withinBounds;
    }

    /**
     * One possible outcome of an action at this node.
     *
     * @param after the node's state after the action
     * @param sent the messages that the node sent
     * @param step what the node did, as input for the property checks; null if the action does not affect those checks
     * @param remembered caches the results of the property checks for this outcome. The checks carry a history from
     *     step to step, and the key is that history before the step
     */
    record Outcome(
            CachedNodeState after,
            List<InFlightMessage> sent,
            Step step,
            String choice,
            BrokenProperty violation,
            Map<HashedState, CheckResult> remembered) {}

    /**
     * The result of the property checks for one step.
     *
     * @param memory the history that the checks carry on to the next step
     * @param violation the violation that the step caused; null if there is none
     */
    record CheckResult(HashedState memory, BrokenProperty violation) {}
}
