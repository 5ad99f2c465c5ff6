package dev.regente.sim.textbook;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.TextbookBully;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.textbook.Round.Action;
import dev.regente.sim.textbook.Round.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Explains the steps of Bully, with or without heartbeats. */
final class BullyNarrator implements Narrator {
    private static final String ELECTION = "ELECTION";
    private static final String OK = "OK";
    private static final String COORDINATOR = "COORDINATOR";

    private final List<NodeId> nodes;
    private final NodeLabels labels;
    /** The message for which each node that holds an election waits: OK or COORDINATOR. */
    private final Map<NodeId, String> awaited = new TreeMap<>();

    BullyNarrator(List<NodeId> nodes, NodeLabels labels) {
        this.nodes = nodes;
        this.labels = labels;
    }

    @Override
    public List<Step> explain(Occurrence event, World world, List<Step> steps) {
        NodeId node = event.node();
        String before = awaited.get(node);
        List<Step> explained = new ArrayList<>();
        steps.forEach(step -> explained.add(explainStep(event, step, before)));
        if (event.sent().stream().anyMatch(sent -> sent.type().equals(ELECTION))) {
            awaited.put(node, OK);
        } else if (endsElection(event, world, steps)) {
            awaited.remove(node);
        } else if (OK.equals(before) && OK.equals(event.messageType())) {
            awaited.put(node, COORDINATOR);
            explained.add(describeWait(node).because(Reason.HIGHER_RUNS));
        }
        return explained;
    }

    private Step explainStep(Occurrence event, Step step, String waitedFor) {
        return switch (step.action()) {
            case TIMEOUT_EXPIRES ->
                waitedFor == null
                        ? step
                        : waitedFor.equals(OK)
                                ? new Step(Action.NO_ANSWER, step.node(), "", listHigher(event.node()))
                                : new Step(Action.WAITED_IN_VAIN, step.node(), COORDINATOR, List.of());
            case LEADS ->
                step.because(
                        listHigher(event.node()).isEmpty()
                                ? Reason.NOBODY_HIGHER
                                : event.kind() == Occurrence.Kind.TIMER
                                        ? Reason.NOBODY_ANSWERED
                                        : Reason.KNOWS_OF_CRASH);
            case FOLLOWS -> step.because(Reason.ANNOUNCED_ITSELF);
            default -> step;
        };
    }

    private static boolean endsElection(Occurrence event, World world, List<Step> steps) {
        if (!world.isUp(event.node())) {
            return true;
        } else if (world.kernel(event.node(), LeaderView.PART) instanceof TextbookBully bully) {
            return ((Value.Rec) bully.save()).text("phase").equals("IDLE");
        }
        return (COORDINATOR.equals(event.messageType()) && event.from().compareTo(event.node()) > 0)
                || steps.stream().anyMatch(step -> step.action() == Action.LEADS || step.action() == Action.FOLLOWS)
                || event.sent().stream().anyMatch(sent -> sent.type().equals(COORDINATOR));
    }

    @Override
    public Step explainSend(Occurrence event, Occurrence.Sent sent, Step step) {
        if (sent.type().equals(OK)) {
            return step.as(Action.ANSWERS).because(Reason.OUTRANKS);
        } else if (!sent.type().equals(ELECTION)) {
            return step.because(Reason.HAS_WON);
        } else if (ELECTION.equals(event.messageType())) {
            return step.because(Reason.OWN_ELECTION);
        }
        // These are the names of the wait for COORDINATOR in TextbookBully and in ClassicBully.
        boolean again = event.event() instanceof Event.TimerFired<?> fired
                && List.of("T2", COORDINATOR).contains(fired.timer());
        return step.because(again ? Reason.STARTS_AGAIN : Reason.ASKS_HIGHER);
    }

    @Override
    public List<Step> listWaits(World world) {
        return awaited.keySet().stream().map(this::describeWait).toList();
    }

    private Step describeWait(NodeId node) {
        return awaited.get(node).equals(OK)
                ? new Step(Action.WAITS_FOR_ANSWER, labels.labelOf(node), "", listHigher(node))
                : new Step(Action.WAITS_FOR, labels.labelOf(node), COORDINATOR, List.of());
    }

    private List<Integer> listHigher(NodeId node) {
        return nodes.stream()
                .filter(other -> other.compareTo(node) > 0)
                .map(labels::labelOf)
                .toList();
    }
}
