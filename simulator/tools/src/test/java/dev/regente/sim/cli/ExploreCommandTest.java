package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.sim.explore.Bound;
import dev.regente.sim.explore.Bounds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ExploreCommandTest extends CommandTest {
    private static final String CLASSIC = """
        name: classic
        system: election
        until: 10s
        cluster: { algorithm: bully, safety: classic, nodes: 3 }
        """;

    @TempDir
    Path folder;

    @Test
    void reportOfTheGoldenModelHasKnownCounts() throws IOException {
        Path json = folder.resolve("explored.json");
        assertThat(sim("explore", "chang-roberts-tla", "--nodes", "5", "--json", json.toString()))
                .isZero();
        assertThat(out.toString()).contains("complete: all states");
        JsonNode report = new ObjectMapper().readTree(json.toFile());
        assertThat(report.get("generated").asLong()).isEqualTo(15_113);
        assertThat(report.get("distinct").asLong()).isEqualTo(5_455);
        assertThat(report.get("depth").asInt()).isEqualTo(21);
        assertThat(report.get("complete").asBoolean()).isTrue();
        assertThat(report.get("seconds").asDouble()).isPositive();
        assertThat(report.get("violations")).isEmpty();
    }

    @Test
    void counterexampleIsPrintedSavedAndReplayable() throws IOException {
        Path scenario = Files.writeString(folder.resolve("classic.yaml"), CLASSIC);
        Path json = folder.resolve("explored.json");
        int status = sim(
                "explore",
                scenario.toString(),
                "--failures",
                folder.resolve("failures").toString(),
                "--json",
                json.toString());
        assertThat(status).isEqualTo(1);
        assertThat(out.toString()).contains("VIOLATED: one-leader-at-a-time").contains("  1  n");
        JsonNode violations = new ObjectMapper().readTree(json.toFile()).get("violations");
        assertThat(violations).hasSize(1);
        assertThat(violations.get(0).get("steps").size()).isBetween(1, 4);
        try (var files = Files.list(folder.resolve("failures"))) {
            List<Path> kept = files.toList();
            assertThat(kept).hasSize(1);
            Files.delete(scenario); // the file needs nothing else
            assertThat(sim("replay", kept.get(0).toString())).isEqualTo(1);
        }
        assertThat(out.toString()).contains("the same as recorded");
    }

    @Test
    void scenarioCanBeExploredWithFewerNodesThanItsFaultsName() {
        int status = sim(
                "explore",
                "a-partition-makes-two-leaders",
                "--nodes",
                "3",
                "--failures",
                folder.resolve("failures").toString());
        assertThat(status).as(err.toString()).isEqualTo(1);
        assertThat(out.toString()).contains("VIOLATED: one-leader-at-a-time");
    }

    /** Each property has its own file, even if the path of the scenario is long. */
    @Test
    void counterexampleFileIsNamedAfterItsProperty() throws IOException {
        Path deep = Files.createDirectories(folder.resolve("a-course-on-distributed-systems".repeat(4)));
        Path scenario = Files.writeString(deep.resolve("classic.yaml"), CLASSIC);
        Path kept = folder.resolve("kept");
        assertThat(sim("explore", scenario.toString(), "--failures", kept.toString()))
                .isEqualTo(1);
        try (var files = Files.list(kept)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .singleElement()
                    .asString()
                    .endsWith("classic-yaml-one-leader-at-a-time.explore");
        }
    }

    @Test
    void unwritableReportIsRejectedBeforeTheSearch() {
        String nowhere = folder.resolve("none").resolve("report.json").toString();
        assertThat(sim("explore", "chang-roberts-tla", "--nodes", "3", "--json", nowhere))
                .isEqualTo(2);
        assertThat(err.toString()).contains("there is no directory");
        assertThat(out.toString()).isEmpty();
    }

    /** "any" is -1 internally, which would be a wrong bound for a number of nodes or terms, or for a time. */
    @ParameterizedTest
    @CsvSource({
        "--terms, any, terms must be 0 or more",
        "--terms, 0, terms must be at least 1",
        "--nodes, -1, nodes must be 0 or more",
        "--tick-millis, any, tick-millis must be 0 or more",
    })
    void invalidBoundIsRejected(String option, String value, String message) {
        assertThat(sim("explore", "principal-returns", option, value)).isEqualTo(2);
        assertThat(err.toString().lines()).hasSize(1);
        assertThat(err.toString()).contains(message);
    }

    @Test
    void restartBoundCoversAllCrashesAndWipes() {
        assertThat(Bounds.NONE.with(Bound.CRASHES, -1).with(Bound.WIPES, 1).get(Bound.RESTARTS))
                .isNegative();
        assertThat(Bounds.NONE.with(Bound.CRASHES, 2).with(Bound.WIPES, 1).get(Bound.RESTARTS))
                .isEqualTo(3);
    }

    @Test
    void explorationAndReplayWriteTheSameTrace() throws IOException {
        Path scenario = Files.writeString(folder.resolve("classic.yaml"), CLASSIC);
        Path failures = folder.resolve("failures");
        String[] shown = {"a.html", "a.jsonl", "b.html", "b.jsonl"};
        for (int i = 0; i < shown.length; i++) {
            shown[i] = folder.resolve(shown[i]).toString();
        }
        String kept = failures.toString();
        assertThat(sim("explore", scenario.toString(), "--failures", kept, "--html", shown[0], "--trace", shown[1]))
                .isEqualTo(1);
        assertThat(out.toString()).contains("look at it: " + shown[0]);
        assertThat(Files.readString(Path.of(shown[0]))).contains("<title>", "classic.yaml");
        List<String> lines = Files.readAllLines(Path.of(shown[1]));
        assertThat(lines.get(0)).contains("\"origin\":\"exploration\"", "\"nodes\":[1,2,3]");
        assertThat(lines.stream().filter(line -> line.contains("\"state\":{"))).hasSize(3);
        assertThat(lines.get(lines.size() - 2)).contains("\"violation\":\"one-leader-at-a-time\"");
        try (var files = Files.list(failures)) {
            String file = files.findFirst().orElseThrow().toString();
            assertThat(sim("replay", file, "--html", shown[2], "--trace", shown[3]))
                    .isEqualTo(1);
        }
        List<String> again = Files.readAllLines(Path.of(shown[3]));
        assertThat(again.subList(1, again.size())).isEqualTo(lines.subList(1, lines.size()));
        assertThat(Path.of(shown[2])).isNotEmptyFile();
    }

    @Test
    void htmlIsRejectedForDirectoriesAndModelsWithoutKernels() {
        assertThat(sim(
                        "explore",
                        "chang-roberts-tla",
                        "--html",
                        folder.resolve("a.html").toString()))
                .isEqualTo(2);
        assertThat(err.toString())
                .contains("chang-roberts-tla has no kernels; leave these options out to see its steps as text");
        assertThat(sim("explore", "heartbeats", "--html", folder.toString())).isEqualTo(2);
        assertThat(err.toString()).contains("is a directory; name a file");
        assertThat(out.toString()).doesNotContain("generated");
    }

    @Test
    void counterexampleOfRandomWalksIsShrunk() throws IOException {
        Path scenario = Files.writeString(folder.resolve("classic.yaml"), CLASSIC);
        int status = sim(
                "explore",
                scenario.toString(),
                "--strategy",
                "portfolio",
                "--failures",
                folder.resolve("failures").toString());
        assertThat(status).isEqualTo(1);
        assertThat(out.toString()).containsPattern("found with \\d+ steps, shrunk to [1-4]\\b");
    }

    @ParameterizedTest
    @CsvSource({
        "--depth, 3, the depth of 3 actions is reached",
        "--states, 2000, the budget of 2000 states is used up",
        "--memory, 2, the budget of 2 MiB is used up"
    })
    void exhaustedBudgetIsReportedAsIncomplete(String option, String value, String message) {
        assertThat(sim("explore", "chang-roberts-tla", "--nodes", "7", option, value))
                .isEqualTo(option.equals("--depth") ? 0 : 2);
        assertThat(out.toString()).contains("NOT COMPLETE: " + message);
    }

    @ParameterizedTest
    @CsvSource({
        "nothing-of-this-name, --nodes=3, neither a file nor a bundled scenario",
        "chang-roberts-tla, --nodes=9, 2 to 8 nodes",
        "chang-roberts-tla, --crashes=1, does not support the bound crashes",
        "chang-roberts-tla, --strategy=best, the strategy must be",
        "chang-roberts-tla, --threads=0, threads",
        "principal-returns, --ticks=any, ticks must be from 0 to 30",
        "principal-returns, --slow-disk=2, 'slow-disk must be 0 or 1, not 2'",
        "principal-returns, --network=odd, 'multiset, set or fifo'",
        "principal-returns, --without=odd, unknown rule"
    })
    void invalidInputGivesStatusTwoAndOneLine(String name, String option, String message) {
        assertThat(sim("explore", name, option)).isEqualTo(2);
        assertThat(err.toString()).contains(message).doesNotContain("\tat ");
        assertThat(err.toString().strip().lines()).hasSize(1);
    }

    private int exploreOwn(String kernel, String mistake) throws IOException {
        Path scenario = Files.writeString(
                folder.resolve("own.yaml"),
                "{ until: 1s, cluster: { algorithm: 'class:edu.example." + kernel + "', nodes: 2, settings: { mistake: "
                        + mistake + " } } }");
        return sim("explore", scenario.toString(), "--failures", folder.toString());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Forgets | 1 | heard is lost after Received",
                "Forgets | 2 | heard is lost after Received",
                "Forgets | 3 | cannot restore the state that it saved",
                "Remembers | 0 | is static and can change"
            })
    void kernelThatDoesNotSaveAllItsStateIsRefused(String kernel, String mistake, String message) throws IOException {
        assertThat(exploreOwn(kernel, mistake)).isEqualTo(2);
        assertThat(err.toString()).contains(kernel, message);
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void kernelThatSavesAllItsStateIsExplored() throws IOException {
        assertThat(exploreOwn("Forgets", "0")).as("%s", err).isZero();
        assertThat(out.toString()).contains("complete: all states");
    }

    @Test
    void momentOfARunWithUnsavedStateIsRefused() throws IOException {
        exploreOwn("Forgets", "1");
        Path run = folder.resolve("own.run");
        sim("run", folder.resolve("own.yaml").toString(), "--record", run.toString());
        assertThat(sim("explore", "--explore-from", run + "@900ms")).isEqualTo(2);
        assertThat(err.toString()).contains("heard is lost on n1 at this moment");
    }
}
