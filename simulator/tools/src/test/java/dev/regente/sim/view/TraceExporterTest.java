package dev.regente.sim.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports equal their golden texts, and invalid input is rejected. */
class TraceExporterTest {
    private static TraceFile small() throws IOException {
        return TraceFile.read(Path.of("src/test/resources/traces/small.jsonl"));
    }

    private static String export(TraceExporter.Format format) throws IOException {
        return new TraceExporter(format, 0, Long.MAX_VALUE, Set.of(), false).convert(small());
    }

    @Test
    void mermaidDiagramEqualsItsGoldenText() throws IOException {
        assertThat(export(TraceExporter.Format.MERMAID)).isEqualTo("""
                        sequenceDiagram
                            %% small
                            participant n1
                            participant n2
                            participant n3
                            Note over n1: started
                            Note over n2: started
                            n1--xn3: ELECTION [1]
                            n1->>n2: ELECTION [1]
                            Note over n2: refused-vote term=1 from=n1 drop b
                            n2->>n1: OK
                            Note over n2: Elected[token=1]
                            Note over n2: crashed
                        """);
    }

    @Test
    void plantUmlDiagramEqualsItsGoldenText() throws IOException {
        assertThat(export(TraceExporter.Format.PLANTUML)).isEqualTo("""
                        @startuml
                        ' small
                        participant n1
                        participant n2
                        participant n3
                        note over n1 : started
                        note over n2 : started
                        n1 ->x n3 : ELECTION [1]
                        n1 -> n2 : ELECTION [1]
                        note over n2 : refused-vote term=1 from=n1 drop b
                        n2 -> n1 : OK
                        note over n2 : Elected[token=1]
                        note over n2 : crashed
                        @enduml
                        """);
    }

    @Test
    void clocksOfAShiVizLogCountOnlyExportedEvents() throws IOException {
        assertThat(new TraceExporter(TraceExporter.Format.SHIVIZ, 1, 5_000_000, Set.of(1, 2), false).convert(small()))
                .isEqualTo("""
                        (?<event>.*)\\n(?<host>\\S*) (?<clock>\\{.*\\})

                        0.001000 timer LEADER_SILENT ->n2 ELECTION ->n3 ELECTION (lost)
                        n1 {"n1":1}
                        0.002000 received ELECTION from n1 ->n1 OK | refused-vote term=1 from=n1; #drop <b>
                        n2 {"n1":1, "n2":1}
                        0.003000 received OK from n2
                        n1 {"n1":2, "n2":1}
                        0.004000 timer ANSWER ->n1 HEARTBEAT | Elected[token=1]
                        n2 {"n1":1, "n2":2}
                        0.005000 received HEARTBEAT from n2
                        n1 {"n1":3, "n2":2}
                        """);
    }

    /** Some characters other than a line feed end a line: a tool would not find the clock below the event. */
    @Test
    void eventStaysOnItsLineDespiteLineSeparatorsInItsText() throws IOException {
        TraceFile read = small();
        TraceFile trace = new TraceFile(read.head(), List.copyOf(read.events()), read.rest());
        trace.events().get(0).put("what", "a\u2028b\u2029c\u0085d\re\nf\u0000g");
        String log = new TraceExporter(TraceExporter.Format.SHIVIZ, 0, Long.MAX_VALUE, Set.of(), false).convert(trace);
        assertThat(log).contains("a b c d e f g");
        String body = log.substring(log.indexOf("\n\n") + 2);
        assertThat(Pattern.compile("(?<event>.*)\\n(?<host>\\S*) (?<clock>\\{.*\\})")
                        .matcher(body)
                        .results())
                .hasSize((int) trace.events().stream()
                        .filter(event -> event.has("node"))
                        .count());
    }

    @Test
    void selectionWithoutEventsIsRejectedWithTheReason() {
        assertThatThrownBy(
                        () -> new TraceExporter(TraceExporter.Format.MERMAID, 0, 10, Set.of(7), false).convert(small()))
                .hasMessage("--nodes: there is no node 7 in the trace; the nodes are [1, 2, 3]");
        assertThatThrownBy(() -> new TraceExporter(TraceExporter.Format.MERMAID, 8_000_000, 9_000_000, Set.of(), false)
                        .convert(small()))
                .hasMessageContaining("the selection has no events");
        assertThatThrownBy(() -> new TraceExporter(TraceExporter.Format.PLANTUML, 4_900_000, 5_100_000, Set.of(), false)
                        .convert(small()))
                .hasMessageContaining("only heartbeats");
    }

    @Test
    void incompleteLastLineIsIgnoredAndOtherDamageIsRejected(@TempDir Path folder) throws IOException {
        assertThat(small().events()).hasSize(9);
        String good = Files.readString(Path.of("src/test/resources/traces/small.jsonl"));
        Path damaged = Files.writeString(folder.resolve("d.jsonl"), good.replaceFirst("\"event\":4,", "\"event\":4"));
        assertThatThrownBy(() -> TraceFile.read(damaged))
                .hasMessageContaining("d.jsonl, line 6 is not a valid trace line");
        Path other = Files.writeString(folder.resolve("o.jsonl"), "{}\n");
        assertThatThrownBy(() -> TraceFile.read(other)).hasMessageContaining("is not a trace");
        Path newer = Files.writeString(folder.resolve("n.jsonl"), good.replaceFirst("\"version\":1", "\"version\":2"));
        assertThatThrownBy(() -> TraceFile.read(newer)).hasMessageContaining("version 2");
    }

    @Test
    void traceIsWrittenAsItsEventsWereParsed() throws IOException {
        TraceFile read = small();
        StringWriter fromText = new StringWriter();
        StringWriter fromObjects = new StringWriter();

        read.write(fromText);
        new TraceFile(read.head(), List.copyOf(read.events()), read.rest()).write(fromObjects);

        assertThat(fromText.toString()).contains("\"kind\"").isEqualTo(fromObjects.toString());
    }
}
