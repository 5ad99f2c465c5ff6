package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.kit.FreePorts;
import dev.regente.kit.ProcessCluster;
import dev.regente.support.Await;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code regente node} in real processes, of which one is killed and loses its disk. */
class NodeCommandIT {
    private static final long TIMEOUT_SECONDS = 300;
    private static final Pattern LEADER = Pattern.compile("\"event\":\"leader\",\"node\":\\d+,\"leader\":(\\d+|null)");

    @TempDir
    private Path directory;

    private final Map<Integer, String> leaders = new ConcurrentHashMap<>();
    private String peers;

    private List<String> listArguments(int id, String... action) {
        List<String> words = new ArrayList<>(List.of("node"));
        words.addAll(List.of(action));
        words.addAll(List.of("--id", "" + id, "--peers", peers, "--safety", "tokens", "--events", "json"));
        words.addAll(List.of("--data", directory.resolve("n" + id).toString()));
        // so that a leader does not lose its lease because the machine is busy
        words.addAll(List.of("--timeout", "1s", "--lease", "1s"));
        return words;
    }

    private List<String> command(int id) {
        return SharedClasses.java(List.of("-Xmx64m"), Main.class, listArguments(id));
    }

    private void recordLeader(int id, String line) {
        Matcher leader = LEADER.matcher(line);
        if (leader.find()) {
            leaders.put(id, leader.group(1));
        }
    }

    private void awaitAgreement(List<Integer> ids) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (true) {
            String leader = leaders.getOrDefault(ids.get(0), "null");
            if (ids.stream().anyMatch(id -> leader.equals("" + id))
                    && ids.stream().allMatch(id -> leader.equals(leaders.get(id)))) {
                return;
            }
            assertThat(System.nanoTime())
                    .as("agreement among " + ids + ": " + leaders)
                    .isLessThan(end);
            Thread.sleep(5);
        }
    }

    @Test
    void forcedReplacementNamesTheAbsentVoterAndCanBeRepeatedForIt() throws Exception {
        peers = FreePorts.peers(3);
        try (ProcessCluster nodes = new ProcessCluster(directory, 3, this::command).listener(this::recordLeader)) {
            nodes.startAll();
            Votes.awaitThree(directory, "n");
            // Before its first leader, a cluster waits for all voters.
            awaitAgreement(nodes.ids());
            Await.await("node 1 knows the disk that will be lost", () -> Votes.knowsDiskOf(directory.resolve("n1"), 2));
            nodes.kill(1);
            nodes.kill(2);
            Files.move(directory.resolve("n2"), directory.resolve("lost"));
            assertThat(InProcess.run(0, listArguments(2, "replace", "--force")))
                    .contains("without an answer from node 1.");
            leaders.remove(1);
            nodes.start(1);
            awaitAgreement(List.of(1, 3));

            assertThat(InProcess.run(0, listArguments(2, "replace")))
                    .contains("done: this disk has replaced the lost one")
                    .doesNotContain("without an answer");

            nodes.kill(3);
            leaders.clear();
            nodes.start(2);
            awaitAgreement(List.of(1, 2));
        }
    }

    @Test
    void messagesArePrintedWithOnlyTheJarsThatTheLauncherGivesANode() throws Exception {
        peers = FreePorts.peers(2);
        String jars = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> entry.replace('\\', '/').matches(".*/(cli|election-lib|(election-)?picocli|slf4j)/.*"))
                .collect(Collectors.joining(File.pathSeparator));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Set<String> lines = ConcurrentHashMap.newKeySet();
        try (ProcessCluster nodes = new ProcessCluster(
                        directory,
                        2,
                        id -> List.of(
                                java,
                                "-Xmx64m",
                                "-cp",
                                jars,
                                Main.class.getName(),
                                "node",
                                "--id",
                                "" + id,
                                "--peers",
                                peers,
                                "--data",
                                directory.resolve("n" + id).toString(),
                                "--messages"))
                .listener((id, line) -> lines.add(id + ": " + line.substring(line.indexOf(' ') + 1)))) {
            nodes.startAll();
            Await.await(
                    "a vote at both ends",
                    () -> Stream.of("1: ", "2: ")
                            .allMatch(end -> lines.stream()
                                    .anyMatch(line -> line.matches(end + "[12] -> [12] GRANTED term=\\d+"))));
        }
        assertThat(lines).noneMatch(line -> line.contains("HEARTBEAT"));
    }
}
