package dev.regente.cli.sim;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.cli.Votes;
import dev.regente.election.Election;
import dev.regente.election.observe.TraceLog;
import dev.regente.kit.FreePorts;
import dev.regente.sim.cli.SimCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three real nodes write traces, and one of them restarts. The viewer's command merges the traces. */
class RealTraceIT {

    @TempDir
    Path folder;

    private final Map<Integer, Election> nodes = new HashMap<>();
    private final Map<Integer, TraceLog> traces = new HashMap<>();
    private String peers;

    private void start(int id) throws Exception {
        TraceLog trace = TraceLog.open(folder.resolve("trace-" + id + ".jsonl"), 20_000_000, 2);
        traces.put(id, trace);
        nodes.put(
                id,
                Election.builder("orders")
                        .node(id)
                        .peers(peers)
                        .data(folder.resolve("data-" + id))
                        .trace(trace)
                        .build()
                        .start());
    }

    private void stop(int id) {
        nodes.remove(id).close();
        traces.remove(id).close();
    }

    @AfterEach
    void stopAll() {
        List.copyOf(nodes.keySet()).forEach(this::stop);
    }

    /** The node that all running nodes follow; 0 if they do not agree. */
    private int leader() {
        Set<Integer> leaders = new HashSet<>();
        nodes.values()
                .forEach(node -> leaders.add(
                        node.leadership().leader().map(id -> id.number()).orElse(0)));
        return leaders.size() == 1 ? leaders.iterator().next() : 0;
    }

    @Test
    void tracesOfRealNodesAreMergedInCausalOrder() throws Exception {
        List<Integer> ports = FreePorts.find(3);
        peers = "1=127.0.0.1:" + ports.get(0) + ",2=127.0.0.1:" + ports.get(1) + ",3=127.0.0.1:" + ports.get(2);
        for (int id = 1; id <= 3; id++) {
            start(id);
        }
        Votes.awaitThree(folder, "data-");
        AtomicInteger agreed = new AtomicInteger();
        await("a leader", () -> agreed.updateAndGet(none -> leader()) != 0);
        int first = agreed.get();
        stop(first);
        await("another leader", () -> leader() != 0 && leader() != first);
        start(first);
        await("all three agree", () -> leader() != 0);
        stopAll();

        Path merged = folder.resolve("merged.jsonl");
        Path html = folder.resolve("real.html");
        List<String> arguments =
                new ArrayList<>(List.of("view", "--html", html.toString(), "--trace", merged.toString()));
        for (int id = 1; id <= 3; id++) {
            arguments.add(folder.resolve("trace-" + id + ".jsonl").toString());
        }
        assertThat(SimCommand.createCommandLine().execute(arguments.toArray(String[]::new)))
                .isZero();
        assertThat(html).isNotEmptyFile();
        check(merged, first);
    }

    private static void check(Path merged, int restarted) throws IOException {
        ObjectMapper json = new ObjectMapper();
        Map<Long, JsonNode> sentIn = new HashMap<>();
        Set<Long> tokens = new HashSet<>();
        int received = 0;
        int unknown = 0;
        int starts = 0;
        long before = 0;
        for (String line : Files.readAllLines(merged)) {
            JsonNode event = json.readTree(line);
            assertThat(event.has("violation")).as(line).isFalse();
            if (!event.has("kind")) {
                continue;
            }
            assertThat(event.get("at").asLong()).isGreaterThanOrEqualTo(before);
            before = event.get("at").asLong();
            if (event.get("kind").asText().equals("received")) {
                JsonNode sending = sentIn.get(event.get("message").get("id").asLong());
                received++;
                if (sending == null) {
                    unknown++;
                    continue;
                }
                assertThat(sending.get("node")).isEqualTo(event.get("message").get("from"));
                for (int i = 0; i < 3; i++) {
                    assertThat(sending.get("vector").get(i).asLong())
                            .isLessThanOrEqualTo(event.get("vector").get(i).asLong());
                }
            }
            event.path("sent").forEach(sent -> sentIn.put(sent.get("id").asLong(), event));
            for (JsonNode notice : event.path("notices")) {
                if (notice.asText().startsWith("Elected[token=")) {
                    tokens.add(Long.parseLong(notice.asText().replaceAll("[^0-9]", "")));
                }
            }
            if (event.get("kind").asText().equals("started")
                    && event.get("node").asInt() == restarted) {
                starts++;
            }
        }
        assertThat(received).isGreaterThan(10);
        // a message that overtook another at a reconnection has no matching send event; nearly all others have one
        assertThat(unknown).isLessThanOrEqualTo(received / 20);
        assertThat(tokens).hasSizeGreaterThanOrEqualTo(2);
        assertThat(starts).isEqualTo(2);
    }
}
