package dev.regente.sim.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sim.scenario.PropertyType;
import dev.regente.sim.trace.CausalClocks;
import dev.regente.sim.trace.RunTraceWriter;
import dev.regente.sim.view.TracedConnections.End;
import dev.regente.sim.view.TracedProcess.SentMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Merges the traces of the nodes of a cluster into one trace, ordered so that no message is received before it is sent.
 *
 * <p>Messages between real nodes carry no id, so each received message is matched with a sent one by its text. That
 * works because connections preserve order: the messages that one node received from another are a subsequence of those
 * that were sent. A sent message without a match is labelled "unmatched", or "untraced" if the receiver's trace cannot
 * show whether it arrived.
 *
 * <p>The traces of {@code lab node} need more than that: a student's messages often have no content, Java and Python
 * print them differently, and a node without heartbeats is silent while it runs. There, a message is matched by its type
 * and its {@linkplain TracedConnections connection}, and a process that did not record its own end has ended when a
 * peer sees its connection close.
 *
 * <p>The clocks of different machines disagree. If a process appears to have received a message before it was sent, the
 * receiver's clock is moved forward, and the header line records the largest such correction. If a node was restarted,
 * its processes are ordered as they appear in the files, and not by their times, because the clock may have been set
 * back between them.
 */
public final class TraceMerger {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long MICRO = 1_000;
    private static final long MILLI = 1_000_000;
    private static final long SILENT_NANOS = 2_000_000_000L;
    private static final int WINDOW = 4_096;
    private static final Pattern ELECTED = Pattern.compile("Elected\\[token=([0-9]+)]");

    private final List<TracedProcess> processes = new ArrayList<>();
    private final Set<Integer> nodes = new LinkedHashSet<>();
    private final ObjectNode head;
    private final TracedConnections connections;

    private TraceMerger(List<List<TraceFile>> files) {
        this.head = files.get(0).get(0).head();
        Map<String, TracedProcess> known = new TreeMap<>();
        for (List<TraceFile> file : files) {
            Map<Integer, TracedProcess> lastByNode = new TreeMap<>();
            for (TraceFile trace : file) {
                TracedProcess process = addTraceToProcess(trace, known);
                TracedProcess previous = lastByNode.put(process.node, process);
                if (previous != null && previous != process) {
                    process.predecessors.add(previous);
                }
            }
        }
        processes.addAll(known.values());
        processes.removeIf(process -> process.events.isEmpty());
        processes.sort(Comparator.comparingLong(process -> process.baseNanos));
        for (int node : nodes) {
            orderProcesses(node);
        }
        processes.forEach(TracedProcess::sortEventsAndFindGaps);
        connections = new TracedConnections(
                processes.stream().filter(TracedProcess::isLabNode).toList());
    }

    /** Returns the process that wrote a trace, and adds the events of the trace to it. */
    private TracedProcess addTraceToProcess(TraceFile file, Map<String, TracedProcess> known) {
        ObjectNode traceHead = file.head();
        if (!traceHead.path("origin").asText().equals("node")) {
            throw new IllegalArgumentException(
                    "only traces of real nodes can be merged, but one file has the origin " + traceHead.path("origin"));
        }
        if (!traceHead.path("name").equals(head.path("name"))) {
            throw new IllegalArgumentException(
                    "these are traces of two clusters: " + head.path("name") + " and " + traceHead.path("name"));
        }
        file.nodes().forEach(nodes::add);
        int node = traceHead.path("node").asInt();
        nodes.add(node);
        TracedProcess process = known.computeIfAbsent(
                node + "/" + traceHead.path("process").asText(),
                key -> new TracedProcess(node, traceHead.path("wallMillis").asLong() * MILLI));
        process.events.addAll(file.events());
        file.rest().forEach(line -> process.droppedLines += line.path("lost").asLong());
        return process;
    }

    /**
     * Orders the successive processes of a node as they appear in the files or, where the files do not decide it, by
     * their clocks.
     */
    private void orderProcesses(int node) {
        List<TracedProcess> left = new ArrayList<>(processes);
        left.removeIf(process -> process.node != node);
        TracedProcess last = null;
        for (int place = 0; place < processes.size(); place++) {
            if (processes.get(place).node == node) {
                TracedProcess next = left.stream()
                        .filter(process -> left.stream().noneMatch(process.predecessors::contains))
                        .findFirst()
                        .orElse(left.get(0)); // if the files contradict each other, use the clocks
                left.remove(next);
                next.previous = last;
                last = next;
                processes.set(place, next);
            }
        }
    }

