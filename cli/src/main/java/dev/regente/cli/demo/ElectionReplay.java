package dev.regente.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sim.view.TraceFile;
import dev.regente.sim.view.ViewerPage;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reconstructs an election of a demonstration from the nodes' traces. An election is identified by the fencing token
 * that its winner received.
 */
record ElectionReplay(NodeTraceReader traces) {
    private static final long BEFORE_MILLIS = 2_000;

    /**
     * How long a period after an election is shown. It is longer than two seconds because the trace viewer shows a node
     * as dead only after the node has written nothing for two seconds.
     */
    private static final long AFTER_MILLIS = 2_500;

    /**
     * How far before the winner's election the list of messages reaches back. If the election took longer, its first
     * messages are omitted.
     */
    private static final long CAMPAIGN_MILLIS = 1_000;

    /** How long to wait after an election, so that all nodes have written its events to their traces. */
    private static final long WRITTEN_MILLIS = 150;

    /** The types of the messages that nodes send periodically, which are not shown. */
    private static final Set<String> PERIODIC = Set.of("HEARTBEAT", "ACK", "GREETING");

    /**
     * A message of an election.
     *
     * @param sent when the message was sent, in milliseconds after the first message was sent
     * @param arrived when the message arrived, in milliseconds after the first message was sent
     */
    record Message(int from, int to, String type, double sent, double arrived) {}

    /**
     * Renders the election that issued the given fencing token as an HTML page. Returns an empty result if that
     * election is no longer in the traces.
     */
    Optional<String> renderPage(long token) throws IOException, InterruptedException {
        Optional<TraceFile> trace =
                traces.mergeTracesAroundEvent(formatElectedNotice(token), BEFORE_MILLIS, AFTER_MILLIS);
        if (trace.isEmpty()) {
            return Optional.empty();
        }
        try (ViewerPage page = new ViewerPage()) {
            StringWriter html = new StringWriter();
            trace.get().write(page.traceWriter());
            page.write(trace.get().head().path("name").asText() + ": token " + token, html);
            return Optional.of(html.toString());
        }
    }

    /**
     * Returns the messages that elected the holder of the given fencing token, in the order of arrival and without
     * heartbeats. The list starts at the moment when the first node lost its leader.
     */
    List<Message> listMessages(long token) throws IOException, InterruptedException {
        Optional<TraceFile> trace =
                traces.mergeTracesAroundEvent(formatElectedNotice(token), CAMPAIGN_MILLIS, WRITTEN_MILLIS);
        // This collection is used only for lookups, so its undefined order cannot affect results.
        Map<Long, JsonNode> sendingEvents = new HashMap<>();
        List<Message> found = new ArrayList<>();
        double leaderless = 0;
        for (ObjectNode event : trace.map(TraceFile::events).orElse(List.of())) {
            double at = event.path("at").asLong() / 1e6;
            int node = event.path("node").asInt();
            JsonNode message = event.path("message");
            JsonNode sending = sendingEvents.get(message.path("id").asLong());
            if (sending != null && !PERIODIC.contains(message.path("type").asText())) {
                int from = message.path("from").asInt();
                found.add(new Message(
                        from,
                        node,
                        message.path("type").asText(),
                        sending.path("at").asLong() / 1e6,
                        at));
            }
            event.path("sent").forEach(sent -> sendingEvents.put(sent.path("id").asLong(), event));
            String notices = event.path("notices").toString();
            if (notices.contains(formatElectedNotice(token))) {
                break;
            } else if (notices.contains("LeaderChanged[leader=null") && leaderless == 0) {
                leaderless = at;
                found.removeIf(earlier -> earlier.sent < at);
            }
        }
        double first = found.stream().mapToDouble(Message::sent).min().orElse(0);
        return found.stream()
                .map(one -> new Message(one.from, one.to, one.type, one.sent - first, one.arrived - first))
                .toList();
    }

    private static String formatElectedNotice(long token) {
        return "Elected[token=" + token + "]";
    }
}
