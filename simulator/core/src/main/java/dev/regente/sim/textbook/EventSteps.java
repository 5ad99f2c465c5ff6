package dev.regente.sim.textbook;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.MessageLabel;
import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.algorithm.paper.RingMessage;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Trace;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.textbook.Round.Action;
import dev.regente.sim.textbook.Round.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Turns the events of a run into the steps of its captions, in a way that suits every algorithm. */
final class EventSteps {
    private final Scenario scenario;
    private final NodeLabels labels;
    private final LeaderView view;
    /** Null for a built-in algorithm. */
    private final UserKernelSteps userKernel;
    /**
     * For each node, the labels of the peers with higher ids that have not answered the last message that the node sent
     * them.
     */
    private final Map<NodeId, Set<Integer>> unanswered = new TreeMap<>();

    private List<List<Integer>> sides;

    EventSteps(Scenario scenario, LeaderView view) {
        this.view = view;
        this.scenario = scenario;
        labels = NodeLabels.of(scenario);
        userKernel = AlgorithmCatalog.usesUserKernel(scenario.cluster()) ? new UserKernelSteps(labels) : null;
        sides = List.of(toLabels(scenario.cluster().ids()));
    }

    /** Returns the groups of nodes that can reach each other. */
    List<List<Integer>> sides() {
        return sides;
    }

    List<Step> createInitialSteps() {
        List<Step> steps = new ArrayList<>();
        if (scenario.cluster().initialLeader() != null) {
            steps.add(createStep(Action.WAS_LEADER, scenario.cluster().initialLeader()));
        }
        scenario.cluster().down().forEach(node -> steps.add(createStep(Action.IS_DOWN, node)));
        return steps;
    }

    /**
     * Returns the steps of an event other than sending.
     *
     * @param sent its messages that textbooks count
     * @param skipped the silent node of a ring that it skips, or null
     */
    List<Step> describe(Occurrence event, List<Occurrence.Sent> sent, NodeId skipped, World world) {
        if (userKernel != null) {
            userKernel.trackMessages(event, sent);
        }
        if (event.kind() == Occurrence.Kind.RECEIVED) {
            getOrCreateUnansweredPeers(event.node()).remove(labels.labelOf(event.from()));
        }
        List<Step> decisions = describeDecisions(event);
        List<Step> steps = new ArrayList<>(
                skipped != null && event.kind() == Occurrence.Kind.TIMER
                        ? List.of(createStep(Action.NO_ANSWER, event.node(), skipped))
                        : describeCauses(event, world, !sent.isEmpty(), !decisions.isEmpty()));
        steps.addAll(decisions);
        for (Occurrence.Sent each : sent) {
            if (each.to().compareTo(event.node()) > 0) {
                getOrCreateUnansweredPeers(event.node()).add(labels.labelOf(each.to()));
            }
        }
        return steps;
    }

    MessageLabel label(Occurrence.Sent sent) {
        return userKernel != null ? userKernel.label(sent) : label(labels, sent.type(), sent.message());
    }

    /** Returns the label of a message. Of the published rings' messages, it shows only the id or the drawn number. */
    static MessageLabel label(NodeLabels labels, String type, Object message) {
        Integer shown = null;
        if (message instanceof RingMessage.Directed directed) {
            shown = directed.id();
        } else if (message instanceof RingMessage.Probe probe) {
            shown = probe.id();
        } else if (message instanceof RingMessage.Reply reply) {
            shown = reply.id();
        } else if (message instanceof RingMessage.Drawn drawn) {
            shown = drawn.drawn();
        }
        return shown != null
                ? new MessageLabel(type, shown.toString())
                : MessageLabel.of(type, labels.relabelText(Trace.content(type, message)));
    }

    /**
     * Returns a step for each decision in the given event: the node becomes leader, suspects a node, or follows a new
     * leader.
     */
    private List<Step> describeDecisions(Occurrence event) {
        List<Step> steps = new ArrayList<>();
        boolean atStart = event.kind() == Occurrence.Kind.STARTED && event.atNanos() == 0;
        NodeId node = event.node();
        for (Notice notice : event.notices()) {
            if (notice instanceof ElectionNotice.Elected
                    && !(atStart && node.equals(scenario.cluster().initialLeader()))) {
                steps.add(createStep(Action.LEADS, node));
            } else if (notice instanceof ElectionNotice.Suspected suspected) {
                steps.add(createStep(Action.SUSPECTS, node, suspected.peer()));
            } else if (notice instanceof ElectionNotice.LeaderChanged changed
                    && !atStart
                    && changed.leader() != null
                    && !changed.leader().equals(node)) {
                steps.add(createStep(Action.FOLLOWS, node, changed.leader()));
            }
        }
        return steps;
    }

