package dev.regente.election.runtime;

import dev.regente.election.confirmation.Decision;
import dev.regente.election.confirmation.FoundingSettings;
import dev.regente.election.confirmation.Plan;
import dev.regente.election.confirmation.Voters;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.LogPhrases;
import dev.regente.election.protocol.ElectionAsk;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * Puts a {@link Decision} into words for an operator, with the commands that resolve it.
 *
 * @param wasRemoved whether the cluster has removed a node of this number
 * @param mayHoldData whether the data directory has belonged to a cluster, or was filled from a backup
 */
public record FoundingMessages(
        OperatorCommands commands,
        FoundingSettings settings,
        Decision decision,
        boolean wasRemoved,
        boolean mayHoldData) {
    private static final String FULL_STOP =
            "The voters of this cluster cannot change while it runs: stop all its nodes, and start them with the same"
                    + " peers";

    /** Returns why the node may neither vote nor lead, and what to do; empty if it may. */
    public String describeHold() {
        NodeId self = settings.self();
        Plan plan = decision.plan();
        String nodes = LogPhrases.formatNodes(List.copyOf(plan.concerned()));
        return switch (plan.hold()) {
            case NONE -> decision.isHeld() ? describeWait() : "";
            case LOOKING -> ElectionAsk.Participate.LOOKING;
            case REFUSED ->
                "it has found a cluster of this name that has stopped, or runs with other settings"
                        + (plan.concerned().isEmpty() ? "" : " (" + nodes + ")")
                        + ", so it founds no second one. Start that cluster, or give this node its peers and settings"
                        + describeWayOut(true);
            case AWAITS_FOUNDERS ->
                "it founds a cluster only when all voters have answered that they are new. It is waiting for " + nodes
                        + " to start with the same peers. If a machine is gone for good, take it out of the peers of"
                        + " all nodes, and restart them; the tokens then begin at 1, even if a cluster has run there";
            case AWAITS_VOTERS ->
                "its settings name other voters than those with which it has run (" + formatIds(plan.voters())
                        + "). The new voters apply once these run with the same peers: " + nodes
                        + (plan.voters().isOnly(self)
                                ? ". To go on alone, start it with the peers " + self.number() + "="
                                        + plan.voters().members().get(0).address()
                                : ". To withdraw the edit, start all nodes with the previous peers");
            case WITHDRAWS_EDIT ->
                "it has given up the voters " + formatIds(plan.voters()) + " for an earlier edit of the peers, which "
                        + nodes
                        + " may have applied. Start all of those with the same peers as this node. If one is gone for"
                        + " good, " + describeForce(commands.forceAlone());
            case NEEDS_OWN_VOTERS ->
                "the cluster runs with other voters (" + nodes + ") than this node's settings name. " + FULL_STOP
                        + ". If that changes nothing, first start those voters once with peers that name just them";
            case LEFT_BEHIND ->
                "the cluster has gone on with other voters (" + nodes + ") while this node was stopped. "
                        + describeRejoin() + ". If the other side is the wrong one, stop it instead";
            case DROPPED ->
                "'force-alone' has dropped it from the cluster, which has gone on with other voters (" + nodes + "). "
                        + describeRejoin();
            case OTHER_CLUSTER ->
                "a second cluster of this name, which was founded apart from its own or split off by force-alone, runs on "
                        + nodes + ". "
                        + describeRejoin() + ". To keep this side instead, do that with the other nodes, or stop them"
                        + " and restart this one";
            case FOUNDED_APART ->
                "release 0.7 has stopped it, because its cluster was founded apart from a larger one, whose voters are "
                        + nodes + ". " + describeRejoin() + ". To keep this side instead, stop the other cluster, "
                        + describeForce(commands.forceAlone());
            case CANNOT_WRITE -> "it cannot store its voters. Fix the disk, and restart the node";
        };
    }

    /** Returns whether the node belongs to another cluster than the one that it has met, so that no wait can help. */
    public boolean isShutOut() {
        Plan plan = decision.plan();
        return plan.isStoppedForGood()
                || plan.hold() == Plan.Hold.LEFT_BEHIND
                || plan.hold() == Plan.Hold.OTHER_CLUSTER;
    }

    public boolean asksToJoin() {
        return decision.asksToJoin(wasRemoved);
    }

    /** Returns whether so many of the cluster's voters are known not to answer that it can have no leader. */
    boolean isMajoritySilent() {
        Set<NodeId> answering = decision.edit().voters().ids();
        return answering.removeAll(decision.edit().silent())
                && !decision.edit().voters().hasMajorityAmong(answering);
    }

    private String describeWait() {
        Voters running = decision.plan().voters();
        String addition = commands.formatAddition(settings.self());
        String remedy;
        if (wasRemoved) {
            // This disk has never had a vote, so the cluster may know another one under its number.
            remedy = (asksToJoin()
                            ? "It is asking the leader to add it, which may refuse because a node of its number was removed"
                            : "A node of its number was removed, so it does not return by itself")
                    + ". Give it a new number or, if the earlier disk is gone for good, run "
                    + commands.changeMembers(addition + " --force", running.members(), true);
        } else if (isMajoritySilent()) {
            remedy = "No answer comes from "
                    + LogPhrases.formatNodes(decision.edit().silent()) + ". Start the missing voters";
        } else if (asksToJoin()) {
            remedy = "It is asking the leader to add it";
        } else if (settings.changes() == FoundingSettings.Changes.BY_LEADER) {
            remedy = "An edit of their peers adds it by itself. Otherwise run "
                    + commands.changeMembers(addition, running.members(), false);
        } else {
            remedy = describeFixedVoters();
        }
        return "a cluster of this name " + (isMajoritySilent() ? "has" : "runs with") + " the voters "
                + formatIds(running) + ", so this node waits to be added. " + remedy
                + (asksToJoin() && !isMajoritySilent() ? "" : describeWayOut(false));
    }

    /**
     * Says what to do if the cluster that this node waits for no longer exists.
     *
     * @param hasStopped whether that cluster is known not to work with this node's settings
     */
    String describeWayOut(boolean hasStopped) {
        String ifGone = ". If that cluster is gone for good, ";
        Path data = commands.data().orElse(null);
        if (data == null) {
            return ifGone + "restart " + NonVotingMessages.PROCESS;
        } else if (!mayHoldData) {
            return ifGone + "stop this node, and move " + data + " away";
        } else if (!hasStopped && !isMajoritySilent()) {
            return "";
        }
        return ifGone + "this directory may hold the last copy of its data. To go on with that data, "
                + describeForce(commands.forceAloneAsOutsider());
    }

    String describeFixedVoters() {
        return commands.data().isPresent()
                ? FULL_STOP
                : "The new peers apply once all their voters run with them, and the other voters have stopped. If they"
                        + " keep no majority of the cluster's voters, stop all its nodes, and start them with the same peers";
    }

    private String describeRejoin() {
        return commands.data().isEmpty()
                ? "To join the other side, give this node that side's peers, and restart " + NonVotingMessages.PROCESS
                : MemberClient.CHECK_DATA
                        + ". To join the other side's members, stop this node, move its data directory away, and"
                        + " start it with " + MemberClient.AS_NEW_NODE;
    }

    /** Returns the last resort, which is {@code command} for a node with a data directory. */
    String describeForce(String command) {
        return commands.data().isPresent()
                ? "stop this node, and run " + command + ", which says what may be lost, and asks"
                : "stop all nodes, and start them with the same peers";
    }

    /** Returns the error for a node that has met another cluster of its name; otherwise an empty text. */
    public String describeForeignCluster() {
        if (decision.foreign().isEmpty() || decision.plan().isStoppedForGood()) {
            return "";
        }
        Voters theirs = decision.foreign().values().iterator().next();
        return "split brain: a second cluster named '" + commands.cluster() + "', with the voters "
                + formatIds(theirs)
                + ", was founded apart from, or has split off from, this one, whose voters are "
                + formatIds(decision.plan().voters()) + ". It was met on "
                + LogPhrases.formatNodes(List.copyOf(decision.foreign().keySet()))
                + ". The two exchange no data, and may have given out the same tokens. If they are meant to be separate, correct"
                + " the peers that name the other. Otherwise stop the nodes of one of them, and add them to the other with"
                + " empty data directories. "
                + MemberClient.CHECK_DATA;
    }

    static String formatIds(Voters voters) {
        return LogPhrases.formatNumbers(voters.order());
    }
}
