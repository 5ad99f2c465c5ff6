package dev.regente.sales.log;

import dev.regente.election.clocks.ClockComparison;
import dev.regente.election.kernel.NodeId;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The cluster as one node sees it at one moment. Only {@link SalesLog#confirmRead} makes sure that this is still true.
 *
 * @param self this node
 * @param leader the leader, if known; it may not serve yet
 * @param term the term of the leader, or of the last one; 0 if this node has known none since it started
 * @param token the fencing token under which this node serves, 0 if it does not
 * @param serving whether this node is the coordinator and accepts requests
 * @param ageMillis how long ago this node's data was known to be complete; empty if it never was
 * @param nodes all configured nodes, in configured order
 * @param trouble why this node can neither serve nor answer queries although it runs; empty if all is well
 * @param clocks the wall clocks of the nodes, as far as known here
 */
public record ClusterStatus(
        NodeId self,
        Optional<NodeId> leader,
        long term,
        long token,
        boolean serving,
        OptionalLong ageMillis,
        List<Node> nodes,
        Optional<String> trouble,
        ClockComparison clocks) {

    public ClusterStatus {
        nodes = List.copyOf(nodes);
    }

    /**
     * A configured node.
     *
     * @param address where its election listens, {@code host:port}
     * @param role {@code voter} or {@code witness}
     * @param lastIndex the last index of its log, as far as known here
     * @param http where it answers requests, once it has reported that
     * @param layout the newest layout of log entries that it can read; 0 until it has reported that
     */
    public record Node(
            NodeId id, String address, String role, OptionalLong lastIndex, Optional<URI> http, long layout) {}

    /** Returns the node with this id, if it is a member. */
    public Optional<Node> node(NodeId id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst();
    }

    /** Returns the first voter not known to read entries of this layout. */
    public Optional<Node> cannotRead(long layout) {
        return nodes.stream()
                .filter(node -> node.role().equals("voter") && node.layout() < layout)
                .findFirst();
    }

    /** Returns the highest known last index; the difference to a node's own is its lag. */
    public long highestIndex() {
        return nodes.stream()
                .mapToLong(node -> node.lastIndex().orElse(0))
                .max()
                .orElse(0);
    }

    /** Returns where callers reach this node, once it has reported that. */
    public Optional<URI> ownHttp() {
        return node(self).flatMap(Node::http);
    }

    /** Returns where the leader answers requests, if it is another node and its address is known. */
    public Optional<URI> leaderHttp() {
        return leader.filter(id -> !id.equals(self)).flatMap(this::node).flatMap(Node::http);
    }
}
