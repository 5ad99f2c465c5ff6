package dev.regente.sim.textbook;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.nomination.ClassicRing;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.RingMessage;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.textbook.Round.Action;
import dev.regente.sim.textbook.Round.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Explains the steps of the ring with a list, and of Chang and Roberts's ring. */
final class RingNarrator implements Narrator {
    private final List<NodeId> ring;
    private final NodeLabels labels;
    private final boolean hasList;
    /** The nodes whose list is under way. */
    private final Set<NodeId> starters = new TreeSet<>();

    RingNarrator(List<NodeId> ring, NodeLabels labels, boolean hasList) {
        this.ring = ring;
        this.labels = labels;
        this.hasList = hasList;
    }

    /** Returns the content of a message of these algorithms, or null for any other message. */
    static RingMessage findRingMessage(Object message) {
        return message instanceof ElectionMessage whole && whole.body() instanceof RingMessage ring ? ring : null;
    }

    /** Returns the node that takes a message off the ring: the starter of a list, or else the candidate. */
    static NodeId findOwner(RingMessage message) {
        return message.ids().isEmpty() ? message.node() : message.ids().get(0);
    }

    private static boolean isElection(RingMessage message) {
        return message != null && message.kind() == RingMessage.Kind.ELECTION;
    }

    @Override
    public List<Step> explain(Occurrence event, World world, List<Step> steps) {
        RingMessage received = findRingMessage(event.message());
        if (!world.isUp(event.node())) {
            starters.remove(event.node());
        }
        List<Step> explained = new ArrayList<>();
        boolean sends = false;
        for (Occurrence.Sent each : event.sent()) {
            RingMessage sent = findRingMessage(each.message());
            sends |= sent != null;
            if (hasList && sent != null && findOwner(sent).equals(event.node())) {
                if (isElection(sent)) {
                    starters.add(event.node());
                } else {
                    starters.remove(event.node());
                }
            }
        }
        steps.forEach(step -> explained.add(explainStep(event, step, received)));
        if (received != null && event.node().equals(findOwner(received))) {
            Step back = new Step(
                    Action.MESSAGE_IS_BACK,
                    labels.labelOf(event.node()),
                    EventSteps.label(labels, event.messageType(), event.message())
                            .toString(),
                    List.of());
            explained.add(0, isElection(received) ? back : back.as(Action.STOPS).because(Reason.HAS_GONE_ROUND));
        } else if (!hasList
                && isElection(received)
                && !sends
                && event.explanations().isEmpty()) {
            explained.add(new Step(
                            Action.DISCARDS,
                            labels.labelOf(event.node()),
                            EventSteps.label(labels, event.messageType(), event.message())
                                    .toString(),
                            List.of())
                    .because(Reason.SENT_HIGHER));
        }
        return explained;
    }

    private Step explainStep(Occurrence event, Step step, RingMessage received) {
        if (step.action() != Action.LEADS && step.action() != Action.FOLLOWS) {
            return step;
        }
        int winner = step.action() == Action.LEADS ? step.node() : step.others().get(0);
        if (received == null && event.kind() == Occurrence.Kind.RECEIVED) {
            return step.because(Reason.HEARD);
        } else if (received != null && !isElection(received)) {
            return step.because(Reason.NAMED, winner);
        }
        return step.because(hasList ? Reason.HIGHEST_IN_LIST : Reason.OWN_ID_IS_BACK, winner);
    }

    @Override
    public Step explainSend(Occurrence event, Occurrence.Sent sent, Step step) {
        NodeId node = event.node();
        RingMessage message = findRingMessage(sent.message());
        RingMessage received = findRingMessage(event.message());
        if (!sent.to().equals(findNodeAhead(node, 1))) {
            return step.because(Reason.SKIPS);
        } else if (!isElection(message)) {
            return step.because(Reason.SPREADS_RESULT);
        } else if (findOwner(message).equals(node)) {
            return isElection(received) && !hasList
                    ? step.because(Reason.OWN_ID_HIGHER, labels.labelOf(received.node()))
                    : step.because(Reason.NEXT_ON_RING);
        } else if (hasList) {
            return step.because(Reason.ADDS_ITSELF);
        }
        return step.because(
                message.node().compareTo(node) > 0 ? Reason.HIGHER_ID : Reason.DOES_NOT_COMPETE,
                labels.labelOf(message.node()));
    }

    /** Of the waits for an acknowledgement, which textbooks leave out, this lists only those that are in vain. */
    @Override
    public List<Step> listWaits(World world) {
        List<Step> waits = new ArrayList<>();
        starters.forEach(node -> waits.add(new Step(Action.WAITS_FOR_RETURN, labels.labelOf(node), "", List.of())));
        for (NodeId node : ring) {
            if (world.isUp(node) && world.kernel(node, LeaderView.PART) instanceof ClassicRing kernel) {
                Value.Rec state = (Value.Rec) kernel.save();
                if (!hasList && state.flag("participant")) {
                    waits.add(new Step(Action.WAITS_FOR, labels.labelOf(node), "ELECTED", List.of()));
                }
                for (Value pending : state.seq("pending")) {
                    NodeId next = findNodeAhead(node, ((Value.Rec) pending).integer("tried"));
                    if (!world.isUp(next) || !world.passes(node, next)) {
                        waits.add(new Step(
                                Action.WAITS_FOR_ANSWER, labels.labelOf(node), "", List.of(labels.labelOf(next))));
                    }
                }
            }
        }
        return waits;
    }

    private NodeId findNodeAhead(NodeId node, int places) {
        return ring.get((ring.indexOf(node) + places) % ring.size());
    }
}
