package dev.regente.sim.live;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.recording.JsonLine;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Waiting;
import dev.regente.sim.run.Move;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.scenario.YamlTree;
import dev.regente.sim.textbook.Exercise;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Controls an interactive run from a web page, with JSON texts: over HTTP ({@code sim serve}) and inside the browser.
 * Single-threaded.
 *
 * <p>{@link #open} begins a run, {@link #act} changes it. Both return the state of the run. An impossible request
 * causes an {@link IllegalArgumentException} or {@link ScenarioException} with the reason, and changes nothing.
 */
public final class RunSession {
    private static final int MAX_WAITING = 500;
    private static final int MAX_STEPS = 5_000;
    private static final int MAX_MOVES = 10_000;
    private static final int CUT_NODES = 128;
    private static final long MILLI = 1_000_000;
    private static final long HOUR_MILLIS = 3_600_000;
    private static final long PAUSE_MILLIS = 1_000;

    private final RunStore store;
    private LiveRun run;
    /** The version of the run's state: ids of waiting events are valid only in the state in which the page saw them. */
    private long version;
    /** The length of the trace that the page has in this version, and how much of it are lines of events. */
    private int sentLength;

    private int sentLinesLength;
    private int sentRestarts;

    /** Thrown when a request refers to an earlier state of the run. */
    public static final class OldState extends IllegalArgumentException {
        OldState() {
            super("the run was changed in another window, so this action was not applied");
        }
    }

    /** Stores the runs that the user saves. */
    public interface RunStore {
        /** Stores the run, adds its location to the answer for the page, and returns a file name. */
        String save(RunFile run, JsonLine answer);
    }

    /**
     * Controls this run.
     *
     * @param run null for none: then {@link #open} must be called first
     */
    public RunSession(LiveRun run, RunStore store) {
        this.run = run;
        this.store = store;
    }

    /**
     * Begins another run. {@code yaml}: the scenario; {@code seed}: replaces its seed; {@code choices}: moves as texts;
     * {@code at}: the moment to run to, in nanoseconds. Or {@code run}: the text of a recorded run. {@code brief}:
     * leaves the states of the kernels out of the trace.
     */
    public String open(String json) {
        YamlTree ask = request(json);
        boolean brief = ask.get("brief", false, Boolean::valueOf);
        LiveRun opened;
        if (ask.has("run")) {
            opened = LiveRun.of(RunFile.parse(ask.get("run").text()), brief);
        } else {
            if (!ask.has("yaml")) {
                throw new ScenarioException(
                        "the request must contain a scenario (\"yaml\") or a recorded run (\"run\")");
            }
            Scenario scenario =
                    ScenarioYaml.read("the scenario", ask.get("yaml").text());
            if (ask.has("seed")) {
                scenario = scenario.withSeed(ask.get("seed").as(Long::valueOf));
            }
            List<YamlTree> choices = ask.has("choices") ? ask.get("choices").items() : List.of();
            if (choices.size() > MAX_MOVES) {
                throw new IllegalArgumentException("the request has " + choices.size()
                        + " manual steps (\"choices\"), but the limit is " + MAX_MOVES);
            }
            opened = new LiveRun(
                    scenario,
                    choices.stream().map(each -> each.as(Move::parse)).toList(),
                    ask.get("at", 0L, Long::valueOf),
                    brief);
        }
        run = opened;
        sentLength = 0;
        version++;
        return state(0);
    }

    /**
     * Performs an action: {@code do}, {@code what} and {@code other}; or a list of them in {@code all}, which is undone
     * as one. With {@code version}, only if the run is still in that state. {@code have} is the length of the trace
     * that the page has; the answer's {@code trace} replaces everything after its first {@code from} characters. With
     * {@code waiting: false} the answer does not list the waiting events, which takes long in a large cluster. The action {@code prepare} changes nothing: after it, a {@code branch} to about this
     * event is quick. The action {@code exercise} does not concern the run: see {@link Exercise#answer}.
     */
    public String act(String json) {
        YamlTree ask = request(json);
        if (ask.get("do", "", text -> text).equals("exercise")) {
            return Exercise.answer(ask);
        }
        if (run == null) {
            throw new IllegalArgumentException("no run is open; open a scenario first");
        }
        if (ask.get("version", version, Long::valueOf) != version) {
            throw new OldState();
        }
        int have = ask.get("have", 0, Integer::valueOf);
        if (ask.get("do", "", text -> text).equals("prepare")) {
            run.prepareReturn(
                    clamp(
                            0,
                            ask.get("what", 0L, Long::valueOf),
                            run.simulation().events() - 1),
                    MAX_STEPS);
            return fields(have, false).toString();
        }
        if (ask.get("do", "", text -> text).equals("save")) {
            JsonLine state = fields(have, true);
            RunFile file = run.recording();
            String name = store.save(file, state);
            return state.with("fingerprint", file.fingerprint())
                    .with("file", new JsonLine().with("name", name).withWholeText("text", file.write()))
                    .toString();
        }
        List<YamlTree> actions = ask.has("all") ? ask.get("all").items() : List.of(ask);
        int steps = run.steps();
        try {
            actions.forEach(this::act);
        } catch (RuntimeException e) {
            if (run.steps() > steps) {
                run.mergeSteps(steps);
                run.undo(); // restores the state that the page saw
            } else if (run.steps() < steps) {
                version++;
            }
            throw e;
        }
        if (actions.size() > 1) {
            run.mergeSteps(steps);
        }
        version++;
        return fields(have, ask.get("waiting", true, Boolean::valueOf)).toString();
    }

    private void act(YamlTree ask) {
        long what = ask.get("what", 0L, Long::valueOf);
        String action = ask.get("do", "", text -> text);
        switch (action) {
            case "next" -> run.next(clamp(1, what, MAX_STEPS));
            case "pass" -> run.pass(clamp(0, what, HOUR_MILLIS) * MILLI);
            case "undo" -> run.undo();
            case "branch" -> run.branch(what);
            default -> {
                Move.Action move = Stream.of(Move.Action.values())
                        .filter(each -> each.toString().equals(action))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("unknown action \"" + action + "\""));
                run.move(move, move.isOfEvent() ? what : node(what), other(move, what, ask));
            }
        }
    }

    /** The second number of a move: a duration, or the other end of a link. */
    private long other(Move.Action move, long what, YamlTree ask) {
        return switch (move) {
            case DELAY, PAUSE -> clamp(1, ask.get("other", PAUSE_MILLIS, Long::valueOf), HOUR_MILLIS) * MILLI;
            case CUT, HEAL -> {
                long other = node(ask.get("other", 0L, Long::valueOf));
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

    private long node(long number) {
        if (run.simulation().nodes().stream().noneMatch(node -> node.number() == number)) {
            throw new IllegalArgumentException("there is no node " + number);
        }
        return number;
    }

    /** Describes a scenario in YAML: its {@code name} and its canonical {@code yaml}; or the {@code problem}. */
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

    private static YamlTree request(String json) {
        return YamlTree.parse("the request", json); // all JSON is YAML
    }

    /** The state of the run, for a page that has the first {@code have} characters of its trace. */
    public String state(int have) {
        return fields(have, true).toString();
    }

    /** The run that this session controls. */
    public LiveRun run() {
        return run;
    }

    private JsonLine fields(int have, boolean withWaiting) {
        // the page needs only the rest of the trace if the run did not restart since
        int from = have > 0 && have == sentLength && sentRestarts == run.restarts() ? sentLinesLength : 0;
        String trace = run.lines().substring(from) + run.endLine();
        ScenarioRun.Outcome outcome = run.outcome();
        JsonLine state = new JsonLine()
                .with("from", from)
                .withWholeText("trace", trace)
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
                .with("nodes", run.simulation().nodes().stream().map(this::node).toList())
                .with("cuts", cuts())
                .with("changesMembers", run.changesMembers());
        if (withWaiting) {
            state.with(
                    "waiting",
                    run.simulation().waitingList().stream()
                            .limit(MAX_WAITING)
                            .map(RunSession::waiting)
                            .toList());
        }
        sentLength = from + trace.length();
        sentLinesLength = run.lines().length();
        sentRestarts = run.restarts();
        return state;
    }

    private JsonLine node(NodeId node) {
        return new JsonLine()
                .with("id", node.number())
                .with("up", run.simulation().isUp(node))
                .with("paused", run.simulation().isPaused(node));
    }

    /** The links that lose messages; {@code oneWay} if only those from {@code a} to {@code b} are lost. */
    private List<JsonLine> cuts() {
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

    private static JsonLine waiting(Waiting each) {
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
