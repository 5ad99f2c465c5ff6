package dev.regente.election.platform;

import dev.regente.election.kernel.NodeId;
import java.util.Collection;
import java.util.List;

/** Words that many log lines and error messages share, so that they all name nodes and reasons in the same way. */
public final class LogPhrases {
    private LogPhrases() {}

    /** Formats a node for a message, as in "node 2". */
    public static String formatNode(NodeId id) {
        return "node " + id.number();
    }

    /** Formats several nodes for a message, as in "node 2", "nodes 2 and 3" or "nodes 2, 3 and 4". */
    public static String formatNodes(Collection<NodeId> ids) {
        return ids.isEmpty() ? "no node" : (ids.size() == 1 ? "node " : "nodes ") + formatNumbers(ids, "and");
    }

    /** Formats node numbers as a list, as in "2, 3 or 4" for the conjunction "or". There must be at least one node. */
    public static String formatNumbers(Collection<NodeId> ids, String conjunction) {
        List<String> all = ids.stream().map(id -> Integer.toString(id.number())).toList();
        String last = all.get(all.size() - 1);
        return all.size() == 1
                ? last
                : String.join(", ", all.subList(0, all.size() - 1)) + " " + conjunction + " " + last;
    }

    /**
     * Translates the reason why a node has lost its leadership into a plain clause.
     *
     * @param code the reason as events give it, such as {@code quorum-lost}; an unknown one is returned unchanged
     */
    public static String describeRevokeReason(String code) {
        return switch (code) {
            case "quorum-lost" -> "a majority of the voters did not answer in time";
            case "handed-off" -> "it transferred leadership to another node";
            case "stepped-down" -> "it was asked to step down";
            case "renewed" -> "it is switching to a new token, and leads again at once";
            case "clock-gap" -> "the machine was suspended or its clock jumped, so the lease may have expired";
            case "superseded" -> "another node was elected";
            case "closed" -> "it is shutting down";
            case "storage-failed" -> "it cannot write to its disk";
            case "broken" -> "the node has failed";
            default -> code;
        };
    }

    /** Returns the nodes' numbers, such as "1, 2, 3". */
    public static String formatNumbers(List<NodeId> nodes) {
        return String.join(
                ", ", nodes.stream().map(id -> Integer.toString(id.number())).toList());
    }
}
