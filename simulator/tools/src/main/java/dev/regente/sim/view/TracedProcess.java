package dev.regente.sim.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The events of one process of a node, from its start to its end. */
final class TracedProcess {
    final int node;
    final long baseNanos;
    final List<ObjectNode> events = new ArrayList<>();
    /** Maps the index of each receive event to the matching sent message. Unmatched events have no entry. */
    final Map<Integer, SentMessage> received = new HashMap<>(); // Never iterated, so its order does not matter.
    /** The messages sent by each event. */
    final Map<Integer, List<SentMessage>> sent = new HashMap<>(); // Never iterated, so its order does not matter.

    /** The indexes of the events before which the trace lacks events. */
    final List<Integer> gaps = new ArrayList<>();
    /** The number of lines that the process reported as dropped. */
    long droppedLines;

    long shiftNanos;
    int next;
    TracedProcess previous;
    /** The processes of the same node whose traces come directly before this process's trace in a file. */
    final Set<TracedProcess> predecessors = new LinkedHashSet<>();

    TracedProcess(int node, long baseNanos) {
        this.node = node;
        this.baseNanos = baseNanos;
    }

    long computeCorrectedTime(int event) {
        return baseNanos + events.get(event).path("at").asLong() + shiftNanos;
    }

    boolean isLabNode() {
        return events.get(0).path("part").asText().equals("lab");
    }

    boolean isFullyMerged() {
        return next == events.size();
    }

    boolean hasStopped() {
        return events.get(events.size() - 1).path("kind").asText().equals("crashed");
    }

    /** Sorts the events, because the user may list the trace files in any order or more than once, and finds the gaps. */
    void sortEventsAndFindGaps() {
        TreeMap<Long, ObjectNode> byNumber = new TreeMap<>();
        events.forEach(event -> byNumber.put(event.path("event").asLong(), event));
        events.clear();
        byNumber.forEach((number, event) -> {
            if (number > 0 && !byNumber.containsKey(number - 1)) {
                gaps.add(events.size());
            }
            events.add(event);
        });
        long missingInside = byNumber.lastKey() - byNumber.firstKey() + 1 - events.size();
        if (droppedLines > missingInside) {
            gaps.add(events.size());
        }
    }

    /** Returns whether events may be missing between two corrected times. */
    boolean hasGapBetween(long fromNanos, long toNanos) {
        return gaps.stream()
                .anyMatch(next -> (next == 0 || computeCorrectedTime(next - 1) <= toNanos)
                        && (next >= events.size() - (hasStopped() ? 1 : 0) || computeCorrectedTime(next) >= fromNanos));
    }

    /** A message that was sent. */
    static final class SentMessage {
        final TracedProcess process;
        final int event;
        final JsonNode content;
        long id;
        boolean isMerged;
        boolean arrived;

        SentMessage(TracedProcess process, int event, JsonNode content) {
            this.process = process;
            this.event = event;
            this.content = content;
        }
    }
}
