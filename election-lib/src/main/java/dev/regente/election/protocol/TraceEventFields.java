package dev.regente.election.protocol;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Value;
import java.util.Map;

/**
 * Writes the fields of a trace event ({@code docs/simulator/trace-format.md}) that real nodes and simulated runs have
 * in common.
 *
 * <p>A trace records each event that a {@linkplain Kernel kernel} has handled.
 */
public final class TraceEventFields {
    private TraceEventFields() {}

    /** Adds to {@code event} a record that the kernel has asked to write to disk. */
    public static void addWrite(JsonLine event, String store, long ticket, Value record) {
        event.add(
                "wrote",
                new JsonLine().with("store", store).with("ticket", ticket).with("record", record));
    }

    /** Adds the reason that the kernel gave for a decision. */
    public static void addExplanation(JsonLine event, Explanation why) {
        JsonLine each = new JsonLine().with("key", why.key());
        why.details()
                .forEach(detail -> each.with("key".equals(detail.name()) ? "key " : detail.name(), detail.value()));
        event.add("explained", each);
    }

    /**
     * Adds the state of the kernel after the event: either the whole state, or only what has changed.
     *
     * @param before the state before the event, to write only the changes; or null to write the whole state
     */
    public static void addState(JsonLine event, Value before, Value after) {
        Map<String, String> shown = before == null ? StateFlattener.flatten(after) : StateFlattener.diff(before, after);
        if (before == null || !shown.isEmpty()) {
            event.with(before == null ? "state" : "change", shown);
        }
    }
}
