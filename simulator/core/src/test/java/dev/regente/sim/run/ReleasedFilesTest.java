package dev.regente.sim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioSetting;
import dev.regente.sim.yaml.ScenarioYaml;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads what each release wrote. These files never change: every later build must read them. */
class ReleasedFilesTest {

    private static String text(String name) throws IOException {
        try (InputStream in = ReleasedFilesTest.class.getResourceAsStream("/released/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** A scenario, choices with labels, a trail, and in {@code moves.run} manual steps. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "0.1/bully.run",
                "0.1/swarm.run",
                "0.1/moves.run",
                "0.2/raft.run",
                "0.3/format-2.run",
                "0.3/database.run",
                "0.3/members.run",
                "0.3/old-disk.run",
                "0.5/bully-5.run",
                "0.5/bully-9.run",
                "0.5/ring-5.run",
                "0.5/ring-9.run",
                "0.5/list-ring-101.run",
                "0.5/textbook-tie.run",
                "0.6/bully-5.run",
                "0.6/ring-5.run",
                "0.14/failover.run",
                "0.15/failover.run",
                "0.15/database.run"
            })
    void recordedRunIsReadCompletely(String name) throws IOException {
        RunFile read = RunFile.parse(text(name));
        // These files have no key for their bound on clock drift, and only the present default is written without one.
        Scenario scenario =
                read.scenario().with(read.scenario().cluster().withMaxDriftPpm(Scenario.Cluster.DEFAULT.maxDriftPpm()));

        String written = new RunFile(
                        scenario,
                        read.choices(),
                        read.fingerprint(),
                        read.violation(),
                        read.trail(),
                        read.program(),
                        read.jdk(),
                        read.moves())
                .toText();

        assertThat(withoutVersionAndChecksum(written)).isEqualTo(withoutVersionAndChecksum(text(name)));
    }

    private static String withoutVersionAndChecksum(String recording) {
        return recording.replaceAll("(?m)^(regente-run|regente|end) .*\\n", "");
    }

    /** Node 3 is near enough to lead only if it trusts 98 % of its lease. */
    @Test
    void recordingKeepsTheClockDriftOfItsReleaseAlsoWhenItIsSavedAgain() throws IOException {
        RunFile recorded = RunFile.parse(text("0.14/distant.run"));

        assertThat(recorded.scenario().cluster().maxDriftPpm()).isEqualTo(10_000);
        assertThat(RunFile.of(new ScenarioRun(recorded.scenario()).run()).violation())
                .isEqualTo(recorded.violation());
        assertThat(RunFile.parse(recorded.toText()).scenario()).isEqualTo(recorded.scenario());
    }

    /** One clock drifts by 5 %, which is within the present bound. */
    @Test
    void recordingWithoutLeasesIsJudgedByTheClockDriftOfItsRelease() throws IOException {
        RunFile recorded = RunFile.parse(text("0.14/drift-at-tokens.run"));

        assertThat(new ScenarioRun(recorded.scenario())
                        .run()
                        .unjudgedGuarantees()
                        .toString())
                .contains("clock-bound");
    }

    @Test
    void newRecordingHasThePresentDefaults() {
        Scenario scenario = ScenarioYaml.read("test", "until: 1ms");

        assertThat(RunFile.parse(RunFile.of(new ScenarioRun(scenario).run()).toText())
                        .scenario())
                .isEqualTo(scenario);
    }

    @Test
    void onlyARecordingMayHaveRemovedKeys() throws IOException {
        String recording = text("0.14/removed-keys.run");
        Scenario scenario = RunFile.parse(recording).scenario();

        assertThat(scenario.cluster().algorithm()).isEqualTo("ring");
        assertThat(scenario.cluster().settings()).isEmpty();
        assertThatThrownBy(() -> ScenarioYaml.read("test", "network: { close-overtakes: true }"))
                .hasMessageContaining("close-overtakes");
    }

    /** Every scenario of that release, and one with every key.  */
    @ParameterizedTest
    @CsvSource({"0.1/scenarios.txt, 62", "0.2/scenarios.txt, 65", "0.3/scenarios.txt, 65"})
    void scenariosKeepTheirDigests(String name, int count) throws IOException {
        List<String> others = new ArrayList<>();
        String[] scenarios = text(name).split("(?m)^--- ");
        assertThat(scenarios).hasSize(count + 1);
        for (int i = 1; i < scenarios.length; i++) {
            String[] digestAndYaml = scenarios[i].split("\n", 2);
            // Those releases had a default lease of 500 ms.
            List<ScenarioSetting> lease = digestAndYaml[1].matches("(?s).*[\\s{,]lease:.*")
                    ? List.of()
                    : List.of(ScenarioSetting.parse("cluster.lease=500ms"));
            if (!ScenarioYaml.read("scenario " + i, digestAndYaml[1], lease)
                    .digest()
                    .equals(digestAndYaml[0])) {
                others.add(digestAndYaml[1]);
            }
        }
        assertThat(others).as("scenarios with another digest").isEmpty();
    }
}
