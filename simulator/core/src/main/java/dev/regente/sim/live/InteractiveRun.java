package dev.regente.sim.live;

import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.Violation;
import dev.regente.sim.live.Execution.Position;
import dev.regente.sim.run.Move;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * An interactive simulation in which the user chooses what happens next, for example that a message is lost. Each such
 * intervention is called a {@link Move}. The user can also go back to any earlier event and continue differently. Going
 * back replays the run from the start, which reproduces it exactly because the simulation is deterministic. This class
 * is not thread-safe.
 *
 * <p>Writing the trace takes several times as long as the simulation itself. So a caller that already has the trace of
 * the first events passes their number as {@code skip}, and gets a trace that begins after them.
 */
public final class InteractiveRun {
    /** The maximum number of events in an interactive run. For longer runs, use the command {@code sim run}. */
    private static final long MAX_EVENTS = 20_000;

    private static final long MAX_BRIEF_EVENTS = 200_000;

    private final Scenario scenario;
    private final ScenarioRun runs;
    private final Supplier<Choices> choices;
    private final boolean brief;
    private final long maxEvents;
    private final Deque<Position> undoStack = new ArrayDeque<>();
    /** The execution of the scenario that the user currently sees. */
    private Execution execution;
    /**
     * A second execution that is kept at an earlier event, so that going back need not replay from the start; null if
     * there is none.
     */
    private Execution trailingExecution;

    private int restarts;
    private ScenarioRun.Outcome outcome;

    private InteractiveRun(Scenario scenario, Supplier<Choices> choices, List<Move> moves, boolean brief, long skip) {
        if (scenario.cluster().fromZero() || scenario.cluster().smallestWins()) {
            throw new IllegalArgumentException(
                    "an interactive run needs node ids from 1, of which the highest wins; otherwise use the"
                            + " playground's textbook mode, or sim run with --steps, --svg or --html");
        }
        this.scenario = scenario;
        this.runs = new ScenarioRun(scenario);
        this.choices = choices;
        this.brief = brief;
        this.maxEvents = brief ? MAX_BRIEF_EVENTS : MAX_EVENTS;
        rewindTo(new Position(0, moves), skip);
    }

    /** Runs the scenario with its seed until {@code fromNanos}, and at least until all processes have started. */
    public InteractiveRun(Scenario scenario, long fromNanos) {
        this(scenario, List.of(), fromNanos, false, 0);
    }

    /**
     * Runs the scenario with the given moves until {@code fromNanos}, and at least until the last move.
     *
     * @param brief whether to omit the nodes' states from the trace, which helps in long runs and large clusters
     */
    InteractiveRun(Scenario scenario, List<Move> moves, long fromNanos, boolean brief, long skip) {
        this(scenario, () -> Choices.seeded(scenario.seed()), moves, brief, skip);
        while (simulation().hasEventUntil(fromNanos) && handleNextEvent()) {
            // each step is one event
        }
        skipNoLaterEvent();
    }

    /**
     * Opens a recorded run at its last event. If the user changes the run, random choices beyond the recording are
     * drawn from the scenario's seed.
     */
    public static InteractiveRun of(RunFile file, boolean brief, long skip) {
        Scenario scenario = file.scenario();
        InteractiveRun run = new InteractiveRun(
                scenario,
                () -> Choices.prefix(file.choices(), file.choices().size(), scenario.seed()),
                file.moves(),
                brief,
                skip);
        run.execution.advanceToEventCount(run.maxEvents);
        run.skipNoLaterEvent();
        return run;
    }

    private void skipNoLaterEvent() {
        if (execution.skipped() > simulation().events()) {
            execution.skip(simulation().events());
        }
    }

    private boolean handleNextEvent() {
        outcome = null;
        return execution.step();
    }

    private void saveUndoPoint() {
        undoStack.push(new Position(simulation().events(), moves()));
    }

    private void rewindTo(Position point, long skip) {
        outcome = null;
        restarts++;
        execution = Stream.of(execution, trailingExecution)
                .filter(each -> each != null && each.simulation.events() <= skip && each.canReach(point))
                .findFirst()
                .orElseGet(this::begin);
        trailingExecution = null;
        execution.skip(skip);
        execution.replayTo(point);
    }

    private Execution begin() {
        return new Execution(scenario, runs.begin(choices.get(), !brief), brief, maxEvents);
    }

    /**
     * Prepares for a later {@link #rewindToMoment} that skips the earlier events, so that it need not replay the whole
     * run at once. It does so by advancing a second, hidden execution towards {@code event}, by at most {@code most}
     * events. The execution that the user sees does not change.
     *
     * @return the last event that the hidden execution has handled
     */
    long prepareRewind(long event, long most) {
        Position point = pointAfterEvent(event);
        if (trailingExecution == null || !trailingExecution.canReach(point)) {
            trailingExecution = begin();
            trailingExecution.skip(Long.MAX_VALUE);
        }
        long events = Math.min(point.events(), trailingExecution.simulation.events() + most);
        trailingExecution.replayTo(pointAfterEvent(events - 1));
        return trailingExecution.simulation.events() - 1;
    }

    private Position pointAfterEvent(long event) {
        return new Position(
                event + 1,
                moves().stream().filter(move -> move.atEvents() <= event).toList());
    }

    /** Lets the simulation handle the given number of events without the user's intervention. */
    public void advanceByEvents(long events) {
        saveUndoPoint();
        outcome = null;
        execution.advanceToEventCount(simulation().events() + events);
    }

