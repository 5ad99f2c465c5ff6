package dev.regente.bench.election;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.bench.tool.Sleeper;
import dev.regente.kit.FreePorts;
import dev.regente.kit.ProcessCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Node processes that are started and replaced as by a deployment that waits for {@code /ready}. */
final class DeployedCluster implements AutoCloseable {
    private static final int MOST_NODES = 5;
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /** The settings with which nodes are started: the first {@code voters} nodes are the peers. */
    record Settings(int voters, Duration lease, List<String> moreOptions) {}

    final LeaderlessTime leaderless = new LeaderlessTime();

    private final List<String> peers = List.of(FreePorts.peers(MOST_NODES).split(",", -1));
    private final List<Integer> httpPorts = FreePorts.find(MOST_NODES);
    private final ProcessCluster processes;
    private Settings settings;

    DeployedCluster(Path directory, NodeCommandFactory programs, String algorithm) throws IOException {
        processes = new ProcessCluster(directory, MOST_NODES, id -> {
                    List<String> more = new ArrayList<>(settings.moreOptions());
                    more.addAll(List.of("--http", httpAddress(id)));
                    return programs.createNodeCommand(algorithm, "leased", settings.lease(), more)
                            .buildCommandLine(
                                    id,
                                    String.join(",", peers.subList(0, settings.voters())),
                                    directory.resolve("data-" + id));
                })
                .listener(this::recordOutputLine);
    }

    private String httpAddress(int id) {
        return "127.0.0.1:" + httpPorts.get(id - 1);
    }

    private void recordOutputLine(int node, String line) {
        JsonNode event;
        try {
            event = JSON.readTree(line);
        } catch (JsonProcessingException e) {
            return; // a node prints its log too
        }
        String kind = event.path("event").asText();
        if (kind.equals("elected") || kind.equals("revoked")) {
            leaderless.record(node, kind.equals("elected"), event.path("nanos").asLong());
        }
    }

    /**
     * Starts the missing nodes together, and then replaces those that ran before, from the highest id down.
     *
     * @throws IOException if a node does not become ready
     */
    void deploy(Settings next) throws IOException, InterruptedException {
        int running = settings == null ? 0 : settings.voters();
        settings = next;
        for (int id = running + 1; id <= next.voters(); id++) {
            processes.start(id);
        }
        for (int id = running + 1; id <= next.voters(); id++) {
            awaitReady(id);
        }
        for (int id = running; id >= 1; id--) {
            processes.stop(id);
            processes.awaitEnd(id);
            processes.start(id);
            awaitReady(id);
        }
    }

    private void awaitReady(int id) throws IOException, InterruptedException {
        HttpRequest ready = HttpRequest.newBuilder(URI.create("http://" + httpAddress(id) + "/ready"))
                .timeout(LIMIT)
                .build();
        String why = "";
        for (long began = System.nanoTime(); processes.runs(id) && System.nanoTime() - began < LIMIT.toNanos(); ) {
            try {
                HttpResponse<String> answer = HTTP.send(ready, HttpResponse.BodyHandlers.ofString());
                if (answer.statusCode() == 200) {
                    return;
                }
                why = answer.body();
            } catch (IOException e) {
                why = "it does not answer. ";
            }
            Sleeper.sleepMillis(100);
        }
        throw new IOException("node " + id + " did not become ready: " + why + processes.lastLines(id));
    }

    @Override
    public void close() {
        processes.close();
    }
}
