package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Checks that real servers log the lines in {@code routine-operation.txt}, and no warning until one of them fails. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "a graceful shutdown needs SIGTERM")
class RoutineLogIT {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /** The library's warnings about elapsed time, which a stalled machine causes without any failure. */
    private static final Pattern CAUSED_BY_LOAD =
            Pattern.compile("has had no leader|has been unavailable for|may fail to become or stay the leader");

    @TempDir
    Path dir;

    private RealCluster cluster;

    /** How many lines each node had logged when the current step began. */
    private final Map<Integer, Integer> linesBefore = new HashMap<>();

    @Test
    void onlyFailuresAreWarnings() throws Exception {
        try (RealCluster started = RealCluster.start(dir, "--timeout", "5s", "--preemption", "after-stable:6s")) {
            cluster = started;
            awaitAllReady();
            awaitLinesOf("first start");

            cluster.processes().stop(3);
            cluster.processes().awaitEnd(3);
            awaitLinesOf("the coordinator shuts down");

            cluster.processes().start(3);
            cluster.awaitServing(3);
            awaitAllReady();
            awaitLinesOf("the principal returns");

            cluster.processes().stop(1);
            cluster.processes().awaitEnd(1);
            awaitLinesOf("a follower shuts down");

            for (int node : cluster.processes().ids()) {
                assertThat(log(node))
                        .as("the log of node " + node)
                        .filteredOn(CAUSED_BY_LOAD.asPredicate().negate())
                        .noneMatch(line -> line.contains("WARN") || line.contains("ERROR"));
            }

            cluster.processes().kill(2);
            awaitLinesOf("a node crashes");
            RealCluster.await("a request is refused with the reason", () -> get(3, "/api/stores")
                    .body()
                    .contains("there is no coordinator: only 1 of 3 servers is reachable, and 2 are needed"));
        }
    }

    private HttpResponse<String> get(int node, String path) throws IOException, InterruptedException {
        return HTTP.send(
                HttpRequest.newBuilder(URI.create(cluster.address(node) + path)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private void awaitAllReady() {
        for (int node : cluster.processes().ids()) {
            RealCluster.await(
                    "node " + node + " is ready",
                    () -> get(node, "/health/ready").statusCode() == 200);
        }
    }

    /** Waits until the lines of a step have been logged since the previous step. */
    private void awaitLinesOf(String step) throws IOException {
        List<String> expected = expectedLines(step);
        assertThat(expected).as(step).isNotEmpty();
        for (String line : expected) {
            int node = line.charAt(0) - '0';
            Pattern pattern =
                    Pattern.compile(Pattern.quote(line.substring(3)).replaceAll("\\bN\\b", "\\\\E[0-9]+\\\\Q"));
            RealCluster.await(step + ", " + line, () -> log(node).stream()
                    .skip(linesBefore.getOrDefault(node, 0))
                    .anyMatch(pattern.asPredicate()));
        }
        for (int node : cluster.processes().ids()) {
            linesBefore.put(node, log(node).size());
        }
    }

    private static List<String> expectedLines(String step) throws IOException {
        try (InputStream in = RoutineLogIT.class.getResourceAsStream("routine-operation.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .dropWhile(line -> !line.equals("== " + step))
                    .skip(1)
                    .takeWhile(line -> !line.isEmpty())
                    .toList();
        }
    }

    /** Returns a node's output, with each log line reduced to its level and message. */
    private List<String> log(int node) throws IOException {
        return Files.readAllLines(cluster.processes().log(node)).stream()
                .map(line -> line.replaceFirst("^.*?(INFO|WARN|ERROR)]? \\S+ - ", "$1 "))
                .toList();
    }
}
