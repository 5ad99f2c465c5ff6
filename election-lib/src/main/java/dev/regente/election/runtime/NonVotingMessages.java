package dev.regente.election.runtime;

import dev.regente.election.confirmation.NonVoting;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.LogPhrases;
import java.util.List;

/** Puts the reason why a node's vote does not count into words for an operator, with the commands that resolve it. */
public final class NonVotingMessages {
    /** What a node without a data directory must restart, because an election keeps its votes in memory. */
    static final String PROCESS = "its process (stop() and start() are not enough)";

    private static final String FORCED = "\"A forced replacement\" in docs/library/recovery.md";
    private static final String ONE_VOTER = "\"One voter\" in docs/library/recovery.md";
    private static final String WITHOUT_SURVIVOR =
            "no voter's disk has survived, keep all directories: an observer or a"
                    + " removed node with your data can go on with force-alone. See " + FORCED;

    private NonVotingMessages() {}

    /** Says why a node may not vote, and what to do. */
    public static String describe(NonVoting obstacle, OperatorCommands commands) {
        String nodes = LogPhrases.formatNodes(obstacle.nodes());
        return switch (obstacle.cause()) {
            case STARTING -> "it is starting, and waits for its first write to the disk";
            case WRITE_FAILED -> "a write to its data directory has failed. Fix the disk, and restart the node";
            case DISK_PROBLEM -> obstacle.text();
            case HELD -> obstacle.text();
            case MISSED_RESTART ->
                "it has missed the restart of a majority of the voters, which store no votes, and ignores"
                        + " their new processes. Restart " + PROCESS;
            case STALE ->
                "its data directory is stale. It was old or empty when the node started, and " + nodes
                        + " has a newer list of members. Writes that this node has accepted since then, with"
                        + " tokens up to " + obstacle.number() + ", exist only here. " + MemberClient.CHECK_DATA
                        + ". Then stop this node, move the directory away, and run " + commands.replace();
            case REPLACES_AS_ONLY_VOTER ->
                describeWaitForMember("the only voter") + ". If it is the only voter, no other can replace its"
                        + " disk: keep the old directory, and see " + ONE_VOTER;
            case REPLACES_AS_OBSERVER -> describeWaitForMember("an observer");
            case RESTORED ->
                "its data directory was restored from a copy, and may lack recent votes"
                        + (obstacle.nodes().isEmpty()
                                ? ""
                                : ". It is waiting to hear from " + nodes
                                        + "; see \"A restored disk\" in docs/library/recovery.md");
            case REPLACES -> describeReplacement(obstacle, commands);
            case REPLACES_WITH_OTHERS_LOST ->
                "it is replacing a lost disk, but the disks of " + nodes + " are lost too"
                        + (obstacle.number() > 0
                                ? ". Start every node that is or was a member. If " + WITHOUT_SURVIVOR
                                : ", so some votes may be unknown. To accept that risk, stop this node, and run "
                                        + commands.replaceByForce()
                                        + ". Do the same on another of those nodes if the rest still waits");
            case RESTORED_AMONG_TWO ->
                "its data directory was restored from a copy" + describeWaitAmongTwo(obstacle, commands);
            case REPLACES_AMONG_TWO -> "it is replacing a lost disk" + describeWaitAmongTwo(obstacle, commands);
            case RESTORED_ONLY_VOTER ->
                describeWaitAsOnlyVoter(nodes) + ". To go on with this directory, stop only this node, and run "
                        + commands.replaceByForce();
            case EMPTY_ONLY_VOTER -> describeWaitAsOnlyVoter(nodes);
            case UNKNOWN ->
                "its data directory was wiped or replaced (the old one is known to " + nodes
                        + "). Stop this node, and put the old directory back, or run " + commands.replace()
                        + ". But if it never had another directory, a different cluster of this name lists its"
                        + " address: remove it there";
            case EARLIER_CLUSTER ->
                "it was restored from a backup, but has met " + nodes + " with data from before the restore."
                        + " Restore the same backup there too. If you only stop the old nodes, restart the"
                        + " restored nodes that report this. For other ways out, see \"A restored cluster\" in"
                        + " docs/library/recovery.md";
            case NEW -> describeNewDisk(obstacle, commands);
            case NO_DISK ->
                "it stores no votes, so it waits for one lease after each start (" + obstacle.number() + " ms left)";
        };
    }

