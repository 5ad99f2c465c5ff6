package dev.regente.sim.causality;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Trace;
import dev.regente.sim.core.World;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Explains a violation as a numbered list of the events that led to it (its causal past).
 *
 * <p>To keep the list short, the start of the nodes is summarized in one line, and routine events such as heartbeats
 * and new connections are only counted. A disk write and its consequences share one sentence. An event that repeats an
 * earlier one, apart from times and round numbers, refers to the earlier step.
 */
public final class ViolationExplainer implements Checker {
    private static final Pattern TIMES =
            Pattern.compile("\\bround=-?[0-9]+|-?[0-9]+\\.[0-9]+ ?s|\\w+Millis=[0-9]+|[0-9]+ ms");

    private final CausalGraph causes;
    private final Predicate<String> routineType;
    private final Predicate<Notice> routineNotice;
    private final List<DescribedEvent> events = new ArrayList<>();

    /**
     * The textual description of an event.
     *
     * @param what the event itself, such as "n1 starts"
     * @param effects the event's effects, each preceded by a semicolon
     * @param routine the name under which a routine event is counted; null for other events
     * @param begins whether the event is a node's start at time 0 in which the node sends nothing
     * @param durable whether the event is the completion of a disk write
     */
    private record DescribedEvent(
            long atNanos, NodeId node, String what, String effects, String routine, boolean begins, boolean durable) {}

    /**
     * Creates an empty explanation, which fills as it observes a run. Register it as a checker after {@code causes},
     * which must observe the same run.
     *
     * @param routineType tests whether messages of a type are routine
     * @param routineNotice tests whether a notification that a node publishes is routine
     */
    public ViolationExplainer(CausalGraph causes, Predicate<String> routineType, Predicate<Notice> routineNotice) {
        this.causes = causes;
        this.routineType = routineType;
        this.routineNotice = routineNotice;
    }

    /** Records a description of the event that was just handled. */
    @Override
    public void after(Occurrence o, World world) {
        boolean begins = o.kind() == Occurrence.Kind.STARTED
                && o.atNanos() == 0
                && o.sent().isEmpty()
                && o.explanations().isEmpty()
                && o.failure() == null;
        events.add(new DescribedEvent(
                o.atNanos(),
                o.kind() == Occurrence.Kind.DROPPED ? null : o.node(),
                EventDescriptions.describe(o),
                EventDescriptions.describeEffects(o, routineType, routineNotice),
                isRoutine(o) ? describeRoutineKind(o) : null,
                begins,
                o.kind() == Occurrence.Kind.DURABLE));
    }

    private boolean isRoutine(Occurrence o) {
        boolean publishes = !o.notices().stream().allMatch(routineNotice);
        boolean sends = o.sent().stream()
                .anyMatch(sent -> !routineType.test(sent.type()) && EventDescriptions.willArrive(sent.fate()));
        if (publishes || sends || o.failure() != null) {
            return false;
        }
        boolean writes = !o.written().isEmpty();
        return switch (o.kind()) {
            // An event that writes but sends nothing is not routine, because the node will answer once the write is on
            // disk.
            case RECEIVED ->
                routineType.test(o.messageType()) && (!writes || !o.sent().isEmpty());
            case DURABLE, TIMER, LINK_UP -> !writes;
            default -> false;
        };
    }

    private static String describeRoutineKind(Occurrence o) {
        StringBuilder kind = new StringBuilder(
                switch (o.kind()) {
                    case RECEIVED -> o.messageType();
                    case TIMER -> "timer " + ((Event.TimerFired<?>) o.event()).timer() + " of " + o.node();
                    case LINK_UP -> "connection";
                    default -> "write on disk";
                });
        o.explanations().forEach(why -> kind.append(" \"").append(why.key()).append('"'));
        return kind.toString();
    }

    /** One line of the explanation. */
    private record Line(int event, StringBuilder text) {
        Line(int event, String text) {
            this(event, new StringBuilder(text));
        }
    }

    /**
     * Returns how many numbered lines {@link #explainViolation} would return for a violation. Routine events have no
     * numbered line.
     */
    public int countSteps(NodeId node, String detail) {
        return (int) buildLines(causes.causalPastOfViolation(node, detail)).stream()
                .filter(line -> line.event >= 0)
                .count();
    }

