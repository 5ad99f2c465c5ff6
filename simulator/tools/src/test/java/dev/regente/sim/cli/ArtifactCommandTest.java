package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ArtifactCommandTest extends CommandTest {
    private static final List<String> FILES =
            List.of("scenario.yaml", "runs.jsonl", "runs.csv", "summary.csv", "README.md");

    @TempDir
    private Path folder;

    private Path paper;

    /** Settings in every form in which a user may write them. */
    @BeforeEach
    void writeArtifact() throws IOException {
        Path scenario = Files.writeString(folder.resolve("my sweep é.yaml"), """
                name: "eleições: *all* <b>"
                until: 3s
                cluster: { algorithm: bully, nodes: 3 }
                """);
        paper = folder.resolve("my paper");
        sweep(
                scenario,
                "results",
                "--seeds",
                "4..6",
                "--set",
                "heartbeat=50ms",
                "--vary",
                "nodes=3,5",
                "--vary",
                "network.latency=1ms,{uniform: [1ms,5ms]}");
        succeed("artifact", folder.resolve("results").toString(), "--out", paper.toString());
    }

    private void sweep(Path scenario, String out, String... more) {
        List<String> words = new java.util.ArrayList<>(List.of(
                "sweep",
                scenario.toString(),
                "--quiet",
                "--out",
                folder.resolve(out).toString()));
        words.addAll(List.of(more));
        succeed(words.toArray(String[]::new));
    }

    private void succeed(String... words) {
        assertThat(sim(words)).as(err.toString()).isZero();
    }

    private int compare(String results) {
        out.getBuffer().setLength(0);
        return sim("artifact", folder.resolve(results).toString(), "--compare", paper.toString());
    }

    @Test
    void repeatedSweepHasTheSameBytes() throws IOException {
        sweep(paper.resolve("scenario.yaml"), "again");
        assertThat(compare("again")).isZero();
        assertThat(out.toString().strip())
                .isEqualTo("all 12 runs have the same results; their rows differ only in point");
        Path second = folder.resolve("second");
        succeed("artifact", folder.resolve("again").toString(), "--out", second.toString());
        sweep(second.resolve("scenario.yaml"), "once-more");
        Path third = folder.resolve("third");
        succeed("artifact", folder.resolve("once-more").toString(), "--out", third.toString());
        for (String file : FILES) {
            assertThat(third.resolve(file)).hasSameBinaryContentAs(second.resolve(file));
        }
        paper = second;
        assertThat(compare("once-more")).isZero();
        assertThat(out.toString().strip()).isEqualTo("all 12 runs have the same results, to the last byte");
        assertThat(Files.readString(second.resolve("README.md"))).startsWith("# eleições: \\*all\\* \\<b\\>\n");
        assertThat(Files.readAllLines(second.resolve("SHA256SUMS")))
                .hasSize(6)
                .allMatch(line -> line.matches("[0-9a-f]{64}  \\S+"));
    }

    /** The numbers are in the scenario, but nobody can read a table whose rows are named by all of them. */
    @Test
    void pointWithAFileKeepsItsName() throws IOException {
        Files.writeString(folder.resolve("rtt.txt"), "1.5 ms\n2.5 ms\n");
        Files.writeString(folder.resolve("net.txt"), "1 2\n2 3\n3 1\n");
        Path scenario = Files.writeString(folder.resolve("files.yaml"), """
                name: files
                until: 2s
                cluster: { algorithm: echo-extinction }
                sweep:
                  network.latency: [1ms, { measured: rtt.txt }]
                  network.topology: [{ links: net.txt }]
                  seeds: 0..1
                """);
        sweep(scenario, "measured");
        paper = folder.resolve("files");
        succeed("artifact", folder.resolve("measured").toString(), "--out", paper.toString());
        Files.delete(folder.resolve("rtt.txt"));
        Files.delete(folder.resolve("net.txt"));
        sweep(paper.resolve("scenario.yaml"), "measured-again");
        assertThat(compare("measured-again")).isZero();
        assertThat(out.toString().strip()).isEqualTo("all 4 runs have the same results, to the last byte");
        assertThat(paper.resolve("summary.csv"))
                .content()
                .contains("measured: rtt.txt")
                .doesNotContain("2500us");
    }

    @Test
    void otherResultsAreNamed() throws IOException {
        Path rows = paper.resolve("runs.jsonl");
        String text = Files.readString(rows);
        Files.writeString(rows, text.replaceFirst("(\"i\":7,.*\"events\":)", "$19"));
        assertThat(compare("results")).isEqualTo(1);
        assertThat(out.toString())
                .containsPattern(
                        "1 of 12 runs have different results; the first: run 7, seed 5: events was 9(\\d+) and is \\1");
        Files.writeString(rows, text.substring(0, text.indexOf("{\"i\":10")));
        assertThat(compare("results")).isEqualTo(1);
        assertThat(out.toString())
                .contains("2 of 12 runs have different results; the first: the run is missing from one of the files");
        Files.writeString(rows, text.replaceAll("}\n", ",\"regente\":\"0.9\"}\n"));
        assertThat(compare("results")).isZero();
        assertThat(out.toString()).contains("all 12 runs have the same results; their rows differ only in regente");
        sweep(paper.resolve("scenario.yaml"), "longer", "--set", "until=4s");
        assertThat(compare("longer")).isEqualTo(1);
        assertThat(out.toString()).contains("another experiment");
    }

    @Test
    void nothingIsOverwritten() throws IOException {
        String results = folder.resolve("results").toString();
        Files.writeString(paper.resolve("README.md"), "my own words");
        assertThat(sim("artifact", results, "--out", paper.toString())).isEqualTo(2);
        assertThat(err.toString()).contains("my paper exists; name a new folder");
        assertThat(paper.resolve("README.md")).hasContent("my own words");
        Files.createDirectories(folder.resolve(".new.part")); // as a killed command leaves it
        Files.writeString(folder.resolve(".new.part/runs.csv"), "half");
        succeed("artifact", results, "--out", folder.resolve("new").toString());
        assertThat(folder.resolve(".new.part")).doesNotExist();
        assertThat(sim("artifact", results)).isEqualTo(2);
        assertThat(sim("artifact", results, "--compare", folder.toString())).isEqualTo(2);
        assertThat(err.toString())
                .contains("use --out DIR to write an artifact")
                .contains("is not an artifact: there is no");
    }
}
