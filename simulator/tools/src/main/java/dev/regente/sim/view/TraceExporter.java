package dev.regente.sim.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.election.protocol.MessageLabel;
import dev.regente.sim.trace.CausalClocks;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts a time range of a trace to the input format of a visualization tool: ShiViz, Mermaid or PlantUML.
 *
 * @param fromNanos the start of the time range
 * @param toNanos the end of the time range
 * @param nodes the nodes to show; all if empty
 * @param includeHeartbeats whether sequence diagrams also show heartbeats, pre-votes and their answers
 */
public record TraceExporter(
        Format format, long fromNanos, long toNanos, Set<Integer> nodes, boolean includeHeartbeats) {
    /** The supported output formats. */
    public enum Format {
        /** A log for ShiViz, with vector clocks. */
        SHIVIZ,
        /** A sequence diagram for Mermaid. */
        MERMAID,
        /** A sequence diagram for PlantUML. */
        PLANTUML
    }

    /** The maximum number of messages and notes in a diagram; a larger one is not readable. */
    static final int MAX_LINES = 2_000;

    /**
     * Converts the selected events of a trace to the chosen format, and returns the text.
     *
     * @throws IllegalArgumentException if there is nothing to show, or too much; the message says what to change
     */
    public String convert(TraceFile trace) {
        List<Integer> all = trace.nodes();
        for (int node : nodes) {
            if (!all.contains(node)) {
                throw new IllegalArgumentException(
                        "--nodes: there is no node " + node + " in the trace; the nodes are " + all);
            }
        }
        List<Integer> shown = all.stream()
                .filter(node -> nodes.isEmpty() || nodes.contains(node))
                .toList();
        List<ObjectNode> events = trace.events().stream()
                .filter(event -> event.path("at").asLong() >= fromNanos
                        && event.path("at").asLong() <= toNanos
                        && shown.contains(event.path("node").asInt(-1)))
                .toList();
        if (events.isEmpty()) {
            throw new IllegalArgumentException("the selection has no events: widen --from, --to or --nodes");
        }
        return switch (format) {
            case SHIVIZ -> toShiViz(events, shown);
            case MERMAID -> toSequenceDiagram(trace.head(), events, shown, Notation.MERMAID);
            case PLANTUML -> toSequenceDiagram(trace.head(), events, shown, Notation.PLANTUML);
        };
    }

    /** Describes the run by its name, its seed and the version of Regente that traced it. */
    private static String describeSource(ObjectNode head) {
        return stripMarkup(Stream.of("name", "seed", "regente")
                .filter(head::has)
                .map(field -> (field.equals("name") ? "" : field + " ")
                        + head.get(field).asText())
                .collect(Collectors.joining(", ")));
    }

    /**
     * Returns a ShiViz log. Vector clocks are recomputed, because ShiViz requires each node's clock to start at 1 and
     * to advance without gaps.
     */
    private static String toShiViz(List<ObjectNode> events, List<Integer> nodes) {
        StringBuilder out = new StringBuilder("(?<event>.*)\\n(?<host>\\S*) (?<clock>\\{.*\\})\n\n");
        CausalClocks clocks = new CausalClocks(nodes, Integer.MAX_VALUE);
        for (ObjectNode event : events) {
            if (event.path("kind").asText().equals("dropped")) {
                continue;
            }
            int node = event.get("node").asInt();
            if (event.path("kind").asText().equals("received")) {
                clocks.recordReceive(node, event.path("message").path("id").asText());
            } else {
                clocks.recordLocalEvent(node);
            }
            event.path("sent")
                    .forEach(sent -> clocks.recordSend(node, sent.path("id").asText()));
            List<String> clock = new ArrayList<>();
            List<Long> vector = clocks.vectorClockOf(node);
            for (int i = 0; i < nodes.size(); i++) {
                if (vector.get(i) > 0) {
                    clock.add("\"n" + nodes.get(i) + "\":" + vector.get(i));
                }
            }
            out.append(toSingleLine(formatSeconds(event) + " " + describeEvent(event)));
            out.append("\nn" + node + " {" + String.join(", ", clock) + "}\n");
        }
        return out.toString();
    }

    /** The syntax of Mermaid's or PlantUML's sequence diagrams, as one format string for each kind of line. */
    private record Notation(
            String begin, String comment, String participant, String message, String lost, String note, String end) {
        static final Notation MERMAID = new Notation(
                "sequenceDiagram\n",
                "    %%%% %s\n",
                "    participant n%d\n",
                "    n%d->>n%d: %s\n",
                "    n%d--xn%d: %s\n",
                "    Note over n%d: %s\n",
                "");
        static final Notation PLANTUML = new Notation(
                "@startuml\n",
                "' %s\n",
                "participant n%d\n",
                "n%d -> n%d : %s\n",
                "n%d ->x n%d : %s\n",
                "note over n%d : %s\n",
                "@enduml\n");
    }

    private String toSequenceDiagram(ObjectNode head, List<ObjectNode> events, List<Integer> nodes, Notation notation) {
        StringBuilder out = new StringBuilder(notation.begin());
        out.append(notation.comment().formatted(describeSource(head)));
        boolean ofUserKernel = head.path("algorithm").asText().matches("(class|process):.*");
        nodes.forEach(node -> out.append(notation.participant().formatted(node)));
        Set<String> sentHere = new HashSet<>();
        int lines = 0;
        for (ObjectNode event : events) {
            int node = event.get("node").asInt();
            StringBuilder part = new StringBuilder();
            JsonNode message = event.path("message");
            if (!message.isMissingNode() && isShown(message, nodes, "from", ofUserKernel)) {
                boolean received = event.path("kind").asText().equals("received");
                String arrow = received ? notation.message() : notation.lost();
                part.append(arrow.formatted(message.path("from").asInt(), node, formatMessageLabel(message)));
            }
            String note = formatNote(event);
            if (!note.isEmpty()) {
                part.append(notation.note().formatted(node, stripMarkup(note)));
            }
            for (JsonNode sent : event.path("sent")) {
                String fate = sent.path("fate").asText();
                int to = sent.path("to").asInt();
                if (!isShown(sent, nodes, "to", ofUserKernel)) {
                    continue;
                }
                if (Set.of("lost", "cut", "unmatched").contains(fate)
                        && sentHere.add(sent.path("id").asText())) {
                    part.append(notation.lost().formatted(node, to, formatMessageLabel(sent)));
                } else if (fate.equals("untraced")) {
                    part.append(notation.note()
                            .formatted(
                                    node,
                                    "sends " + formatMessageLabel(sent) + " to n" + to
                                            + ", whose trace is missing or incomplete"));
                }
            }
            lines += (int) part.chars().filter(c -> c == '\n').count();
            if (lines > MAX_LINES) {
                throw new IllegalArgumentException(
                        "the diagram would have more than " + MAX_LINES + " messages and notes: narrow --from, --to or"
                                + " --nodes"
                                + (includeHeartbeats ? ", or leave out --heartbeats" : ""));
            }
            out.append(part);
        }
        if (lines == 0) {
            throw new IllegalArgumentException(
                    "the selection has only heartbeats: widen --from and --to, or give --heartbeats");
        }
        return out.append(notation.end()).toString();
    }

    private static String formatMessageLabel(JsonNode message) {
        return stripMarkup(MessageLabel.of(
                        message.path("type").asText(), message.path("text").asText())
                .toString());
    }

    private boolean isShown(JsonNode message, List<Integer> nodes, String otherEnd, boolean ofUserKernel) {
        String type = message.path("type").asText();
        boolean isRoutine = ofUserKernel ? MessageLabel.isHeartbeat(type) : MessageLabel.isRoutine(type);
        return nodes.contains(message.path(otherEnd).asInt()) && (includeHeartbeats || !isRoutine);
    }

    /**
     * Returns the text of the note that is shown next to an event. It lists a crash, pause or start of the node, the
     * facts that the node reported to its application (such as its election), and the reasons that it gave for its
     * decisions.
     */
    private static String formatNote(ObjectNode event) {
        Set<String> parts = new LinkedHashSet<>();
        String kind = event.path("kind").asText();
        if (Set.of("crashed", "paused", "resumed", "started").contains(kind)) {
            parts.add(kind);
        }
        for (JsonNode notice : event.path("notices")) {
            if (!notice.asText().startsWith("LeadUntil")) {
                parts.add(notice.asText());
            }
        }
        for (JsonNode why : event.path("explained")) {
            StringBuilder text = new StringBuilder(why.path("key").asText());
            why.properties().stream()
                    .filter(each -> !each.getKey().equals("key"))
                    .forEach(each -> text.append(
                            " " + each.getKey() + "=" + each.getValue().asText()));
            parts.add(text.toString());
        }
        return String.join(", ", parts);
    }

    private static String describeEvent(ObjectNode event) {
        JsonNode message = event.path("message");
        String what = event.path("what").asText();
        StringBuilder text = new StringBuilder(event.path("kind").asText());
        if (!message.isMissingNode()) {
            text.append(" " + message.path("type").asText() + " from n"
                    + message.path("from").asInt());
        }
        if (!what.isEmpty()) {
            text.append(' ').append(what);
        }
        for (JsonNode sent : event.path("sent")) {
            text.append(
                    " ->n" + sent.path("to").asInt() + " " + sent.path("type").asText());
            text.append(sent.has("fate") ? " (" + sent.path("fate").asText().replace("unmatched", "lost") + ")" : "");
        }
        String note = formatNote(event);
        return note.isEmpty() || note.equals(event.path("kind").asText()) ? text.toString() : text + " | " + note;
    }

    private static String formatSeconds(ObjectNode event) {
        return String.format(Locale.ROOT, "%.6f", event.path("at").asLong() / 1e9);
    }

    /** Replaces line breaks and other control characters. */
    private static String toSingleLine(String text) {
        return text.replaceAll("[\\p{Cntrl}\\x{85}\\x{2028}\\x{2029}]+", " ");
    }

    /** Removes characters that have a special meaning in Mermaid or PlantUML. */
    private static String stripMarkup(String text) {
        String kept =
                toSingleLine(text).replaceAll("[;#<>{}\\\\%@`\"\\s]+", " ").strip();
        // In these notations a doubled character, such as ** or [[, starts a style, a link or a formula. A zero-width
        // space between the two characters prevents that.
        return kept.replaceAll("([*/_~$=\\[\\]-])(?=\\1)", "$1\u200b").replaceAll("(?i)^((no)?wrap):", "$1\u200b:");
    }
}
