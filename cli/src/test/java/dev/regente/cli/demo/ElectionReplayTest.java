package dev.regente.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An election that two nodes traced: the leader, node 3, has failed, and node 2 requests the vote of node 1. */
class ElectionReplayTest {
    private static final long MILLI = 1_000_000;

    @TempDir
    private Path folder;

    private NodeTraceReader traces;
    private ElectionReplay replay;

    @BeforeEach
    void writeTraces() throws IOException {
        // the older part of a trace is in its own file
        writeFile(
                "trace-1.jsonl.1",
                header(1),
                event(0, 1, 0, "'kind':'started','role':'follower','term':1,'leader':3,'state':{'a':'1','b':'2'}"),
                event(1, 1, 10, "'kind':'timer','change':{'a':'3','b':null}"));
        writeFile(
                "trace-1.jsonl",
                header(1),
                event(2, 1, 59_990, "'kind':'link-down','notices':['LeaderChanged[leader=null, term=0]']"),
                event(
                        3,
                        1,
                        60_004,
                        "'kind':'received','message':{'type':'VOTE','text':'v','from':2},"
                                + "'sent':[{'type':'GRANTED','text':'g','to':2}]"),
                "{\"event\":4,\"at\":6000");
        writeFile(
                "trace-2.jsonl",
                header(2),
                event(0, 2, 59_980, "'kind':'received','message':{'type':'PRECHECK','text':'p','from':1}"),
                event(
                        1,
                        2,
                        60_000,
                        "'kind':'link-down','notices':['LeaderChanged[leader=null, term=0]'],"
                                + "'sent':[{'type':'VOTE','text':'v','to':1},{'type':'HEARTBEAT','text':'h','to':1}]"),
                event(
                        2,
                        2,
                        60_010,
                        "'kind':'received','message':{'type':'GRANTED','text':'g','from':1},"
                                + "'notices':['Elected[token=2]'],'role':'leader','term':2,'leader':2"),
                event(3, 2, 99_000, "'kind':'timer'"));
        traces = new NodeTraceReader(List.of(folder.resolve("trace-1.jsonl"), folder.resolve("trace-2.jsonl")));
        replay = new ElectionReplay(traces);
    }

    private void writeFile(String name, String... lines) throws IOException {
        Files.writeString(folder.resolve(name), String.join("\n", lines));
    }

    private static String header(int node) {
        return ("{'format':'regente-trace','version':1,'origin':'node','name':'sales','node':" + node + ",'process':'p"
                        + node + "','wallMillis':1700000000000,'nodes':[1,2,3]}")
                .replace('\'', '"');
    }

    private static String event(int number, int node, long millis, String rest) {
        return ("{'event':" + number + ",'at':" + millis * MILLI + ",'node':" + node + "," + rest + "}")
                .replace('\'', '"');
    }

    @Test
    void messagesOfElectionAreInOrderAndWithoutHeartbeats() throws Exception {
        assertThat(replay.listMessages(2))
                .containsExactly(
                        new ElectionReplay.Message(2, 1, "VOTE", 0, 4),
                        new ElectionReplay.Message(1, 2, "GRANTED", 4, 10));
    }

    @Test
    void pageHasEventsOfElectionAndStateBeforeIt() throws Exception {
        assertThat(replay.renderPage(2))
                .hasValueSatisfying(page -> assertThat(page).contains("sales: token 2"));

        List<ObjectNode> events = traces.mergeTracesAroundEvent("Elected[token=2]", 100, 100)
                .orElseThrow()
                .events();
        assertThat(events).extracting(event -> event.path("node").asInt()).containsExactly(2, 1, 2, 1, 2);
        assertThat(events.get(1).path("role").asText()).isEqualTo("follower");
        assertThat(events.get(1).path("leader").asInt()).isEqualTo(3);
        assertThat(events.get(1).path("state")).hasToString("{\"a\":\"3\"}");
    }

    @Test
    void untracedElectionHasNoPageAndNoMessages() throws Exception {
        assertThat(replay.renderPage(9)).isEmpty();
        assertThat(replay.listMessages(9)).isEmpty();
    }
}
