package dev.regente.sim.core;

import dev.regente.election.kernel.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Holds all nodes of a simulation, and finds a node by its id. */
final class NodeTable {
    private static final int MAX_LISTED = 20;
    private static final int SPARE_NUMBERS = 1_024;

    /** All nodes, in the order of configuration. */
    final List<SimNode> all;
    /** The nodes with small ids, indexed by id. Every message needs a lookup, and an array is faster than a map. */
    private final SimNode[] byNumber;

    private final Map<NodeId, SimNode> byId = new HashMap<>(); // looked up by id, never iterated

    NodeTable(List<SimNode> nodes) {
        all = List.copyOf(nodes);
        long most = 2L * all.size() + SPARE_NUMBERS;
        int largest = all.stream()
                .mapToInt(node -> node.id.number())
                .filter(number -> number <= most)
                .max()
                .orElse(0);
        byNumber = new SimNode[largest + 1];
        for (SimNode node : all) {
            if (find(node.id) != null) {
                throw new IllegalArgumentException("node " + node.id + " is listed twice");
            }
            if (node.id.number() < byNumber.length) {
                byNumber[node.id.number()] = node;
            } else {
                byId.put(node.id, node);
            }
        }
    }

    /** Returns the node with the given id, or null. */
    SimNode find(NodeId id) {
        int number = id.number();
        return number < byNumber.length ? byNumber[number] : byId.get(id);
    }

    /** Returns the node with the given id, and throws {@link IllegalArgumentException} if there is none. */
    SimNode getOrThrow(NodeId id) {
        SimNode node = find(id);
        if (node == null) {
            List<NodeId> ids =
                    all.stream().map(each -> each.id).limit(MAX_LISTED).toList();
            throw new IllegalArgumentException("node " + id + " does not exist; the cluster has "
                    + (all.size() <= MAX_LISTED
                            ? "the nodes " + ids
                            : all.size() + " nodes, starting with " + ids.get(0)));
        }
        return node;
    }
}
