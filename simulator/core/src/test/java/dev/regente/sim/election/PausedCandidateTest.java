package dev.regente.sim.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.protocol.Rule;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Violation;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node can be paused between a pre-vote and its request for votes, and cut off meanwhile. No protocol prevents that request. */
class PausedCandidateTest {
    /** Node 2 is writing its own vote when it is paused. */
    private static Scenario scenario(String algorithm, String pause) {
        return ScenarioYaml.read("paused", """
                until: 20s
                cluster: { algorithm: %s, safety: tokens, nodes: 3 }
                faults:
                  - { at: 1900ms, slow-disk: 2, by: 100ms, for: 1s }
                  - { at: 2s, crash: 3 }
                  - { at: 2050ms, %s: 2, for: 5s }
                  - { at: 2051ms, partition: [[1], [2]], silent: true }
                """.formatted(algorithm, pause));
    }

    @ParameterizedTest
    @CsvSource({"bully, pause", "bully, suspend", "ring, pause", "ring, suspend"})
    void requestJustAfterThePauseIsNoViolation(String algorithm, String pause) {
        List<String> trace = new ArrayList<>();

        ScenarioRun.Outcome outcome = new ScenarioRun(scenario(algorithm, pause)).run(Choices.seeded(1), trace::add);

        assertThat(trace).anyMatch(line -> line.matches(" *7\\.0\\d+ n2 .*->n1 VOTE .*"));
        assertThat(outcome.violations()).isEmpty();
        assertThat(outcome.findings()).isEmpty();
    }

    /** Node 1 campaigns without end, so the grace period of 3.2 s is over when it has run that long. */
    @ParameterizedTest
    @ValueSource(strings = {"bully", "ring"})
    void pausesOnlyPostponeTheViolationOfANodeWithoutPreVotes(String algorithm) {
        Scenario scenario = ScenarioYaml.read("paused", """
                until: 20s
                cluster: { algorithm: %s, safety: tokens, nodes: 3 }
                faults:
                  - { at: 2s, partition: [[1], [2, 3]] }
                  - { at: 3s, pause: 1, for: 2s }
                  - { at: 6s, pause: 1, for: 2s }
                  - { at: 9s, pause: 1, for: 2s }
                """.formatted(algorithm));

        List<Violation> violations = new ScenarioRun(new ElectionSystem(Set.of(Rule.PRE_CHECK)), scenario)
                .run()
                .violations();

        assertThat(violations).singleElement().satisfies(violation -> {
            assertThat(violation.property()).isEqualTo("no-votes-when-cut-off");
            assertThat(violation.atNanos() / 1_000_000).isBetween(11_000L, 14_000L);
        });
    }
}
