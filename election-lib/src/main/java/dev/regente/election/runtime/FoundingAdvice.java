package dev.regente.election.runtime;

import dev.regente.election.confirmation.Decision;
import dev.regente.election.confirmation.FoundingSettings;
import dev.regente.election.confirmation.Plan;
import dev.regente.election.confirmation.Voters;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.LogPhrases;
import dev.regente.election.protocol.MemberList.Member;
import dev.regente.election.runtime.AdviceLog.Advice;
import dev.regente.election.runtime.AdviceLog.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Collects the advice for a node's log: why it is held, and where its settings differ from the cluster's members. */
public final class FoundingAdvice {
    private final FoundingMessages messages;
    private final OperatorCommands commands;
    private final FoundingSettings settings;
    private final Decision decision;
    private final Voters running;
    private final String node;
    private final Map<String, Advice> found = new LinkedHashMap<>();

    private FoundingAdvice(FoundingMessages messages) {
        this.messages = messages;
        this.commands = messages.commands();
        this.settings = messages.settings();
        this.decision = messages.decision();
        this.running = decision.edit().voters();
        this.node = "Node " + settings.self().number();
    }

    /**
     * Returns the advice by topic.
     *
     * @param members the members that a leader has set; empty if none has
     */
    public static Map<String, Advice> collect(FoundingMessages messages, List<Member> members) {
        FoundingAdvice advice = new FoundingAdvice(messages);
        advice.adviseOnHold();
        advice.adviseOnOwnEntry(members);
        advice.adviseOnOtherVoters();
        advice.adviseOnUnfinishedEdit();
        return advice.found;
    }

    private void adviseOnHold() {
        Plan.Hold hold = decision.plan().hold();
        String reason = messages.describeHold();
        if (hold == Plan.Hold.LOOKING || reason.isEmpty()) {
            return;
        }
        String waits = node + " does not vote yet: " + reason + ".";
        String stays = node + " does not vote: " + reason;
        if (messages.isShutOut()) {
            found.put("hold", Advice.urgent(Level.ERROR, node + " neither leads nor votes: " + reason + "."));
        } else if (hold == Plan.Hold.AWAITS_FOUNDERS) {
            found.put("founding", Advice.routine(waits, ""));
        } else if (hold == Plan.Hold.NONE && messages.asksToJoin() && !messages.isMajoritySilent()) {
            found.put(
                    "hold",
                    Advice.routine(
                            waits,
                            node + " has had no vote for a minute: " + reason + messages.describeWayOut(false) + "."));
        } else if (hold == Plan.Hold.NONE && !messages.wasRemoved() && !messages.isMajoritySilent()) {
            found.put("hold", Advice.routine(waits, stays + "."));
        } else {
            found.put("hold", Advice.urgent(Level.WARN, stays + "."));
        }
    }

    /** Compares this node's settings with what the members say about it. */
    private void adviseOnOwnEntry(List<Member> members) {
        NodeId self = settings.self();
        Optional<Member> own =
                members.stream().filter(each -> each.id().equals(self)).findFirst();
        if (settings.isMovedFrom(members)) {
            // A node that was moved while it was stopped has this list until it hears from the leader.
            addRoutine(
                    "address",
                    ": its list of members has it at " + own.orElseThrow().address() + ", but its settings at "
                            + settings.listAddresses().get(self) + ". Unless you have stored the new address already,"
                            + " run " + commands.move());
        }
        boolean wantsVote = settings.voters().contains(self);
        boolean lacksVote = wantsVote && !running.contains(self) && isFreeToRun();
        boolean isMissing = !members.isEmpty() && own.isEmpty();
        if (decision.edit().join() == Decision.Join.INVITED || (wantsVote ? !lacksVote : !isMissing)) {
            return;
        }
        boolean hasMissedRemoval = wantsVote && decision.plan().voters().contains(self);
        boolean wasRemoved = messages.wasRemoved() || hasMissedRemoval;
        String add = commands.changeMembers(
                commands.formatAddition(self), (wantsVote ? running : new Voters(members)).members(), wasRemoved);
        if (wasRemoved) {
            addRoutine("removed", " was removed, and is not a member any more. Stop it, or add it again with " + add);
        } else if (wantsVote) {
            addRoutine(
                    "observer",
                    " is configured as a voter, but the list of members gives it no vote. To make it a voter, run "
                            + add);
        } else {
            addWarning(
                    "outside",
                    " is not a member of the cluster, so it learns of no leader. To add it as an observer, run " + add);
        }
    }

    /** Returns whether the node has no hold that says more than the difference between its voters and the cluster's. */
    private boolean isFreeToRun() {
        Plan.Hold hold = decision.plan().hold();
        return (hold == Plan.Hold.NONE || hold == Plan.Hold.NEEDS_OWN_VOTERS)
                && !decision.edit().awaitsVote();
    }

