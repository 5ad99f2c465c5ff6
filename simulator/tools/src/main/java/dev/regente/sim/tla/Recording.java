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

/** Watches one run, and keeps its events in the terms of a model. */
abstract class Recording implements Checker {
    /** The most events of one validation; TLC parses a few thousand in a second. */
    static final int MAX_EVENTS = 200_000;

    /**
     * An event of the run.
     *
     * @param index its number in the run
     * @param text its line in the simulator's trace
     * @param steps the model's actions that it stands for, each a name and arguments; empty if TLC must find them
     * @param fields what the mapping gets besides node and steps, with {@code state}: that of the node afterwards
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
            Map<String, Object> all = Tla.fields("node", node);
            if (!steps.isEmpty()) {
                all.put("steps", steps);
            }
            all.putAll(fields);
            return Tla.of(all);
        }
    }

    /** Thrown at a fault that the model does not describe. */
    static final class OutsideModel extends RuntimeException {
        OutsideModel(String what) {
            super(what, null, false, false);
        }
    }

    private final List<Event> events = new ArrayList<>();
    private String outside;

    /** Looks at an event of a node, and adds it if the model must account for it. */
    abstract void observe(Occurrence occurrence, World world);

    /** The constants of the model that must be at least so large for this run. */
    Map<String, Long> limits() {
        return Map.of();
    }

    @Override
    public final void after(Occurrence occurrence, World world) {
        if (outside == null && occurrence.node() != null && occurrence.failure() == null) {
            try {
                observe(occurrence, world);
            } catch (OutsideModel e) {
                outside = "from event " + occurrence.index() + " at " + Trace.seconds(occurrence.atNanos(), 6)
                        + " s on " + occurrence.node() + ": " + e.getMessage();
            }
        }
    }

    final void add(Event event) {
        if (events.size() == MAX_EVENTS) {
            throw new IllegalArgumentException(
                    "a run has more than " + MAX_EVENTS + " events to validate; make it shorter with --set until=...");
        }
        events.add(event);
    }

    /** The events for TLC; called once, after the run. */
    List<Event> events() {
        return events;
    }

    /** Where and why the recording ended before the run; empty if it has all of it. */
    final Optional<String> outside() {
        return Optional.ofNullable(outside);
    }
}