    /** Says which voters ignore this one, and what to do; empty if none does. */
    public static String describeIgnoringVoters(List<NodeId> voters, OperatorCommands commands) {
        if (voters.isEmpty()) {
            return "";
        }
        String problem = "it is ignored by " + LogPhrases.formatNodes(voters) + ", where ";
        if (commands.data().isEmpty()) {
            return problem + "an earlier process of this node is known. Unless the log there asks for a restart,"
                    + " restart " + PROCESS;
        }
        return problem + "another data directory of this node is known. If this directory has replaced that one, stop"
                + " this node" + (commands.hasNamedElections() ? ", move the directory away," : "") + " and run "
                + commands.replace()
                + ", while all other voters run. Otherwise the nodes may belong to different clusters: do not replace it";
    }

    private static String describeReplacement(NonVoting obstacle, OperatorCommands commands) {
        String replace = commands.hasNamedElections() ? commands.replace() : commands.name("replace");
        return "it is replacing a lost disk, and is waiting to hear from " + LogPhrases.formatNodes(obstacle.nodes())
                + (obstacle.alsoNew().isEmpty()
                        ? ""
                        : ". Run " + replace + " also on " + LogPhrases.formatNodes(obstacle.alsoNew())
                                + ", where the disk is new too")
                + (obstacle.number() > 0
                        ? ". Start the missing voters. If " + WITHOUT_SURVIVOR
                        : ". If a voter is gone for good, see " + FORCED);
    }

    private static String describeNewDisk(NonVoting obstacle, OperatorCommands commands) {
        if (obstacle.alsoNew().isEmpty()) {
            String awaited = obstacle.nodes().isEmpty() ? "its peers" : LogPhrases.formatNodes(obstacle.nodes());
            return "its data directory is new, and it is waiting to hear from " + awaited
                    + ". This is normal on a first start. If the cluster has had a leader already, " + awaited
                    + " must run before this node can vote";
        }
        return "its data directory is new, but it has met another data directory of "
                + LogPhrases.formatNodes(obstacle.alsoNew())
                + " before, and ignores the present one. If a node with such a directory cannot vote either, follow the"
                + " advice in its log. Otherwise stop this node, move its data directory away, and run "
                + commands.replace();
    }

    private static String describeWaitAmongTwo(NonVoting obstacle, OperatorCommands commands) {
        return ", and its list of members has only two voters. The other voter may lack writes that this node has"
                + " acknowledged together with a third one, so it is waiting for a newer list from "
                + (obstacle.nodes().isEmpty() ? "any other node" : LogPhrases.formatNodes(obstacle.nodes()))
                + ". Start every node that is or was a member and still has its data. If this node still waits then,"
                + " stop it and run " + commands.replaceByForce()
                + ", which loses the writes that the other voter lacks";
    }

    private static String describeWaitAsOnlyVoter(String nodes) {
        return "its data directory is older than the list of members on " + nodes + ", in which this node is the only"
                + " voter. Voters may have been added since, so start every node that is or was a member. If this node"
                + " still waits then, the newest data may exist only on " + nodes + ": keep all directories, and see "
                + ONE_VOTER + " on how to go on there with force-alone";
    }

    private static String describeWaitForMember(String role) {
        return "it is replacing a lost disk, but --peers lists it as " + role + ", so it is waiting for a member to"
                + " connect. If none does, give the current members in --peers";
    }
}
