package dev.regente.sim.causality;

import dev.regente.sim.causality.EventsByNode.Entry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds where two simulated runs differ, by comparing the causal order of their events and ignoring their times. An
 * event of one run matches an event of the other if both have the same description, their causes match, and all earlier
 * events on the same node match.
 */
public final class RunDiff {
    private final EventsByNode one;
    private final EventsByNode other;
    private final Set<String> common = new TreeSet<>();
    private final Map<Integer, Integer> matched = new HashMap<>(); // never iterated: its order is undefined

    /** Compares two finished runs. Ignores nodes that only one run has, and events and messages that involve them. */
    public RunDiff(EventsByNode one, EventsByNode other) {
        this.one = one;
        this.other = other;
        common.addAll(one.nodeNames());
        common.retainAll(other.nodeNames());
        common.add(EventsByNode.WORLD);
    }

    /** Returns the nodes that only one of the runs has. */
    public List<String> nodesInOnlyOneRun() {
        Set<String> all = new TreeSet<>(one.nodeNames());
        all.addAll(other.nodeNames());
        all.removeAll(common);
        return List.copyOf(all);
    }

    private boolean involvesOnlyCommonNodes(Entry entry) {
        return common.contains(entry.place()) && (entry.peer() == null || common.contains(entry.peer()));
    }

    private List<Entry> comparableEntriesOf(EventsByNode log, String place) {
        return log.entriesOf(place).stream()
                .filter(this::involvesOnlyCommonNodes)
                .toList();
    }

    /** Describes an event, without messages to nodes that the other run lacks. */
    private String describe(Entry entry) {
        StringBuilder text = new StringBuilder(entry.what());
        for (String[] sent : entry.sent()) {
            if (common.contains(sent[0])) {
                text.append(" ->").append(sent[0]).append(' ').append(sent[1]);
            }
        }
        return text.toString();
    }

    /**
     * The first difference between two runs.
     *
     * @param place the name of the node where the runs differ
     * @param here the number of the differing event in the first run; -1 if the node has no more events in that run
     * @param there the number of the differing event in the second run; -1 if the node has no more events in that run
     * @param lineHere the event of the first run as a line of a trace, or "(nothing more happens here)"
     * @param lineThere the event of the second run, in the same format
     * @param same the number of events that match, summed over all nodes
     */
    public record Divergence(String place, int here, int there, String lineHere, String lineThere, int same) {}

    /** An event that only one of the runs has, with its number in that run and its line in the trace. */
    public record UnmatchedEvent(int event, String line) {}

    /**
     * The first pair of events on a node that do not match: {@code here} is from the first run, and {@code there} from
     * the second. Either is null if the node has no more events in that run.
     */
    private record Mismatch(String place, Entry here, Entry there) {
        long atNanos() {
            return Math.min(
                    here == null ? Long.MAX_VALUE : here.atNanos(), there == null ? Long.MAX_VALUE : there.atNanos());
        }
    }

    /** Returns the first difference that no other difference caused; empty if all events match. */
    public Optional<Divergence> findFirstDivergence() {
        matched.clear();
        Map<String, List<Entry>> there = new TreeMap<>();
        Map<String, Integer> next = new TreeMap<>(); // how many events match so far, by place
        Set<String> diverged = new TreeSet<>();
        for (String place : common) {
            there.put(place, comparableEntriesOf(other, place));
            next.put(place, 0);
        }
        int same = 0;
        for (Entry entry : one.allEntries()) {
            if (involvesOnlyCommonNodes(entry) && !diverged.contains(entry.place())) {
                List<Entry> others = there.get(entry.place());
                int at = next.get(entry.place());
                if (at < others.size() && matches(entry, others.get(at))) {
                    matched.put(entry.number(), others.get(at).number());
                    next.put(entry.place(), at + 1);
                    same++;
                } else {
                    diverged.add(entry.place());
                }
            }
        }
        List<Mismatch> mismatches = new ArrayList<>();
        for (String place : common) {
            List<Entry> mine = comparableEntriesOf(one, place);
            List<Entry> others = there.get(place);
            int at = next.get(place);
            if (at < mine.size() || at < others.size()) {
                mismatches.add(new Mismatch(
                        place, at < mine.size() ? mine.get(at) : null, at < others.size() ? others.get(at) : null));
            }
        }
        int all = same;
        // Prefer the earliest mismatch whose cause still matches, because no other difference led to it.
        return mismatches.stream()
                .min(Comparator.comparing(this::isCausedByEarlierDifference)
                        .thenComparing(Mismatch::atNanos)
                        .thenComparing(Mismatch::place))
                .map(each -> new Divergence(
                        each.place(),
                        each.here() == null ? -1 : each.here().number(),
                        each.there() == null ? -1 : each.there().number(),
                        formatEntry(each.here()),
                        formatEntry(each.there()),
                        all));
    }

    private boolean matches(Entry here, Entry there) {
        if (!describe(here).equals(describe(there)) || (here.cause() < 0) != (there.cause() < 0)) {
            return false;
        }
        return here.cause() < 0 || Integer.valueOf(there.cause()).equals(matched.get(here.cause()));
    }

    private boolean isCausedByEarlierDifference(Mismatch mismatch) {
        boolean here = mismatch.here() != null
                && mismatch.here().cause() >= 0
                && !matched.containsKey(mismatch.here().cause());
        boolean there = mismatch.there() != null
                && mismatch.there().cause() >= 0
                && !matched.containsValue(mismatch.there().cause());
        return here || there;
    }

    private static String formatEntry(Entry entry) {
        return entry == null ? "(nothing more happens here)" : entry.line();
    }

    /** Returns the events that only the first run has, in their order. */
    public List<UnmatchedEvent> eventsOnlyInFirstRun() {
        return findEventsOnlyIn(one, other);
    }

    /** Returns the events that only the second run has, in their order. */
    public List<UnmatchedEvent> eventsOnlyInSecondRun() {
        return findEventsOnlyIn(other, one);
    }

    private List<UnmatchedEvent> findEventsOnlyIn(EventsByNode mine, EventsByNode theirs) {
        List<Entry> only = new ArrayList<>();
        for (String place : common) {
            only.addAll(findSurplusEvents(comparableEntriesOf(mine, place), comparableEntriesOf(theirs, place)));
        }
        only.sort(Comparator.comparingInt(Entry::number));
        return only.stream()
                .map(each -> new UnmatchedEvent(each.number(), each.line()))
                .toList();
    }

    /** Returns the events that occur more often in the first list than in the second. */
    private List<Entry> findSurplusEvents(List<Entry> here, List<Entry> there) {
        Map<String, Integer> counts = new TreeMap<>();
        there.forEach(entry -> counts.merge(describe(entry), 1, Integer::sum));
        return here.stream()
                .filter(entry -> counts.merge(describe(entry), -1, Integer::sum) < 0)
                .toList();
    }
}
