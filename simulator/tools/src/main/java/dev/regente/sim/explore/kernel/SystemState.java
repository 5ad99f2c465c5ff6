package dev.regente.sim.explore.kernel;

import java.util.Arrays;

/**
 * An immutable state of the whole cluster in the model checker: all nodes, the messages in flight, and the number of
 * faults so far.
 */
public final class SystemState {
    private final CachedNodeState[] nodes;
    final InFlightMessages messages;
    /** The history that the property checks keep; see {@link StateChecks}. */
    final HashedState checks;
    /** The state of the simulated application that makes requests to the nodes. */
    final HashedState application;
    /**
     * How many actions of each limited kind, such as crashes, have happened so far. The index is the ordinal of the
     * {@code Bound} that limits the kind.
     */
    private final byte[] actionCounts;

    final long hash;

    SystemState(
            CachedNodeState[] nodes,
            InFlightMessages messages,
            HashedState checks,
            HashedState application,
            byte... actionCounts) {
        this.nodes = nodes;
        this.messages = messages;
        this.checks = checks;
        this.application = application;
        this.actionCounts = actionCounts;
        long sum = ContentHashes.of(messages.hash, Arrays.hashCode(actionCounts));
        for (CachedNodeState node : nodes) {
            sum = ContentHashes.of(sum, node.hash);
        }
        this.hash = ContentHashes.of(ContentHashes.of(sum, checks.hash()), application.hash());
    }

    CachedNodeState nodeAt(int nodeIndex) {
        return nodes[nodeIndex];
    }

    int actionCount(int bound) {
        return actionCounts[bound];
    }

    SystemState withMessages(InFlightMessages others) {
        return new SystemState(nodes, others, checks, application, actionCounts);
    }

    /** Returns a copy in which all action counters are zero. */
    SystemState withCountersReset() {
        return new SystemState(nodes, messages, checks, application, new byte[actionCounts.length]);
    }

    CachedNodeState[] copyNodesWith(int nodeIndex, CachedNodeState node) {
        CachedNodeState[] changed = nodes.clone();
        changed[nodeIndex] = node;
        return changed;
    }

    /** Returns a copy of the action counters, with the counter at index {@code bound} incremented. */
    byte[] copyCountsAndIncrement(int bound) {
        byte[] more = actionCounts.clone();
        more[bound]++;
        return more;
    }

    byte[] actionCounts() {
        return actionCounts;
    }
}
