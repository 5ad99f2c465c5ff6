package dev.regente.election.protocol;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import java.util.TreeMap;

/**
 * Tracks the nodes that were nominated but did not become the leader. Such a node is skipped for a period that doubles
 * with each failure, up to 32 times the first period.
 */
public final class FailedNominees {
    private static final int MAX_FACTOR = 32;

    private record SkipPeriod(long untilNanos, long forNanos) {}

    private final LocalNode localNode;
    private final TreeMap<NodeId, SkipPeriod> nodes = new TreeMap<>();

    /** Creates an empty set. */
    public FailedNominees(LocalNode localNode) {
        this.localNode = localNode;
    }

    /** Returns whether the given node is currently skipped. */
    public boolean isSkipped(NodeId node) {
        SkipPeriod entry = nodes.get(node);
        return entry != null && localNode.now() - entry.untilNanos() < 0;
    }

    /** Returns whether a node whose answer is late has failed more than once since there was a leader. */
    public boolean isRepeatedlyLate(NodeId node) {
        SkipPeriod entry = nodes.get(node);
        return entry != null && entry.forNanos() > localNode.settings().timeoutNanos();
    }

    /** Records a failure of the given node. After its first failure, the node is skipped for one timeout. */
    public void recordFailure(NodeId node) {
        long shortest = localNode.settings().timeoutNanos();
        SkipPeriod before = nodes.get(node);
        long length = before == null ? shortest : Math.min(before.forNanos() * 2, MAX_FACTOR * shortest);
        nodes.put(node, new SkipPeriod(localNode.now() + length, length));
        localNode.explain("passed-over", "node", node, "forMillis", length / 1_000_000);
    }

    /** Forgets all failures, because there is a leader. */
    public void clear() {
        nodes.clear();
    }

    /** Saves or restores the state of this object. */
    public void saveOrRestoreFields(StateFields state) {
        state.byNode(
                "passedOver",
                "passed",
                nodes,
                (rec, entry) -> rec.with("untilNanos", entry.untilNanos()).with("forNanos", entry.forNanos()),
                rec -> new SkipPeriod(rec.num("untilNanos"), rec.num("forNanos")));
    }
}
