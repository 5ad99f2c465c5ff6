package dev.regente.sim.trace;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.JsonLine;
import dev.regente.election.protocol.PublishedRole;
import dev.regente.election.protocol.StateFlattener;
import dev.regente.election.protocol.TraceEventFields;
import dev.regente.sim.core.Trace;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds the JSON objects for the events of a trace ({@code docs/simulator/trace-format.md}). Events must be passed in
 * order, because this class tracks each node's logical clocks, role and state from one event to the next.
 *
 * <p>A node may run several state machines. The parameter {@code part} is the name of the state machine that handled an
 * event.
 */
public final class TraceEventWriter {
    private final CausalClocks clocks;
    private final Map<NodeId, PublishedRole> roles = new HashMap<>(); // never iterated: its order is undefined
    private final Map<String, Value> states = new HashMap<>(); // never iterated: its order is undefined

    /** Creates a writer for a cluster of the given nodes. */
    public TraceEventWriter(List<NodeId> nodes) {
        clocks = new CausalClocks(nodes.stream().map(NodeId::number).toList());
    }

    /**
     * Creates the JSON object of an event. A field is omitted if its argument is null ({@code node}, {@code part}),
     * empty ({@code what}) or negative ({@code cause}).
     *
     * @param what the subject of the event, such as the name of a timer
     * @param cause the number of the earlier event that caused this event
     */
    public JsonLine createEvent(
            long number, long atNanos, NodeId node, String kind, String part, String what, long cause) {
        JsonLine event = new JsonLine().with("event", number).with("at", atNanos);
        if (node != null) {
            event.with("node", node.number());
        }
        event.with("kind", kind);
        if (part != null) {
            event.with("part", part);
        }
        if (!what.isEmpty()) {
            event.with("what", what);
        }
        if (cause >= 0) {
            event.with("cause", cause);
        }
        return event;
    }

    /** Adds the message that was received or dropped to the JSON of an event. */
    public void addReceivedMessage(JsonLine event, long id, NodeId from, String type, Object content) {
        event.with(
                "message",
                new JsonLine()
                        .with("id", id)
                        .with("from", from.number())
                        .with("type", type)
                        .with("text", Trace.content(type, content)));
    }

    /** Adds the node's logical clocks to {@code event}. */
    public void addClocks(JsonLine event, NodeId node) {
        event.with("lamport", clocks.lamportClockOf(node.number()));
        List<Long> vector = clocks.vectorClockOf(node.number());
        if (!vector.isEmpty()) {
            event.with("vector", vector);
        }
    }

    /** Advances the node's logical clocks for an event; {@code message} is the id of the message received, or null. */
    public void advanceClocks(NodeId node, Long message) {
        if (message == null) {
            clocks.recordLocalEvent(node.number());
        } else {
            clocks.recordReceive(node.number(), message);
        }
    }

    /** Records for the logical clocks that the node's last event sent a message, which the trace does not show. */
    void recordSend(NodeId from, long id) {
        clocks.recordSend(from.number(), id);
    }

    /** Adds a sent message to {@code event}, and returns the JSON object of the message. */
    public JsonLine addSentMessage(JsonLine event, NodeId from, long id, NodeId to, String type, Object content) {
        recordSend(from, id);
        JsonLine sent = new JsonLine()
                .with("id", id)
                .with("to", to.number())
                .with("type", type)
                .with("text", Trace.content(type, content));
        event.add("sent", sent);
        return sent;
    }

    /** Adds to {@code event} the notices and the explanations of decisions that the node published. */
    public void addNoticesAndExplanations(JsonLine event, List<Notice> notices, List<Explanation> explanations) {
        notices.forEach(notice -> event.add("notices", notice.toString()));
        explanations.forEach(why -> TraceEventFields.addExplanation(event, why));
    }

    /**
     * Updates the node's role, term and leader from the notices that it published. If any of the three changed, or if
     * the node's process started ({@code began}) or stopped ({@code ended}), also adds them to {@code event}.
     */
    public void addRole(JsonLine event, NodeId node, boolean began, boolean ended, List<Notice> notices) {
        boolean changed = began || ended;
        if (changed) {
            roles.put(node, new PublishedRole());
        }
        PublishedRole role = roles.computeIfAbsent(node, id -> new PublishedRole());
        for (Notice notice : notices) {
            changed |= role.update(notice);
        }
        if (changed) {
            role.writeTo(event, ended);
        }
    }

    /**
     * Derives the node's role from its saved state, as far as possible, and adds the role to {@code event}. This is for
     * a node whose earlier notices are not known.
     *
     * @param state the saved state of the kernel, or null if the node is down
     */
    public void addRole(JsonLine event, NodeId node, Value state) {
        PublishedRole role = new PublishedRole();
        if (state != null) {
            role.restore(node, StateFlattener.flatten(state));
        }
        roles.put(node, role);
        role.writeTo(event, state == null);
    }

    /**
     * Adds the resulting state of a kernel to {@code event}: the whole state if the process has just started, and
     * otherwise only the changes.
     */
    public void addState(JsonLine event, NodeId node, String part, boolean began, Value after) {
        Value before = states.put(node + "/" + part, after);
        TraceEventFields.addState(event, began ? null : before, after);
    }
}