    /**
     * Lets the simulation run for {@code nanos} of virtual time without the user's intervention. The next event is
     * handled even if it is due later than that.
     */
    public void advanceByTime(long nanos) {
        saveUndoPoint();
        long until = simulation().now() + nanos;
        // Always handle at least one event. The clock advances only with events, so repeated calls would otherwise
        // never get past a gap that is longer than nanos.
        boolean goesOn = handleNextEvent();
        while (goesOn && simulation().hasEventUntil(until)) {
            goesOn = handleNextEvent();
        }
    }

    /**
     * Returns whether the run has no more events before the scenario's end, or has reached the maximum number of
     * events.
     */
    public boolean isOver() {
        return simulation().events() >= maxEvents || !simulation().hasEventUntil(scenario.untilNanos());
    }

    /**
     * Applies a move of the user at the current point of the run.
     *
     * @param what the id of the waiting event, or the number of the node, to which the action applies
     * @param other the node at the other end of a link, or a duration in nanoseconds, or 0 if the action needs neither
     */
    public void applyMove(Move.Action action, long what, long other) {
        if (simulation().events() >= maxEvents) {
            throw new IllegalArgumentException("this interactive run has reached its limit of " + maxEvents
                    + " events: undo a step, or save the run");
        }
        if (action.isOfEvent() && simulation().waitingList().stream().noneMatch(each -> each.id() == what)) {
            throw new IllegalArgumentException(
                    "this event is no longer waiting to be executed; choose one of the pending events");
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

    /**
     * Keeps the oldest {@code steps} undo steps, and merges all newer ones into a single step, so that they are undone
     * together.
     */
    void mergeUndoSteps(int steps) {
        while (undoStack.size() > steps + 1) {
            undoStack.pop();
        }
    }

    /** Undoes the last step or move. Does nothing if there is none. */
    public void undo() {
        if (!undoStack.isEmpty()) {
            rewindTo(undoStack.pop(), 0);
        }
    }

    /**
     * Goes back to the moment just after the given event. Moves that the user made before that event are kept, and
     * later moves are discarded.
     */
    public void rewindToEvent(long event) {
        requireEvent(event);
        saveUndoPoint();
        rewindTo(pointAfterEvent(event), 0);
    }

    /**
     * Goes back to the moment {@code nanos}, which lies between the given event and the next, so that the next move
     * happens at that moment. Moves that the user made until then are kept.
     */
    void rewindToMoment(long event, long nanos, long skip) {
        requireEvent(event);
        List<Move> kept = new ArrayList<>(pointAfterEvent(event).moves());
        for (Move move : moves().subList(kept.size(), moves().size())) {
            boolean isWithoutEvent = switch (move.action()) {
                case WAIT -> move.what() <= nanos;
                case DELAY, JOIN, LEAVE -> true;
                default -> false;
            };
            if (move.atEvents() > event + 1 || !isWithoutEvent) {
                break;
            }
            kept.add(move);
        }
        saveUndoPoint();
        rewindTo(new Position(event + 1, kept), Math.min(skip, event + 1));
        long moment = Math.min(nanos, scenario.untilNanos());
        if (moment > simulation().now()) {
            execution.apply(new Move(simulation().events(), Move.Action.WAIT, moment, 0));
        }
    }

    private void requireEvent(long event) {
        if (event < 0 || event >= simulation().events()) {
            throw new IllegalArgumentException("there is no event " + event + "; the run has had "
                    + simulation().events() + " events, numbered from 0");
        }
    }

    /**
     * Runs the scenario to its end with the user's moves, and returns the recording, which the command {@code sim
     * replay} can replay. The execution that the user sees does not change.
     */
    public RunFile finishAndRecord() {
        if (outcome == null || outcome.fingerprint() == null) {
            outcome = runs.run(choices.get(), moves(), List.of());
        }
        return RunFile.of(outcome).withMoves(moves());
    }

    /**
     * Returns the result of the run, which the first call computes by running the scenario again. Returns null if the
     * run has not ended, or was cut off by the event limit. If the trace omits the nodes' states, the result has no
     * fingerprint; call {@link #finishAndRecord} to compute the fingerprint.
     */
    public ScenarioRun.Outcome getOrComputeOutcome() {
        if (firstViolation() == null && (!isOver() || simulation().events() >= maxEvents)) {
            return null;
        }
        if (outcome == null) {
            outcome = brief ? runs.runUnhashed(choices.get(), moves()) : runs.run(choices.get(), moves(), List.of());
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
        return execution.system.changesMembers();
    }

    /** Returns the scenario of the run. */
    public Scenario scenario() {
        return scenario;
    }

    /** Returns the trace so far. */
    public String trace() {
        traceSkippedEvents();
        return execution.lines + formatClosingLine();
    }

    /** Makes the trace begin at the start of the run again. */
    void traceSkippedEvents() {
        if (skippedEvents() > 0) {
            rewindTo(new Position(simulation().events(), moves()), 0);
        }
    }

    /** Returns the number of first events that {@link #traceLines} leaves out. */
    long skippedEvents() {
        return execution.skipped();
    }

    /**
     * Returns the trace of the events so far, without the closing line. Lines are only ever appended, unless the run
     * goes back to an earlier event.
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
        ScenarioRun.Outcome end = getOrComputeOutcome();
        if (end == null) {
            return "{\"end\":" + simulation().now() + ",\"events\":"
                    + simulation().events() + "}\n";
        }
        // A challenge may forbid what its solver never tries, but its checks must run, and a leads-to must be tested.
        List<String> required = new ArrayList<>(end.unchecked().isEmpty() ? List.of() : runs.listUnchecked());
        scenario.expect().at(scenario.cluster().safety()).leadsTo().forEach(goal -> required.add(goal.toString()));
        return execution.formatSummary(end, required);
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
