package dev.regente.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.yaml.ScenarioYaml;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A voter returns from a copy while another is down, so it may not vote for minutes. Generated faults heal too early for that. */
@Tag("slow")
class NonVotingNodeTest {
    private static final String SCENARIO = """
            until: 400s
            cluster: { algorithm: %s, safety: %s, nodes: 3, without: [%s] }
            faults: [{ at: 5s, crash: 2 }, { at: 6s, restore: 3, to: 2s ago }, { at: 380s, restart: 2 }]
            expect: { always: [terms-bounded], eventually: { agreed-leader: 10s } }
            """;

    private static String findFailure(String algorithm, String safety, String removedRule) {
        return new ScenarioRun(ScenarioYaml.read("x", SCENARIO.formatted(algorithm, safety, removedRule)))
                .run()
                .firstFailure();
    }

    @ParameterizedTest
    @CsvSource({"bully, leased", "bully, tokens", "ring, leased", "ring, tokens", "random, leased"})
    void termsGrowOnlyIfItGrantsPreVotes(String algorithm, String safety) {
        assertThat(findFailure(algorithm, safety, "")).isEqualTo("none");
        assertThat(findFailure(algorithm, safety, "pre-vote-only-if-voting")).contains("terms-bounded");
    }
}
