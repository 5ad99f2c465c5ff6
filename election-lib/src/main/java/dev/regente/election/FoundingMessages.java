package dev.regente.election;

import dev.regente.election.founding.Decision;
import dev.regente.election.founding.FoundingSettings;
import dev.regente.election.founding.Plan;
import dev.regente.election.founding.Voters;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.loop.LogPhrases;
import dev.regente.election.members.MemberClient;
import dev.regente.election.members.StoredMembersFormatter;
import dev.regente.election.protocol.Configuration.Member;
import dev.regente.election.protocol.ElectionAsk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Puts a {@link Decision} into words for an operator, with the commands that resolve it. */
record FoundingMessages(ElectionConfig config, FoundingSettings settings) {
    private static final String FULL_STOP =
            "The voters of this cluster cannot change while it runs: stop all its nodes, and start them with the same"
                    + " peers";

    /** Returns why the node may neither vote nor lead, and what to do; empty if it may. */
    String describeHold(Decision decision, boolean wasRemoved) {
        Plan plan = decision.plan();
        String nodes = LogPhrases.formatNodes(List.copyOf(plan.concerned()));
        return switch (plan.hold()) {
            case NONE -> decision.isHeld() ? describeWait(decision, wasRemoved) : "";
            case LOOKING -> ElectionAsk.Participate.LOOKING;
            case REFUSED ->
                "it has found a cluster of this name that has stopped, or runs with other settings"
                        + (plan.concerned().isEmpty() ? "" : " (" + nodes + ")")
                        + ", so it founds no second one. Follow the log of that cluster, or stop all nodes and"
                        + " start them with the same peers" + describeWayOut();
            case AWAITS_FOUNDERS ->
                "it founds a cluster only when all voters have answered that they are new. It is waiting for " + nodes
                        + " to start with the same peers"
                        + (settings.disk() == FoundingSettings.Disk.RESTORED ? ", restored from the same backup" : "");
            case AWAITS_VOTERS ->
                "its settings name other voters than those with which it has run (" + formatIds(plan.voters())
                        + "). The new voters apply once these run with the same peers: " + nodes
                        + (plan.voters().isOnly(config.self())
                                ? ". To go on alone, start it with the peers "
                                        + formatPlace(plan.voters().members().get(0))
                                : ". To withdraw the edit, start all nodes with the previous peers");
            case WITHDRAWS_EDIT ->
                "it has given up the voters " + formatIds(plan.voters()) + " for an earlier edit of the peers, which "
                        + nodes
                        + " may have applied. Start all of those with the same peers as this node. If one is gone for"
                        + " good, " + describeForce();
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
                        + describeForce();
            case CANNOT_WRITE -> "it cannot store its voters. Fix the disk, and restart the node";
        };
    }

    private String describeWait(Decision decision, boolean wasRemoved) {
        Voters running = decision.plan().voters();
        String found = "a cluster of this name runs with the voters " + formatIds(running)
                + ", so this node waits to be added. ";
        String remedy;
        if (wasRemoved) {
            // This disk has never had a vote, so the cluster may know another one under its number.
            remedy = (decision.edit().join() == Decision.Join.INVITED
                            ? "It is asking the leader to add it, which may refuse because a node of its number was removed"
                            : "A node of its number was removed, so it does not return by itself")
                    + ". Give it a new number or, if the earlier disk is gone for good, run "
                    + formatCommand(formatAddition(config.self()) + " --force", running);
        } else if (decision.edit().join() != Decision.Join.NO) {
            remedy = "It is asking the leader to add it";
        } else if (settings.changes() == FoundingSettings.Changes.BY_LEADER) {
            remedy =
                    "That happens by itself once the peers of a majority of them newly list it. Otherwise start it with"
                            + " --join (joinIfRunning() in code), or run "
                            + formatAddCommand(config.self(), running);
        } else {
            remedy = describeFixedVoters();
        }
        return found + remedy + describeWayOut();
    }

    private String describeWayOut() {
        return config.data()
                .map(data -> ". If that cluster is gone for good, " + data + " may hold the last copy of its data,"
                        + " unless this node was never a member. " + MemberClient.CHECK_DATA
                        + ". To go on with that data, "
                        + describeForce(" --peers "
                                + quote(config.self().number() + "="
                                        + config.addresses().get(config.self())))
                        + ". To start anew, stop this node, and move " + data + " away")
                .orElse(". If that cluster is gone for good, restart this node");
    }

