package dev.regente.sim.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sim.trace.CausalClocks;
import dev.regente.sim.trace.RunTraceWriter;
import dev.regente.sim.view.TracedConnections.End;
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
 * that were sent. A sent message without a match is labelled "unmatched".
 *
 * <p>The traces of {@code lab node} need more than that: a student's messages often have no content, Java and Python
 * print them differently, and a node without heartbeats is silent while it runs. There, a message is matched by its type
 * and its {@linkplain TracedConnections connection}, and a process has ended when a peer sees its connection close.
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

    private final List<NodeProcess> processes = new ArrayList<>();
    private final Set<Integer> nodes = new LinkedHashSet<>();
    private final ObjectNode head;
    private final TracedConnections<NodeProcess> connections = new TracedConnections<>();

    /** The events of one process of a node, from its start to its end. */
    private static final class NodeProcess {
        final int node;
        final long baseNanos;
        final List<ObjectNode> events = new ArrayList<>();
        /** Maps the index of each receive event to the matching sent message. Unmatched events have no entry. */
        final Map<Integer, SentMessage> received = new HashMap<>(); // Never iterated, so its order does not matter.
        /** The messages sent by each event. */
        final Map<Integer, List<SentMessage>> sent = new HashMap<>(); // Never iterated, so its order does not matter.

        long shiftNanos;
        int next;
        NodeProcess previous;
        /** The processes of the same node whose traces come directly before this process's trace in a file. */
        final Set<NodeProcess> predecessors = new LinkedHashSet<>();

        NodeProcess(int node, long baseNanos) {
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
    }

    /** A message that was sent. */
    private static final class SentMessage {
        final NodeProcess process;
        final int event;
        final JsonNode content;
        long id;
        boolean isMerged;
        boolean arrived;

        SentMessage(NodeProcess process, int event, JsonNode content) {
            this.process = process;
            this.event = event;
            this.content = content;
        }
    }

    private TraceMerger(List<List<TraceFile>> files) {
        this.head = files.get(0).get(0).head();
        Map<String, NodeProcess> known = new TreeMap<>();
        for (List<TraceFile> file : files) {
            Map<Integer, NodeProcess> lastByNode = new TreeMap<>();
            for (TraceFile trace : file) {
                NodeProcess process = addTraceToProcess(trace, known);
                NodeProcess previous = lastByNode.put(process.node, process);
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
        processes.forEach(TraceMerger::sortAndDeduplicateEvents);
        processes.forEach(process -> connections.add(process, process.node, process.events));
    }

    /** Returns the process that wrote a trace, and adds the events of the trace to it. */
    private NodeProcess addTraceToProcess(TraceFile file, Map<String, NodeProcess> known) {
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
        NodeProcess process = known.computeIfAbsent(
                node + "/" + traceHead.path("process").asText(),
                key -> new NodeProcess(node, traceHead.path("wallMillis").asLong() * MILLI));
        process.events.addAll(file.events());
        return process;
    }

    /**
     * Orders the successive processes of a node as they appear in the files or, where the files do not decide it, by
     * their clocks.
     */
    private void orderProcesses(int node) {
        List<NodeProcess> left = new ArrayList<>(processes);
        left.removeIf(process -> process.node != node);
        NodeProcess last = null;
        for (int place = 0; place < processes.size(); place++) {
            if (processes.get(place).node == node) {
                NodeProcess next = left.stream()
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
     * Sorts the events of a process and removes duplicates, because the user may list its trace files in any order or
     * more than once.
     */
    private static void sortAndDeduplicateEvents(NodeProcess process) {
        Map<Long, ObjectNode> byNumber = new TreeMap<>();
        process.events.forEach(event -> byNumber.put(event.path("event").asLong(), event));
        process.events.clear();
        process.events.addAll(byNumber.values());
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
        for (NodeProcess process : processes) {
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
        for (NodeProcess process : processes) {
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

    private boolean canMatch(SentMessage sent, NodeProcess receiver, int event) {
        JsonNode received = receiver.events.get(event).path("message");
        int from = sent.process.node;
        int to = receiver.node;
        Optional<End<NodeProcess>> arrivedOver =
                receiver.isLabNode() ? connections.findPeerEnd(receiver, event, to, from) : Optional.empty();
        if (arrivedOver.isEmpty()) {
            return sent.content.path("text").equals(received.path("text"));
        }
        Optional<End<NodeProcess>> sentOver = connections.findOwnEnd(sent.process, sent.event, from, to);
        return sent.content.path("type").equals(received.path("type"))
                && (connections.arePaired(from, to) ? sentOver.equals(arrivedOver) : sentOver.isPresent());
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
            for (NodeProcess process : processes) {
                long early = process.previous == null
                        ? 0
                        : process.previous.computeCorrectedTime(process.previous.events.size() - 1)
                                + MILLI
                                - process.computeCorrectedTime(0);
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
        for (NodeProcess process : processes) {
            int last = process.events.size() - 1;
            long lastNanos = process.computeCorrectedTime(last);
            long restartNanos = processes.stream()
                    .filter(other -> other.previous == process)
                    .mapToLong(other -> other.computeCorrectedTime(0))
                    .min()
                    .orElse(Long.MAX_VALUE);
            OptionalLong noticed = process.isLabNode() ? findTimeOfDisconnection(process) : OptionalLong.empty();
            boolean fellSilent = !process.isLabNode() && lastNanos < end - SILENT_NANOS;
            if (restartNanos != Long.MAX_VALUE || noticed.isPresent() || fellSilent) {
                long afterLast = noticed.isEmpty()
                        ? MILLI
                        : Math.max(0, Math.min(noticed.getAsLong(), restartNanos) - MICRO - lastNanos);
                process.events.add(JSON.createObjectNode()
                        .put("at", process.events.get(last).path("at").asLong() + afterLast)
                        .put("node", process.node)
                        .put("kind", "crashed")
                        .put("what", "its trace ends")
                        .put("role", "down"));
            }
        }
    }

    /** Returns when a peer first saw one of the connections close that were open at the end of a process's trace. */
    private OptionalLong findTimeOfDisconnection(NodeProcess process) {
        return nodes.stream()
                .flatMap(peer -> connections.findPeerEnd(process, process.events.size(), process.node, peer).stream())
                .filter(end -> end.closed() != End.NEVER)
                .mapToLong(end -> end.process().computeCorrectedTime(end.closed()))
                .min();
    }

    private TraceFile mergeEvents() {
        CausalClocks clocks = new CausalClocks(List.copyOf(nodes));
        TraceFile merged = new TraceFile(JSON.createObjectNode(), new ArrayList<>(), new ArrayList<>());
        PriorityQueue<NodeProcess> ready = new PriorityQueue<>(
                Comparator.<NodeProcess>comparingLong(process -> process.computeCorrectedTime(process.next))
                        .thenComparingInt(process -> process.node));
        Deque<NodeProcess> parked = new ArrayDeque<>(processes);
        Map<Long, Integer> holders = new TreeMap<>();
        long begin = processes.stream()
                .mapToLong(process -> process.computeCorrectedTime(0))
                .min()
                .orElse(0);
        long now = 0;
        long ids = 0;
        while (!ready.isEmpty() || !parked.isEmpty()) {
            for (NodeProcess waiting : List.copyOf(parked)) {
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
            NodeProcess process = ready.poll();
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
                if (!leaving.arrived && hasTraceOfNode(sent.path("to").asInt())) {
                    ((ObjectNode) sent).put("fate", "unmatched");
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

    private boolean canMergeNextEvent(NodeProcess process) {
        SentMessage sending = process.received.get(process.next);
        return (sending == null || sending.isMerged) && (process.previous == null || process.previous.isFullyMerged());
    }

    private boolean hasTraceOfNode(int node) {
        return processes.stream().anyMatch(process -> process.node == node);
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
                                    .put("violation", "one-leader-per-term")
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
