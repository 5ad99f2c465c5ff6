package dev.regente.election.confirmation;

import dev.regente.election.kernel.NodeId;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Converts between sets of nodes and texts such as {@code 1,2,3}, which are stored and sent. */
final class NodeIds {
    private NodeIds() {}

    static String encode(Set<NodeId> ids) {
        return ids.stream().sorted().map(id -> Integer.toString(id.number())).collect(Collectors.joining(","));
    }

    static Set<NodeId> decode(String text) {
        Set<NodeId> ids = new TreeSet<>();
        for (String number : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            ids.add(NodeId.of(Integer.parseInt(number)));
        }
        return ids;
    }
}
