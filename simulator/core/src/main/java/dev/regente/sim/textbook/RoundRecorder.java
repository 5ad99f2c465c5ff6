package dev.regente.sim.textbook;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.MessageLabel;
import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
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
import java.util.TreeMap;
import java.util.stream.Stream;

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
    private final EventSteps eventSteps;
    private final Narrator narrator;
    private final LapRecorder laps = new LapRecorder();
    private final List<Round> rounds = new ArrayList<>();
    private final Map<Long, SentArrow> arrows = new TreeMap<>();

    private long lastEventNanos;
    private int lastRoundOutsideLaps;
    private boolean cutShort;

    /** Locates the arrow of a message: its round and its lap, which may be null, each with the arrow's index there. */
    private record SentArrow(Round round, int index, LapRecorder.Panel lap, int indexInLap) {}

    /**
     * Creates a recorder for one run of the given scenario.
     *
     * @throws IllegalArgumentException if the scenario has more than {@value #MAX_NODES} nodes
     */
    public RoundRecorder(Scenario scenario) {
        this(scenario, false);
    }

    /** Like {@link #RoundRecorder(Scenario)}; a user's kernel has laps only if {@code userKernelIsRing} is set. */
    public RoundRecorder(Scenario scenario, boolean userKernelIsRing) {
        if (scenario.cluster().ids().size() > MAX_NODES) {
            throw new IllegalArgumentException("rounds can be shown for at most " + MAX_NODES + " nodes, not "
                    + scenario.cluster().ids().size()
                    + "; try a smaller cluster with --set nodes=8, or look at this one with --html");
        }
        this.scenario = scenario.arranged();
        labels = NodeLabels.of(scenario);
        answer = new ExerciseResultRecorder(scenario, userKernelIsRing);
        eventSteps = new EventSteps(this.scenario, answer.leaderView());
        narrator = Narrator.of(this.scenario);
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
        Round start = new Round(
                0, 0, eventSteps.createInitialSteps(), List.of(), nodes, List.of(List.copyOf(nodes.keySet())));
        List<RingTrips.Trip> endless = answer.findEndlessTrips();
        List<Round> byLap = answer.trips().goesRound() ? laps.buildLaps(start.steps(), endless) : List.of();
        ExerciseResult result = answer.computeAnswer();
        if (result.follows().isEmpty()) {
            // Nodes differ for a while in every election, which is worth showing only if that one fails.
            Stream.concat(rounds.stream(), byLap.stream())
                    .filter(each -> !each.arrows().isEmpty() || !each.waits().isEmpty())
                    .forEach(each -> each.follows().clear());
        }
        return new ElectionRounds(
                scenario.name(),
                AlgorithmCatalog.isRing(cluster) || !byLap.isEmpty(),
                start,
                endless.isEmpty() ? rounds : endAfter(laps.findLastNewRound(endless, lastRoundOutsideLaps)),
                cutShort && endless.isEmpty(),
                result,
                byLap);
    }

    /** Returns the first rounds; the last of them says that the run goes on in the same way. */
    private List<Round> endAfter(int count) {
        List<Round> first = new ArrayList<>(rounds.subList(0, count));
        Round last = first.get(count - 1);
        List<Step> steps = new ArrayList<>(last.steps());
        steps.add(new Step(Action.GOES_ON, 0, "", List.of()));
        first.set(
                count - 1,
                new Round(
                        count,
                        last.atNanos(),
                        steps,
                        last.arrows(),
                        last.nodes(),
                        last.sides(),
                        last.waits(),
                        last.follows()));
        return first;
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
        List<Occurrence.Sent> sent = answer.listCounted(event);
        List<Step> steps = eventSteps.describe(event, sent, answer.trips().findSkipped(), world);
        if (event.node() != null) {
            steps = narrator.explain(event, world, steps);
        }
        if (steps.isEmpty() && sent.isEmpty()) {
            if (!rounds.isEmpty()) {
                continueLap(event.messageNumber(), rounds.get(rounds.size() - 1), event);
            }
            if (!rounds.isEmpty() && event.atNanos() == lastEventNanos) {
                updateWaits(rounds.get(rounds.size() - 1), world);
            }
            return;
        }
        if (beginsRound(event)) {
            cutShort = rounds.size() == MAX_ROUNDS || arrows.size() > MAX_MESSAGES;
            if (cutShort) {
                return;
            }
            rounds.add(Round.begin(rounds.size() + 1, event.atNanos()));
            if (rounds.size() == 1) {
                rounds.get(0).steps().addAll(eventSteps.createInitialSteps());
            }
        }
        Round round = rounds.get(rounds.size() - 1);
        lastEventNanos = event.atNanos();
        Map<Integer, Status> nodes = new LinkedHashMap<>();
        world.nodes().forEach(node -> nodes.put(labels.labelOf(node), determineStatus(node, world)));
        round.update(nodes, answer.findDisagreement(), eventSteps.sides());
        updateWaits(round, world);
        round.steps().addAll(steps);
        addToLap(event, sent, steps, round);
        for (Occurrence.Sent each : sent) {
            recordSend(round, event, each);
        }
    }

    private void updateWaits(Round round, World world) {
        // Only figures show who waits, and asking every node after every event is slow in a larger cluster.
        if (world.nodes().size() <= ElectionFigure.MAX_NODES) {
            round.waits().clear();
            round.waits().addAll(narrator.listWaits(world));
        }
    }

    /** Adds the steps of an event to the lap of the message that it received, or else of the first that it sent. */
    private void addToLap(Occurrence event, List<Occurrence.Sent> sent, List<Step> steps, Round round) {
        LapRecorder.Panel lap = continueLap(event.messageNumber(), round, event);
        for (int i = 0; lap == null && i < sent.size(); i++) {
            lap = continueLap(sent.get(i).number(), round, event);
        }
        for (Step step : steps) {
            laps.addStep(lap, step);
        }
        if (lap == null) {
            lastRoundOutsideLaps = round.number();
        }
    }

    private LapRecorder.Panel continueLap(long message, Round round, Occurrence event) {
        RingTrips.Lap lap = answer.trips().goesRound() ? answer.trips().findLap(message) : null;
        return lap == null ? null : laps.continueLap(lap, round, event.atNanos());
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
        if (view.follows(node) != null && view.leads(view.follows(node), world)) {
            return Status.FOLLOWING;
        }
        return narrator.isPassive(node) ? Status.PASSIVE : Status.RUNNING;
    }

    private void recordSend(Round round, Occurrence event, Occurrence.Sent sent) {
        MessageLabel label = eventSteps.label(sent);
        Arrow arrow = new Arrow(labels.labelOf(event.node()), labels.labelOf(sent.to()), label, false);
        Step step = narrator.explainSend(
                event, sent, new Step(Action.SENDS, arrow.from(), label.toString(), List.of(arrow.to())));
        LapRecorder.Panel lap = continueLap(sent.number(), round, event);
        SentArrow place = new SentArrow(
                round,
                round.arrows().size(),
                lap,
                lap == null ? 0 : lap.content.arrows().size());
        arrows.put(sent.number(), place);
        round.arrows().add(arrow);
        round.steps().add(step);
        if (lap != null) {
            lap.content.arrows().add(arrow);
            laps.addStep(lap, step);
        }
        if (sent.fate() == Occurrence.Fate.LOST || sent.fate() == Occurrence.Fate.CUT) {
            markLost(place);
        }
    }

    private void markLost(SentArrow sent) {
        Arrow arrow = sent.round().arrows().get(sent.index());
        Arrow lost = new Arrow(arrow.from(), arrow.to(), arrow.label(), true);
        Step step = new Step(Action.IS_LOST, arrow.from(), arrow.label().type(), List.of(arrow.to()));
        sent.round().arrows().set(sent.index(), lost);
        sent.round().steps().add(step);
        if (sent.lap() != null) {
            sent.lap().content.arrows().set(sent.indexInLap(), lost);
            laps.addStep(sent.lap(), step);
        }
    }
}
