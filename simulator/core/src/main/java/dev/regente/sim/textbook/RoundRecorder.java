package dev.regente.sim.textbook;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.recording.MessageLabel;
import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Trace;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.textbook.Round.Action;
import dev.regente.sim.textbook.Round.Arrow;
import dev.regente.sim.textbook.Round.Status;
import dev.regente.sim.textbook.Round.Step;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Watches a simulated election and divides its events into rounds, so that it can be shown step by step as in a
 * textbook.
 *
 * <p>If all messages have the same latency, a round consists of the events at one instant. Otherwise a new round begins
 * when a message that was sent in the current round arrives, or when a timer or fault has an effect after the round's
 * last event. Events that only send or receive heartbeats and acknowledgements belong to no round.
 */
public final class RoundRecorder implements Checker {
    /** The largest cluster that can be shown round by round. */
    public static final int MAX_NODES = 100;

    private static final int MAX_ROUNDS = 1_000;
    private static final int MAX_MESSAGES = 50_000;

    private final Scenario scenario;
    private final NodeLabels labels;
    private final ExerciseResultRecorder answer;
    private final List<Round> rounds = new ArrayList<>();
    private final Map<Long, SentArrow> arrows = new TreeMap<>();
    /**
     * For each node, the labels of the peers with higher ids that have not answered the last message that the node sent
     * them.
     */
    private final Map<NodeId, Set<Integer>> unanswered = new TreeMap<>();

    private List<List<Integer>> sides;
    private long lastEventNanos;
    private boolean cutShort;

    /**
     * Locates the arrow that represents a message in the figure: the arrow's round, and its index among that round's
     * arrows.
     */
    private record SentArrow(Round round, int index) {}

    /**
     * Creates a recorder for one run of the given scenario.
     *
     * @throws IllegalArgumentException if the scenario has more than {@value #MAX_NODES} nodes
     */
    public RoundRecorder(Scenario scenario) {
        if (scenario.cluster().ids().size() > MAX_NODES) {
            throw new IllegalArgumentException("rounds can be shown for at most " + MAX_NODES + " nodes, not "
                    + scenario.cluster().ids().size()
                    + "; try a smaller cluster with --set nodes=8, or look at this one with --html");
        }
        this.scenario = scenario.arranged();
        labels = NodeLabels.of(scenario);
        answer = new ExerciseResultRecorder(scenario);
        sides = List.of(toLabels(this.scenario.cluster().ids()));
    }

    /** Returns the recorded rounds. Call this method after the run has ended. */
    public ElectionRounds buildElectionRounds() {
        Scenario.Cluster cluster = scenario.cluster();
        Map<Integer, Status> nodes = new LinkedHashMap<>();
        cluster.ids()
                .forEach(node -> nodes.put(
                        labels.labelOf(node),
                        cluster.down().contains(node)
                                ? Status.DOWN
                                : node.equals(cluster.initialLeader()) ? Status.LEADING : Status.RUNNING));
        Round start = new Round(0, 0, createInitialSteps(), List.of(), nodes, List.of(toLabels(cluster.ids())));
        return new ElectionRounds(
                scenario.name(), AlgorithmCatalog.isRing(cluster), start, rounds, cutShort, answer.computeAnswer());
    }

    private List<Step> createInitialSteps() {
        List<Step> steps = new ArrayList<>();
        if (scenario.cluster().initialLeader() != null) {
            steps.add(createStep(Action.WAS_LEADER, scenario.cluster().initialLeader()));
        }
        scenario.cluster().down().forEach(node -> steps.add(createStep(Action.IS_DOWN, node)));
        return steps;
    }

    @Override
    public void after(Occurrence event, World world) {
        answer.after(event, world);
        if (cutShort) {
            return;
        }
        if (event.kind() == Occurrence.Kind.DROPPED) {
            if (world.isUp(event.node()) && arrows.containsKey(event.messageNumber())) {
                markLost(arrows.get(event.messageNumber()));
            }
            return;
        }
        if (event.kind() == Occurrence.Kind.RECEIVED) {
            getOrCreateUnansweredPeers(event.node()).remove(labels.labelOf(event.from()));
        }
        List<Occurrence.Sent> sent = event.sent().stream()
                .filter(each -> answer.isCounted(event, each.type(), each.message()))
                .toList();
        List<Step> steps = describeDecisions(event);
        steps.addAll(describeCauses(event, world, !sent.isEmpty(), !steps.isEmpty()));
        if (steps.isEmpty() && sent.isEmpty()) {
            return;
        }
        if (beginsRound(event)) {
            cutShort = rounds.size() == MAX_ROUNDS || arrows.size() > MAX_MESSAGES;
            if (cutShort) {
                return;
            }
            List<Step> first = rounds.isEmpty() ? createInitialSteps() : new ArrayList<>();
            rounds.add(new Round(
                    rounds.size() + 1,
                    event.atNanos(),
                    first,
                    new ArrayList<>(),
                    new LinkedHashMap<>(),
                    new ArrayList<>()));
        }
        Round round = rounds.get(rounds.size() - 1);
        lastEventNanos = event.atNanos();
        round.steps().addAll(steps);
        sent.forEach(each -> recordSend(round, event.node(), each));
        world.nodes().forEach(node -> round.nodes().put(labels.labelOf(node), determineStatus(node, world)));
        round.sides().clear();
        round.sides().addAll(sides);
    }

