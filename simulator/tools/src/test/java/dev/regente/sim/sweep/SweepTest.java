package dev.regente.sim.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.Kernel;
import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.scenario.Sweep;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SweepTest {
    private static final String YAML = """
            name: sweep of heartbeats
            system: heartbeats
            until: 300ms
            """;
    private static final Sweep GRID = new Sweep(
            List.of(
                    new Sweep.Axis("cluster.nodes", List.of("3", "5")),
                    new Sweep.Axis("network.loss", List.of("0%", "5%", "20%"))),
            10,
            29);

    @TempDir
    private Path directory;

    private SweepPlan plan;

    @BeforeEach
    void plan() {
        plan = new SweepPlan(new ScenarioSource("heartbeats", YAML), List.of(), GRID);
    }

    private Path file(Shard shard) {
        return directory.resolve("s." + shard.number() + "-of-" + shard.of() + ".shard");
    }

    private SweepRunner.Progress run(Shard shard) throws Exception {
        return new SweepRunner(plan, shard, file(shard), directory.resolve("failures"), 1, 2)
                .executeMissingRuns(state -> {});
    }

    private byte[] merged(int shards) throws Exception {
        List<Path> files = new ArrayList<>();
        for (int k = 0; k < shards; k++) {
            Shard shard = new Shard(k, shards);
            run(shard);
            files.add(file(shard));
        }
        return merged(files);
    }

    private byte[] merged(List<Path> files) throws IOException {
        MergedSweep merge = MergedSweep.of(files);
        Path rows = directory.resolve("merged.jsonl");
        Path table = directory.resolve("merged.csv");
        merge.writeJsonLines(rows);
        merge.writeCsv(table);
        return (Files.readString(rows) + Files.readString(table)).getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void seedVariesFastestAndThenTheLastAxis() {
        assertThat(plan.runCount()).isEqualTo(2 * 3 * 20);
        assertThat(plan.seedOfRun(0)).isEqualTo(10);
        assertThat(plan.seedOfRun(19)).isEqualTo(29);
        assertThat(plan.pointOfRun(19)).isZero();
        assertThat(plan.pointOfRun(20)).isEqualTo(1);
        assertThat(plan.labelsAt(1)).isEqualTo(Map.of("cluster.nodes", "3", "network.loss", "5%"));
        assertThat(plan.labelsAt(3)).isEqualTo(Map.of("cluster.nodes", "5", "network.loss", "0%"));
        assertThat(plan.createScenario(3).cluster().ids()).hasSize(5);
    }

    @Test
    void everyRunBelongsToOneShard() {
        int all = 0;
        for (int k = 0; k < 7; k++) {
            Shard shard = new Shard(k, 7);
            all += shard.countRuns(plan.runCount());
            for (int place = 0; place < shard.countRuns(plan.runCount()); place++) {
                assertThat(shard.indexOf(shard.toSweepRunNumber(place))).isEqualTo(place);
            }
        }
        assertThat(all).isEqualTo(plan.runCount());
        assertThat(new Shard(6, 7).countRuns(3)).isZero();
        assertThatThrownBy(() -> Shard.parse("7/7")).hasMessageContaining("0/7 to 6/7");
        assertThatThrownBy(() -> Shard.parse("1 of 7")).hasMessageContaining("like 0/100 to 99/100");
    }

    @Test
    void mergedBytesDoNotDependOnTheNumberOfShards() throws Exception {
        byte[] one = merged(1);
        assertThat(merged(7)).isEqualTo(one);
        assertThat(merged(100)).isEqualTo(one);
        List<String> lines = Files.readAllLines(directory.resolve("merged.jsonl"));
        assertThat(lines).hasSize(plan.runCount());
        assertThat(lines.get(25))
                .startsWith(
                        "{\"i\":25,\"point\":{\"cluster.nodes\":\"3\",\"network.loss\":\"5%\"},\"seed\":15,\"held\":true,");
    }

    /** A statistics program reads numbers as numbers, and every run is there: also without a leader. */
    @Test
    void tableHasNumbersInUnitsAndNeighbouringColumns() throws IOException {
        SweepCsvTable table = new SweepCsvTable();
        List<String> rows = List.of(
                "{\"i\":0,\"point\":{\"until\":\"500us\",\"a\":\"\\\"class:X\\\"\"},\"held\":true,"
                        + "\"messages\":{\"OK\":{\"sent\":2}},\"electedAtMillis\":1.5,\"regente\":\"0.3\"}",
                "{\"i\":1,\"point\":{\"until\":\"2s\",\"a\":\"x,y\"},\"held\":false,"
                        + "\"messages\":{\"VOTE\":{\"sent\":3}},\"electedAtMillis\":null,\"regente\":\"0.3\"}");
        for (String row : rows) {
            table.registerColumns(row);
        }
        assertThat(table.formatHeader())
                .isEqualTo("i,point.until,point.untilMillis,point.a,held,messages.OK.sent,messages.VOTE.sent,"
                        + "electedAtMillis,regente\n");
        assertThat(table.formatLine(rows.get(0))).isEqualTo("0,500us,0.5,class:X,true,2,0,1.5,0.3\n");
        assertThat(table.formatLine(rows.get(1))).isEqualTo("1,2s,2000,\"x,y\",false,0,3,,0.3\n");
    }

    @Test
    void shardFileCutAtAnyByteContinuesToIdenticalBytes() throws Exception {
        byte[] whole = merged(1);
        Path file = file(Shard.WHOLE);
        byte[] bytes = Files.readAllBytes(file);
        for (int cut = 0; cut < bytes.length; cut += 1 + bytes.length / 6) {
            Files.write(file, java.util.Arrays.copyOf(bytes, cut));
            SweepRunner.Progress end = run(Shard.WHOLE);
            assertThat(end.done()).isEqualTo(plan.runCount());
            assertThat(end.before()).isLessThan(plan.runCount());
            assertThat(merged(List.of(file))).as("cut at %d", cut).isEqualTo(whole);
        }
    }

    @Test
    void finishedShardRunsNothingAgain() throws Exception {
        run(Shard.WHOLE);
        byte[] bytes = Files.readAllBytes(file(Shard.WHOLE));
        assertThat(run(Shard.WHOLE).before()).isEqualTo(plan.runCount());
        assertThat(Files.readAllBytes(file(Shard.WHOLE))).isEqualTo(bytes);
    }

    @Test
    void damagedForeignAndLockedShardFilesAreRejected() throws Exception {
        run(Shard.WHOLE);
        Path file = file(Shard.WHOLE);
        byte[] bytes = Files.readAllBytes(file);
        byte[] damaged = bytes.clone();
        damaged[bytes.length / 2] ^= 1;
        Files.write(file, damaged);
        assertThatThrownBy(() -> run(Shard.WHOLE)).hasMessageContaining("is damaged");
        Files.write(file, bytes);
        SweepPlan before = plan;
        plan = new SweepPlan(new ScenarioSource("heartbeats", YAML), List.of(), new Sweep(List.of(), 0, 9));
        assertThatThrownBy(() -> run(Shard.WHOLE)).hasMessageContaining("belongs to another sweep");
        plan = before;
        try (ShardFile open = ShardFile.open(file, plan, Shard.WHOLE, true)) {
            assertThat(open.completedRuns().cardinality()).isEqualTo(plan.runCount());
            assertThatThrownBy(() -> run(Shard.WHOLE)).hasMessageContaining("by another process");
        }
        run(Shard.WHOLE); // it is free again
        Files.writeString(file, "something else\n");
        assertThatThrownBy(() -> merged(List.of(file))).hasMessageContaining("is empty; run this shard again");
    }

    @Test
    void mergeRejectsMissingDuplicateAndForeignRuns() throws Exception {
        run(new Shard(0, 3));
        run(new Shard(2, 3));
        run(new Shard(0, 2));
        assertThatThrownBy(() -> merged(List.of(file(new Shard(0, 3)), file(new Shard(2, 3)))))
                .hasMessageContaining("40 of 120 runs are missing: 1, 4, 7")
                .hasMessageContaining("more ranges");
        assertThatThrownBy(() -> merged(List.of(file(new Shard(0, 3)), file(new Shard(0, 2)))))
                .hasMessageContaining("run 0 is in")
                .hasMessageContaining("and so are 19 more");
        plan = new SweepPlan(new ScenarioSource("heartbeats", YAML), List.of(), new Sweep(List.of(), 0, 119));
        run(new Shard(1, 3));
        assertThatThrownBy(() -> merged(List.of(file(new Shard(0, 3)), file(new Shard(1, 3)))))
                .hasMessageContaining("belong to different sweeps");
    }

    @Test
    void incompleteLastRowCountsAsMissing() throws Exception {
        run(Shard.WHOLE);
        Path file = file(Shard.WHOLE);
        Files.writeString(file, "{\"i\":3,", StandardOpenOption.APPEND);
        assertThat(MergedSweep.of(List.of(file)).runCount()).isEqualTo(120);
        Files.write(file, java.util.Arrays.copyOf(Files.readAllBytes(file), (int) Files.size(file) - 20));
        assertThatThrownBy(() -> MergedSweep.of(List.of(file))).hasMessageContaining("1 of 120 runs are missing");
    }

    @Test
    void runsOfDifferentProgramsAreNotMixedSilently() throws Exception {
        Shard first = new Shard(0, 2);
        Shard second = new Shard(1, 2);
        run(first);
        run(second);
        assertThat(MergedSweep.of(List.of(file(first), file(second))).hasShardsFromDifferentBuilds())
                .isFalse();
        String[] lines = Files.readString(file(first)).split("(?<=\n)", 2);
        String released = lines[0].replaceAll(",\"program\":.*", "}"); // as release 0.2.0 wrote it
        assertThat(released).isNotEqualTo(lines[0]);
        for (String head : List.of(released.strip(), released.replaceAll("}\\s*$", ",\"program\":\"0\"}"))) {
            Files.writeString(file(first), head + '\t' + ShardFile.computeChecksum(head) + '\n' + lines[1]);
            assertThatThrownBy(() -> run(first)).hasMessageContaining("has runs of another build of the program");
            assertThat(MergedSweep.of(List.of(file(first), file(second))).hasShardsFromDifferentBuilds())
                    .isTrue();
        }
    }

    /** A user may recompile a kernel between two starts of the same command: earlier rows are then no longer valid. */
    @Test
    void changedKernelChangesTheDigestOfTheSweep() throws Exception {
        assertThat(digestWith("one", 1)).isEqualTo(digestWith("again", 1)).isNotEqualTo(digestWith("two", 2));
    }

    private String digestWith(String folder, int times) throws Exception {
        Path classes = Files.createDirectories(directory.resolve(folder));
        Path source = Files.writeString(classes.resolve("Mine.java"), """
                import dev.regente.election.kernel.*;
                import dev.regente.sim.algorithm.paper.*;

                public final class Mine implements Kernel<String> {
                    public Mine(Setting setting) {}
                    public void on(Event<String> event, Host<String> host) { new Helper().help(host); }
                    public Value save() { return Value.rec("mine"); }
                    public void restore(Value state) {}
                }

                final class Helper {
                    void help(Host<String> host) { host.startTimer("AGAIN", %d, 5_000_000_000L); }
                }
                """.formatted(times));
        String path = Path.of(Kernel.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI())
                + File.pathSeparator
                + Path.of(dev.regente.sim.algorithm.paper.Setting.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI());
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-cp", path, "-d", classes.toString(), source.toString()))
                .isZero();
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader own = new URLClassLoader(new URL[] {classes.toUri().toURL()}, before)) {
            thread.setContextClassLoader(own);
            String yaml = "name: mine\ncluster: { algorithm: 'class:Mine', safety: classic, heartbeat: off }\n";
            return new SweepPlan(new ScenarioSource("mine", yaml), List.of(), null).digest();
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
