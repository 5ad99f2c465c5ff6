package dev.regente.sim.explore.kernel;

import dev.regente.sim.explore.search.BrokenProperty;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A state of one node, shared by all states of the cluster, with a cache of the outcomes of its actions. */
final class CachedNode {
    final NodeState state;
    final long hash;
    /** The result of {@link StateChecks#fact}. */
    final Object fact;

    final boolean withinBounds;

    final Map<KernelAction, List<Outcome>> outcomes = new ConcurrentHashMap<>();
    /** The possible requests, by the state of the application. */
    final Map<CheckerState, List<KernelAction>> asks = new ConcurrentHashMap<>();

    CachedNode(NodeState state, long hash, Object fact, boolean withinBounds) {
        this.state = state;
        this.hash = hash;
        this.fact = fact;
        this.withinBounds = withinBounds;
    }

    /**
     * An outcome of an action at this node.
     *
     * @param step null if it does not change the memory of the checks
     * @param remembered a cache of the checks' results, by their memory before the step
     */
    record Outcome(
            CachedNode after,
            List<Message> sent,
            Step step,
            String choice,
            BrokenProperty violation,
            Map<CheckerState, Judged> remembered) {}

    /** The memory of the checks after a step, and the violation; null if there is none. */
    record Judged(CheckerState memory, BrokenProperty violation) {}
}