    /** Returns the steps that describe a fault, or that explain why the node sends a message or makes a decision. */
    private List<Step> describeCauses(Occurrence event, World world, boolean sends, boolean decides) {
        NodeId node = event.node();
        return switch (event.kind()) {
            case CRASHED -> List.of(createStep(Action.CRASHES, node));
            case PAUSED -> List.of(createStep(Action.PAUSES, node));
            case RESUMED -> List.of(createStep(Action.RESUMES, node));
            case NETWORK -> describeNetworkChange(world);
            case STARTED, ASKED -> describeStart(event, sends, world);
            case TIMER, LINK_DOWN -> sends || decides ? describeTimeout(event) : List.of();
            default -> List.of();
        };
    }

    private List<Step> describeStart(Occurrence event, boolean sends, World world) {
        List<Step> steps = new ArrayList<>();
        boolean returns = event.kind() == Occurrence.Kind.STARTED && event.atNanos() > 0;
        if (returns && LeaderView.PART.equals(event.part())) {
            steps.add(createStep(Action.RETURNS, event.node()));
        }
        if (sends && userKernel == null) {
            Reason missesLeader = hadRunningLeader(event, world) ? Reason.ASSUMES_NO_LEADER : Reason.NOTICES;
            steps.add(createStep(Action.STARTS_ELECTION, event.node())
                    .because(returns ? Reason.HAS_RETURNED : missesLeader));
        }
        return steps;
    }

    private boolean hadRunningLeader(Occurrence event, World world) {
        Scenario.Cluster cluster = scenario.cluster();
        if (event.kind() == Occurrence.Kind.STARTED) {
            return cluster.initialLeader() != null && !cluster.down().contains(cluster.initialLeader());
        }
        boolean hasJustWon = event.notices().stream().anyMatch(ElectionNotice.Elected.class::isInstance);
        return view.leaders(world).size() > (hasJustWon ? 1 : 0);
    }

    /** Describes a timeout or a closed connection. */
    private List<Step> describeTimeout(Occurrence event) {
        if (userKernel != null) {
            return userKernel.describeTimerOrLink(event);
        }
        NodeId node = event.node();
        if (event.event() instanceof Event.LinkDown<?> down) {
            return List.of(createStep(Action.SUSPECTS, node, down.peer()));
        }
        for (Explanation why : event.explanations()) {
            if (why.key().equals("skips") && !why.details().isEmpty()) {
                String skipped =
                        labels.relabelText(String.valueOf(why.details().get(0).value()));
                if (skipped.matches("n[0-9]{1,9}")) {
                    return List.of(new Step(
                            Action.NO_ANSWER,
                            labels.labelOf(node),
                            "",
                            List.of(Integer.valueOf(skipped.substring(1)))));
                }
            }
        }
        if (!getOrCreateUnansweredPeers(node).isEmpty()
                && event.notices().stream().anyMatch(ElectionNotice.Elected.class::isInstance)) {
            return List.of(new Step(
                    Action.NO_ANSWER, labels.labelOf(node), "", List.copyOf(getOrCreateUnansweredPeers(node))));
        }
        return List.of(createStep(Action.TIMEOUT_EXPIRES, node));
    }

    private List<Step> describeNetworkChange(World world) {
        List<List<Integer>> now = new ArrayList<>();
        List<NodeId> rest = new ArrayList<>(world.nodes());
        while (!rest.isEmpty()) {
            List<NodeId> side = new ArrayList<>(List.of(rest.remove(0)));
            for (int i = 0; i < side.size(); i++) {
                NodeId member = side.get(i);
                List<NodeId> reached = rest.stream()
                        .filter(other -> world.passes(member, other) || world.passes(other, member))
                        .toList();
                side.addAll(reached);
                rest.removeAll(reached);
            }
            now.add(toLabels(side).stream().sorted().toList());
        }
        boolean same = now.equals(sides) || (now.size() == 1 && sides.size() == 1);
        sides = now;
        String groups = String.join(
                " | ",
                now.stream()
                        .map(side -> side.toString().replaceAll("[\\[\\]]", ""))
                        .toList());
        return same
                ? List.of()
                : List.of(new Step(now.size() == 1 ? Action.HEALS : Action.SPLITS, 0, groups, List.of()));
    }

    private Set<Integer> getOrCreateUnansweredPeers(NodeId node) {
        return unanswered.computeIfAbsent(node, each -> new TreeSet<>());
    }

    private Step createStep(Action action, NodeId node, NodeId... others) {
        return new Step(action, labels.labelOf(node), "", toLabels(List.of(others)));
    }

    private List<Integer> toLabels(List<NodeId> nodes) {
        return nodes.stream().map(labels::labelOf).toList();
    }
}
