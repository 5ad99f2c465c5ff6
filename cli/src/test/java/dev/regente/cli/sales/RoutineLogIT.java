package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.platform.InstanceNames;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that real servers log the lines in {@code routine-operation.txt}, and no warning until one of them fails, and
 * that the manual's ordinary procedures give no needless or dangerous advice.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "a graceful shutdown needs SIGTERM")
class RoutineLogIT {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /** The library's warnings about elapsed time, which a stalled machine causes without any failure. */
    private static final Pattern CAUSED_BY_LOAD =
            Pattern.compile("has had no leader|has been unavailable for|may fail to become or stay the leader"
                    + "|cannot vote, so the cluster tolerates");

    private static final Pattern WARNING = Pattern.compile("\\b(WARN|ERROR|warning)\\b");
    private static final Pattern DANGEROUS = Pattern.compile(
            "force-alone|--force\\b|stop (all|them all)|(node|server) remove", Pattern.CASE_INSENSITIVE);
    private static final int MAX_CHARACTERS = 600;
    private static final String FOUR_VOTERS = "4 voters tolerate";

    @TempDir
    Path dir;

    private RealCluster cluster;
    private OperatedServers servers;
    private final List<String> faults = new ArrayList<>();
    private int excusedByLoad;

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
            RealCluster.await(
                    "a request is refused with the reason",
                    () -> get(3, "/api/stores")
                            .body()
                            .contains("there is no coordinator: only 1 of 3 servers is reachable, and 2 are needed"));
        }
    }

    @Test
    void ordinaryProceduresAreAsQuietAsARestart() throws Exception {
        try (OperatedServers started = new OperatedServers(dir, id -> List.of())) {
            servers = started;
            for (int id = 1; id <= 3; id++) {
                servers.start(id, servers.peers(1, 2, 3));
            }
            servers.awaitReady(1, 2, 3);
            servers.sell(1);
            judge("first start");

            addByEditAndRemove();
            joinAndRestart();
            addAndRemoveObserver();
            replaceDisk();
            move();

            servers.run(
                    0, List.of("server", "backup", "--data=" + servers.data(1), "--to=" + dir.resolve("backup.db")));
            servers.sell(2);
            servers.awaitAllSalesOn(3);
            judge("backup");
        }
        System.out.println("warnings about elapsed time, which were not judged: " + excusedByLoad);
        assertThat(faults).isEmpty();
    }

    private void addByEditAndRemove() throws Exception {
        String four = servers.peers(1, 2, 3, 4);
        servers.start(4, four);
        servers.awaitLine(4, "waits to be added");
        servers.restart(1, four);
        servers.awaitLine(1, "The edit applies");
        servers.restart(2, four);
        servers.awaitReady(4);
        judge("edit of the peers", FOUR_VOTERS);

        remove(4);
        judge("removal");
        servers.restart(1, four);
        servers.restart(2, servers.peers(1, 2, 3));
        judge("restarts with the old peers and with the new ones");
    }

    private void remove(int id) throws Exception {
        servers.run("remove " + id + " --timeout 5s --peers " + servers.peers(1));
        servers.awaitLine(id, "was removed");
        servers.stop(id);
    }

    private void joinAndRestart() throws Exception {
        servers.start(5, servers.peers(1, 2, 3, 5), "--join");
        servers.awaitReady(5);
        judge("join", FOUR_VOTERS);

        servers.stop(5);
        servers.awaitLine(1, "Node 5 has shut down");
        // Advice comes when its cause has lasted for 1.5 s.
        Thread.sleep(3_000);
        servers.startAgain(5);
        servers.awaitReady(5);
        judge("restart of the added node", FOUR_VOTERS);
        remove(5);
        judge("removal of the added node");
    }

    private void addAndRemoveObserver() throws Exception {
        servers.start(6, servers.peers(1, 2, 3, 6) + "/observer");
        servers.run(0, servers.awaitCommand(6, "add"));
        servers.awaitReady(6);
        judge("observer", "To add it as an observer");
        remove(6);
        judge("removal of the observer");
    }

    private void replaceDisk() throws Exception {
        servers.stop(2);
        Files.move(servers.data(2), dir.resolve("lost"));
        servers.run(0, OperatedServers.join(List.of("server", "replace"), servers.optionsOf(2)));
        servers.startAgain(2);
        servers.awaitReady(2);
        servers.awaitAllSalesOn(2);
        judge("disk replacement");
    }

    private void move() throws Exception {
        servers.stop(3);
        startAtNewAddress(3);
        judge("move");

        servers.stop(1);
        Path old = Files.move(servers.data(1), dir.resolve("old machine"));
        Files.createDirectory(
                servers.data(1), PosixFilePermissions.asFileAttribute(Files.getPosixFilePermissions(old)));
        try (Stream<Path> files = Files.list(old)) {
            for (Path file : files.toList()) {
                Files.copy(file, servers.data(1).resolve(file.getFileName()));
            }
        }
        startAtNewAddress(1);
        servers.awaitLine(1, "was replaced by a copy");
        judge("move with a copied directory");

        for (int id = 2; id <= 3; id++) {
            servers.restart(id, servers.peers(1, 2, 3));
        }
        judge("update of the peers");
    }

    private void startAtNewAddress(int id) throws Exception {
        servers.chooseNewAddress(id);
        servers.run("move " + servers.peers(id) + " --timeout 5s --peers " + servers.peers(2));
        servers.start(id, servers.peers(1, 2, 3));
        servers.awaitReady(1, 2, 3);
    }

    /** Judges what all servers and commands have printed since the last step, which expects these warnings. */
    private void judge(String step, String... expected) {
        for (OperatedServers.Line line : servers.takeLines()) {
            String text = line.text();
            boolean isNeedless =
                    WARNING.matcher(text).find() && Stream.of(expected).noneMatch(text::contains);
            if (isNeedless && CAUSED_BY_LOAD.matcher(text).find()) {
                excusedByLoad++;
                isNeedless = false;
            }
            String message = text.replaceFirst("^.*? - ", "").replaceAll("'regente [^']*'", "");
            if (isNeedless || DANGEROUS.matcher(text).find() || message.length() > MAX_CHARACTERS) {
                faults.add(step + ", node " + line.node() + ": " + text);
            }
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
            RealCluster.await(
                    step + ", " + line,
                    () -> log(node).stream()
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
                .map(line -> line.replace("[" + InstanceNames.ofHost() + "]", "[HOST]"))
                .toList();
    }
}
