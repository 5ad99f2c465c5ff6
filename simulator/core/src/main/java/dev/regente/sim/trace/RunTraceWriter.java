package dev.regente.sim.trace;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.JsonLine;
import dev.regente.election.protocol.TraceEventFields;
import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.Violation;
import dev.regente.sim.core.World;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Writes the trace of a simulated run, with one JSON object per line ({@code docs/simulator/trace-format.md}). This
 * class is a {@code Checker} only in order to see every event; it does not change the run. It must be registered as the
 * last checker, so that each violation that another checker finds is written right after the event that caused it.
 */
public final class RunTraceWriter implements Checker {
    /** The name of the format, in the first line. */
    public static final String FORMAT = "regente-trace";
    /** The version of the format. */
    public static final int VERSION = 1;
    /**
     * The maximum number of events in a trace. Later events are left out, and the last line marks the trace as
     * incomplete.
     */
    public static final long MAX_EVENTS = 1_000_000;

    private static final long NO_END = Long.MAX_VALUE / 2;
    private static final int CUT_NODES = 32;
    private static final int TIMER_NODES = 12;

    private final Consumer<String> out;
    private final Consumer<String> brief;
    private final Scenario scenario;
    private final TraceEventWriter fields;
    private final Map<NodeId, Long> leases = new TreeMap<>(); // when each leader's lease ends, by that leader's clock
    private String version;
    private boolean states = true;
    private boolean timers;
    private boolean headWritten;
    private long skipped;
    private long events;
    private int violations;
    private int findings;

    /**
     * Creates a writer for one run of the given scenario.
     *
     * @param out receives each line, without a line break; may be null. An exception that it throws ends the run
     * @param brief receives a shorter copy of each line, without the vector clock, which takes much space and can be
     *     derived from the other fields; may be null
     */
    public RunTraceWriter(Consumer<String> out, Consumer<String> brief, Scenario scenario) {
        this.out = out;
        this.brief = brief;
        this.scenario = scenario;
        this.fields = new TraceEventWriter(scenario.cluster().ids());
    }

    /**
     * Makes this writer leave out the internal states of the nodes, which account for most of the time and space that a
     * trace takes. Returns this writer.
     */
    public RunTraceWriter withoutStates() {
        states = false;
        return this;
    }

    /**
     * Makes this writer list a node's running timers whenever they change, and returns this writer. It has no effect if
     * the cluster is too large for its timers to be drawn.
     */
    public RunTraceWriter withTimers() {
        timers = scenario.cluster().ids().size() <= TIMER_NODES;
        return this;
    }

    /**
     * Sets the version of Regente that the first line of the trace reports, and returns this writer. If the version is
     * null, the line has none.
     */
    public RunTraceWriter withProgramVersion(String programVersion) {
        version = programVersion;
        return this;
    }

    /**
     * Leaves out the first line, and the first {@code count} events of the run with their violations. The later lines
     * are the same as in the whole trace.
     */
    public void skip(long count) {
        skipped = count;
    }

    private void write(JsonLine line) {
        boolean ofUserKernel = AlgorithmCatalog.usesUserKernel(scenario.cluster());
        if (out != null) {
            out.accept(TraceRelabeler.relabel(line.toString(), NodeLabels.of(scenario), ofUserKernel));
        }
        if (brief != null) {
            brief.accept(
                    TraceRelabeler.relabel(line.without("vector").toString(), NodeLabels.of(scenario), ofUserKernel));
        }
    }

    private void writeHeaderOnce() {
        if (headWritten || skipped > 0) {
            return;
        }
        headWritten = true;
        JsonLine head = new JsonLine().with("format", FORMAT).with("version", VERSION);
        if (version != null) {
            head.with("regente", version);
        }
        head.with("origin", "simulation")
                .withWholeText("name", scenario.name())
                .with("system", scenario.system())
                .with("seed", scenario.seed())
                .with("algorithm", scenario.cluster().algorithm())
                .with("safety", scenario.cluster().safety())
                .with(
                        "nodes",
                        scenario.cluster().ids().stream().map(NodeId::number).toList());
        if (scenario.cluster().smallestWins()) {
            head.with("wins", "smallest");
        }
        if (!scenario.firstVoters().equals(scenario.cluster().ids())) {
            head.with(
                    "voters",
                    scenario.firstVoters().stream().map(NodeId::number).toList());
        }
        addRoles(head);
        write(head);
    }

