package dev.regente.election.confirmation;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.LocalNode;
import dev.regente.election.protocol.PreemptionPolicy;
import java.util.TreeMap;

/**
 * Delays the return of a preferred (highest-ranked) node that keeps gaining and quickly losing the leadership
 * (flapping). Every node records the leaderships that it sees, and the current leader decides how long the preferred
 * node must wait. So the preferred node gains nothing by restarting and forgetting its own history.
 *
 * <p>Normally a node must follow the leader for a fixed time, the <i>hold-down</i>, before it may take over. Each time
 * that a node leads for less than half the hold-down, its wait is doubled, up to sixteen times the hold-down. The wait
 * is halved again after each longer leadership, and whenever sixteen times the current wait has passed without another
 * short leadership.
 */
final class FlapDamping {
    private static final int MAX_DOUBLINGS = 4;
    private static final int CALM_WAITS = 16;
    private static final int DEFAULT_HOLD_DOWN_TIMEOUTS = 4;

    /** How many times a node's wait has been doubled, and when that number was last updated. */
    private record WaitPenalty(int doublings, long sinceNanos) {}

    private final LocalNode node;

    private final TreeMap<NodeId, WaitPenalty> history = new TreeMap<>();
    private NodeId leader;
    private long leadStartNanos;
    private long lastHeardNanos;

    FlapDamping(LocalNode node) {
        this.node = node;
    }

    /** Records the active leader, which may be this node. A renewed term counts as the same leadership. */
    void recordLeader(NodeId activeLeader) {
        if (!activeLeader.equals(leader)) {
            recordLeadershipEnd();
            leader = activeLeader;
            leadStartNanos = node.now();
        }
        lastHeardNanos = node.now();
    }

    /**
     * Adjusts the wait of the previous leader, unless that was this node: a short leadership doubles the wait, and a
     * longer one halves it.
     */
    private void recordLeadershipEnd() {
        if (leader == null || leader.equals(node.self())) {
            return;
        }
        int before = countDoublings(leader);
        int after = lastHeardNanos - leadStartNanos < holdDownNanos() / 2
                ? Math.min(MAX_DOUBLINGS, before + 1)
                : Math.max(0, before - 1);
        history.put(leader, new WaitPenalty(after, node.now()));
    }

    /** Returns how many times the wait of a node is doubled now, after subtracting the doublings that have expired. */
    private int countDoublings(NodeId id) {
        WaitPenalty seen = history.getOrDefault(id, new WaitPenalty(0, 0));
        int remaining = seen.doublings();
        long calmNanos = node.now() - seen.sinceNanos();
        while (remaining > 0 && calmNanos >= CALM_WAITS * (holdDownNanos() << remaining)) {
            calmNanos -= CALM_WAITS * (holdDownNanos() << remaining);
            remaining--;
        }
        return remaining;
    }

    /** Returns how long a node must have followed before it may ask for the leadership, by this node's policy. */
    private long holdDownNanos() {
        PreemptionPolicy policy = node.settings().preemption();
        return policy.kind() == PreemptionPolicy.Kind.AFTER_STABLE
                ? policy.holdDownNanos()
                : DEFAULT_HOLD_DOWN_TIMEOUTS * node.settings().timeoutNanos();
    }

    /**
     * Returns how much longer {@code candidate}, which asks for the leadership, has to wait; 0 if it may take over now.
     * Called on the leader, which also keeps the leadership until it has led for half the hold-down.
     *
     * @param followedNanos how long the candidate has followed without a break
     * @param ledNanos how long this node has led
     */
    long remainingWaitNanos(NodeId candidate, long followedNanos, long ledNanos) {
        // Require only nine tenths of the wait, because the other node has its own clock and starts counting when it
        // receives a heartbeat, which is before its answer arrives here.
        long requiredNanos = (holdDownNanos() << countDoublings(candidate)) / 10 * 9;
        return Math.max(0, Math.max(requiredNanos - followedNanos, holdDownNanos() / 2 - ledNanos));
    }

    /** Saves or restores the state of this object; see {@link StateFields}. */
    void saveOrRestoreFields(StateFields state) {
        leader = state.node("leader", leader);
        leadStartNanos = state.number("firstNanos", leadStartNanos);
        lastHeardNanos = state.number("lastNanos", lastHeardNanos);
        state.byNode(
                "past",
                "past",
                history,
                (rec, it) -> rec.with("doublings", it.doublings()).with("sinceNanos", it.sinceNanos()),
                rec -> new WaitPenalty(rec.integer("doublings"), rec.num("sinceNanos")));
    }
}
