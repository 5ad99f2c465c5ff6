package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.sweep.SweepRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class SweepCommandTest extends CommandTest {
    @TempDir
    private Path directory;

    @Test
    void sweepWritesRowsAndASummary() throws IOException {
        int status = sim(
                "sweep",
                "heartbeats",
                "--vary",
                "cluster.nodes=5,7",
                "--seeds",
                "1..5",
                "--set",
                "until=4s",
                "--out",
                directory.toString());
        assertThat(err.toString()).isEmpty();
        assertThat(status).isZero();
        assertThat(out.toString()).contains("10 runs, 0 failed").contains("cluster.nodes=5: 5 runs, 0 failed");
        try (var files = Files.list(directory)) {
            Path rows = files.filter(file -> file.toString().endsWith(".jsonl"))
                    .findFirst()
                    .orElseThrow();
            assertThat(Files.readAllLines(rows)).hasSize(10);
        }
    }

    @Test
    void runsWithoutALeaderAreCounted() throws IOException {
        Path file = Files.writeString(directory.resolve("x.yaml"), """
                name: too short
                cluster: { algorithm: raft-like, safety: classic, nodes: 3 }
                sweep: { until: [1ms, 10s], seeds: 0..4 }
                """);
        assertThat(sim("sweep", file.toString(), "--out", directory.toString())).isZero();
        assertThat(out.toString().lines())
                .anyMatch(line -> line.endsWith(
                        "until=1ms: 5 runs, 0 failed, 5 with no election won and no agreed leader at the end"))
                .anyMatch(line -> line.endsWith("until=10s: 5 runs, 0 failed"));
    }

    @Test
    void decimalCommaIsNamedAndResultsAreNoShards() throws IOException {
        String[] words = {
            "sweep", "heartbeats", "--vary=network.loss=0,5%", "--seeds=1..1", "--set=until=4s", "--out=" + directory
        };
        assertThat(sim(words)).isZero();
        assertThat(err.toString()).contains("network.loss takes the values 0 and 5%; if you mean 0.5%, write it");
        words[2] = "--vary=network.loss=0%,5%";
        Path others = directory.resolve("others");
        words[5] = "--out=" + others;
        assertThat(sim(words)).isZero();
        assertThat(err.toString().lines()).as("no second warning").hasSize(1);
        try (var files = Files.list(others)) {
            String rows = files.map(Path::toString)
                    .filter(name -> name.endsWith(".jsonl"))
                    .findFirst()
                    .orElseThrow();
            assertThat(sim("merge", rows)).isEqualTo(2);
            assertThat(err.toString()).contains("give the folder of the sweep");
        }
    }

    /** Such axes would repeat runs, or label rows with values that the runs did not have. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cluster.nodes=3,3 | cluster.drift=0 | cluster.nodes has the value 3 twice",
                "seed=1,2 | network.loss=0% | cannot be swept like other keys",
                "nodes=3,5 | cluster.nodes=4 | cluster.nodes is given twice",
            })
    void invalidAxisIsRejected(String one, String other, String message) {
        assertThat(sim("sweep", "heartbeats", "--vary", one, "--vary", other, "--out", directory.toString()))
                .isEqualTo(2);
        assertThat(err.toString().lines()).hasSize(1);
        assertThat(err.toString()).contains(message);
    }

    @Test
    void pointWithInvalidFaultsIsRejectedBeforeTheFirstRun() throws IOException {
        Path file = Files.writeString(directory.resolve("small.yaml"), """
            name: too small
            cluster: { nodes: 5 }
            faults: [{ at: 1s, crash: 4 }]
            sweep: { network.loss: [0%, 1%], cluster.nodes: [5, 3], seeds: 0..9 }
            """);
        assertThat(sim(
                        "sweep",
                        file.toString(),
                        "--out",
                        directory.resolve("out").toString()))
                .isEqualTo(2);
        assertThat(err.toString().lines()).hasSize(1);
        assertThat(err.toString())
                .contains("the sweep's point {network.loss=0%, cluster.nodes=3}: ")
                .contains("line 3, column 10: a fault names node 4, which does not exist");
        assertThat(directory.resolve("out")).doesNotExist();
    }

    @Test
    void invalidInputGivesStatusTwoAndOneLine() {
        assertThat(sim("sweep", "heartbeats", "--shard", "3/3")).isEqualTo(2);
        assertThat(sim("sweep", "heartbeats", "--seeds", "9..1")).isEqualTo(2);
        assertThat(sim("sweep", "heartbeats", "--vary", "cluster.nodes=0", "--out", directory.toString()))
                .isEqualTo(2);
        assertThat(sim("sweep", "no-such-scenario")).isEqualTo(2);
        assertThat(sim("merge", directory.toString())).isEqualTo(2);
        assertThat(err.toString().lines()).hasSize(5).noneMatch(line -> line.contains("Exception"));
    }

    @Test
    void commasInBracesAndQuotesDoNotSplitValues() {
        assertThat(SweepCommand.splitValues("1ms, {uniform: [1ms, 5ms]},\"a,b\""))
                .isEqualTo(List.of("1ms", "{uniform: [1ms, 5ms]}", "\"a,b\""));
    }

    @Test
    void progressLineShowsTheRemainingTime() {
        assertThat(ProgressBar.format(new SweepRunner.Progress(1_000, 4_000, 10_000, 2), 10))
                .isEqualTo(
                        "[############..................]  40%  4000 of 10000 runs, 300/s, about 20 s left, 2 failed");
        assertThat(ProgressBar.format(new SweepRunner.Progress(0, 0, 10, 0), 1)).contains("time left unknown");
        assertThat(ProgressBar.format(new SweepRunner.Progress(0, 10, 100_000, 0), 10))
                .contains("about 27 h 47 min left");
    }

    /** A sweep killed at any moment continues where it was, and its result is the same to the last byte. */
    @Test
    void killedSweepContinuesToIdenticalRows() throws Exception {
        Path whole = directory.resolve("whole");
        Path killed = directory.resolve("killed");
        assertThat(sim(arguments(whole))).isZero();
        Process process = start(killed);
        while (process.isAlive() && bytesWritten(killed) < bytesWritten(whole) / 5) {
            process.waitFor(1, TimeUnit.MILLISECONDS);
        }
        process.destroyForcibly().waitFor();
        assertThat(sim(arguments(killed))).isZero();
        assertThat(readRows(killed)).isEqualTo(readRows(whole));
    }

    private static String[] arguments(Path directory) {
        return new String[] {
            "sweep", "heartbeats", "--seeds", "0..299", "--set", "until=5s", "--quiet", "--out", directory.toString()
        };
    }

    private static Process start(Path directory) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                SimCommand.class.getName());
        builder.command().addAll(List.of(arguments(directory)));
        return builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /** Returns the number of bytes of rows written so far. */
    private static long bytesWritten(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return 0;
        }
        try (var files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".jsonl"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    private static String readRows(Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            Path rows = files.filter(file -> file.toString().endsWith(".jsonl"))
                    .findFirst()
                    .orElseThrow();
            return Files.readString(rows);
        }
    }

    private List<String> rowsOf(Path folder, int runs) throws IOException {
        try (var files = Files.list(folder)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".jsonl")).toList()) {
                if (Files.readAllLines(file).size() == runs) {
                    return Files.readAllLines(file);
                }
            }
        }
        throw new AssertionError("no sweep of " + runs + " runs in " + folder);
    }

    private String sweep(Path folder, String seeds, String... more) throws IOException {
        Path file = Files.writeString(
                directory.resolve("grid.yaml"),
                "{ system: heartbeats, until: 300ms, sweep: { nodes: [2, 3], seeds: " + seeds + " } }");
        List<String> words = new ArrayList<>(List.of("sweep", file.toString(), "--quiet", "--out=" + folder));
        words.addAll(List.of(more));
        out.getBuffer().setLength(0);
        assertThat(sim(words.toArray(String[]::new))).as("%s", err).isZero();
        return out.toString();
    }

    @Test
    void moreSeedsRunOnlyTheNewOnesAndGiveTheSameRows() throws IOException {
        Path grown = directory.resolve("grown");
        Path exclusivity = directory.resolve("at-once");
        assertThat(sweep(grown, "2..4")).startsWith("6 runs in");
        assertThat(sweep(grown, "2..4", "--seeds=1..5")).startsWith("4 runs in").contains("6 were in");
        assertThat(sweep(grown, "0..6")).startsWith("4 runs in");
        assertThat(sweep(exclusivity, "0..6")).startsWith("14 runs in");
        assertThat(rowsOf(grown, 14)).isEqualTo(rowsOf(exclusivity, 14));
        assertThat(sweep(grown, "0..7", "--shard=1/2")).startsWith("2 runs in");
        assertThat(sweep(grown, "0..6", "--set=network.loss=1%"))
                .as("another scenario")
                .startsWith("14 runs in");
        assertThat(sweep(grown, "0..6", "--vary=nodes=3,2")).as("another grid").startsWith("14 runs in");
    }

    @Test
    void folderWithAddedSeedsStandsForItsLargestSweep() throws IOException {
        Path folder = directory.resolve("added");
        Path fresh = directory.resolve("fresh");
        sweep(folder, "1..2");
        sweep(folder, "0..3");
        sweep(fresh, "0..3");
        List<String> summaries = new ArrayList<>();
        for (Path each : List.of(folder, fresh)) {
            assertThat(sim("merge", each.toString(), "--out=" + each)).isZero();
            out.getBuffer().setLength(0);
            assertThat(sim("summary", each.toString())).isZero();
            summaries.add(out.toString());
        }
        assertThat(summaries.get(0)).isEqualTo(summaries.get(1));
        assertThat(directory.resolve("added.csv")).hasSameBinaryContentAs(directory.resolve("fresh.csv"));
        Path artifact = directory.resolve("artifact");
        assertThat(sim("artifact", folder.toString(), "--out=" + artifact)).isZero();
        assertThat(sim("artifact", fresh.toString(), "--compare=" + artifact)).isZero();
    }

    @Test
    void summaryNamesTheSweepsOfAFolderIfThereAreSeveral() throws IOException {
        Path folder = directory.resolve("results");
        sweep(folder, "0..1");
        assertThat(sim("summary", folder.toString())).isZero();
        sweep(folder, "1..3");
        try (var files = Files.list(folder)) {
            List<String> both = files.map(Path::toString)
                    .filter(name -> name.endsWith(".jsonl"))
                    .toList();
            assertThat(sim("summary", both.get(0), both.get(1))).isEqualTo(2);
            assertThat(sim("summary", folder.toString())).isEqualTo(2);
            assertThat(err.toString().lines())
                    .hasSize(2)
                    .allSatisfy(line -> assertThat(line).contains("there are 2 sweeps", both.get(0), both.get(1)));
        }
    }

    @Test
    void gridThatVaryReplacesNeedNotBeValid() throws IOException {
        Path file = Files.writeString(directory.resolve("torus.yaml"), """
                until: 1s
                cluster: { algorithm: echo-extinction, safety: classic, nodes: 9, heartbeat: off }
                network: { topology: torus }
                sweep: { cluster.nodes: [4, 9], seeds: 0..1 }
                """);
        String to = "--out=" + directory;
        assertThat(sim("sweep", file.toString(), "--vary=cluster.nodes=9,16", to))
                .as("%s", err)
                .isZero();
        assertThat(out.toString()).contains("4 runs, 0 failed");
        assertThat(sim("sweep", file.toString(), "--vary=cluster.nodes=4,9", to))
                .isEqualTo(2);
        assertThat(sim("sweep", file.toString(), "--seeds=0..2", to)).isEqualTo(2);
    }
}
