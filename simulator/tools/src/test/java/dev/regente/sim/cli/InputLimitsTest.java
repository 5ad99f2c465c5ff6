package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.yaml.ScenarioYaml;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Input within a stated limit works, and input past it is refused before the work. */
@Tag("slow")
class InputLimitsTest extends CommandTest {
    @TempDir
    Path folder;

    private int run(String scenario) throws IOException {
        return sim("run", Files.writeString(folder.resolve("s.yaml"), scenario).toString());
    }

    @Test
    void aliasStandsForItsValue() {
        assertThat(ScenarioYaml.read(
                        "x", "faults: [{ at: &t 1s, pause: &leader [2], for: *t }, { at: 3s, crash: *leader }]"))
                .isEqualTo(ScenarioYaml.read("x", "faults: [{ at: 1s, pause: [2], for: 1s }, { at: 3s, crash: [2] }]"));
    }

    @Test
    void aliasMayBeAKey() {
        assertThat(ScenarioYaml.read("x", "{ until: &end 5s, expect: { leader-at: { *end : 3 } } }"))
                .isEqualTo(ScenarioYaml.read("x", "{ until: 5s, expect: { leader-at: { 5s: 3 } } }"));
    }

    @Test
    void aliasesOfAliasesAreLimited() throws IOException {
        StringBuilder text = new StringBuilder("a0: &a0 [x]\n");
        for (int i = 1; i < 40; i++) {
            text.append("a" + i + ": &a" + i + " [*a" + (i - 1) + ", *a" + (i - 1) + "]\n");
        }
        assertThat(run(text.toString())).isEqualTo(2);
        assertThat(err.toString()).contains("the aliases repeat more than 1000000 characters");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            faults: [{ at: 1s, crash: *leader }]                           | line 1, column 27: *leader needs
            faults: &all [*all]                                            | *all needs a complete value
            cluster: { heartbeat: 1ns }                                    | cluster.heartbeat: 1ns repeats too often
            { cluster: { heartbeat: 1ns }, stop: { when: elected } }       | cluster.heartbeat: 1ns repeats too often
            cluster: { algorithm: raft-like, timeout: 1ns }                | cluster.timeout: 1ns repeats too often
            faults: [{ at: 1s, flap: 1->2, up: 1ns, down: 1ns, for: 10s }] | repeats too often
            workload: { app: register, rate: 999999/s }                    | workload.rate: 999999/s repeats too often
            """)
    void isRefused(String scenario, String message) throws IOException {
        assertThat(run(scenario)).isEqualTo(2);
        assertThat(err.toString()).contains(message);
    }

    @Test
    void shortHeartbeatFitsAShortRun() throws IOException {
        assertThat(run("{ until: 1ms, cluster: { heartbeat: 10us, safety: classic } }"))
                .as("%s", err)
                .isZero();
    }

    @Test
    void latencyFileWorksUpToItsLimit() throws IOException {
        String scenario = "{ until: 10ms, network: { reorder: true, latency: { measured: times.txt } } }";
        String times = "latency_ms\n" + "1234.567891\n".repeat(249_999);
        Files.writeString(folder.resolve("times.txt"), times);
        assertThat(run(scenario)).as("%s", err).isZero();
        Files.writeString(folder.resolve("times.txt"), times + "1\n");
        assertThat(run(scenario)).isEqualTo(2);
        assertThat(err.toString()).contains("times.txt has more than 250000 lines");
    }

    @ParameterizedTest
    @CsvSource({
        "0, 1000001, more than 1000000 events",
        "5000000, 1, line 2 is too long",
        "2000000001, 0, more than 2 GB"
    })
    void traceIsMeasuredBeforeItIsParsed(long bytes, int events, String message) throws IOException {
        Path trace = Files.writeString(folder.resolve("t.jsonl"), "{\"kind\":\"x\"}\n".repeat(events));
        try (RandomAccessFile file = new RandomAccessFile(trace.toFile(), "rw")) {
            file.setLength(Math.max(bytes, file.length()));
        }
        assertThat(sim("view", trace.toString(), "--html=" + folder.resolve("t.html")))
                .isEqualTo(2);
        assertThat(err.toString()).contains(message);
    }
}
