package dev.regente.sim.live;

import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.Violation;
import dev.regente.sim.run.Move;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.trace.RunTrace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/**
 * An interactive simulation in which the user chooses what happens next; each such intervention is a {@link Move}. The
 * user can go back to any earlier event and continue differently; this replays the run from the start, which is exact
 * because the simulation is deterministic. Single-threaded.
 */
public final class LiveRun {
    /** The maximum number of events in an interactive run. Longer runs belong in {@code sim run}. */
    private static final long MAX_EVENTS = 20_000;

    private static final long MAX_BRIEF_EVENTS = 200_000;
    private static final int MAX_HASHED_NODES = 20;

    private final Scenario scenario;
    private final ScenarioRun runs;
    private final Supplier<Choices> choices;
    private final boolean brief;
    private final long maxEvents;
    private final Deque<Point> undoStack = new ArrayDeque<>();
    /** The current execution. */
    private Execution execution;
    /**
     * A second execution that is kept at an earlier event, so that going back need not replay from the start; null if
     * there is none.
     */
    private Execution trailingExecution;

    private int restarts;
    private ScenarioRun.Outcome outcome;

    /** A point in the run: the number of events, and the moves so far. */
    private record Point(long events, List<Move> moves) {}

    /** One execution of the scenario, with its trace and the user's moves. */
    private final class Execution {
        final ScenarioRun.Begun begun = runs.begin(choices.get(), !brief);
        final Simulation simulation = begun.simulation();
        final StringBuilder lines = new StringBuilder();
        final RunTrace trace = new RunTrace(null, line -> lines.append(line).append('\n'), scenario).withTimers();
        /** The moves so far. */
        final List<Move> moves = new ArrayList<>();

        Execution() {
            simulation.watch(brief ? trace.withoutStates() : trace);
        }

        boolean step() {
            return simulation.events() < maxEvents && simulation.step(scenario.untilNanos());
        }

        /**
         * Returns whether this execution can still reach the point: it has not passed the point, and its moves are a
         * prefix of the point's moves.
         */
        boolean canReach(Point point) {
            int made = moves.size();
            List<Move> others = point.moves();
            return simulation.events() <= point.events()
                    && made <= others.size()
                    && moves.equals(others.subList(0, made))
                    && (made == others.size()
                            || simulation.events() <= others.get(made).atEvents());
        }

        void goTo(Point point) {
            for (Move move : point.moves().subList(moves.size(), point.moves().size())) {
                advanceToEventCount(move.atEvents());
                apply(move);
            }
            advanceToEventCount(point.events());
        }

        void apply(Move move) {
            move.apply(simulation, begun.system());
            moves.add(move);
        }

        void advanceToEventCount(long events) {
            while (simulation.events() < events && step()) {
                // each step is one event
            }
        }
    }

    private LiveRun(Scenario scenario, Supplier<Choices> choices, List<Move> moves, boolean brief) {
        if (scenario.cluster().fromZero()) {
            throw new IllegalArgumentException("an interactive run needs node ids from 1; for ids from 0, use the"
                    + " playground's textbook mode, or sim run with --steps, --svg or --html");
        }
        this.scenario = scenario;
        this.runs = new ScenarioRun(scenario);
        this.choices = choices;
        this.brief = brief;
        this.maxEvents = brief ? MAX_BRIEF_EVENTS : MAX_EVENTS;
        rewindTo(new Point(0, moves));
    }

    /** Runs the scenario with its seed until {@code fromNanos}, and at least until all processes have started. */
    public LiveRun(Scenario scenario, long fromNanos) {
        this(scenario, List.of(), fromNanos, false);
    }

    /**
     * Runs the scenario with the given moves until {@code fromNanos}, and at least until the last move.
     *
     * @param brief whether to omit the nodes' states from the trace, which helps in long runs and large clusters
     */
    public LiveRun(Scenario scenario, List<Move> moves, long fromNanos, boolean brief) {
        this(scenario, () -> Choices.seeded(scenario.seed()), moves, brief);
        while (simulation().hasEventUntil(fromNanos) && step()) {
            // each step is one event
        }
    }

    /**
     * Opens a recorded run at its last event. If the user changes the run, random choices beyond the recording are
     * drawn from the scenario's seed.
     */
    public static LiveRun of(RunFile file, boolean brief) {
        Scenario scenario = file.scenario();
        LiveRun run = new LiveRun(
                scenario,
                () -> Choices.prefix(file.choices(), file.choices().size(), scenario.seed()),
                file.moves(),
                brief);
        run.execution.advanceToEventCount(run.maxEvents);
        return run;
    }

    private boolean step() {
        outcome = null;
        return execution.step();
    }

    private void saveUndoPoint() {
        undoStack.push(new Point(simulation().events(), moves()));
    }

    private void rewindTo(Point point) {
        outcome = null;
        restarts++;
        execution =
                trailingExecution != null && trailingExecution.canReach(point) ? trailingExecution : new Execution();
        trailingExecution = null;
        execution.goTo(point);
    }

    /**
     * Prepares for going back to the given event quickly, by advancing a second execution towards it by at most
     * {@code most} events. Does not change the current execution.
     */
    public void prepareRewind(long event, long most) {
        Point point = pointAfter(event);
        if (trailingExecution == null || !trailingExecution.canReach(point)) {
            trailingExecution = new Execution();
        }
        long events = Math.min(point.events(), trailingExecution.simulation.events() + most);
        trailingExecution.goTo(pointAfter(events - 1));
    }

