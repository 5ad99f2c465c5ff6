package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.replay.ShellCommandFormatter;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the papers' algorithms as a user does: with a file, a command and a report. */
@Tag("slow")
class PaperScenarioTest extends CommandTest {
    @TempDir
    Path folder;

    private Path file(String cluster) throws IOException {
        return Files.writeString(
                folder.resolve("paper.yaml"),
                "name: paper\nuntil: 10s\ncluster: { safety: classic, " + cluster + " }\n");
    }

    private JsonNode reportWithoutHeartbeats(String cluster) throws IOException {
        return report("heartbeat: off, " + cluster);
    }

    private JsonNode report(String cluster) throws IOException {
        Path json = folder.resolve("report.json");
        assertThat(sim("run", file(cluster).toString(), "--json", json.toString()))
                .as(err.toString())
                .isZero();
        return new ObjectMapper().readTree(json.toFile());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "algorithm: bully, nodes: 6, down: [6], starters: [2]; 20; 16; 5",
                "algorithm: bully, nodes: 6, starters: [4]; 11; 11; 6",
                "algorithm: bully-1982, nodes: 6, down: [6], starters: [5]; 25; 24; 5",
                "algorithm: bully-grant, nodes: 6, down: [6], starters: [2]; 12; 11; 5",
                "algorithm: list-ring, ids: [17, 4, 23, 8], down: [23], starters: [4]; 8; 6; 17",
                "algorithm: chang-roberts, ids: [17, 4, 23, 8], starters: all; 12; 12; 23",
                "algorithm: chang-roberts-starters, ids: [17, 4, 23, 8], starters: [4]; 8; 8; 4",
                "algorithm: le-lann, ids: [17, 4, 23, 8], starters: [4, 17]; 8; 8; 17",
                "algorithm: hirschberg-sinclair, ids: [3, 1, 2], starters: all; 26; 26; 3",
                "algorithm: dkr, ids: [3, 1, 2], starters: all; 12; 12; 3",
                "algorithm: peterson, ids: [3, 1, 2], starters: all; 12; 12; 3",
                "algorithm: franklin, ids: [3, 1, 2], starters: all; 15; 15; 3",
                "algorithm: franklin, ids: [3, 1, 2, 9], down: [9], starters: all; 15; 15; 3",
                "algorithm: raft-like, nodes: 5, down: [5], starters: [3]; 11; 9; 3",
            })
    void reportHasTheMessageCountsOfThePaper(String cluster, long sent, long delivered, int leader) throws IOException {
        JsonNode report = reportWithoutHeartbeats(cluster);
        assertThat(report.get("electionMessages").get("sent").asLong()).isEqualTo(sent);
        assertThat(report.get("electionMessages").get("delivered").asLong()).isEqualTo(delivered);
        assertThat(report.get("finalLeader").asInt()).isEqualTo(leader);
        assertThat(report.get("electedAtMillis").asDouble()).isPositive();
        assertThat(report.get("agreedAtMillis").asDouble()).isPositive();
    }

    @Test
    void bullyReportHasMessageCountsByTypeAndTimeOfAgreement() throws IOException {
        JsonNode report = reportWithoutHeartbeats("algorithm: bully, nodes: 5, down: [5], starters: [1], timeout: 3ms");
        assertThat(report.get("messages").get("ELECTION").get("sent").asInt()).isEqualTo(10);
        assertThat(report.get("messages").get("ELECTION").get("delivered").asInt())
                .isEqualTo(6);
        assertThat(report.get("messages").get("OK").get("sent").asInt()).isEqualTo(6);
        assertThat(report.get("announceMessages").get("sent").asInt()).isEqualTo(3);
        assertThat(report.get("agreedAtMillis").asDouble()).isEqualTo(5);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "nodes: 6, down: [6], starters: [2]; 20; 16; 5",
                "nodes: 6, down: [6], starters: [5]; 5; 4; 5",
                "nodes: 6, down: [6], starters: all; 29; 24; 5",
                "nodes: 6, down: [6], initial-leader: 6, starters: [2]; 20; 16; 5",
                "nodes: 6, starters: [5]; 7; 7; 6",
                "algorithm: ring, ids: [17, 4, 23, 8], starters: [4, 8]; 16; 16; 23",
                "algorithm: list-ring, ids: [17, 4, 23, 8]; 32; 32; 23",
                "algorithm: chang-roberts, ids: [17, 4, 23, 8]; 12; 12; 23",
                "algorithm: chang-roberts-starters, ids: [17, 4, 23, 8]; 12; 12; 23",
            })
    void configuredStartersStartWithFailureDetectorToo(String cluster, long sent, long delivered, int leader)
            throws IOException {
        JsonNode report = report("heartbeat: 100ms, " + cluster);
        assertThat(report.get("electionMessages").get("sent").asLong()).isEqualTo(sent);
        assertThat(report.get("electionMessages").get("delivered").asLong()).isEqualTo(delivered);
        assertThat(report.get("finalLeader").asInt()).isEqualTo(leader);
    }

    @Test
    void lostElectionIsRepeatedByItsStarter() throws IOException {
        Path file = Files.writeString(folder.resolve("lost.yaml"), """
            until: 10s
            cluster: { algorithm: chang-roberts, nodes: 5, starters: all }
            faults:
              - { match: ELECTION 1->2, nth: 2, do: drop }   # that of 5, which 1 has acknowledged
              - { at: 3ms, crash: 1 }
            expect: { leader-at: { 900ms: none, 9s: 5 } }
            """);
        assertThat(sim("run", file.toString())).as(out.toString()).isZero();
    }

    @Test
    void idsAndPhasesAreReportedOnlyWhereTheyApply() throws IOException {
        JsonNode list = reportWithoutHeartbeats("algorithm: list-ring, nodes: 5, starters: [2]");
        assertThat(list.get("idsCarried").asInt()).isEqualTo(15);
        assertThat(list.get("phases").isNull()).isTrue();
        JsonNode bully = reportWithoutHeartbeats("algorithm: bully, nodes: 5, starters: [2]");
        assertThat(bully.get("idsCarried").isNull()).isTrue();
        assertThat(reportWithoutHeartbeats("algorithm: dkr, ids: [1, 4, 2, 3]")
                        .get("phases")
                        .asInt())
                .isEqualTo(2);
    }

    @Test
    void userClassRunsByName() throws IOException {
        JsonNode report = reportWithoutHeartbeats(
                "algorithm: 'class:dev.regente.sim.algorithm.OwnKernel', nodes: 4, starters: [2, 3]");
        assertThat(report.get("finalLeader").asInt()).isEqualTo(3);
        assertThat(report.get("messages").get("CLAIM").get("sent").asInt()).isEqualTo(6);
        assertThat(err.toString()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "edu.example.None; there is no class edu.example.None",
                "java.lang.String; does not implement",
                "dev.regente.sim.algorithm.paper.PhiAccrual; has no public constructor",
                "edu.example.StaticPartThrows; its static initializer threw java.lang.NumberFormatException",
            })
    void unusableClassIsRejected(String name, String message) throws IOException {
        assertThat(sim(
                        "run",
                        file("heartbeat: off, algorithm: 'class:" + name + "'").toString()))
                .isEqualTo(2);
        assertThat(err.toString()).contains(message);
        assertThat(err.toString().strip().lines()).hasSize(1);
    }

    /** Chang and Roberts, 1979: the mean over all orders of n ids that all start is n times the n-th harmonic number. */
    @Test
    void meanOverShuffledRingsMatchesThePaper() throws IOException {
        int n = 16;
        int seeds = 400;
        Scenario shuffled = new ScenarioSource(
                        "shuffled",
                        "until: 1s\n"
                                + "cluster: { safety: classic, heartbeat: off, algorithm: chang-roberts, starters: all,"
                                + " shuffle: true, nodes: "
                                + n + " }\n")
                .scenario(List.of());
        double sum = 0;
        for (int seed = 0; seed < seeds; seed++) {
            ScenarioRun.Outcome outcome = new ScenarioRun(shuffled.withSeed(seed)).run();
            sum += outcome.traffic().byType().get("ELECTION").sent();
        }
        double harmonic = IntStream.rangeClosed(1, n).mapToDouble(i -> 1.0 / i).sum();
        assertThat(sum / seeds).isCloseTo(n * harmonic, Percentage.withPercentage(3));
        Path record = folder.resolve("shuffled.run");
        Path file = file("heartbeat: off, algorithm: chang-roberts, starters: all, shuffle: true, nodes: 4");
        assertThat(sim("run", file.toString(), "--seed", "5", "--record", record.toString()))
                .isZero();
        assertThat(Files.readString(record)).contains("\n  ids: [").doesNotContain("shuffle");
        assertThat(sim("replay", record.toString())).isZero();
        assertThat(out.toString()).contains("the replay is identical to the recording");
        assertThat(sim("run", file.toString(), "--set", "shuffle=yes")).isEqualTo(2);
        assertThat(err.toString()).contains("true or false, not \"yes\"");
    }

    @Test
    void printedCommandsIncludeTheUserClassPath() throws Exception {
        Path scenario = Files.writeString(folder.resolve("own.yaml"), """
            until: 1s
            cluster: { algorithm: "class:dev.regente.sim.algorithm.paper.LeLann", safety: classic, heartbeat: off }
            network: { latency: { uniform: [1ms, 2ms] } }
            expect: { always: [no-leader] }
            """);
        String run = folder.resolve("own.run").toString();
        Path ours = Files.writeString(folder.resolve("ours.yaml"), "until: 1s\nexpect: { always: [no-leader] }\n");
        String printed = runWithUserClassPath(
                "run " + scenario + " --record " + run,
                "shrink " + run + " --time 100ms",
                "replay " + run + " --branch 0=0",
                "run " + ours + " --record " + run);
        String own = Path.of("my/classes").toAbsolutePath().toString();
        // on Windows the whole command is in quotes
        String again = "replay it: "
                + ShellCommandFormatter.formatRegenteCommand(own, "sim", "replay")
                        .replaceAll("\"$", "");
        String plain = "replay it: " + ShellCommandFormatter.formatRegenteCommand("", "sim", "replay");
        assertThat(printed.lines().filter(line -> line.startsWith("replay it: ")))
                .satisfiesExactly(
                        first -> assertThat(first).startsWith(again),
                        second -> assertThat(second).startsWith(again),
                        third -> assertThat(third).startsWith(again),
                        fourth -> assertThat(fourth).startsWith(plain));
    }

    /** Runs several commands in a separate process, because an environment can only be set at the start. */
    static final class Commands {
        private Commands() {}

        public static void main(String[] commands) {
            for (String command : commands) {
                SimCommand.createCommandLine().execute(command.split(" "));
            }
        }
    }

    private static String runWithUserClassPath(String... commands) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Commands.class.getName());
        builder.command().addAll(List.of(commands));
        builder.environment().put("REGENTE_CLASSPATH", "my/classes");
        try (BufferedReader output = builder.redirectErrorStream(true).start().inputReader()) {
            return output.lines().collect(Collectors.joining("\n"));
        }
    }

    @Test
    void classForNewerJavaIsReported() throws IOException {
        Path compiled = Files.createDirectories(folder.resolve("edu/example")).resolve("Newer.class");
        // the header of a class file: its magic number, then a version that no Java has yet
        Files.write(compiled, new byte[] {(byte) 0xca, (byte) 0xfe, (byte) 0xba, (byte) 0xbe, 0, 0, 0x7f, 0, 0, 0});
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {folder.toUri().toURL()}, before)) {
            Thread.currentThread().setContextClassLoader(loader);
            assertThat(sim("run", file("algorithm: 'class:edu.example.Newer'").toString()))
                    .isEqualTo(2);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
        assertThat(err.toString())
                .contains(
                        "compiled for a newer Java",
                        "--release " + Runtime.version().feature());
    }

    @Test
    void algorithmsAreComparedSeedBySeed() throws IOException {
        Path paper = file("heartbeat: off, algorithm: dkr, nodes: 16");
        Path csv = folder.resolve("summary.csv");
        Path pairs = folder.resolve("pairs.jsonl");
        assertThat(sim(
                        "compare",
                        paper.toString(),
                        paper.toString(),
                        "--set-b",
                        "cluster.algorithm=franklin",
                        "--seeds",
                        "3..7",
                        "--csv",
                        csv.toString(),
                        "--jsonl",
                        pairs.toString()))
                .as(err.toString())
                .isZero();
        // ids in order: one phase, 2nP + 2n against 2nP + 3n
        assertThat(out.toString()).containsPattern("electionMessages.sent \\(5\\) +64 +80 +16 +-");
        assertThat(Files.readString(csv)).contains("electionMessages.sent,5,64,64,64,80,80,80,16,16,16,");
        assertThat(Files.readAllLines(pairs))
                .contains("{\"seed\":3,\"metric\":\"electionMessages.sent\",\"a\":64.0,\"b\":80.0}");
        assertThat(sim("compare", paper.toString(), paper.toString(), "--seeds", "7..3"))
                .isEqualTo(2);
        assertThat(err.toString()).contains("--seeds must be an ascending range");
    }

    @Test
    void comparisonSaysWhichAlgorithmNoticesClosedConnections() throws IOException {
        String crash = "\nfaults: [{ at: 2s, crash: leader, silent: %s }]";
        for (boolean silent : new boolean[] {true, false}) {
            Path scenario = file("algorithm: bully, nodes: 3");
            Files.writeString(scenario, Files.readString(scenario).strip() + crash.formatted(silent));
            String name = scenario.toString();
            assertThat(sim("compare", name, name, "--seeds", "0..1", "--set-b", "cluster.algorithm=raft-like"))
                    .as(err.toString())
                    .isZero();
            assertThat(err.toString().contains("only A notices the closed connections"))
                    .isEqualTo(!silent);
            assertThat(err.toString())
                    .contains("2 runs of A and 0 of B have a value for falseSuspicions, out of 2 runs each\n");
        }
    }

    @Test
    void delayedMessagesOfOrderedLinksAreMentioned() throws IOException {
        String scenario = file("nodes: 3").toString();
        String[] quiet = {
            "network.latency={uniform: [1ms, 5ms]}", "network={latency: {exponential: 5ms}, reorder: true}"
        };
        for (String setting : quiet) {
            assertThat(sim("run", scenario, "--set", setting)).isZero();
        }
        assertThat(err.toString()).doesNotContain("take longer than network.latency");
        assertThat(sim("run", scenario, "--set", "network.latency={exponential: 5ms}"))
                .isZero();
        assertThat(err.toString()).contains("take longer than network.latency");
    }
}