    private String describeFixedVoters() {
        return config.data().isPresent()
                ? FULL_STOP
                : "The new peers apply once all their voters run with them, and the other voters have stopped. If they"
                        + " keep no majority of the cluster's voters, stop all its nodes, and start them with the same peers";
    }

    private String describeRejoin() {
        return config.data().isEmpty()
                ? "To join the other side, restart this node with that side's peers"
                : MemberClient.CHECK_DATA
                        + ". To join the other side, stop this node, move its data directory away, and"
                        + " start it with that side's peers and itself";
    }

    private String describeForce() {
        return describeForce("");
    }

    private String describeForce(String options) {
        return config.data()
                .map(data -> "stop this node, and run 'regente node force-alone" + formatFile("--data", data) + options
                        + formatSecurityOptions(config.self()) + "', which says what may be lost, and asks")
                .orElse("stop all nodes, and start them with the same peers");
    }

    /** Returns a warning if the node votes with other voters than its settings name; otherwise an empty text. */
    String describeUnusedSettings(Decision decision) {
        Decision.Edit edit = decision.edit();
        Voters running = edit.voters();
        Voters wanted = settings.voters();
        Plan.Hold hold = decision.plan().hold();
        if ((hold != Plan.Hold.NONE && hold != Plan.Hold.NEEDS_OWN_VOTERS)
                || edit.awaitsVote()
                || settings.hasVoters(running)) {
            return "";
        }
        String found = "its settings name the voters " + formatIds(wanted) + ", but it goes on with the cluster's: "
                + formatIds(running) + ". ";
        Set<NodeId> answering = running.ids();
        answering.removeAll(edit.silent());
        if (wanted.contains(config.self()) && !running.contains(config.self())) {
            return edit.join() == Decision.Join.INVITED
                    ? ""
                    : "this node is configured as a voter, but the stored list of members gives it no vote. To make it"
                            + " a voter, run " + formatAddCommand(config.self(), running);
        } else if (running.ids().equals(wanted.ids())) {
            return describeRingOrder(decision, found);
        } else if (!running.hasMajorityAmong(answering)) {
            boolean isEdit = edit.isBacked() || !running.hasMajorityAmong(wanted.ids());
            return isEdit ? found + describeMissingMajority(decision) : "";
        } else if (!edit.agreed().isEmpty() || hold != Plan.Hold.NONE) {
            return "";
        } else if (!edit.isBacked()) {
            return describeLaggingList(decision, found);
        } else if (settings.changes() != FoundingSettings.Changes.BY_LEADER) {
            return found + describeFixedVoters();
        }
        List<String> commands = new ArrayList<>();
        wanted.without(running).forEach(id -> commands.add(formatAddCommand(id, running)));
        running.without(wanted).forEach(id -> commands.add(formatCommand("remove " + id.number(), running)));
        return found
                + "The edit applies once a majority of those has it too. To change them sooner, while they have a leader, run "
                + String.join(", then ", commands);
    }

    /** A list that only lags behind the members is no edit, but an operator may believe that it has dropped some. */
    private String describeLaggingList(Decision decision, String found) {
        Voters running = decision.edit().voters();
        Set<NodeId> gone = running.without(settings.voters());
        gone.retainAll(decision.edit().silent());
        return gone.isEmpty() || !decision.hasChangedMembers()
                ? ""
                : found + "No answer comes from " + LogPhrases.formatNodes(gone) + ". Such voters still count, because"
                        + " no edit has taken them out of this list. If they are gone for good, run "
                        + formatRemovals(gone, running);
    }

    private static String describeRingOrder(Decision decision, String found) {
        if (!decision.hasChangedMembers()) {
            return found + "To change the order of the ring, stop all nodes, and start them with the same peers";
        }
        return decision.edit().isReordered()
                ? found + "The members have changed, so the peers no longer order the ring. To move a node to its end,"
                        + " remove the node and add it again"
                : "";
    }

    private String describeMissingMajority(Decision decision) {
        return "There is no leader, because only a majority of those can elect one or change the voters, and no answer comes from "
                + LogPhrases.formatNodes(decision.edit().silent())
                + (decision.isMovedCopy()
                        ? ". Its data directory is a copy from another address, so it dials only its peers"
                        : "")
                + ". Start the missing voters, which loses nothing. If they are gone for good, " + describeForce();
    }

