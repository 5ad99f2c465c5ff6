package dev.regente.sim.explore.kernel;

import java.util.List;

/**
 * The state of a cluster at one moment. The model checker can begin its search from such a snapshot, instead of from
 * newly started nodes.
 *
 * @param nodes the state of each node, in the order of {@link ExploredCluster#nodes}
 * @param messages the messages in flight
 * @param memory what the property checks ({@link StateChecks}) remember about the steps before the snapshot
 */
public record ClusterSnapshot(List<NodeState> nodes, List<Sent> messages, Object memory) {
    /** Copies the lists. */
    public ClusterSnapshot {
        nodes = List.copyOf(nodes);
        messages = List.copyOf(messages);
    }

    /** A message in flight. Sender and receiver are zero-based node indexes. */
    public record Sent(int from, int to, Object message) {}
}
