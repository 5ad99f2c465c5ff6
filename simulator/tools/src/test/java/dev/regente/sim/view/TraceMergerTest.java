package dev.regente.sim.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Merges the traces of several nodes into one order that respects causes. */
class TraceMergerTest {
    private static final String STARTED = "\"kind\":\"started\"";

    @TempDir
    Path folder;

    private static String head(int node, String process, long wallMillis) {
        return "{\"format\":\"regente-trace\",\"version\":1,\"origin\":\"node\",\"name\":\"orders\",\"node\":" + node
                + ",\"process\":\"" + process + "\",\"algorithm\":\"bully\",\"safety\":\"leased\",\"wallMillis\":"
                + wallMillis + ",\"nodes\":[1,2]}\n";
    }

    private static String event(int number, long atMillis, int node, String rest) {
        return "{\"event\":" + number + ",\"at\":" + atMillis * 1_000_000 + ",\"node\":" + node + "," + rest + "}\n";
    }

    private static String sentMessage(String text, int to) {
        return "\"kind\":\"timer\",\"what\":\"T\",\"sent\":[{\"type\":\"X\",\"text\":\"" + text + "\",\"to\":" + to
                + "}]";
    }

    private static String receivedMessage(String text, int from) {
        return "\"kind\":\"received\",\"message\":{\"type\":\"X\",\"text\":\"" + text + "\",\"from\":" + from + "}";
    }

    private static String labLink(String change, int peer) {
        return "\"kind\":\"link-" + change + "\",\"part\":\"lab\",\"what\":\"n" + peer + "\"";
    }

    private TraceFile merge(String... texts) throws IOException {
        List<List<TraceFile>> files = new ArrayList<>();
        for (int i = 0; i < texts.length; i++) {
            files.add(TraceFile.readAll(Files.writeString(folder.resolve("t" + i), texts[i])));
        }
        return TraceMerger.mergeTraces(files);
    }

    private static List<String> summary(TraceFile trace) {
        return trace.events().stream()
                .map(event -> event.get("node") + " " + event.get("kind").asText()
                        + event.path("message").path("text").asText() + " " + event.path("vector"))
                .toList();
    }

    @Test
    void messagesAreSentBeforeTheyAreReceivedDespiteClockSkew() throws IOException {
        TraceFile trace = merge(
                head(1, "a", 10_000)
                        + event(0, 0, 1, STARTED)
                        + event(1, 5, 1, sentMessage("m1", 2))
                        + event(2, 9, 1, receivedMessage("m2", 2)),
                // a clock that is 3 s behind
                head(2, "b", 7_000)
                        + event(0, 0, 2, STARTED)
                        + event(1, 6, 2, receivedMessage("m1", 1))
                        + event(2, 7, 2, sentMessage("m2", 1)));
        assertThat(summary(trace))
                .containsExactly(
                        "2 started [0,1]",
                        "1 started [1,0]",
                        "1 timer [2,0]",
                        "2 receivedm1 [2,2]",
                        "2 timer [2,3]",
                        "1 receivedm2 [3,3]");
        assertThat(trace.head().get("skewMillis").asLong()).isEqualTo(3_000);
        assertThat(trace.events())
                .isSortedAccordingTo(
                        (a, b) -> Long.compare(a.get("at").asLong(), b.get("at").asLong()));
        ObjectNode sent = (ObjectNode) trace.events().get(2).get("sent").get(0);
        assertThat(sent.get("id"))
                .isEqualTo(trace.events().get(3).get("message").get("id"));
        assertThat(sent.has("fate")).isFalse();
    }

    /** Node 2 is killed long after its last event, and restarts; its clock is wrong, and it prints messages differently. */
    @ParameterizedTest
    @ValueSource(longs = {0, 3_600_000, 7_200_000})
    void labNodesAreMatchedByConnectionAndEndWhenItCloses(long wallMillis) throws IOException {
        String exchange = event(0, 0, 2, labLink("up", 1))
                + event(1, 2, 2, receivedMessage("X{}", 1))
                + event(2, 3, 2, sentMessage("X{}", 1));
        TraceFile trace = merge(
                head(1, "a", 3_600_000)
                        + event(0, 0, 1, labLink("up", 2))
                        + event(1, 1, 1, sentMessage("X[]", 2))
                        + event(2, 4, 1, receivedMessage("X[]", 2))
                        + event(3, 4_999, 1, sentMessage("X[]", 2))
                        + event(4, 5_000, 1, labLink("down", 2))
                        + event(5, 5_001, 1, sentMessage("X[]", 2))
                        + event(6, 9_000, 1, labLink("up", 2))
                        + event(7, 9_001, 1, sentMessage("X[]", 2))
                        + event(8, 9_004, 1, receivedMessage("X[]", 2))
                        + event(9, 60_000, 1, "\"kind\":\"timer\""),
                head(2, "b", wallMillis) + exchange + head(2, "c", wallMillis + 9_000) + exchange);
        assertThat(trace.events())
                .filteredOn(event -> event.has("message"))
                .extracting(event -> event.at("/message/id").asInt())
                .containsExactly(1, 2, 5, 6);
        assertThat(trace.events())
                .filteredOn(event -> event.get("kind").asText().equals("crashed"))
                .singleElement()
                .satisfies(crash ->
                        assertThat(crash.get("at").asLong() / 1_000_000).isBetween(4_999L, 5_002L));
    }

