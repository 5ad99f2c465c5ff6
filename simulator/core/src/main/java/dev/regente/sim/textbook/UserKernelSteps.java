package dev.regente.sim.textbook;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.MessageLabel;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Trace;
import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.textbook.Round.Action;
import dev.regente.sim.textbook.Round.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Describes the messages, timers and links of a user's kernel, of whose algorithm nothing is known. */
final class UserKernelSteps {
    /** A message that has not arrived, with the index of the event that sent it. */
    private record Undelivered(long event, long message, NodeId to) {}

    private final NodeLabels labels;
    /** By sender, without replies, and without the messages to nodes from which the sender has heard since. */
    private final Map<NodeId, List<Undelivered>> undelivered = new TreeMap<>();

    UserKernelSteps(NodeLabels labels) {
        this.labels = labels;
    }

    MessageLabel label(Occurrence.Sent sent) {
        String text = Trace.content(sent.type(), sent.message());
        return MessageLabel.of(
                sent.type(),
                labels.equals(NodeLabels.SAME)
                        ? text
                        : labels.relabelText(MessageLabel.omitPlainNumbers(sent.type(), text)));
    }

    /** Notes the messages that an event has received and sent. */
    void trackMessages(Occurrence event, List<Occurrence.Sent> sent) {
        if (event.kind() == Occurrence.Kind.RECEIVED) {
            listUndelivered(event.from()).removeIf(each -> each.message() == event.messageNumber());
            listUndelivered(event.node()).removeIf(each -> each.to().equals(event.from()));
        }
        for (Occurrence.Sent each : sent) {
            if (!each.to().equals(event.from())) {
                listUndelivered(event.node()).add(new Undelivered(event.index(), each.number(), each.to()));
            }
        }
    }

    /**
     * Describes a closed link or a timer. A node "gets no answer" only from those that never got the message with which
     * it started the timer.
     */
    List<Step> describeTimerOrLink(Occurrence event) {
        int node = labels.labelOf(event.node());
        if (event.event() instanceof Event.LinkDown<?> down) {
            return List.of(new Step(Action.LOSES_LINK, node, "", List.of(labels.labelOf(down.peer()))));
        }
        String timer = ((Event.TimerFired<?>) event.event()).timer();
        Step expires = labels.equals(NodeLabels.SAME) || !MessageLabel.hasPlainNumber(timer)
                ? new Step(Action.TIMER_EXPIRES, node, labels.relabelText(timer), List.of())
                : new Step(Action.SOME_TIMER_EXPIRES, node, "", List.of());
        List<Integer> silent = listUndelivered(event.node()).stream()
                .filter(each -> each.event() == event.cause())
                .map(each -> labels.labelOf(each.to()))
                .distinct()
                .toList();
        return silent.isEmpty() ? List.of(expires) : List.of(new Step(Action.NO_ANSWER, node, "", silent), expires);
    }

    private List<Undelivered> listUndelivered(NodeId sender) {
        return undelivered.computeIfAbsent(sender, each -> new ArrayList<>());
    }
}
