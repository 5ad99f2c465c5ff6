package dev.regente.sim.live;

import dev.regente.sim.core.Simulation;
import dev.regente.sim.run.Move;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.trace.RunTraceWriter;
import java.util.ArrayList;
import java.util.List;

/** One execution of the scenario of an {@link InteractiveRun}, with its trace and the user's moves. It only goes forward. */
final class Execution {
    final Simulation simulation;
    final SystemRun system;
    /** The trace without its closing line, and without the {@linkplain #skip skipped} events. */
    final StringBuilder lines = new StringBuilder();
    /** The moves so far. */
    final List<Move> moves = new ArrayList<>();

    private final RunTraceWriter trace;
    private final long untilNanos;
    private final long maxEvents;
    private long skipped;
    /** Whether a step that found no further event has moved the clock. No {@link Position} describes that state. */
    private boolean isPastLastEvent;

    /** A position in a run, given by the number of events so far and the moves that the user has made up to there. */
    record Position(long events, List<Move> moves) {}

    Execution(Scenario scenario, ScenarioRun.Begun begun, boolean brief, long maxEvents) {
        this.simulation = begun.simulation();
        this.system = begun.system();
        this.untilNanos = scenario.untilNanos();
        this.maxEvents = maxEvents;
        this.trace = new RunTraceWriter(null, line -> lines.append(line).append('\n'), scenario).withTimers();
        simulation.watch(brief ? trace.withoutStates() : trace);
    }

    /** Makes the trace begin after this many events, which must include all that have happened. */
    void skip(long events) {
        skipped = events;
        lines.setLength(0);
        trace.skip(events);
    }

    long skipped() {
        return skipped;
    }

    boolean step() {
        long before = simulation.now();
        boolean hasHandled = simulation.events() < maxEvents && simulation.step(untilNanos);
        isPastLastEvent |= !hasHandled && simulation.now() != before;
        return hasHandled;
    }

    /**
     * Returns whether this execution can still reach the point: it has not passed the point, and its moves are a prefix
     * of the point's moves.
     */
    boolean canReach(Position point) {
        int made = moves.size();
        List<Move> others = point.moves();
        return !isPastLastEvent
                && simulation.events() <= point.events()
                && made <= others.size()
                && moves.equals(others.subList(0, made))
                && (made == others.size()
                        || simulation.events() <= others.get(made).atEvents());
    }

    void replayTo(Position point) {
        for (Move move : point.moves().subList(moves.size(), point.moves().size())) {
            advanceToEventCount(move.atEvents());
            apply(move);
        }
        advanceToEventCount(point.events());
    }

    void apply(Move move) {
        move.apply(simulation, system);
        moves.add(move);
    }

    void advanceToEventCount(long events) {
        while (simulation.events() < events && step()) {
            // each step is one event
        }
    }

    /** Returns the lines that would close the trace; see {@link RunTraceWriter#writeSummary}. */
    String formatSummary(ScenarioRun.Outcome end, List<String> required) {
        int length = lines.length();
        trace.writeSummary(end, required);
        String summary = lines.substring(length);
        lines.setLength(length);
        return summary;
    }
}
