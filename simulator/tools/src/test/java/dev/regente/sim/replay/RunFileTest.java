package dev.regente.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.argThat;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;

import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Conditions;
import dev.regente.sim.core.Fingerprint;
import dev.regente.sim.core.Latency;
import dev.regente.sim.files.BundledScenarios;
import dev.regente.sim.files.RunFiles;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.run.ToySystems;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.scenario.Target;
import dev.regente.sim.yaml.ScenarioYaml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class RunFileTest {
    /** Two nodes that time out within one latency of each other both lead: this happens for some seeds. */
    static Scenario hasty(long seed) {
        return Scenario.of("hasty leaders", "hasty")
                .with(Scenario.Cluster.DEFAULT.withNodes(5))
                .with(Conditions.Network.CALM, new Conditions.Clocks(200_000, 50_000_000), Conditions.Storage.NORMAL)
                .withFaults(List.of(new Fault.Crash(1_000_000_000L, Target.Then.LEADER, false, 500_000_000)))
                .withSeed(seed);
    }

    static ScenarioRun.Outcome failing() {
        for (long seed = 0; seed < 500; seed++) {
            ScenarioRun.Outcome outcome = new ScenarioRun(hasty(seed)).run();
            if (!outcome.held() && outcome.virtualNanos() > 1_000_000_000) {
                return outcome;
            }
        }
        throw new AssertionError("no seed breaks the hasty leaders: the engine is too kind");
    }

    @Test
    void failingRunReplaysFromItsFileWithTheSameFingerprintAndViolation(@TempDir Path folder) throws IOException {
        ScenarioRun.Outcome outcome = failing();
        assertThat(outcome.violations().get(0).property()).isEqualTo("one-leader-per-round");
        Path path = folder.resolve("deep").resolve(GeneratedRun.fileName(outcome));
        RunFiles.save(RunFile.of(outcome), path);
        RunFile loaded = RunFiles.load(path);
        assertThat(loaded.toText()).isEqualTo(RunFile.of(outcome).toText());
        assertThat(loaded.choices().size())
                .isEqualTo(outcome.choices().recording().size());
        Replay.Result again = Replay.replayAndCompare(loaded, line -> {});
        assertThat(again.differences()).isEmpty();
        assertThat(again.outcome().fingerprint()).isEqualTo(outcome.fingerprint());
        assertThat(again.outcome().violations()).isEqualTo(outcome.violations());
    }

    @Test
    void replayWithAnotherNetworkReportsDifferences() {
        ScenarioRun.Outcome outcome = failing();
        RunFile file = RunFile.of(outcome);
        Scenario other = outcome.scenario()
                .with(
                        new Conditions.Network(new Latency.Uniform(1, 9_000_000), 0, 0, 0, 1, true),
                        outcome.scenario().clocks(),
                        outcome.scenario().storage());
        RunFile changed = new RunFile(other, file.choices(), file.fingerprint(), file.violation());
        assertThat(Replay.replayAndCompare(changed, line -> {}).differences())
                .anyMatch(text -> text.startsWith("the replay diverged from the recording at choice"))
                .anyMatch(text -> text.startsWith("recorded fingerprint"));
    }

    @Test
    void fingerprintOfABundledRunIsTheSameOnEveryJvm() {
        Scenario heartbeats = ScenarioYaml.read(
                "heartbeats", BundledScenarios.find("heartbeats").orElseThrow());
        // a change of the engine may change it; a change of JDK, flags, time zone or machine must not
        assertThat(new ScenarioRun(heartbeats).run().fingerprint())
                .isEqualTo(Fingerprint.parse("91dfa28118974d1080d993f70e99d668"));
    }

    @Test
    void versionOfTheProgramIsRecorded() {
        String unknown = RunFile.of(failing()).toText();
        String text = unknown.replaceFirst("regente-run 12\n", "regente-run 12\nregente 0.3.0+abc-dirty\n");
        String body = text.substring(0, text.lastIndexOf("end "));
        CRC32 sum = new CRC32();
        sum.update(body.getBytes(StandardCharsets.UTF_8));
        RunFile read = RunFile.parse(body + "end " + String.format("%08x", sum.getValue()) + "\n");
        assertThat(read.program()).isEqualTo("0.3.0+abc-dirty");
        assertThat(read.toText()).startsWith(body);
        assertThat(RunFile.parse(unknown).program()).isNull();
    }

    @Test
    void windowsLineEndingsAreAccepted() {
        String text = RunFile.of(failing()).toText();
        assertThat(RunFile.parse(text.replace("\n", "\r\n")).toText()).isEqualTo(text);
    }

    @Test
    void damagedFileIsRejected() {
        String text = RunFile.of(failing()).toText();
        assertRejected("hello\n", "this is not a recorded run");
        assertRejected("", "this is not a recorded run");
        assertRejected(text.replace("regente-run 12", "regente-run 13"), "recorded by another version");
        assertRejected(text.substring(0, text.length() / 2), "cut off");
        assertRejected(text.replace("seed: ", "seed: 1"), "checksum does not match");
        for (int at = 20; at < text.length(); at += 97) {
            char flipped = text.charAt(at) == 'x' ? 'y' : 'x';
            String changed = text.substring(0, at) + flipped + text.substring(at + 1);
            assertThatThrownBy(() -> RunFile.parse(changed))
                    .isInstanceOfAny(IllegalArgumentException.class, ScenarioException.class);
        }
    }

    private static void assertRejected(String text, String message) {
        assertThatThrownBy(() -> RunFile.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void failureHasThePropertyTheReplayCommandAndTheLastEvents() throws IOException {
        Scenario scenario = failing().scenario();
        assertThatThrownBy(() -> GeneratedRun.check(scenario))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("one-leader-per-round at ")
                .hasMessageContaining(
                        "replay it: " + ShellCommandFormatter.formatRegenteCommand("", "sim", "replay") + " ")
                .hasMessageContaining("claims too")
                .hasMessageContaining("received")
                .extracting(Throwable::getMessage, org.assertj.core.api.InstanceOfAssertFactories.STRING)
                .doesNotContain("NOT DETERMINISTIC")
                .satisfies(message -> {
                    String path = message.lines()
                            .filter(line -> line.startsWith("replay it: "))
                            .findFirst()
                            .orElseThrow()
                            .substring(32)
                            .replaceAll("^['\"]|['\"]$", "");
                    assertThat(message).contains(ShellCommandFormatter.formatRegenteCommand("", "sim", "replay", path));
                    assertThat(Path.of(path)).isRegularFile();
                    Files.delete(Path.of(path));
                });
    }

    /** The system stands for a shrinker that was stopped before it had removed the last fault. */
    @Test
    void shrunkRunDoesNotCountAFaultAfterItsViolation() {
        SystemUnderTest hasty = SystemUnderTest.named("hasty");
        SystemUnderTest needsAFault = mock(SystemUnderTest.class, delegatesTo(hasty));
        doThrow(new ScenarioException("a fault is needed"))
                .when(needsAFault)
                .open(argThat(scenario -> scenario.faults().isEmpty()));
        Scenario scenario = hasty(1).withFaults(List.of(new Fault.Heal(3_000_000_001L)));

        assertThatThrownBy(() -> GeneratedRun.check(needsAFault, scenario, List.of()))
                .hasMessageContaining("faults: none")
                .hasMessageNotContaining("1 fault");
    }

    @Test
    void numbersDetermineTheRun() {
        SystemUnderTest system = SystemUnderTest.named("hasty");
        Scenario scenario = hasty(1).until(900_000_000);
        // without numbers all timers are shortest, and all nodes claim the lead at once
        assertThatThrownBy(() -> GeneratedRun.check(system, scenario, List.of()))
                .isInstanceOf(AssertionError.class);
        ScenarioRun run = new ScenarioRun(system, scenario);
        List<Integer> numbers = List.of(3, 1, 4, 1, 5, 9, 2, 6, 5, 3, 5, 8, 9, 7, 9);
        assertThat(run.run(Choices.ofInts(numbers)).fingerprint())
                .isEqualTo(run.run(Choices.ofInts(numbers)).fingerprint())
                .isNotEqualTo(run.run(Choices.ofInts(numbers.subList(0, 3))).fingerprint());
    }

    @Test
    void additionalFaultDoesNotChangeEarlierDraws() {
        Scenario plain = hasty(3).until(900_000_000).withFaults(List.of());
        SystemUnderTest system = ToySystems.pingAck(world -> {});
        Scenario more = plain.withFaults(List.of(new Fault.Crash(899_000_000, Target.Then.RANDOM, false, 0)));
        List<String> one = trace(system, plain);
        List<String> other = trace(system, more);
        assertThat(other.size()).isGreaterThan(50);
        int same = 0;
        while (same < one.size() && one.get(same).equals(other.get(same))) {
            same++;
        }
        assertThat(other.get(same)).contains("crashe");
    }

    private static List<String> trace(SystemUnderTest system, Scenario scenario) {
        List<String> lines = new java.util.ArrayList<>();
        new ScenarioRun(system, scenario).run(Choices.seeded(scenario.seed()), lines::add);
        return lines;
    }
}
