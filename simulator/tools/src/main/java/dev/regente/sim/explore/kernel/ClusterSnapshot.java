package dev.regente.sim.explore.kernel;

import java.util.List;

/**
 * The state of a cluster at one moment. An exploration may begin with it instead of the start of the processes.
 *
 * @param nodes in the order of the cluster
 * @param messages the messages in flight
 * @param memory the state of the property checks; see {@link StateChecks}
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
