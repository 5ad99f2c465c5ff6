package dev.regente.sim.tla;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Trace;
import dev.regente.sim.core.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Observes one run and records its events in the form that a TLA+ model needs for trace validation, which checks that
 * the run is a behaviour of the model.
 */
abstract class TlaTraceRecorder implements Checker {
    /** The maximum number of events in one validation. The model checker TLC parses only a few thousand per second. */
    static final int MAX_EVENTS = 200_000;

    /**
     * An event of the run, prepared for the model checker TLC.
     *
     * @param index the number of the event in the run
     * @param text the event's line in the simulator's trace
     * @param steps the model's actions that correspond to the event, each as a list of its name and arguments; empty if
     *     TLC must find them
     * @param fields further fields that the TLA+ modules can read, including {@code state}, the node's state after the
     *     event
     */
    record Event(
            long index, long atNanos, NodeId node, String text, List<List<Object>> steps, Map<String, Object> fields) {
        Event(Occurrence occurrence, List<List<Object>> steps, Map<String, Object> fields) {
            this(
                    occurrence.index(),
                    occurrence.atNanos(),
                    occurrence.node(),
                    Trace.line(occurrence).strip().replaceAll(" +", " "),
                    steps,
                    fields);
        }

        String toTla() {
            Map<String, Object> all = TlaFormatter.createFields("node", node);
            if (!steps.isEmpty()) {
                all.put("steps", steps);
            }
            all.putAll(fields);
            return TlaFormatter.toExpression(all);
        }
    }

    /** Thrown when the run contains a fault that the model does not describe. Recording stops at that event. */
    static final class UnsupportedByModelException extends RuntimeException {
        UnsupportedByModelException(String what) {
            super(what, null, false, false);
        }
    }

    private final List<Event> events = new ArrayList<>();
    private String stopReason;

    /** Examines an event of a node, and records it with {@link #recordEvent} if it is relevant to the model. */
    abstract void observe(Occurrence occurrence, World world);

    /** Returns the minimum value that each constant of the model needs for this run. */
    Map<String, Long> requiredConstants() {
        return Map.of();
    }

    /**
     * Is called after each event of the simulation, and passes the events of nodes to {@link #observe} until recording
     * has stopped.
     */
    @Override
    public final void after(Occurrence occurrence, World world) {
        if (stopReason == null && occurrence.node() != null && occurrence.failure() == null) {
            try {
                observe(occurrence, world);
            } catch (UnsupportedByModelException e) {
                stopReason = "from event " + occurrence.index() + " at " + Trace.seconds(occurrence.atNanos(), 6)
                        + " s on " + occurrence.node() + ": " + e.getMessage();
            }
        }
    }

    final void recordEvent(Event event) {
        if (events.size() == MAX_EVENTS) {
            throw new IllegalArgumentException(
                    "a run has more than " + MAX_EVENTS + " events to validate; make it shorter with --set until=...");
        }
        events.add(event);
    }

    /** Returns the recorded events. Call this once, after the run has ended. */
    List<Event> finishRecording() {
        return events;
    }

    /** Returns where and why recording stopped early, or empty if the whole run was recorded. */
    final Optional<String> stopReason() {
        return Optional.ofNullable(stopReason);
    }
}
