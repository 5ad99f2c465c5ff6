package dev.regente.election;

import dev.regente.election.founding.Decision;
import dev.regente.election.founding.FoundingSettings;
import dev.regente.election.founding.Plan;
import dev.regente.election.founding.Voters;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.loop.LogPhrases;
import dev.regente.election.protocol.Configuration.Member;
import dev.regente.election.protocol.ElectionAsk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
            case NONE -> decision.awaitsVote() ? describeWait(decision, wasRemoved) : "";
            case LOOKING -> ElectionAsk.Participate.LOOKING;
            case REFUSED ->
                "it has found a cluster of this name that runs with other settings"
                        + (plan.concerned().isEmpty() ? "" : " (" + nodes + ")")
                        + ", so it founds no second one. Give this node that cluster's peers, or stop all nodes and"
                        + " start them with the same peers" + describeWayOut();
            case AWAITS_VOTERS ->
                "its settings name other voters than those with which it has run (" + formatIds(plan.voters())
                        + "). The new voters apply once these run with the same peers: " + nodes
                        + ". If a node is lost for good, take it out of the peers. If it runs, but never joined the"
                        + " previous voters, restart the others with peers that omit it, and then all nodes with the"
                        + " full list";
            case NEEDS_OWN_VOTERS ->
                "the cluster runs with other voters (" + nodes + ") than this node's settings name. " + FULL_STOP;
            case LEFT_BEHIND ->
                "the cluster has gone on with other voters (" + nodes + ") while this node was stopped. "
                        + describeRescue();
            case FOUNDED_APART ->
                "its cluster was founded apart from, or has split off from, a larger one of the same name, whose voters are "
                        + nodes + ", so it has stopped for good. " + describeRescue();
            case CANNOT_WRITE -> "it cannot store its voters. Fix the disk, and restart the node";
        };
    }

    private String describeWait(Decision decision, boolean wasRemoved) {
        Voters running = decision.plan().voters();
        String found = "a cluster of this name runs with the voters " + formatIds(running)
                + ", so this node waits to be added. ";
        String remedy;
        if (wasRemoved && decision.join() != Decision.Join.INVITED) {
            remedy = "A node of its number was removed, so it does not return by itself. Give it a new number, or run "
                    + formatAddCommand(config.self(), running);
        } else if (decision.join() != Decision.Join.NO) {
            remedy = "It is asking the leader to add it";
        } else if (settings.changes() == FoundingSettings.Changes.BY_LEADER) {
            remedy = "Start it with --join (joinIfRunning() in code), or run "
                    + formatAddCommand(config.self(), running);
        } else {
            remedy = FULL_STOP;
        }
        return found + remedy + describeWayOut();
    }

    private String describeWayOut() {
        return config.data()
                .map(data -> ". If that cluster is gone for good, stop this node, and move " + data + " away")
                .orElse(". If that cluster is gone for good, restart this node");
    }

    private String describeRescue() {
        return "What this node has accepted may exist nowhere else. Stop it, and move its data directory away. Then"
                + " start it with the other cluster's peers, and copy the data back through the application. For a"
                + " sales server, see \"Bring sales back\" in the manual";
    }

    /** Returns a warning if the node votes with other voters than its settings name; otherwise an empty text. */
    String describeUnusedSettings(Decision decision) {
        Voters running = decision.plan().voters();
        Voters wanted = settings.voters();
        if (decision.plan().hold() != Plan.Hold.NONE
                || decision.awaitsVote()
                || !decision.unfinished().isEmpty()
                || settings.hasVoters(running)) {
            return "";
        } else if (decision.hasChangedMembers()
                && (!decision.isEditedAfterChange() || running.ids().equals(wanted.ids()))) {
            // The list of peers no longer counts, so it may be outdated. Only this node's own vote is worth a warning.
            return wanted.contains(config.self()) && !running.contains(config.self())
                    ? "this node is configured as a voter, but the stored list of members gives it no vote. To make it"
                            + " a voter, run " + formatAddCommand(config.self(), running)
                    : "";
        }
        String found = "its settings name the voters " + formatIds(wanted) + ", but it goes on with the cluster's: "
                + formatIds(running) + ". ";
        if (running.ids().equals(wanted.ids())) {
            return found + "To change the order of the ring, stop all nodes, and start them with the same peers";
        } else if (settings.changes() != FoundingSettings.Changes.BY_LEADER) {
            return found + FULL_STOP;
        }
        List<String> commands = new ArrayList<>();
        wanted.without(running).forEach(id -> commands.add(formatAddCommand(id, running)));
        running.without(wanted).forEach(id -> commands.add(formatCommand("remove " + id.number(), running)));
        return found + "To change them, run " + String.join(", then ", commands);
    }

    /** Returns what an edit at a full stop is waiting for; an empty text if none is unfinished. */
    String describeUnfinishedEdit(Decision decision) {
        if (decision.unfinished().isEmpty()) {
            return "";
        }
        Voters running = decision.plan().voters();
        List<NodeId> leaving =
                decision.unfinished().stream().filter(running::contains).toList();
        List<NodeId> joining = decision.unfinished().stream()
                .filter(id -> !running.contains(id))
                .toList();
        String removals = leaving.stream()
                .map(id -> formatCommand("remove " + id.number(), running))
                .collect(Collectors.joining(", then "));
        String waiting = "the voters are " + formatIds(running) + " so far. The edit of the peers is waiting for ";
        if (2 * leaving.size() >= running.members().size()) {
            return waiting + "a leader, because the members have changed before, and the voters that remain are no"
                    + " majority. Start " + LogPhrases.formatNodes(leaving) + " again, and then run " + removals;
        } else if (!joining.isEmpty()) {
            return waiting + LogPhrases.formatNodes(joining) + " to start with the same peers and join";
        }
        return waiting + "the leader to remove " + LogPhrases.formatNodes(leaving) + ". If that does not happen, run "
                + removals;
    }

    /** Returns a warning if the node drops a majority of its voters; otherwise an empty text. */
    String describeDroppedVoters(Plan plan) {
        return plan.hold() != Plan.Hold.NONE || plan.concerned().isEmpty()
                ? ""
                : "it goes on without " + LogPhrases.formatNodes(plan.concerned())
                        + ", which its settings no longer list."
                        + " The remaining voters were no majority, so they may lack the latest data, and give out a token"
                        + " again. If that is a mistake, stop this node now";
    }

    /** Returns the error for a node that has met another cluster of its name; otherwise an empty text. */
    String describeForeignCluster(Decision decision) {
        if (decision.foreign().isEmpty() || decision.plan().hold() == Plan.Hold.FOUNDED_APART) {
            return "";
        }
        Voters theirs = decision.foreign().values().iterator().next();
        return "split brain: a second cluster named '" + config.cluster() + "', with the voters " + formatIds(theirs)
                + ", was founded apart from this one, whose voters are "
                + formatIds(decision.plan().voters()) + ". It was met on "
                + LogPhrases.formatNodes(List.copyOf(decision.foreign().keySet()))
                + ". The two share no data, and may have given out the same tokens. Stop the nodes of one of them,"
                + " save their data, and add them to the other with empty data directories";
    }

    private static String formatIds(Voters voters) {
        return ElectionConfig.formatNodeNumbers(voters.order());
    }

    // --- commands

    private String formatAddCommand(NodeId added, Voters running) {
        return formatCommand(
                "add " + quote(added.number() + "=" + config.addresses().get(added)), running);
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
