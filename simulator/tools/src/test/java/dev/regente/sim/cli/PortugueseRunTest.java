package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.files.BundledScenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With {@code --lang pt}, {@code sim run} prints no English. */
@Tag("slow")
class PortugueseRunTest extends CommandTest {
    /** Every English sentence of the command has one of these words, which do not exist in Portuguese. */
    private static final Pattern ENGLISH = Pattern.compile(
            "(?<![\\w.-])(the|an|is|are|was|and|not|of|at|to|by|it|its|or|must|never|always|sometimes|eventually|after|within|node"
                    + "|nodes|leader|leaders|sent|seed|held|found|elections|ids|phases|writes|voters|availability|rounds|laps)(?![\\w(-])",
            Pattern.UNICODE_CHARACTER_CLASS);

    @TempDir
    Path folder;

    static List<String> bundled() {
        return BundledScenarios.names();
    }

    private void assertPortuguese(String scenario, int highestStatus) {
        assertThat(sim("run", scenario, "--lang=pt", "--failures=" + folder)).isBetween(0, highestStatus);
        assertThat(out.toString()).as("%s", err).contains(": semente");
        // The scenario's name, its faults and the commands to copy stay as they are written.
        String output = (out.toString() + err).replaceFirst(".*: semente", "").replaceAll("\\{.*}|para re\\w+: .*", "");
        assertThat(output).doesNotContainPattern(ENGLISH);
    }

    @ParameterizedTest
    @MethodSource("bundled")
    void bundledScenario(String name) {
        assertPortuguese(name, 1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "expect: { always: [not elected] }",
                "expect: { sometimes: [not up(1)], leader-at: { 1s: 1, 2s: none }, leads-to: [{ from: elected, to: crashed, within: 1s }] }",
                "faults: [{ when: elected, after: 9s, crash: 1 }, { at: 1s, restart: 1 }, { when: crashed, pause: 1, for: 1s }, { match: VOTES, do: drop }]",
                "stop: { when: elected }, faults: [{ at: 2s, crash: 1 }], expect: { leader-at: { 2s: 1 } }",
                "stop: { when: crashed }",
                "cluster: { down: [2, 3] }, workload: { app: register }, expect: { always: [no-stale-writes] }",
                "cluster: { nodes: 5, safety: classic }, faults: [{ at: 1s, partition: [[1], [2], [3], [4, 5]] }]",
                "cluster: { algorithm: ring, heartbeat: off, timeout: 20ms, starters: [1] }, faults: [{ at: 1us, crash: 1 }]"
            })
    void runThatGoesWrong(String keys) throws IOException {
        assertPortuguese(
                Files.writeString(folder.resolve("a.yaml"), "{ until: 3s, " + keys + " }")
                        .toString(),
                2);
    }
}