    /**
     * Merges traces.
     *
     * @param files for each file, the traces that it contains, in order
     * @throws IllegalArgumentException if the traces do not belong together; the message says why
     */
    public static TraceFile mergeTraces(List<List<TraceFile>> files) {
        TraceMerger merge = new TraceMerger(files);
        if (merge.processes.isEmpty()) {
            throw new IllegalArgumentException("there is no event in these traces");
        }
        merge.matchMessages();
        merge.correctClockSkew();
        merge.addInferredCrashEvents();
        return merge.mergeEvents();
    }

    /** Finds the sent message for each received one. */
    private void matchMessages() {
        Map<String, List<SentMessage>> links = new TreeMap<>();
        for (TracedProcess process : processes) {
            for (int i = 0; i < process.events.size(); i++) {
                for (JsonNode sent : process.events.get(i).path("sent")) {
                    SentMessage sending = new SentMessage(process, i, sent);
                    process.sent.computeIfAbsent(i, event -> new ArrayList<>()).add(sending);
                    links.computeIfAbsent(process.node + ">" + sent.path("to").asInt(), link -> new ArrayList<>())
                            .add(sending);
                }
            }
        }
        Map<String, Integer> reached = new HashMap<>(); // For each link, the index of the next sent message to try.
        for (TracedProcess process : processes) {
            for (int i = 0; i < process.events.size(); i++) {
                JsonNode message = process.events.get(i).path("message");
                if (message.isMissingNode()) {
                    continue;
                }
                String link = message.path("from").asInt() + ">" + process.node;
                List<SentMessage> sendings = links.getOrDefault(link, List.of());
                int from = reached.getOrDefault(link, 0);
                int end = Math.min(sendings.size(), from + WINDOW);
                for (int k = from; k < end; k++) {
                    if (canMatch(sendings.get(k), process, i)) {
                        sendings.get(k).arrived = true;
                        process.received.put(i, sendings.get(k));
                        reached.put(link, k + 1);
                        break;
                    }
                }
            }
        }
    }

    private boolean canMatch(SentMessage sent, TracedProcess receiver, int event) {
        JsonNode received = receiver.events.get(event).path("message");
        Optional<End> sentOver = connections.findEnd(sent.process, sent.event, receiver.node);
        Optional<End> arrivedOver =
                connections.findEnd(receiver, event, sent.process.node).flatMap(connections::findPeerEnd);
        if (arrivedOver.isPresent()
                || sentOver.flatMap(connections::findPeerEnd).isPresent()) {
            return sentOver.equals(arrivedOver) && sent.content.path("type").equals(received.path("type"));
        }
        return !hadNoConnection(sent, receiver.node)
                && sent.content.path("text").equals(received.path("text"));
    }

    private boolean hadNoConnection(SentMessage sent, int to) {
        return sent.process.isLabNode()
                && sent.process.gaps.isEmpty()
                && connections.findEnd(sent.process, sent.event, to).isEmpty();
    }

    /** Returns whether the traces show that a message without a match never arrived. */
    private boolean isKnownToBeLost(SentMessage sent, int to) {
        long sentNanos = sent.process.computeCorrectedTime(sent.event);
        Optional<End> sentOver = connections.findEnd(sent.process, sent.event, to);
        Optional<End> peerEnd = sentOver.flatMap(connections::findPeerEnd);
        TracedProcess receiver = peerEnd.map(End::process)
                .or(() -> processes.stream()
                        .filter(process -> process.node == to)
                        .reduce((earlier, later) -> later.computeCorrectedTime(0) <= sentNanos ? later : earlier))
                .orElse(null);
        if (receiver == null || hadNoConnection(sent, to)) {
            return receiver != null;
        }
        boolean beginsTooLate =
                sentOver.isPresent() && peerEnd.isEmpty() && receiver.computeCorrectedTime(0) > sentNanos;
        boolean endsTooEarly =
                !receiver.hasStopped() && receiver.computeCorrectedTime(receiver.events.size() - 1) < sentNanos;
        // Messages of one type look alike, so after a gap it is unknown which of a connection's messages are missing.
        long sinceNanos = sentOver.map(end -> sent.process.computeCorrectedTime(end.opened()))
                .orElse(sentNanos);
        return !beginsTooLate && !endsTooEarly && !receiver.hasGapBetween(sinceNanos, sentNanos + SILENT_NANOS);
    }

