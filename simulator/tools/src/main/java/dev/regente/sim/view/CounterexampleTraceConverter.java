package dev.regente.sim.view;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.JsonLine;
import dev.regente.election.protocol.TraceEventFields;
import dev.regente.sim.explore.kernel.Counterexample;
import dev.regente.sim.explore.kernel.NodeState;
import dev.regente.sim.explore.kernel.Step;
import dev.regente.sim.trace.RunTraceWriter;
import dev.regente.sim.trace.TraceEventWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts a counterexample of the model checker (a sequence of steps that violates a property) to a trace ({@code
 * docs/simulator/trace-format.md}) for the viewer. The steps of a counterexample are ordered but have no time, so the
 * trace's time field {@code at} advances by one millisecond per step.
 */
public final class CounterexampleTraceConverter {
    private static final long STEP_NANOS = 1_000_000;
    private static final String PART = "kernel"; // the name of the only kernel on each node

    private final Counterexample found;
    private final TraceEventWriter fields;
    private final List<JsonLine> events = new ArrayList<>();
    /** For each timer, write and message, the index of the event that started or sent it. */
    private final Map<Object, Integer> causes = new HashMap<>(); // only used for lookups

    private CounterexampleTraceConverter(Counterexample found) {
        this.found = found;
        this.fields = new TraceEventWriter(found.nodes());
    }

    /** Converts a counterexample to a trace named {@code name}. */
    public static TraceFile of(String name, Counterexample found) {
        return of(name, found, List.of());
    }

    /** Converts the replay of a counterexample, and lists the ways in which it differs from the recorded one. */
    public static TraceFile of(String name, Counterexample found, List<String> differences) {
        return new CounterexampleTraceConverter(found).buildTrace(name, differences);
    }

    private TraceFile buildTrace(String name, List<String> differences) {
        for (int i = 0; i < found.nodes().size(); i++) {
            addInitialState(found.nodes().get(i), found.begin().get(i));
        }
        long at = 0;
        for (Counterexample.ExecutedAction turn : found.turns()) {
            at += STEP_NANOS;
            events.add(
                    turn.step() == null
                            ? fields.createEvent(events.size(), at, null, "network", null, turn.words(), -1)
                            : createEvent(at, turn, turn.step()));
        }
        JsonLine head = new JsonLine()
                .with("format", RunTraceWriter.FORMAT)
                .with("version", RunTraceWriter.VERSION)
                .with("origin", "exploration")
                .withWholeText("name", name)
                .with("nodes", found.nodes().stream().map(NodeId::number).toList());
        JsonLine violation = new JsonLine()
                .with("violation", found.violation().property())
                .with("event", events.size() - 1)
                .with("at", at)
                .withWholeText("detail", found.violation().detail());
        JsonLine end = new JsonLine()
                .with("end", at)
                .with("events", events.size())
                .with("complete", true)
                .with("held", false)
                .with("expectations", List.of());
        return TraceFile.of(head, events, List.of(violation, RunTraceWriter.addDifferences(end, differences)));
    }

    /**
     * Adds an event for the initial state of a node, including the messages that it has sent and that are still in
     * flight.
     */
    private void addInitialState(NodeId node, NodeState state) {
        boolean up = state.kernel() != null;
        JsonLine event = fields.createEvent(
                events.size(), 0, node, up ? "started" : "crashed", up ? PART : null, up ? "" : "is down", -1);
        fields.advanceClocks(node, null);
        fields.addClocks(event, node);
        addSentMessages(
                event,
                found.underWay().stream()
                        .filter(each -> each.from().equals(node))
                        .toList());
        fields.addRole(event, node, state.kernel());
        if (up) {
            fields.addState(event, node, PART, true, state.kernel());
            state.timers().forEach(timer -> causes.put(node + timer, events.size()));
            state.pending().forEach(write -> causes.put(node + "#" + write.ticket(), events.size()));
        }
        events.add(event);
    }

    private void addSentMessages(JsonLine event, List<Counterexample.NumberedMessage> messages) {
        for (Counterexample.NumberedMessage each : messages) {
            fields.addSentMessage(event, each.from(), each.number(), each.to(), each.type(), each.message());
            causes.put(each.number(), events.size());
        }
    }

    private JsonLine createEvent(long at, Counterexample.ExecutedAction turn, Step step) {
        NodeId node = step.node();
        String kind = toEventKind(step);
        String name = node + " ";
        String otherwise = switch (kind) {
            case "dropped" -> "lost";
            case "crashed" -> turn.words().replaceFirst("^" + name, "");
            default -> "";
        };
        String what = Event.describeSubject(step.event(), otherwise);
        Counterexample.NumberedMessage message = turn.received();
        int cause = causes.getOrDefault(message == null ? node + what : message.number(), -1);
        boolean handled = step.event() != null;
        JsonLine event = fields.createEvent(events.size(), at, node, kind, handled ? PART : null, what, cause);
        if (message != null) {
            fields.addReceivedMessage(event, message.number(), message.from(), message.type(), message.message());
        }
        if (step.kind() != Step.Kind.DROP) {
            fields.advanceClocks(node, message == null ? null : message.number());
            fields.addClocks(event, node);
        }
        addSentMessages(event, turn.sent());
        step.written()
                .forEach(write -> TraceEventFields.addWrite(event, write.store(), write.ticket(), write.record()));
        fields.addNoticesAndExplanations(event, step.notices(), step.explanations());
        boolean began = step.kind() == Step.Kind.RESTART;
        fields.addRole(event, node, began, step.before().up() && !step.after().up(), step.notices());
        if (handled && step.after().kernel() != null) {
            fields.addState(event, node, PART, began, step.after().kernel());
        }
        recordCauses(step);
        return event;
    }

    private static String toEventKind(Step step) {
        return switch (step.kind()) {
            case DELIVER, DUPLICATE -> "received";
            case DROP -> "dropped";
            case TIMER -> "timer";
            case DURABLE -> "durable";
            case CRASH, WIPE, RETURN -> "crashed";
            case RESTART -> "started";
            case LINK -> step.event() instanceof Event.LinkDown<?> ? "link-down" : "link-up";
            case ASK -> "asked";
            case TICK -> "network";
        };
    }

    /** Records the event for {@code step} as the cause of the timers and writes that the step started. */
    private void recordCauses(Step step) {
        String fired = step.event() instanceof Event.TimerFired<?> timer ? timer.timer() : "";
        step.after().timers().stream()
                .filter(timer -> !step.before().timers().contains(timer) || fired.equals(timer))
                .forEach(timer -> causes.put(step.node() + timer, events.size()));
        step.written().forEach(write -> causes.put(step.node() + "#" + write.ticket(), events.size()));
    }
}