    private void adviseOnOtherVoters() {
        Voters wanted = settings.voters();
        Decision.Edit edit = decision.edit();
        boolean lacksVote = wanted.contains(settings.self()) && !running.contains(settings.self());
        if (!isFreeToRun() || settings.hasVoters(running) || lacksVote) {
            return;
        }
        String differ = ": its settings name the voters " + FoundingMessages.formatIds(wanted)
                + ", but it goes on with the cluster's: " + FoundingMessages.formatIds(running) + ". ";
        if (running.ids().equals(wanted.ids())) {
            adviseOnRingOrder(differ);
        } else if (messages.isMajoritySilent()) {
            if (edit.isBacked() || !running.hasMajorityAmong(wanted.ids())) {
                addWarning("majority", differ + describeMissingMajority());
            }
        } else if (!edit.agreed().isEmpty() || decision.plan().hold() != Plan.Hold.NONE) {
            return;
        } else if (!edit.isBacked()) {
            adviseOnLaggingList(differ);
        } else if (settings.changes() != FoundingSettings.Changes.BY_LEADER) {
            addWarning("fixed", differ + messages.describeFixedVoters());
        } else {
            List<String> actions = new ArrayList<>();
            wanted.without(running).forEach(id -> actions.add(commands.formatAddition(id)));
            actions.addAll(listRemovals(running.without(wanted)));
            addRoutine(
                    "edit",
                    differ + "The edit applies once a majority of those has it too",
                    ". To apply it sooner, while they have a leader, run " + formatActions(actions));
        }
    }

    /** A list that only lags behind the members is no edit, but an operator may believe that it has dropped some. */
    private void adviseOnLaggingList(String differ) {
        Set<NodeId> absent = running.without(settings.voters());
        absent.retainAll(decision.hasChangedMembers() ? decision.edit().silent() : Set.of());
        for (NodeId voter : absent) {
            String warning = differ + "No answer comes from " + LogPhrases.formatNode(voter)
                    + ", which still counts as a voter. Start it, and update the peers. If it is gone for good, run "
                    + formatActions(listRemovals(List.of(voter)));
            found.put("absent " + voter, Advice.routine("", node + warning + "."));
        }
    }

    private void adviseOnRingOrder(String differ) {
        if (!decision.hasChangedMembers()) {
            addWarning(
                    "order",
                    differ + "To change the order of the ring, stop all nodes, and start them with the same peers");
        } else if (decision.edit().isReordered()) {
            addWarning(
                    "order",
                    differ + "The members have changed, so the peers no longer order the ring. To move a node to its"
                            + " end, remove the node and add it again");
        }
    }

    private String describeMissingMajority() {
        return "There is no leader, because no answer comes from "
                + LogPhrases.formatNodes(decision.edit().silent())
                + (decision.isMovedCopy()
                        ? ". Its data directory is a copy from another address, so it dials only its peers"
                        : "")
                + ". Start the missing voters, which loses nothing. If they are gone for good, "
                + messages.describeForce(commands.forceAlone());
    }

    /** Says what an edit that a majority backs is waiting for. */
    private void adviseOnUnfinishedEdit() {
        Voters voters = decision.plan().voters();
        List<NodeId> leaving =
                decision.edit().agreed().stream().filter(voters::contains).toList();
        List<NodeId> joining = decision.edit().agreed().stream()
                .filter(id -> !voters.contains(id))
                .toList();
        String waiting = ": the voters are " + FoundingMessages.formatIds(voters)
                + " so far. The edit of the peers is waiting for ";
        if (!joining.isEmpty()) {
            addRoutine("joining", waiting + LogPhrases.formatNodes(joining) + " to start with the same peers and join");
        } else if (!leaving.isEmpty()) {
            addRoutine(
                    "leaving",
                    waiting + LogPhrases.formatNodes(leaving) + " to stop",
                    ", because the leader removes no running voter by itself. To do that now, run "
                            + formatActions(listRemovals(leaving)));
        }
    }

    private static List<String> listRemovals(Collection<NodeId> ids) {
        return ids.stream().map(id -> "remove " + id.number()).toList();
    }

    /** Gives the options only with the first action. */
    private String formatActions(List<String> actions) {
        String first = commands.changeMembers(actions.get(0), running.members(), false);
        List<String> others = actions.subList(1, actions.size());
        return others.isEmpty() ? first : first + ", and then the same with " + String.join(", and with ", others);
    }

    private void addRoutine(String topic, String text) {
        addRoutine(topic, text, "");
    }

    private void addRoutine(String topic, String text, String ifOverdue) {
        found.put(topic, Advice.routine(node + text + ".", node + text + ifOverdue + "."));
    }

    private void addWarning(String topic, String text) {
        found.put(topic, Advice.urgent(Level.WARN, node + text + "."));
    }
}