    /**
     * Moves the clocks of processes forward until no message is received before it was sent, and no process starts
     * before the previous process of the same node has ended. The number of passes is limited, so the times may remain
     * imperfect. The order of the merged events is correct even then, because the merge itself places each send before
     * its receive.
     */
    private void correctClockSkew() {
        boolean moved = true;
        for (int round = 0; moved && round < 4 * processes.size() + 4; round++) {
            moved = false;
            for (TracedProcess process : processes) {
                long early = process.previous == null
                        ? 0
                        : process.previous.computeCorrectedTime(process.previous.events.size() - 1)
                                + MILLI
                                - process.computeCorrectedTime(0);
                if (process.previous != null && process.isLabNode() && process.received.isEmpty()) {
                    // No message shows how wrong its clock is, so assume that the restart has not changed that.
                    early = Math.max(early, process.previous.shiftNanos - process.shiftNanos);
                }
                if (early > 0) {
                    process.shiftNanos += early;
                    moved = true;
                }
                for (int i = 0; i < process.events.size(); i++) {
                    SentMessage sending = process.received.get(i);
                    long late = sending == null
                            ? 0
                            : sending.process.computeCorrectedTime(sending.event)
                                    + MICRO
                                    - process.computeCorrectedTime(i);
                    if (late > 0) {
                        process.shiftNanos += late;
                        moved = true;
                    }
                }
            }
        }
    }

    /**
     * Adds a crash event at the end of each process that seems to have crashed: its node was restarted later, or its
     * trace ends more than two seconds before the last event of the cluster.
     */
    private void addInferredCrashEvents() {
        long end = processes.stream()
                .mapToLong(process -> process.computeCorrectedTime(process.events.size() - 1))
                .max()
                .orElse(0);
        for (TracedProcess process : processes) {
            int last = process.events.size() - 1;
            long lastNanos = process.computeCorrectedTime(last);
            long restartNanos = processes.stream()
                    .filter(other -> other.previous == process)
                    .mapToLong(other -> other.computeCorrectedTime(0))
                    .min()
                    .orElse(Long.MAX_VALUE);
            List<End> peerEnds = connections.findLastPeerEnds(process, nodes, restartNanos);
            OptionalLong noticed = peerEnds.stream()
                    .filter(peerEnd -> peerEnd.closed() != End.NEVER)
                    .mapToLong(peerEnd -> peerEnd.process().computeCorrectedTime(peerEnd.closed()))
                    .min();
            boolean fellSilent =
                    process.isLabNode() ? missesLaterProcess(lastNanos, peerEnds) : lastNanos < end - SILENT_NANOS;
            if (!process.hasStopped() && (restartNanos != Long.MAX_VALUE || noticed.isPresent() || fellSilent)) {
                long afterLast = noticed.isEmpty()
                        ? MILLI
                        : Math.max(0, Math.min(noticed.getAsLong(), restartNanos) - MICRO - lastNanos);
                process.events.add(JSON.createObjectNode()
                        .put("at", process.events.get(last).path("at").asLong() + afterLast)
                        .put("node", process.node)
                        .put("kind", "crashed")
                        .put("what", "reaches the end of its trace")
                        .put("unobserved", process.isLabNode() && noticed.isEmpty())
                        .put("role", "down"));
            }
        }
    }

    /** Returns whether a process started after the last event of a lab node, and ran without connecting to it. */
    private boolean missesLaterProcess(long lastNanos, List<End> peerEnds) {
        return processes.stream()
                .anyMatch(other -> other.computeCorrectedTime(0) > lastNanos
                        && other.computeCorrectedTime(other.events.size() - 1)
                                > other.computeCorrectedTime(0) + SILENT_NANOS
                        && peerEnds.stream().noneMatch(end -> end.process() == other));
    }

