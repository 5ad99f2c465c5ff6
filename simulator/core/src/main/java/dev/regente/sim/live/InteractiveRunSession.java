package dev.regente.sim.live;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.JsonLine;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Waiting;
import dev.regente.sim.run.Move;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.scenario.ScenarioFormat;
import dev.regente.sim.scenario.YamlTree;
import dev.regente.sim.textbook.TextbookExerciseRunner;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The JSON interface through which a web page controls an interactive simulation ({@link InteractiveRun}). It is used both
 * over HTTP, by the command {@code sim serve}, and when the simulator runs inside the browser. This class is not
 * thread-safe.
 *
 * <p>{@link #openRun} begins a run, and {@link #performAction} changes it. Both return the state of the run. An impossible request
 * causes an {@link IllegalArgumentException} or {@link ScenarioException} with the reason, and changes nothing.
 */
public final class InteractiveRunSession {
    private static final int MAX_WAITING = 500;
    private static final int MAX_STEPS = 5_000;
    private static final int MAX_MOVES = 10_000;
    private static final int CUT_NODES = 128;
    private static final long MILLI = 1_000_000;
    private static final long HOUR_MILLIS = 3_600_000;
    private static final long PAUSE_MILLIS = 1_000;

    private final RunStore store;
    private InteractiveRun run;
    /**
     * The version of the run, which is incremented with every change. It lets the session refuse a request that refers
     * to an older state, in which the ids of waiting events may have meant something else.
     */
    private long version;
    /**
     * The length of the trace sent to the page so far. {@code sentLinesLength} is that length without the closing line.
     */
    private int sentLength;

    private int sentLinesLength;
    private int sentRestarts;

    /** Thrown when a request refers to an earlier state of the run. */
    public static final class StaleVersionException extends IllegalArgumentException {
        StaleVersionException() {
            super("the run was changed in another window, so this action was not applied");
        }
    }

    /** Stores the runs that the user saves. */
    public interface RunStore {
        /**
         * Stores the run, and returns a file name for it. Also adds the place where the run was stored to {@code
         * answer}, which is the JSON response for the web page.
         */
        String save(RunFile run, JsonLine answer);
    }

    /**
     * Creates a session for the given run.
     *
     * @param run the initial run, or null if the first call will be {@link #openRun}
     */
    public InteractiveRunSession(InteractiveRun run, RunStore store) {
        this.run = run;
        this.store = store;
    }

    /**
     * Opens a new run and returns its state. The request is a JSON object with these fields:
     *
     * <ul>
     * <li>{@code yaml}: the text of the scenario
     * <li>{@code seed}: optional; replaces the scenario's seed
     * <li>{@code choices}: optional; the user's earlier {@link Move moves} in their text form, which are applied again
     * <li>{@code at}: optional; the virtual time up to which to run, in nanoseconds
     * <li>{@code run}: the text of a recorded run, to be opened instead of all the above; {@code choices} replace
     * its moves
     * <li>{@code shared}: whether {@code yaml} comes from a link or a saved page, which an earlier release may have made
     * <li>{@code brief}: whether to leave the nodes' states out of the trace
     * <li>{@code skip}: the number of first events whose trace the page already has; see {@link #performAction}
     * </ul>
     */
    public String openRun(String json) {
        YamlTree ask = parseRequest(json);
        boolean brief = ask.get("brief", false, Boolean::valueOf);
        long skip = readSkip(ask);
        InteractiveRun opened;
        List<String> warnings = List.of();
        if (ask.has("run")) {
            RunFile recorded = RunFile.parse(ask.get("run").text());
            opened = InteractiveRun.of(ask.has("choices") ? recorded.withMoves(readMoves(ask)) : recorded, brief, skip);
            if (!ask.has("choices")) {
                warnings = describeDifference(recorded, opened.finishAndRecord());
            }
        } else {
            if (!ask.has("yaml")) {
                throw new ScenarioException(
                        "the request must contain a scenario (\"yaml\") or a recorded run (\"run\")");
            }
            String yaml = ask.get("yaml").text();
            Scenario scenario = ask.get("shared", false, Boolean::valueOf)
                    ? ScenarioYaml.readRecorded("the scenario", List.of(yaml))
                    : ScenarioYaml.read("the scenario", yaml);
            YamlTree written = YamlTree.parse("the scenario", yaml);
            ScenarioFormat.requireKnownAlgorithm(written);
            warnings = ScenarioFormat.findUnusedValues(written, List.of());
            if (ask.has("seed")) {
                scenario = scenario.withSeed(ask.get("seed").parseAs(Long::valueOf));
            }
            opened = new InteractiveRun(scenario, readMoves(ask), ask.get("at", 0L, Long::valueOf), brief, skip);
        }
        run = opened;
        sentLength = 0;
        version++;
        return buildStateJson(0, true)
                .with("warning", warnings.isEmpty() ? null : warnings.get(0))
                .toString();
    }

    private static long readSkip(YamlTree ask) {
        return Math.max(0, ask.get("skip", 0L, Long::valueOf));
    }

    private static List<Move> readMoves(YamlTree ask) {
        List<YamlTree> choices = ask.has("choices") ? ask.get("choices").items() : List.of();
        if (choices.size() > MAX_MOVES) {
            throw new IllegalArgumentException(
                    "the request has " + choices.size() + " manual steps (\"choices\"), but the limit is " + MAX_MOVES);
        }
        return choices.stream().map(each -> each.parseAs(Move::parse)).toList();
    }

    /** Returns a warning if the replay is another run than the recorded one. */
    private static List<String> describeDifference(RunFile recorded, RunFile replayed) {
        if (replayed.fingerprint().equals(recorded.fingerprint())) {
            return List.of();
        }
        List<String> parts = new ArrayList<>(List.of("this replay differs from the recording"));
        RunFile.describeOtherRelease(recorded.program()).ifPresent(parts::add);
        if (!replayed.violation().equals(recorded.violation())) {
            parts.add(RunFile.describeChangedViolation(recorded.violation(), replayed.violation()));
        }
        return List.of(String.join("; ", parts));
    }

    /**
     * Performs an action and returns the new state. The request is a JSON object with these fields:
     *
     * <ul>
     * <li>{@code do}: the name of the action; {@code what} and {@code other} are its arguments
     * <li>{@code at}: for the action {@code branch}, a time in nanoseconds between the event {@code what} and the next,
     * at which the next move happens
     * <li>{@code skip}: beside {@code at}, the number of first events whose trace the page already has. From then on the
     * trace may begin after them, as each response's field {@code skipped} says
     * <li>{@code all}: a list of actions to perform instead of a single one; a later undo reverts them together
     * <li>{@code version}: if present, the action is applied only if the run still has this version
     * <li>{@code have}: how many characters of the trace the page already has. The page must keep as many characters as
     * the response's field {@code from} says, and append the response's field {@code trace}. The next response replaces the
     * last {@code closing} characters
     * <li>{@code waiting}: false to omit the list of waiting events, which is slow to build in a large cluster
     * </ul>
     *
     * <p>Two actions are special. The action {@code prepare} changes nothing; it only makes it faster to go back to the
     * event {@code what}, or to an event shortly after it, with the action {@code branch}. It works in steps; the
     * response's field {@code prepared} is the event that it has reached. The action {@code exercise}
     * does not use the open run; see {@link TextbookExerciseRunner#handleRequest}.
     */
    public String performAction(String json) {
        YamlTree ask = parseRequest(json);
        if (ask.get("do", "", text -> text).equals("exercise")) {
            return TextbookExerciseRunner.handleRequest(ask);
        }
        if (run == null) {
            throw new IllegalArgumentException("no run is open; open a scenario first");
        }
        if (ask.get("version", version, Long::valueOf) != version) {
            throw new StaleVersionException();
        }
        int have = ask.get("have", 0, Integer::valueOf);
        if (ask.get("do", "", text -> text).equals("prepare")) {
            long prepared = run.prepareRewind(
                    clamp(
                            0,
                            ask.get("what", 0L, Long::valueOf),
                            run.simulation().events() - 1),
                    MAX_STEPS);
            return buildStateJson(have, false).with("prepared", prepared).toString();
        }
        if (ask.get("do", "", text -> text).equals("save")) {
            JsonLine state = buildStateJson(have, true);
            RunFile file = run.finishAndRecord();
            String name = store.save(file, state);
            return state.with("fingerprint", file.fingerprint())
                    .with("file", new JsonLine().with("name", name).withWholeText("text", file.toText()))
                    .toString();
        }
        List<YamlTree> actions = ask.has("all") ? ask.get("all").items() : List.of(ask);
        int steps = run.undoStepCount();
        try {
            actions.forEach(this::performAction);
        } catch (RuntimeException e) {
            if (run.undoStepCount() > steps) {
                run.mergeUndoSteps(steps);
                run.undo(); // restores the state that the page saw
            } else if (run.undoStepCount() < steps) {
                version++;
            }
            throw e;
        }
        if (actions.size() > 1) {
            run.mergeUndoSteps(steps);
        }
        version++;
        return buildStateJson(have, ask.get("waiting", true, Boolean::valueOf)).toString();
    }

    private void performAction(YamlTree ask) {
        long what = ask.get("what", 0L, Long::valueOf);
        String action = ask.get("do", "", text -> text);
        switch (action) {
            case "next" -> run.advanceByEvents(clamp(1, what, MAX_STEPS));
            case "pass" -> run.advanceByTime(clamp(0, what, HOUR_MILLIS) * MILLI);
            case "undo" -> run.undo();
            case "branch" -> {
                if (ask.has("at")) {
                    run.rewindToMoment(what, ask.get("at").parseAs(Long::valueOf), readSkip(ask));
                } else {
                    run.rewindToEvent(what);
                }
            }
            default -> {
                Move.Action move = Stream.of(Move.Action.values())
                        .filter(each ->
                                each != Move.Action.WAIT && each.toString().equals(action))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("unknown action \"" + action + "\""));
                run.applyMove(move, move.isOfEvent() ? what : requireNode(what), readSecondArgument(move, what, ask));
            }
        }
    }

    /** Reads the second argument of a move: a duration, or the node at the other end of a link. */
    private long readSecondArgument(Move.Action move, long what, YamlTree ask) {
        return switch (move) {
            case DELAY, PAUSE -> clamp(1, ask.get("other", PAUSE_MILLIS, Long::valueOf), HOUR_MILLIS) * MILLI;
            case CUT, HEAL -> {
                long other = requireNode(ask.get("other", 0L, Long::valueOf));
                if (other == what) {
                    throw new IllegalArgumentException(
                            "a link needs two different nodes, but node " + what + " was given twice");
                }
                yield other;
            }
            default -> 0;
        };
    }

    private static long clamp(long least, long value, long most) {
        return Math.max(least, Math.min(most, value));
    }

    private long requireNode(long number) {
        if (run.simulation().nodes().stream().noneMatch(node -> node.number() == number)) {
            throw new IllegalArgumentException("there is no node " + number);
        }
        return number;
    }

    /**
     * Validates a scenario. Returns JSON with its {@code name} and its canonical {@code yaml}, or with the error
     * message in {@code problem}.
     */
    public static String describe(String yaml) {
        JsonLine answer = new JsonLine();
        try {
            Scenario scenario = ScenarioYaml.read("the scenario", yaml);
            new ScenarioRun(scenario).prepare(Choices.seeded(scenario.seed())); // throws if its system cannot run it
            answer.withWholeText("name", scenario.name()).withWholeText("yaml", ScenarioYaml.write(scenario));
        } catch (IllegalArgumentException | ScenarioException e) {
            answer.withWholeText("problem", e.getMessage());
        }
        return answer.toString();
    }

    private static YamlTree parseRequest(String json) {
        return YamlTree.parse("the request", json); // all JSON is YAML
    }

    /** Returns the state of the run as JSON, with the whole trace. */
    public String reportState() {
        run.traceSkippedEvents();
        return buildStateJson(0, true).toString();
    }

    /** Returns the run that this session controls. */
    public InteractiveRun run() {
        return run;
    }

    private JsonLine buildStateJson(int have, boolean withWaiting) {
        // Send only the new part of the trace if the page has all that was sent before and the run has not gone back to
        // an earlier event since. Otherwise send the whole trace.
        int from = have > 0 && have == sentLength && sentRestarts == run.rewindCount() ? sentLinesLength : 0;
        String closing = run.formatClosingLine();
        String trace = run.traceLines().substring(from) + closing;
        ScenarioRun.Outcome outcome = run.getOrComputeOutcome();
        JsonLine state = new JsonLine()
                .with("skipped", run.skippedEvents())
                .with("from", from)
                .withWholeText("trace", trace)
                .with("closing", closing.length())
                .with("version", version)
                .with("stopped", run.firstViolation())
                .with("moves", run.moves().size())
                .with("choices", run.moves().stream().map(Move::toString).toList())
                .with("now", run.simulation().now())
                .with("events", run.simulation().events())
                .with("over", run.isOver())
                .with("fingerprint", outcome == null ? null : outcome.fingerprint())
                .withWholeText("scenario", run.scenario().name())
                .with("seed", Long.toString(run.scenario().seed()))
                .withWholeText("yaml", ScenarioYaml.write(run.scenario()))
                .with(
                        "nodes",
                        run.simulation().nodes().stream()
                                .map(this::describeNode)
                                .toList())
                .with("cuts", describeCutLinks())
                .with("changesMembers", run.supportsMembershipChanges());
        if (withWaiting) {
            state.with(
                    "waiting",
                    run.simulation().waitingList().stream()
                            .limit(MAX_WAITING)
                            .map(InteractiveRunSession::describeWaitingEvent)
                            .toList());
        }
        sentLength = from + trace.length();
        sentLinesLength = run.traceLines().length();
        sentRestarts = run.rewindCount();
        return state;
    }

    private JsonLine describeNode(NodeId node) {
        return new JsonLine()
                .with("id", node.number())
                .with("up", run.simulation().isUp(node))
                .with("paused", run.simulation().isPaused(node));
    }

    /**
     * Lists the cut links. An entry has the flag {@code oneWay} if only messages from {@code a} to {@code b} are lost.
     */
    private List<JsonLine> describeCutLinks() {
        List<JsonLine> cuts = new ArrayList<>();
        List<NodeId> nodes = run.simulation().nodes();
        for (int i = 0; i < nodes.size() && nodes.size() <= CUT_NODES; i++) {
            for (int j = i + 1; j < nodes.size(); j++) {
                NodeId one = nodes.get(i);
                NodeId other = nodes.get(j);
                boolean there = run.simulation().passes(one, other);
                boolean back = run.simulation().passes(other, one);
                if (!there || !back) {
                    JsonLine cut = new JsonLine()
                            .with("a", there ? other.number() : one.number())
                            .with("b", there ? one.number() : other.number());
                    cuts.add(there == back ? cut : cut.with("oneWay", true));
                }
            }
        }
        return cuts;
    }

    private static JsonLine describeWaitingEvent(Waiting each) {
        JsonLine item = new JsonLine()
                .with("id", each.id())
                .with("kind", each.kind())
                .with("what", each.what())
                .with("text", each.text())
                .with("at", each.atNanos());
        if (each.node() != null) {
            item.with("node", each.node().number());
        }
        if (each.from() != null) {
            item.with("from", each.from().number()).with("message", each.number());
        }
        return item;
    }
}
