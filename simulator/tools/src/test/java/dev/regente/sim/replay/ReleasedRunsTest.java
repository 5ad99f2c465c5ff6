package dev.regente.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.explore.CounterexampleFile;
import dev.regente.sim.explore.system.ExploreTarget;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.yaml.ScenarioYaml;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Counterexamples of earlier releases still find their violation, and a replay tells a changed one from a reworded one. */
class ReleasedRunsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0.6/classic",
                "0.6/no-barrier",
                "0.14/removed-keys",
                "0.14/pre-vote",
                "0.14/default-lease",
                "0.14/bundled-scenario",
                "0.15/pre-vote",
                "0.15/bundled-scenario"
            })
    void counterexampleReplays(String name) throws Exception {
        CounterexampleFile recorded = CounterexampleFile.load(
                Path.of(getClass().getResource("/released/" + name + ".explore").toURI()));

        CounterexampleFile.ReplayResult<?> replay =
                recorded.replay(ExploreTarget.of(recorded).model(), (step, state) -> {});

        assertThat(replay.differences()).isEmpty();
        assertThat(replay.finding()).isNotNull();
    }

    /** A later release may describe a violation in other words. */
    @ParameterizedTest
    @CsvSource({
        "up(1) at 1.199000000 s: in other words, true",
        "up(1) at 1.200000000 s: must always hold, false",
        "another-property at 1.199000000 s: must always hold, false",
        "none, false"
    })
    void replayComparesThePropertyAndTimeButNotTheWordingOfAViolation(String violation, boolean isEqual) {
        RunFile recorded = RunFile.of(new ScenarioRun(ScenarioYaml.read("test", """
                cluster: { initial-leader: 3 }
                faults: [{ at: 1199ms, crash: 1 }]
                expect: { always: [up(1)] }
                """)).run());
        RunFile edited = new RunFile(recorded.scenario(), recorded.choices(), recorded.fingerprint(), violation);

        assertThat(Replay.replayAndCompare(edited, line -> {}).differences().isEmpty())
                .isEqualTo(isEqual);
    }

    @Test
    void counterexampleThatNoLongerFailsNamesItsRelease() throws IOException {
        CounterexampleFile recorded = CounterexampleFile.parse("""
                regente explore 3
                scenario 1
                cluster: { nodes: 3, settings: { legacy-0-8: true } }
                bounds
                violation one-leader-at-a-time: [n1, n3] lead
                begin 0
                """);

        assertThat(recorded.replay(ExploreTarget.of(recorded).model(), (step, state) -> {})
                        .differences())
                .containsExactly(
                        "the recorded violation no longer occurs: one-leader-at-a-time: [n1, n3] lead",
                        "Regente 0.9 recorded the run");
    }
}