    /** Returns what an edit that a majority backs is waiting for; an empty text if there is none. */
    String describeUnfinishedEdit(Decision decision) {
        if (decision.edit().agreed().isEmpty()) {
            return "";
        }
        Voters running = decision.plan().voters();
        List<NodeId> leaving =
                decision.edit().agreed().stream().filter(running::contains).toList();
        List<NodeId> joining = decision.edit().agreed().stream()
                .filter(id -> !running.contains(id))
                .toList();
        String waiting = "the voters are " + formatIds(running) + " so far. The edit of the peers is waiting for ";
        if (!joining.isEmpty()) {
            return waiting + LogPhrases.formatNodes(joining) + " to start with the same peers and join";
        }
        return waiting + LogPhrases.formatNodes(leaving)
                + " to stop, because the leader removes no running voter by itself. To do that now, run "
                + formatRemovals(leaving, running);
    }

    /** Says how to add this node, if its settings make it an observer and these members lack it; otherwise an empty text. */
    String describeMissingObserver(List<Member> members) {
        NodeId self = config.self();
        return config.roster().votes(self)
                        || members.stream().anyMatch(each -> each.id().equals(self))
                ? ""
                : "is not a member of the cluster, so it learns of no leader. To add it as an observer, run "
                        + formatAddCommand(self, new Voters(members)) + "; without /observer it becomes a voter";
    }

    /** Says which voters were missing when this node founded its cluster; an empty text if none was. */
    String describeFounding(Decision decision) {
        return decision.foundedWithout().isEmpty()
                ? ""
                : "has founded a new cluster without an answer from "
                        + LogPhrases.formatNodes(decision.foundedWithout())
                        + ". If a cluster already exists there, this is a second one; --founds-only-with-all"
                        + " (foundsOnlyWithAll() in code) rules that out";
    }

    /** Returns the error for a node that has met another cluster of its name; otherwise an empty text. */
    String describeForeignCluster(Decision decision) {
        if (decision.foreign().isEmpty() || decision.plan().isStoppedForGood()) {
            return "";
        }
        Voters theirs = decision.foreign().values().iterator().next();
        return "split brain: a second cluster named '" + config.cluster() + "', with the voters " + formatIds(theirs)
                + ", was founded apart from, or has split off from, this one, whose voters are "
                + formatIds(decision.plan().voters()) + ". It was met on "
                + LogPhrases.formatNodes(List.copyOf(decision.foreign().keySet()))
                + ". The two exchange no data, and may have given out the same tokens. If they are meant to be separate, correct"
                + " the peers that name the other. Otherwise stop the nodes of one of them, and add them to the other with"
                + " empty data directories. " + MemberClient.CHECK_DATA;
    }

    private static String formatIds(Voters voters) {
        return ElectionConfig.formatNodeNumbers(voters.order());
    }

    // --- commands

    private String formatRemovals(Collection<NodeId> ids, Voters running) {
        return ids.stream()
                .map(id -> formatCommand("remove " + id.number(), running))
                .collect(Collectors.joining(", then "));
    }

    private String formatAddCommand(NodeId added, Voters running) {
        return formatCommand(formatAddition(added), running);
    }

    private String formatAddition(NodeId id) {
        Member added = new Member(
                id, config.roster().member(id).role(), 0, config.addresses().get(id), 0);
        return "add " + quote(StoredMembersFormatter.formatAsPeers(List.of(added)));
    }

    private String formatCommand(String action, Voters running) {
        String peers =
                running.members().stream().map(FoundingMessages::formatPlace).collect(Collectors.joining(","));
        return "'regente node " + action + " --cluster " + quote(config.cluster()) + " --peers " + quote(peers)
                + formatSecurityOptions(config.self()) + "'";
    }

    private static String formatPlace(Member member) {
        return member.id().number() + "=" + member.address();
    }

    private String formatSecurityOptions(NodeId self) {
        String options = "";
        if (config.security() instanceof Security.SharedKey it) {
            options = formatFile("--key", it.file());
        } else if (config.security() instanceof Security.Certificates it) {
            options = " --id " + self.number()
                    + formatFile("--tls-cert", it.certificate())
                    + (it.key() == null
                            ? formatFile("--tls-password", it.password())
                            : formatFile("--tls-key", it.key()))
                    + formatFile("--tls-ca", it.authority());
        }
        return config.insecure() ? options + " --insecure" : options;
    }

    private static String formatFile(String option, Path file) {
        return " " + option + " " + quote(file.toAbsolutePath().toString());
    }

    /** Quotes an argument for a shell, unless it is a plain word. */
    private static String quote(String word) {
        if (word.matches("[\\w@+=:,./-]+")) {
            return word;
        }
        // A backslash before any other character stays as it is, as in a path on Windows.
        return '"' + word.replaceAll("([\"$`]|\\\\(?=[\"$`\\\\]|$))", "\\\\$1").replace("!", "\"\\!\"") + '"';
    }
}