    private void addRoles(JsonLine head) {
        List<Roster.Member> members = scenario.cluster().ids().stream()
                .map(scenario.cluster()::member)
                .toList();
        members.stream()
                .filter(member -> member.role() == Roster.Role.WITNESS)
                .forEach(member -> head.add("witnesses", member.id().number()));
        if (members.stream().anyMatch(member -> member.priority() != 0)) {
            head.with(
                    "priorities", members.stream().map(Roster.Member::priority).toList());
        }
    }

    @Override
    public void after(Occurrence o, World world) {
        writeHeaderOnce();
        boolean isSkipped = events < skipped;
        if (isSkipped) {
            track(o, world);
        } else if (events < MAX_EVENTS) {
            write(toJson(o, world));
        }
        events++;
        if (world instanceof Simulation simulation) {
            if (!isSkipped) {
                writeNewViolations(simulation.violations(), violations, false);
                writeNewViolations(simulation.findings(), findings, true);
            }
            violations = simulation.violations().size();
            findings = simulation.findings().size();
        }
    }

    /** Updates the clocks, roles, leases and states on which later lines depend, as {@link #toJson} does. */
    private void track(Occurrence o, World world) {
        if (o.node() != null) {
            advanceClocks(o);
            o.sent().forEach(sent -> fields.recordSend(o.node(), sent.number()));
            addNodeState(new JsonLine(), o, world);
        }
    }

    private void advanceClocks(Occurrence o) {
        if (o.kind() != Occurrence.Kind.DROPPED) {
            fields.advanceClocks(o.node(), o.kind() == Occurrence.Kind.RECEIVED ? o.messageNumber() : null);
        }
    }

    private void addNodeState(JsonLine event, Occurrence o, World world) {
        boolean began = o.kind() == Occurrence.Kind.STARTED;
        fields.addRole(event, o.node(), began, o.kind() == Occurrence.Kind.CRASHED, o.notices());
        addLeaseEnd(event, o, world);
        if (states && o.part() != null && o.event() != null && o.failure() == null) {
            fields.addState(
                    event,
                    o.node(),
                    o.part(),
                    began,
                    world.kernel(o.node(), o.part()).save());
        }
    }

    /** Writes the entries of {@code all} after the first {@code known}, which are already in the trace. */
    private void writeNewViolations(List<Violation> all, int known, boolean finding) {
        for (Violation each : all.subList(Math.min(known, all.size()), all.size())) {
            JsonLine line = new JsonLine()
                    .with("violation", each.property())
                    .with("event", Math.min(events, MAX_EVENTS) - 1)
                    .with("at", each.atNanos());
            if (each.node() != null) {
                line.with("node", each.node().number());
            }
            line.withWholeText("detail", each.detail());
            if (finding) {
                line.with("finding", true);
            }
            write(line);
        }
    }

    /** Writes the remaining violations and the summary line. Call this method once, after the run. */
    public void writeSummary(ScenarioRun.Outcome outcome) {
        writeSummary(outcome, List.of());
    }

    /** Also marks those lines that did nothing which are {@code required}, so that no challenge is done without them. */
    public void writeSummary(ScenarioRun.Outcome outcome, Collection<String> required) {
        write(finishAndSummarize(outcome, required));
    }

    /** Also lists the ways in which a replay differs from its recording, if there are any. */
    public void writeReplaySummary(ScenarioRun.Outcome outcome, List<String> differences) {
        write(addDifferences(finishAndSummarize(outcome, List.of()), differences));
    }

    /** Adds to the last line of a trace the ways in which a replay differs from its recording, if there are any. */
    public static JsonLine addDifferences(JsonLine summary, List<String> differences) {
        List<JsonLine> lines = differences.stream()
                .map(text -> new JsonLine().withWholeText("text", text))
                .toList();
        return lines.isEmpty() ? summary : summary.with("differences", lines);
    }