    /**
     * Returns the lines that explain a violation that was found after the last event.
     *
     * @param node the node on which the violation was found, or null if it concerns no single node
     * @param text the description of the violation, which becomes the last line
     * @param detail the violation as the checker reported it
     */
    public List<String> explainViolation(NodeId node, String text, String detail) {
        List<String> story = new ArrayList<>();
        int number = 0;
        for (Line line : buildLines(causes.causalPastOfViolation(node, detail))) {
            story.add(
                    line.event < 0
                            ? "      (" + line.text + ")"
                            : " ".repeat(++number < 10 ? 3 : number < 100 ? 2 : number < 1_000 ? 1 : 0) + number + ". "
                                    + Trace.seconds(events.get(line.event).atNanos(), 6) + " s, event " + line.event
                                    + ": " + line.text + ".");
        }
        story.add("      Broken: " + text);
        return story;
    }

    private List<Line> buildLines(BitSet past) {
        List<Line> lines = new ArrayList<>();
        Map<Integer, Line> writes =
                new HashMap<>(); // the line of each event, so that the end of its write can be added
        Map<String, Integer> stepNumbers = new HashMap<>(); // the step number of each sentence so far
        Map<String, Integer> routine = new TreeMap<>();
        int end = past.length() - 1;
        int first = addStartSummary(past, lines);
        for (int event = past.nextSetBit(first); event >= 0; event = past.nextSetBit(event + 1)) {
            DescribedEvent each = events.get(event);
            Line begun = each.durable() ? writes.get(causes.causeOf(event)) : null;
            if (each.routine() != null && event != end) {
                routine.merge(each.routine(), 1, (a, b) -> a + b);
            } else if (begun != null) {
                begun.text
                        .append("; when it is on disk (")
                        .append(Trace.seconds(each.atNanos(), 6))
                        .append(" s)")
                        .append(each.effects().replaceFirst(";", ""));
            } else {
                String sentence = each.what() + each.effects();
                Integer number =
                        stepNumbers.putIfAbsent(TIMES.matcher(sentence).replaceAll(""), stepNumbers.size() + 1);
                if (number != null && event != end) {
                    routine.merge("repeat of step " + number, 1, (a, b) -> a + b);
                } else {
                    flushRoutineCounts(routine, lines);
                    Line line = new Line(event, sentence);
                    lines.add(line);
                    writes.put(event, line);
                }
            }
        }
        return lines;
    }

    private static void flushRoutineCounts(Map<String, Integer> routine, List<Line> lines) {
        if (!routine.isEmpty()) {
            lines.add(new Line(-1, "routine events: " + formatCounts(routine)));
            routine.clear();
        }
    }

    /**
     * Adds one line that summarizes the initial events, in which nodes only start. Returns the number of the first
     * event after them.
     */
    private int addStartSummary(BitSet past, List<Line> lines) {
        List<String> plain = new ArrayList<>();
        List<String> others = new ArrayList<>();
        int event = past.nextSetBit(0);
        while (event >= 0 && events.get(event).begins()) {
            DescribedEvent each = events.get(event);
            String node = each.node().toString();
            if (!each.effects().isEmpty()) {
                others.add(node + each.effects().replaceFirst(";", ""));
            } else if (!plain.contains(node)) { // only once: a node has a start event per protocol
                plain.add(node);
            }
            event = past.nextSetBit(event + 1);
        }
        if (!plain.isEmpty()) {
            others.add(0, String.join(", ", plain) + (plain.size() == 1 ? " starts" : " start"));
        }
        if (!others.isEmpty()) {
            lines.add(new Line(-1, "at the start: " + String.join("; ", others)));
        }
        return event < 0 ? past.length() : event;
    }

    private static String formatCounts(Map<String, Integer> routine) {
        StringBuilder text = new StringBuilder();
        routine.forEach((kind, count) -> text.append(text.isEmpty() ? "" : ", ")
                .append(count == 1 ? "" : count + " x ")
                .append(kind));
        return text.toString();
    }
}
