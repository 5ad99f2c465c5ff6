package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.sim.algorithm.paper.AlgorithmKernel;
import dev.regente.sim.algorithm.paper.Setting;
import dev.regente.sim.replay.ShellCommandFormatter;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class SimCommandTest extends CommandTest {
    private static final String HASTY = """
        name: hasty
        system: hasty
        seed: %d
        until: 10s
        cluster: { nodes: 5 }
        faults:
          - { at: 1s, crash: leader, for: 200ms }
          - { at: 3s, crash: leader, for: 200ms }
        """;

    @TempDir
    Path folder;

    @Test
    void successfulRunGivesStatusZeroAndAReport() throws IOException {
        Path json = folder.resolve("report.json");
        assertThat(sim("run", "heartbeats", "--seed", "5", "--json", json.toString()))
                .isZero();
        assertThat(out.toString()).contains("all held").contains("Heartbeat");
        JsonNode report = new ObjectMapper().readTree(json.toFile());
        assertThat(report.get("seed").asLong()).isEqualTo(5);
        assertThat(report.get("virtualMillis").asDouble()).isEqualTo(5000);
        assertThat(report.get("events").asLong()).isGreaterThan(200);
        assertThat(report.get("messages").get("Heartbeat").get("sent").asLong()).isGreaterThan(100);
        assertThat(report.get("electionMessages").get("sent").asLong()).isZero();
        assertThat(report.get("violations")).isEmpty();
        assertThat(report.get("fingerprint").asText()).matches("[0-9a-f]{32}");
    }

    @Test
    void recordedRunIsRejectedWhereAScenarioIsExpected() {
        Path run = folder.resolve("kept.run");
        assertThat(sim("run", "heartbeats", "--record", run.toString())).isZero();
        for (String command : List.of("run", "serve", "explore")) {
            assertThat(sim(command, run.toString())).isEqualTo(2);
            assertThat(err.toString())
                    .contains("kept.run is a recorded run, not a scenario: sim replay ")
                    .doesNotContain("YAML");
        }
    }

    /** Users may paste a printed command into a shell in another directory. */
    @Test
    void userClassPathIsMadeAbsolute() {
        String separator = java.io.File.pathSeparator;
        String here = Path.of("").toAbsolutePath() + java.io.File.separator;
        assertThat(SimSubcommand.toAbsoluteClassPath("classes" + separator + here + "a.jar"))
                .isEqualTo(here + "classes" + separator + here + "a.jar");
        assertThat(SimSubcommand.toAbsoluteClassPath("")).isEmpty();
    }

    @Test
    void scenarioWithEverySectionOfTheFormatRuns() throws Exception {
        Path file = Path.of(SimCommandTest.class
                .getResource("/scenarios/every-section.yaml")
                .toURI());
        Path json = folder.resolve("report.json");
        // 0 or 1, depending on the expectations; 2 would mean that the file is rejected
        assertThat(sim("run", file.toString(), "--json", json.toString())).isLessThan(2);
        JsonNode report = new ObjectMapper().readTree(json.toFile());
        assertThat(report.get("violations")).isEmpty();
        assertThat(report.get("expectations")).isNotEmpty();
        assertThat(report.get("availability").asDouble()).isPositive();
        assertThat(report.get("staleWritesAccepted").asLong()).isZero();
    }

    @Test
    void sameSeedPrintsTheSameTrace() {
        assertThat(sim("run", "heartbeats", "--trace")).isZero();
        String first = out.toString();
        assertThat(sim("run", "heartbeats", "--trace")).isZero();
        assertThat(out.toString()).isEqualTo(first + first);
        assertThat(first.lines().count()).isGreaterThan(200);
    }

    @Test
    void violationGivesStatusOneAndACommandThatReplaysIt() throws IOException {
        int status = 0;
        for (int seed = 0; seed < 300 && status == 0; seed++) {
            Path file = Files.writeString(folder.resolve("hasty.yaml"), HASTY.formatted(seed));
            status = sim(
                    "run", file.toString(), "--failures", folder.resolve("kept").toString());
        }
        assertThat(status).isEqualTo(1);
        assertThat(out.toString()).contains("VIOLATED: one-leader-per-round at ");
        String prefix = "replay it: " + ShellCommandFormatter.formatRegenteCommand("", "sim", "replay") + " ";
        List<String> lines = err.toString().lines().toList();
        assertThat(lines).hasSize(2);
        assertThat(lines.get(1))
                .startsWith("shrink it: " + ShellCommandFormatter.formatRegenteCommand("", "sim", "shrink") + " ");
        assertThat(lines.get(0)).startsWith(prefix);
        assertThat(sim("replay", lines.get(0).substring(prefix.length()).replaceAll("^['\"]|['\"]$", ""), "--trace"))
                .isEqualTo(1);
        assertThat(out.toString())
                .contains("the replay is identical to the recording")
                .contains("received");
    }

    @Test
    void violationGivesStatusOneEvenIfTheRunCannotBeSaved() throws IOException {
        Path file =
                Files.writeString(folder.resolve("wrong.yaml"), "until: 1s\nexpect: { always: [not agreed-leader] }\n");
        // nobody can create a directory below a file, not even root
        assertThat(sim("run", file.toString(), "--failures", file + "/kept")).isEqualTo(1);
        assertThat(err.toString())
                .startsWith("could not save the failing run: ")
                .contains("--failures");
        assertThat(err.toString().lines()).hasSize(1);
    }

    @Test
    void matchOfUnknownMessageTypeIsReported() throws IOException {
        Path file = Files.writeString(folder.resolve("typo.yaml"), """
            until: 1s
            cluster: { safety: classic, heartbeat: off }
            faults:
              - { match: COORDINATR 3->2, do: drop }
              - { match: COORDINATOR 3->1, do: drop }
            """);
        assertThat(sim("run", file.toString())).isEqualTo(2);
        assertThat(out.toString())
                .contains("match: COORDINATR 3->2, do: drop }; no COORDINATR was sent; did you mean \"COORDINATOR\"?")
                .doesNotContain("COORDINATOR 3->1");
    }

    @Test
    void unreachableFaultsAndExpectationsAreReported() throws IOException {
        Path file = Files.writeString(folder.resolve("vain.yaml"), """
            until: 2s
            cluster: { safety: classic }
            faults:
              - { at: 1s, pause: 1, for: 10ms }
              - { at: 3s, crash: 3 }
            expect: { always: [no-stale-writes], leader-at: { 2s: 3, 4s: 2 } }
            """);
        assertThat(sim("run", file.toString())).isEqualTo(2);
        assertThat(err.toString()).contains("no-stale-writes cannot be checked: it needs workload: { app: register }");
        assertThat(sim("run", file.toString(), "--set", "workload.app=register"))
                .isEqualTo(2);
        assertThat(err.toString())
                .contains(
                        "{ at: 3s, crash: 3 }; the run ends before it, at 2s",
                        "leader at 4s: 2; the run ends before it")
                .doesNotContain("pause", "leader at 2s");
        assertThat(out.toString()).isEmpty();
        assertThat(sim("run", file.toString(), "--set", "until=5s", "--set", "workload.app=register"))
                .isZero();
        assertThat(out.toString()).contains("as expected: leader at 4s: 2");
    }

    @Test
    void faultWhoseConditionNeverHeldIsReported() throws IOException {
        Path file = Files.writeString(folder.resolve("waits.yaml"), """
            until: 2s
            cluster: { safety: classic, nodes: 3 }
            faults:
              - { when: elected(2), crash: 3 }
              - { when: elected(3), times: 2, crash: 2 }
              - { when: elected(3), after: 5s, crash: 1 }
              - { when: elected(3), after: 1ms, pause: 1, for: 1ms }
            """);
        Path json = folder.resolve("waits.json");
        assertThat(sim("run", file.toString())).isEqualTo(2);
        assertThat(out.toString().lines().filter(line -> line.startsWith("did not happen: ")))
                .containsExactly(
                        "did not happen: { when: elected(2), crash: 3 }; elected(2) never came true",
                        "did not happen: { when: elected(3), times: 2, crash: 2 }; elected(3) came true only 1 of the required 2 times",
                        "did not happen: { when: elected(3), after: 5s, crash: 1 }; the run ended at 2s (set by the"
                                + " key until),"
                                + " before the fault was due");
        assertThat(sim("run", file.toString(), "--json", json.toString())).isEqualTo(2);
        JsonNode missed = new ObjectMapper().readTree(json.toFile()).get("missedFaults");
        assertThat(missed).hasSize(3);
        assertThat(missed.at("/0/fault").asText()).isEqualTo("{ when: elected(2), crash: 3 }");
        assertThat(missed.at("/0/why").asText()).isEqualTo("elected(2) never came true");
        out.getBuffer().setLength(0);
        assertThat(sim("sweep", file.toString(), "--seeds", "0..2", "--quiet", "--out", folder.toString()))
                .isEqualTo(2);
        assertThat(out.toString())
                .contains("all: 3 runs, 0 failed, 3 in which a planned fault did not happen (missedFaults)");
        try (Stream<Path> files = Files.list(folder)) {
            Path rows = files.filter(each -> each.toString().endsWith(".jsonl"))
                    .findFirst()
                    .orElseThrow();
            assertThat(Files.readAllLines(rows)).hasSize(3).allMatch(row -> row.contains("\"missedFaults\":3,"));
        }
    }

    @Test
    void invalidInputGivesStatusTwoAndOneLine() throws IOException {
        assertRejected("neither a file nor a bundled scenario", "run", "nothing-like-it");
        Path bad = Files.writeString(folder.resolve("bad.yaml"), "name: x\nnodes: 5\n");
        assertRejected("line 2, column 1: unknown key \"nodes\"", "run", bad.toString());
        Path unknown = Files.writeString(folder.resolve("unknown.yaml"), "system: none-such\n");
        assertRejected("there is no system \"none-such\"; available systems", "run", unknown.toString());
        Path algorithm = Files.writeString(folder.resolve("algorithm.yaml"), "cluster: { algorithm: le-lan }\n");
        assertRejected("did you mean \"le-lann\"? (known: bully, ring,", "run", algorithm.toString());
        assertRejected("line 1, column 23: there is no algorithm", "run", algorithm.toString());
        assertThat(sim("run", algorithm.toString(), "--set", "algorithm=Ring", "--set", "until=1s"))
                .isZero();
        assertRejected("there is no file", "replay", folder.resolve("gone.run").toString());
        assertRejected("this is not a recorded run", "replay", bad.toString());
        Path binary = Files.write(folder.resolve("binary.run"), new byte[] {(byte) 0xC3, 0x28, 0, 1});
        assertRejected("", "replay", binary.toString());
        assertRejected("", "run", binary.toString());
    }

    private void assertRejected(String message, String... args) {
        err.getBuffer().setLength(0);
        assertThat(sim(args)).isEqualTo(2);
        assertThat(err.toString()).contains(message).doesNotContain("\tat ");
        assertThat(err.toString().lines()).hasSize(1);
    }

    /** Status 1 would mean a violation, and a batch system would count the shard as complete. */
    @Test
    void internalErrorGivesStatusSeventyAndOneLine() {
        assertInternalError("out of memory, so there is no result", () -> {
            throw new OutOfMemoryError("Java heap space");
        });
        assertInternalError("java.lang.IllegalStateException: two lines at dev.regente.sim.cli.SimCommandTest", () -> {
            throw new IllegalStateException("two\nlines");
        });
        assertInternalError("StackOverflowError", () -> {
            throw new StackOverflowError();
        });
    }

    @CommandLine.Command(name = "failing")
    private static final class Failing extends SimSubcommand {
        private final IntSupplier work;

        Failing(IntSupplier work) {
            this.work = work;
        }

        @Override
        int runCommand() {
            return work.getAsInt();
        }
    }

    private void assertInternalError(String message, IntSupplier work) {
        err.getBuffer().setLength(0);
        CommandLine command = new CommandLine(new Failing(work)).setErr(new PrintWriter(err));
        assertThat(command.execute()).isEqualTo(70);
        assertThat(err.toString()).contains(message).doesNotContain("\tat ");
        assertThat(err.toString().lines()).hasSize(1);
    }

    @Test
    void usageErrorGivesStatusTwoAndHelpGivesZero() {
        assertThat(sim()).isEqualTo(2);
        assertThat(sim("run", "heartbeats", "--sede", "1")).isEqualTo(2);
        assertThat(sim("run", "heartbeats", "--seed", "one")).isEqualTo(2);
        assertThat(sim("--help")).isZero();
        assertThat(sim("run", "--help")).isZero();
    }

    @Test
    void listNamesScenariosAndSystems() {
        assertThat(sim("list")).isZero();
        assertThat(out.toString())
                .contains("principal-returns")
                .contains("hasty")
                .contains("heartbeats");
    }

    @Test
    void sweepCountsTheRunsThatLeftAnExpectationUntested(@TempDir Path results) throws IOException {
        Path file = Files.writeString(
                results.resolve("calm.yaml"),
                "until: 1s\nexpect: { leads-to: [{ from: crashed, to: agreed-leader, within: 1s }] }");
        assertThat(sim("sweep", file.toString(), "--seeds", "0..1", "--quiet", "--out", results.toString()))
                .isEqualTo(2);
        assertThat(out.toString()).contains("2 runs, 0 failed, 2 with an expectation NOT CHECKED");
    }

    @Test
    void sweepListsOnlyTheLinesThatActedInNoRun() throws IOException {
        String file = Files.writeString(
                        folder.resolve("idle.yaml"), "until: 1s\nfaults: [{ match: VOTE, do: duplicate }]\n")
                .toString();

        assertThat(sim("sweep", file, "--seeds=1..2", "--out=" + folder, "--vary=safety=classic,leased"))
                .isZero();
        assertThat(out.toString()).doesNotContain("NOT CHECKED");
        assertThat(sim("sweep", file, "--seeds=1..2", "--out=" + folder, "--vary=faults.0.match=VOTE,VOTR"))
                .isEqualTo(2);
        assertThat(out.toString()).containsOnlyOnce("NOT CHECKED in any run: ").contains("no VOTR was sent");
    }

    /** Leads in the same term as every other node. */
    public static final class LeadsAtOnce extends AlgorithmKernel<LeadsAtOnce.Objection> {
        public record Objection() {}

        public LeadsAtOnce(Setting setting) {
            super(setting);
        }

        @Override
        protected void begin() {
            lead(1);
        }

        @Override
        public void received(NodeId from, Objection message, Host<Objection> current) {}
    }

    @Test
    void violationAtTheStartFailsASearchAndIsAFindingOfASweep() throws IOException {
        String file = Files.writeString(
                        folder.resolve("all.yaml"),
                        "expect: { always: [not sent(Objection)] }\ncluster: { algorithm: \"class:"
                                + LeadsAtOnce.class.getName() + "\" }")
                .toString();

        assertThat(sim("explore", file, "--memory=16", "--failures=" + folder, "--html=" + folder.resolve("all.html")))
                .isOne();
        assertThat(sim("explore", file, "--strategy=pct", "--failures=" + folder))
                .isOne();
        assertThat(sim("sweep", file, "--seeds=1..2", "--out=" + folder)).isZero();
        assertThat(out.toString()).contains("VIOLATED: one-leader", "2 passed with a finding");
    }
}