    private JsonLine finishAndSummarize(ScenarioRun.Outcome outcome, Collection<String> required) {
        writeHeaderOnce();
        writeNewViolations(outcome.violations(), violations, false);
        writeNewViolations(outcome.findings(), findings, true);
        JsonLine summary = new JsonLine()
                .with("end", outcome.virtualNanos())
                .with("events", events)
                .with("complete", events <= MAX_EVENTS)
                .with("held", outcome.held())
                .with("fingerprint", outcome.fingerprint())
                .with(
                        "expectations",
                        outcome.expectations().stream()
                                .map(each -> new JsonLine()
                                        .withWholeText("text", each.text())
                                        .with("held", each.held()))
                                .toList());
        Collection<String> idle = outcome.held() ? outcome.idleLines().keySet() : outcome.unchecked();
        if (!idle.isEmpty()) {
            summary.with(
                    "unchecked",
                    idle.stream()
                            .map(text -> new JsonLine()
                                    .withWholeText("text", text)
                                    .with("required", required.contains(text) ? true : null))
                            .toList());
        }
        return summary;
    }

    private JsonLine toJson(Occurrence o, World world) {
        NodeId node = o.node();
        String what = Event.describeSubject(o.event(), o.detail());
        JsonLine event =
                fields.createEvent(o.index(), o.atNanos(), node, o.kind().word(), o.part(), what, o.cause());
        if (o.message() != null) {
            fields.addReceivedMessage(event, o.messageNumber(), o.from(), o.messageType(), o.message());
        }
        if (node != null) {
            advanceClocks(o);
            fields.addClocks(event, node);
        }
        for (Occurrence.Sent sent : o.sent()) {
            JsonLine message =
                    fields.addSentMessage(event, node, sent.number(), sent.to(), sent.type(), sent.message());
            if (sent.fate() != Occurrence.Fate.ON_ITS_WAY) {
                message.with("fate", sent.fate().word());
            }
        }
        o.written().forEach(each -> TraceEventFields.addWrite(event, each.store(), each.ticket(), each.record()));
        fields.addNoticesAndExplanations(event, o.notices(), o.explanations());
        if (node != null) {
            addNodeState(event, o, world);
        }
        boolean retimed = o.retimed() || o.kind() == Occurrence.Kind.TIMER;
        if (timers && retimed && o.part() != null && world instanceof Simulation simulation) {
            JsonLine running = new JsonLine();
            simulation.timers(node, o.part()).forEach(running::with);
            event.with("timers", running);
        }
        if (o.kind() == Occurrence.Kind.NETWORK && world.nodes().size() <= CUT_NODES) {
            addCutLinks(event, world);
        }
        if (o.failure() != null) {
            event.with("threw", o.failure().toString());
        }
        return event;
    }

    /**
     * Adds the field {@code leadUntil} to an event that sets or extends a leader's lease. The field is the end of the
     * lease, converted from the node's clock to virtual time. The field is also added when a leader resumes after a
     * pause, because its clock may have stopped during the pause.
     */
    private void addLeaseEnd(JsonLine event, Occurrence o, World world) {
        for (Notice notice : o.notices()) {
            if (notice instanceof ElectionNotice.LeadUntil until && until.untilNanos() < NO_END) {
                leases.put(o.node(), until.untilNanos());
                event.with("leadUntil", world.trueNanos(o.node(), until.untilNanos()));
            } else if (notice instanceof ElectionNotice.Revoked) {
                leases.remove(o.node());
            }
        }
        if (o.kind() == Occurrence.Kind.CRASHED) {
            leases.remove(o.node());
        } else if (o.kind() == Occurrence.Kind.RESUMED && leases.containsKey(o.node())) {
            event.with("leadUntil", world.trueNanos(o.node(), leases.get(o.node())));
        }
    }

    private static void addCutLinks(JsonLine event, World world) {
        List<String> cuts = new ArrayList<>();
        for (NodeId from : world.nodes()) {
            for (NodeId to : world.nodes()) {
                if (!from.equals(to) && !world.passes(from, to)) {
                    cuts.add(from.number() + ">" + to.number());
                }
            }
        }
        event.with("cuts", cuts);
    }
}
