package dev.regente.election.confirmation;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionAsk;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What a node tells another about its cluster. Nodes exchange reports even if they refuse each other's greeting.
 *
 * @param voters the voters with which the node runs, or will run if nothing intervenes
 * @param lineage the lineage that goes with these voters
 * @param ranAs the lineage with which a former member has run; unknown for a new node
 * @param leader the leader that the node knows, or null
 * @param hasChangedMembers whether a leader has changed the members, so that the settings no longer count
 * @param isRestored whether the node belongs to a cluster that was restored from a backup
 * @param wanted the voters in the node's settings
 * @param termFloor see {@link Decision#termFloor}. A node that has given up its voters includes its own terms
 */
public record NodeReport(
        NodeId node,
        Stage stage,
        Voters voters,
        Lineage lineage,
        Lineage ranAs,
        @Nullable NodeId leader,
        boolean hasChangedMembers,
        boolean isRestored,
        Set<NodeId> wanted,
        Edit edit,
        long termFloor) {

    /**
     * The node's part in an edit of the voters (rule F4).
     *
     * @param backed the nodes whose addition or removal it backs
     * @param agreed the nodes whose addition or removal a majority backs
     * @param hasGivenUp whether it has {@linkplain VoterReplacement given up} its voters for those in its settings
     */
    public record Edit(Set<NodeId> backed, Set<NodeId> agreed, boolean hasGivenUp) {}

    /** Where a node stands. The names are sent to peers. */
    public enum Stage {
        /** Its data directory has taken part in no cluster. */
        NEW,
        /** It is a former member whose edited settings may yet replace its voters, or their order. */
        EDITED,
        /** It runs with the voters that it has stored. */
        RUNNING,
        /** It is a former member that has given way to another cluster. */
        STOPPED
    }

    /** Copies the set. */
    public NodeReport {
        wanted = new TreeSet<>(wanted);
    }

    /** Returns whether the node counts as a running cluster. */
    public boolean isRunning() {
        return stage == Stage.RUNNING;
    }

    boolean hasLeader() {
        return isRunning() && leader != null;
    }

    /** Returns this report as lines of a name and a value. */
    public String encode() {
        return "node " + node.number()
                + "\nstage " + stage
                + "\nvoters " + voters.encode()
                + "\nlineage " + lineage.encode()
                + "\nran " + ranAs.encode()
                + "\nleader " + (leader == null ? 0 : leader.number())
                + "\nchanged " + hasChangedMembers
                + "\nrestored " + isRestored
                + "\nwanted " + NodeIds.encode(wanted)
                + "\nunfinished " + NodeIds.encode(edit.agreed()) + "\nbacked " + NodeIds.encode(edit.backed())
                + "\ngiven-up " + edit.hasGivenUp() + "\nfloor " + termFloor;
    }

    /**
     * Reads a text of {@link #encode}, and ignores lines that a later release may add.
     *
     * @throws IllegalArgumentException if it is no valid report
     */
    public static NodeReport decode(String text) {
        Map<String, String> fields = new TreeMap<>();
        for (String line : text.split("\n", -1)) {
            String[] nameAndValue = line.split(" ", 2);
            fields.put(nameAndValue[0], nameAndValue.length == 2 ? nameAndValue[1] : "");
        }
        int leader = Integer.parseInt(fields.getOrDefault("leader", ""));
        return new NodeReport(
                NodeId.of(Integer.parseInt(fields.getOrDefault("node", ""))),
                Stage.valueOf(fields.getOrDefault("stage", "")),
                Voters.decode(fields.getOrDefault("voters", "")),
                Lineage.decode(fields.getOrDefault("lineage", "")),
                Lineage.decode(fields.getOrDefault("ran", "")),
                leader == 0 ? null : NodeId.of(leader),
                "true".equals(fields.get("changed")),
                "true".equals(fields.get("restored")),
                NodeIds.decode(fields.getOrDefault("wanted", "")),
                new Edit(
                        NodeIds.decode(fields.getOrDefault("backed", "")),
                        NodeIds.decode(fields.getOrDefault("unfinished", "")),
                        "true".equals(fields.get("given-up"))),
                new ElectionAsk.TermFloor(Long.parseLong(fields.getOrDefault("floor", "0"))).term());
    }
}