    private TraceFile mergeEvents() {
        CausalClocks clocks = new CausalClocks(List.copyOf(nodes));
        TraceFile merged = new TraceFile(JSON.createObjectNode(), new ArrayList<>(), new ArrayList<>());
        PriorityQueue<TracedProcess> ready = new PriorityQueue<>(
                Comparator.<TracedProcess>comparingLong(process -> process.computeCorrectedTime(process.next))
                        .thenComparingInt(process -> process.node));
        Deque<TracedProcess> parked = new ArrayDeque<>(processes);
        Map<Long, Integer> holders = new TreeMap<>();
        long begin = processes.stream()
                .mapToLong(process -> process.computeCorrectedTime(0))
                .min()
                .orElse(0);
        long now = 0;
        long ids = 0;
        while (!ready.isEmpty() || !parked.isEmpty()) {
            for (TracedProcess waiting : List.copyOf(parked)) {
                if (canMergeNextEvent(waiting)) {
                    parked.remove(waiting);
                    ready.add(waiting);
                }
            }
            // If no process is ready, they wait for each other in a cycle. That happens when a received message was
            // matched with the wrong one of several sent messages that have the same text. Drop one match to break the
            // cycle.
            if (ready.isEmpty()) {
                parked.stream()
                        .filter(process -> process.previous == null || process.previous.isFullyMerged())
                        .findFirst()
                        .ifPresent(process -> process.received.remove(process.next));
                continue;
            }
            TracedProcess process = ready.poll();
            int at = process.next++;
            ObjectNode event = process.events.get(at).deepCopy();
            now = Math.max(now, process.computeCorrectedTime(at) - begin);
            event.put("event", merged.events().size());
            long until = event.path("leadUntil").asLong(Long.MIN_VALUE);
            if (until != Long.MIN_VALUE) {
                event.put("leadUntil", process.baseNanos + process.shiftNanos + until - begin);
            }
            event.put("at", now);
            SentMessage sending = process.received.get(at);
            if (sending == null) {
                clocks.recordLocalEvent(process.node);
                if (event.path("message") instanceof ObjectNode message) {
                    // A negative id marks a received message for which no trace has the matching send event.
                    message.put("id", - ++ids);
                }
            } else {
                clocks.recordReceive(process.node, sending.id);
                ((ObjectNode) event.get("message")).put("id", sending.id);
            }
            int k = 0;
            for (JsonNode sent : event.path("sent")) {
                SentMessage leaving = process.sent.get(at).get(k++);
                leaving.id = ++ids;
                leaving.isMerged = true;
                clocks.recordSend(process.node, leaving.id);
                ((ObjectNode) sent).put("id", leaving.id);
                if (!leaving.arrived) {
                    ((ObjectNode) sent)
                            .put(
                                    "fate",
                                    isKnownToBeLost(leaving, sent.path("to").asInt()) ? "unmatched" : "untraced");
                }
            }
            event.put("lamport", clocks.lamportClockOf(process.node));
            List<Long> vector = clocks.vectorClockOf(process.node);
            if (!vector.isEmpty()) {
                ArrayNode numbers = event.putArray("vector");
                vector.forEach(numbers::add);
            }
            merged.events().add(event);
            checkOneLeaderPerTerm(event, holders, merged);
            if (!process.isFullyMerged()) {
                parked.add(process);
            }
        }
        writeHeaderAndEnd(merged, begin, now);
        return merged;
    }

    private boolean canMergeNextEvent(TracedProcess process) {
        SentMessage sending = process.received.get(process.next);
        return (sending == null || sending.isMerged) && (process.previous == null || process.previous.isFullyMerged());
    }

    /**
     * Adds a violation to the merged trace if this event elects a second leader for the same term. That is the only
     * property that can be checked from traces alone.
     */
    private static void checkOneLeaderPerTerm(ObjectNode event, Map<Long, Integer> holders, TraceFile merged) {
        for (JsonNode notice : event.path("notices")) {
            Matcher elected = ELECTED.matcher(notice.asText());
            if (elected.matches() && !elected.group(1).equals("0")) {
                int node = event.path("node").asInt();
                Integer other = holders.putIfAbsent(Long.parseLong(elected.group(1)), node);
                if (other != null && other != node) {
                    merged.rest()
                            .add(JSON.createObjectNode()
                                    .put("violation", PropertyType.ONE_LEADER_PER_TERM.key())
                                    .put("event", event.path("event").asLong())
                                    .put("at", event.path("at").asLong())
                                    .put("node", node)
                                    .put(
                                            "detail",
                                            "n" + other + " and n" + node + " both led with token "
                                                    + elected.group(1)));
                }
            }
        }
    }

    private void writeHeaderAndEnd(TraceFile merged, long begin, long end) {
        LongSummaryStatistics shifts =
                processes.stream().mapToLong(process -> process.shiftNanos).summaryStatistics();
        merged.head()
                .put("format", RunTraceWriter.FORMAT)
                .put("version", RunTraceWriter.VERSION)
                .put("origin", "nodes")
                .put("name", head.path("name").asText())
                .put("algorithm", head.path("algorithm").asText())
                .put("safety", head.path("safety").asText())
                .put("wallMillis", begin / MILLI)
                .put("skewMillis", (shifts.getMax() - shifts.getMin() + MILLI - 1) / MILLI);
        ArrayNode numbers = merged.head().putArray("nodes");
        nodes.forEach(numbers::add);
        merged.rest()
                .add(JSON.createObjectNode()
                        .put("end", end)
                        .put("events", merged.events().size())
                        .put("complete", true));
    }
}