    private Point pointAfter(long event) {
        return new Point(
                event + 1,
                moves().stream().filter(move -> move.atEvents() <= event).toList());
    }

    /** Continues automatically for this many events. */
    public void advanceByEvents(long events) {
        saveUndoPoint();
        outcome = null;
        execution.advanceToEventCount(simulation().events() + events);
    }

    /** Continues automatically for {@code nanos} of virtual time, and at least to the next event. */
    public void advanceByTime(long nanos) {
        saveUndoPoint();
        long until = simulation().now() + nanos;
        // Always handle one event: the clock advances only with events, so the next call would otherwise be stuck.
        boolean goesOn = step();
        while (goesOn && simulation().hasEventUntil(until)) {
            goesOn = step();
        }
    }

    /** Returns whether the run has ended, or reached its limit. */
    public boolean isOver() {
        return simulation().events() >= maxEvents || !simulation().hasEventUntil(scenario.untilNanos());
    }

    /** Applies a move; the run continues from there. */
    public void applyMove(Move.Action action, long what, long other) {
        if (simulation().events() >= maxEvents) {
            throw new IllegalArgumentException("this interactive run has reached its limit of " + maxEvents
                    + " events: undo a step, or save the run");
        }
        if (action.isOfEvent() && simulation().waitingList().stream().noneMatch(each -> each.id() == what)) {
            throw new IllegalArgumentException(
                    "this event is no longer waiting to be executed; choose one of the" + " pending events");
        }
        if ((action == Move.Action.JOIN || action == Move.Action.LEAVE) && !supportsMembershipChanges()) {
            throw new IllegalArgumentException(runs.whyMembersStay());
        }
        Move move = new Move(simulation().events(), action, what, other);
        saveUndoPoint();
        outcome = null;
        execution.apply(move);
    }

    /** Returns the number of steps and moves that can be undone. */
    int undoStepCount() {
        return undoStack.size();
    }

    /** Merges all undo steps after the first {@code steps} into one, so that they are undone together. */
    void mergeUndoSteps(int steps) {
        while (undoStack.size() > steps + 1) {
            undoStack.pop();
        }
    }

    /** Undoes the last step or move. Does nothing if there is none. */
    public void undo() {
        if (!undoStack.isEmpty()) {
            rewindTo(undoStack.pop());
        }
    }

    /** Goes back to the moment after the given event. Keeps what the user did before it, and discards the rest. */
    public void rewindToEvent(long event) {
        if (event < 0 || event >= simulation().events()) {
            throw new IllegalArgumentException("there is no event " + event + "; the run has had "
                    + simulation().events() + " events, numbered from 0");
        }
        saveUndoPoint();
        rewindTo(pointAfter(event));
    }

    /** Completes the run and returns it as a file for {@code sim replay}. */
    public RunFile finishAndRecord() {
        if (outcome == null || outcome.fingerprint() == null) {
            outcome = runs.run(choices.get(), moves(), List.of());
        }
        return RunFile.of(outcome).withMoves(moves());
    }

    /**
     * Returns the result of the run; null if the run has not ended, or was cut off by the event limit. For a large
     * cluster whose trace omits states, the result has no fingerprint (the hash of the run); {@link #finishAndRecord}
     * computes one.
     */
    public ScenarioRun.Outcome outcome() {
        if (firstViolation() == null && (!isOver() || simulation().events() >= maxEvents)) {
            return null;
        }
        if (outcome == null) {
            outcome = brief && simulation().nodes().size() > MAX_HASHED_NODES
                    ? runs.runUnhashed(choices.get(), moves())
                    : runs.run(choices.get(), moves(), List.of());
        }
        return outcome;
    }

    /**
     * Returns the simulation in its current state, for inspection only. {@link #undo} and {@link #rewindToEvent} replace it
     * with another object.
     */
    public Simulation simulation() {
        return execution.simulation;
    }

    /** Returns whether nodes can join and leave the voters. */
    public boolean supportsMembershipChanges() {
        return execution.begun.system().changesMembers();
    }

    /** Returns the scenario of the run. */
    public Scenario scenario() {
        return scenario;
    }

    /** Returns the trace so far. */
    public String trace() {
        return execution.lines + formatClosingLine();
    }

    /**
     * Returns the lines of the events so far; existing lines stay unchanged unless the run goes back to an earlier
     * event.
     */
    StringBuilder traceLines() {
        return execution.lines;
    }

    /**
     * Returns how often the run went back to an earlier event. When this number changes, trace lines that a caller has
     * already read may be out of date.
     */
    int rewindCount() {
        return restarts;
    }

    /**
     * Returns the closing line of the trace for the current state, preceded by any violations that are found only at
     * the end of the run.
     */
    String formatClosingLine() {
        ScenarioRun.Outcome end = outcome();
        if (end == null) {
            return "{\"end\":" + simulation().now() + ",\"events\":"
                    + simulation().events() + "}\n";
        }
        StringBuilder lines = execution.lines;
        int length = lines.length();
        execution.trace.writeSummary(end);
        String last = lines.substring(length);
        lines.setLength(length);
        return last;
    }

    /** Returns the moves so far. */
    public List<Move> moves() {
        return List.copyOf(execution.moves);
    }

    /** Returns the violation that stopped the run; null if there is none. */
    public String firstViolation() {
        List<Violation> violations = simulation().violations();
        return violations.isEmpty() ? null : violations.get(0).toString();
    }
}