    @Test
    void messagesWithoutACounterpartAreMarked() throws IOException {
        TraceFile trace = merge(
                head(1, "a", 1_000) + event(0, 0, 1, sentMessage("lost", 2)) + event(1, 1, 1, sentMessage("kept", 2)),
                head(2, "b", 1_000)
                        + event(0, 3, 2, receivedMessage("kept", 1))
                        + event(1, 4, 2, receivedMessage("older", 1)));
        assertThat(trace.events().get(0).get("sent").get(0).get("fate").asText())
                .isEqualTo("unmatched");
        assertThat(trace.events().get(1).get("sent").get(0).has("fate")).isFalse();
        assertThat(trace.events().get(3).get("message").get("id").asLong()).isNegative();
    }

    @Test
    void restartedNodeIsDownInBetween() throws IOException {
        TraceFile trace = merge(
                head(1, "a", 1_000) + event(0, 0, 1, STARTED) + "{\"event\":1,\"at\":5\n" + head(1, "b", 9_000)
                        + event(0, 0, 1, STARTED),
                head(2, "c", 1_000) + event(0, 0, 2, STARTED) + event(1, 9_000, 2, sentMessage("m", 1)));
        assertThat(summary(trace))
                .containsExactly(
                        "1 started [1,0]", "2 started [0,1]", "1 crashed [2,0]", "1 started [3,0]", "2 timer [0,2]");
    }

    @Test
    void clockSetBackDuringARestartDoesNotChangeTheOrder() throws IOException {
        String first = head(1, "a", 3_600_000) + event(0, 0, 1, STARTED) + event(1, 5, 1, sentMessage("m1", 2));
        String second = head(1, "b", 60_000)
                + event(0, 0, 1, STARTED)
                + event(1, 5, 1, sentMessage("m2", 2))
                + event(2, 9, 1, receivedMessage("m3", 2));
        String third = head(1, "c", 50_000) + event(0, 0, 1, STARTED) + event(1, 1, 1, receivedMessage("m4", 2));
        String other = head(2, "d", 3_600_000)
                + event(0, 1, 2, STARTED)
                + event(1, 6, 2, receivedMessage("m1", 1))
                + event(2, 60_000, 2, receivedMessage("m2", 1))
                + event(3, 60_001, 2, sentMessage("m3", 1))
                + event(4, 90_000, 2, sentMessage("m4", 1));
        String[] expected = {
            "1 started [1,0]",
            "2 started [0,1]",
            "1 timer [2,0]",
            "1 crashed [3,0]",
            "2 receivedm1 [2,2]",
            "1 started [4,0]",
            "1 timer [5,0]",
            "2 receivedm2 [5,3]",
            "2 timer [5,4]",
            "1 receivedm3 [6,4]",
            "1 crashed [7,4]",
            "1 started [8,4]",
            "2 timer [5,5]",
            "1 receivedm4 [9,5]"
        };
        TraceFile trace = merge(first + second + third, other);
        assertThat(summary(trace)).containsExactly(expected);
        assertThat(trace.events())
                .isSortedAccordingTo(
                        (a, b) -> Long.compare(a.get("at").asLong(), b.get("at").asLong()));
        // the newest of two files first, as in a directory listing, and the second start of the node in both files
        assertThat(summary(merge(second + third, first + second, other))).containsExactly(expected);
    }

    @Test
    void lineCutInsideACharacterIsIgnored() throws IOException {
        byte[] torn = "{\"event\":1,\"at\":5,\"what\":\"S\u00e3".getBytes(StandardCharsets.UTF_8);
        Path file = folder.resolve("torn.jsonl");
        Files.writeString(file, head(1, "a", 1_000) + event(0, 0, 1, STARTED));
        Files.write(file, Arrays.copyOf(torn, torn.length - 1), StandardOpenOption.APPEND);
        assertThat(TraceFile.read(file).events()).hasSize(1);
        Files.writeString(file, "\n" + head(1, "b", 9_000) + event(0, 0, 1, STARTED), StandardOpenOption.APPEND);
        assertThat(TraceFile.readAll(file)).hasSize(2);
    }

    @Test
    void tokenHeldByTwoNodesIsAViolation() throws IOException {
        String elected = "\"kind\":\"timer\",\"notices\":[\"Elected[token=4]\"]";
        TraceFile trace =
                merge(head(1, "a", 1_000) + event(0, 0, 1, elected), head(2, "b", 1_000) + event(0, 5, 2, elected));
        assertThat(trace.rest().get(0).get("violation").asText()).isEqualTo("one-leader-per-term");
        assertThat(trace.rest().get(0).get("detail").asText()).isEqualTo("n1 and n2 both led with token 4");
    }

