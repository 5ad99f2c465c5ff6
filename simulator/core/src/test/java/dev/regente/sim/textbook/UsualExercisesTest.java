package dev.regente.sim.textbook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.core.Choices;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs each algorithm that has exercises through the usual ones. The old leader, 5, is down at the start. */
class UsualExercisesTest {
    private static final String ONLY_STARTERS = "chang-roberts-starters";
    private static final List<String> ALGORITHMS = List.of(
            "bully", "bully, settings: { form: coulouris }", "ring", "list-ring", "chang-roberts", ONLY_STARTERS);

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a crash        | [2]    | []                                           | 4 | 2
            two starters   | [1, 3] | []                                           | 4 | 3
            a second crash | [2]    | [{ at: 5s, crash: 4 }, { at: 6s, elect: 2 }] | 3 | 2
            an early crash | [2]    | [{ at: 500us, crash: 4 }]                    | 3 | 2
            a return       | [2]    | [{ at: 5s, restart: 5 }]                     | 5 | 5
            """)
    void exerciseEndsWithTheLeaderOfTheBooks(
            String name, String starters, String faults, int highest, int highestStarter) {
        for (String algorithm : ALGORITHMS) {
            for (String timeout : List.of("", "timeout: 2ms,", "timeout: 10ms,")) {
                String yaml = """
                        until: 15s
                        cluster: { nodes: 5, down: [5], starters: %s, safety: classic, heartbeat: off, %s algorithm: %s }
                        faults: %s
                        """.formatted(starters, timeout, algorithm, faults);
                Scenario scenario = ScenarioYaml.read(name, yaml);
                RoundRecorder recorder = new RoundRecorder(scenario);

                ScenarioRun.Outcome outcome = new ScenarioRun(scenario).run(Choices.seeded(1), List.of(recorder));

                ExerciseResult answer = recorder.buildElectionRounds().answer();
                assertThat(outcome.firstFailure()).as(yaml).isEqualTo("none");
                assertThat(answer.leaders())
                        .as(yaml)
                        .containsExactly(algorithm.equals(ONLY_STARTERS) ? highestStarter : highest);
                assertThat(answer.allAgreeOnLeader()).as(yaml).isTrue();
                assertThat(outcome.findings())
                        .as(yaml)
                        .allMatch(finding -> finding.detail().contains("no-restart"));
            }
        }
    }
}
