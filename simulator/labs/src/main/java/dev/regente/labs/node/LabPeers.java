package dev.regente.labs.node;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.net.Address;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.sim.scenario.NodeLabels;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The nodes of a real cluster, as the options of {@code lab node} give them.
 *
 * @param addresses all nodes, in the order of the ring
 */
public record LabPeers(NodeId self, Map<NodeId, Address> addresses, NodeLabels labels) {
    private static final int MAX_NODES = 64;

    /** Reads {@code --id}, {@code --peers} and {@code --ring}; an empty ring stands for the ascending order. */
    public static LabPeers parse(int id, String peers, List<Integer> ring, LocalizedTexts texts) {
        Map<Integer, Address> byLabel = new TreeMap<>();
        for (String peer : peers.split(",", -1)) {
            String[] parts = peer.strip().split("=", 2);
            if (parts.length < 2
                    || !parts[0].matches("0|[1-9][0-9]{0,8}")
                    || byLabel.put(Integer.valueOf(parts[0]), Address.parse(parts[1])) != null
                    || byLabel.size() > MAX_NODES) {
                throw new IllegalArgumentException(texts.format("node-peers", peer, MAX_NODES));
            }
        }
        if (!byLabel.containsKey(id)) {
            throw new IllegalArgumentException(texts.format("node-id", Integer.toString(id), peers));
        }
        List<Integer> ascending = List.copyOf(byLabel.keySet());
        List<Integer> order = ring.isEmpty() ? ascending : ring;
        if (!order.stream().sorted().toList().equals(ascending)) {
            throw new IllegalArgumentException(texts.format("node-ring", ring, ascending));
        }
        NodeLabels labels = byLabel.containsKey(0) ? NodeLabels.FROM_ZERO : NodeLabels.SAME;
        Map<NodeId, Address> addresses = new LinkedHashMap<>();
        order.forEach(label -> addresses.put(labels.nodeWithLabel(label), byLabel.get(label)));
        return new LabPeers(labels.nodeWithLabel(id), addresses, labels);
    }

    public List<NodeId> ring() {
        return List.copyOf(addresses.keySet());
    }

    public boolean countsFromZero() {
        return labels.equals(NodeLabels.FROM_ZERO);
    }
}