    private boolean beginsRound(Occurrence event) {
        if (rounds.isEmpty()) {
            return true;
        }
        SentArrow received = arrows.get(event.messageNumber());
        if (received != null && received.round().number() == rounds.size()) {
            return true;
        }
        return event.atNanos() > lastEventNanos && (received == null || answer.latencyNanos() > 0);
    }

    private Status determineStatus(NodeId node, World world) {
        boolean yetToStart =
                world.incarnation(node) == 0 && !scenario.cluster().down().contains(node);
        if (!world.isUp(node) && !yetToStart) {
            return Status.DOWN;
        }
        LeaderView view = answer.leaderView();
        if (view.leads(node, world)
                || (yetToStart && node.equals(scenario.cluster().initialLeader()))) {
            return Status.LEADING;
        }
        return view.follows(node) != null && view.leads(view.follows(node), world) ? Status.FOLLOWING : Status.RUNNING;
    }

    private void recordSend(Round round, NodeId from, Occurrence.Sent sent) {
        MessageLabel label = createLabel(sent.type(), sent.message());
        int to = labels.labelOf(sent.to());
        SentArrow arrow = new SentArrow(round, round.arrows().size());
        arrows.put(sent.number(), arrow);
        round.arrows().add(new Arrow(labels.labelOf(from), to, label, false));
        round.steps().add(new Step(Action.SENDS, labels.labelOf(from), label.toString(), List.of(to)));
        if (sent.to().compareTo(from) > 0) {
            getOrCreateUnansweredPeers(from).add(to);
        }
        if (sent.fate() == Occurrence.Fate.LOST || sent.fate() == Occurrence.Fate.CUT) {
            markLost(arrow);
        }
    }

    private static void markLost(SentArrow sent) {
        Arrow arrow = sent.round().arrows().get(sent.index());
        sent.round().arrows().set(sent.index(), new Arrow(arrow.from(), arrow.to(), arrow.label(), true));
        sent.round()
                .steps()
                .add(new Step(Action.IS_LOST, arrow.from(), arrow.label().type(), List.of(arrow.to())));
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
            case STARTED, ASKED -> describeStart(event, sends);
            case TIMER, LINK_DOWN -> sends || decides ? describeTimeout(event) : List.of();
            case RECEIVED -> describeRingMessage(event, sends, decides);
            default -> List.of();
        };
    }

    private List<Step> describeStart(Occurrence event, boolean sends) {
        List<Step> steps = new ArrayList<>();
        if (event.kind() == Occurrence.Kind.STARTED && event.atNanos() > 0 && LeaderView.PART.equals(event.part())) {
            steps.add(createStep(Action.RETURNS, event.node()));
        }
        if (sends) {
            steps.add(createStep(Action.STARTS_ELECTION, event.node()));
        }
        return steps;
    }

    /** Describes a timeout or a closed connection. */
    private List<Step> describeTimeout(Occurrence event) {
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
        String timer = ((Event.TimerFired<?>) event.event()).timer();
        return List.of(new Step(Action.TIMER_EXPIRES, labels.labelOf(node), timer, List.of()));
    }

    /** Describes a ring message that has returned to its initiator or is discarded by its receiver. */
    private List<Step> describeRingMessage(Occurrence event, boolean sends, boolean decides) {
        if (!(event.message() instanceof ElectionMessage message
                && message.body() instanceof ElectionMessage.RingMessage ring)) {
            return List.of();
        }
        boolean isBack = event.node()
                .equals(ring.ids().isEmpty() ? ring.node() : ring.ids().get(0));
        if (!isBack && (sends || decides)) {
            return List.of();
        }
        String label = createLabel(event.messageType(), message).toString();
        return List.of(new Step(
                isBack ? Action.MESSAGE_IS_BACK : Action.DISCARDS, labels.labelOf(event.node()), label, List.of()));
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

    private MessageLabel createLabel(String type, Object message) {
        return MessageLabel.of(type, labels.relabelText(Trace.content(type, message)));
    }

    private Step createStep(Action action, NodeId node, NodeId... others) {
        return new Step(action, labels.labelOf(node), "", toLabels(List.of(others)));
    }

    private List<Integer> toLabels(List<NodeId> nodes) {
        return nodes.stream().map(labels::labelOf).toList();
    }
}
