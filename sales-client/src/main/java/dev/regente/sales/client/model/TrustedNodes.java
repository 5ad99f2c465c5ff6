package dev.regente.sales.client.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The nodes that this client trusts: those named by its user, and the cluster members that the named nodes report.
 * Passwords and session tokens are sent to no other node. Thread-safe.
 */
public final class TrustedNodes {
    private static final int LIMIT = 64;

    private final Set<NodeAddress> known = new LinkedHashSet<>();
    private final boolean encryptedOnly;
    private NodeAddress coordinator;

    /**
     * Creates a list of the nodes that the user named.
     *
     * @throws IllegalArgumentException if there is no node, or more than 64
     */
    public TrustedNodes(Collection<NodeAddress> nodes) {
        if (nodes.isEmpty() || nodes.size() > LIMIT) {
            throw new IllegalArgumentException("between 1 and " + LIMIT + " servers are needed, not " + nodes.size());
        }
        known.addAll(nodes);
        encryptedOnly = nodes.stream().allMatch(node -> node.scheme().equals("https"));
    }

    /** Returns all nodes, beginning with the last known {@linkplain SalesClient coordinator}. */
    public synchronized List<NodeAddress> listInPreferredOrder() {
        List<NodeAddress> order = new ArrayList<>(known);
        if (coordinator != null) {
            order.remove(coordinator);
            order.add(0, coordinator);
        }
        return order;
    }

    /** Returns the node to which a request is sent first. */
    public synchronized NodeAddress firstToTry() {
        return listInPreferredOrder().get(0);
    }

    /**
     * Returns the node to try after {@code node} has failed, or the same node if there is no other. The list is
     * traversed backwards, because it is ordered by id and the cluster prefers the running node with the highest id as
     * its leader.
     */
    public synchronized NodeAddress nextAfter(NodeAddress node) {
        List<NodeAddress> order = new ArrayList<>(known);
        return order.get((order.indexOf(node) + order.size() - 1) % order.size());
    }

    public synchronized boolean contains(NodeAddress node) {
        return known.contains(node);
    }

    /** Remembers the coordinator, to which the next request is sent first. */
    public synchronized void setCoordinator(NodeAddress node) {
        if (known.contains(node)) {
            coordinator = node;
        }
    }

    /**
     * Adds members reported by a known node. If the user named only HTTPS nodes, no plain HTTP node is added: a
     * server's member list must not lower the security that the user chose.
     */
    public synchronized void addMembers(Collection<NodeAddress> members) {
        for (NodeAddress member : members) {
            boolean acceptable = !encryptedOnly || member.scheme().equals("https");
            if (acceptable && known.size() < LIMIT) {
                known.add(member);
            }
        }
    }
}