    @Test
    void tracesOfDifferentClustersAreRejected() {
        assertThatThrownBy(() -> merge(
                        head(1, "a", 1) + event(0, 0, 1, sentMessage("m", 2)),
                        head(2, "b", 1).replace("orders", "others") + event(0, 0, 2, receivedMessage("m", 1))))
                .hasMessageContaining("two clusters");
        assertThatThrownBy(() -> merge(head(1, "a", 1).replace("\"node\",", "\"simulation\",")))
                .hasMessageContaining("only traces of real nodes");
        assertThatThrownBy(() -> merge(head(1, "a", 1))).hasMessageContaining("no event");
    }

    private static List<List<TraceFile>> readRepeatedExercise() throws Exception {
        List<TraceFile> all = TraceFile.readAll(Path.of(TraceMergerTest.class
                .getResource("lab-0.8.0/repeated-exercise.jsonl")
                .toURI()));
        return List.of(all.subList(0, 2), all.subList(2, 4), all.subList(4, 6));
    }

    /** Some connections of this recording were seen by one end only. */
    @ParameterizedTest
    @ValueSource(longs = {0, 20_000, 3_600_000})
    void secondAttemptKeepsTheTimesOfTheFirst(long clockBehindMillis) throws Exception {
        List<List<TraceFile>> files = readRepeatedExercise();
        files.get(2)
                .forEach(trace -> trace.head()
                        .put("wallMillis", trace.head().path("wallMillis").asLong() - clockBehindMillis));
        assertThat(TraceMerger.mergeTraces(files).events())
                .noneMatch(event -> event.at("/message/id").asLong() < 0)
                .filteredOn(event -> event.path("kind").asText().equals("crashed"))
                .extracting(event -> event.path("node") + " at "
                        + Math.round(event.path("at").asLong() / 1e9))
                .startsWith("3 at 22", "2 at 32", "1 at 34");
    }

    @Test
    void processStopsWhenItsPeersLoseAConnectionThatItNeverRecorded() throws Exception {
        assertThat(TraceMerger.mergeTraces(readRepeatedExercise()).events())
                .filteredOn(event -> event.path("kind").asText().equals("crashed"))
                .extracting(event -> event.path("node") + " at "
                        + Math.round(event.path("at").asLong() / 1e9))
                .endsWith("3 at 371", "1 at 381");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void deletedFirstAttemptOfOneNodeMovesNoClock(int index) throws Exception {
        List<List<TraceFile>> files = new ArrayList<>(readRepeatedExercise());
        files.set(index, files.get(index).subList(1, 2));
        assertThat(TraceMerger.mergeTraces(files).head().path("skewMillis").asLong())
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "complete, unmatched",
        "missing, untraced",
        "gap, untraced",
        "rotated, untraced",
        "droppedAtEnd, untraced",
        "endsEarly, untraced"
    })
    void messageIsLostOnlyIfTheReceiversTraceWouldShowIt(String receiver, String fate) throws IOException {
        String connected = head(2, "b", 0) + event(0, 0, 2, labLink("up", 1));
        String trace = switch (receiver) {
            case "complete" -> connected + event(1, 900, 2, labLink("down", 1));
            case "gap" -> connected + "{\"lost\":1}\n" + event(2, 900, 2, labLink("down", 1));
            case "rotated" -> head(2, "b", 0) + event(7, 900, 2, labLink("down", 1));
            case "droppedAtEnd" -> connected + event(1, 501, 2, "\"kind\":\"timer\"") + "{\"lost\":1}\n";
            case "endsEarly" -> connected;
            default -> "";
        };
        TraceFile merged = merge(
                head(1, "a", 0) + event(0, 0, 1, labLink("up", 2)) + event(1, 500, 1, sentMessage("X", 2)) + trace);
        assertThat(merged.events())
                .flatExtracting(event -> event.findValuesAsText("fate"))
                .containsExactly(fate);
        assertThat(exportMermaid(merged))
                .contains(fate.equals("unmatched") ? "n1--xn2: X" : "sends X to n2, whose trace is missing");
    }

    @ParameterizedTest
    @CsvSource({"class:Ring, Ack, true", "process:ring, NACK, true", "class:Ring, Heartbeat, false", "bully, ACK, false"
    })
    void exportHidesOnlyTheHeartbeatsOfAUser(String algorithm, String type, boolean isShown) throws IOException {
        String traces = head(1, "a", 0)
                + event(0, 0, 1, STARTED)
                + event(1, 1, 1, sentMessage("X", 2))
                + head(2, "b", 0)
                + event(0, 2, 2, receivedMessage("X", 1));
        String diagram = exportMermaid(merge(traces.replace("bully", algorithm).replace("X", type)));
        assertThat(diagram.contains("n1->>n2: " + type)).isEqualTo(isShown);
    }

    private static String exportMermaid(TraceFile trace) {
        return new TraceExporter(TraceExporter.Format.MERMAID, 0, Long.MAX_VALUE, Set.of(), false).convert(trace);
    }
}
