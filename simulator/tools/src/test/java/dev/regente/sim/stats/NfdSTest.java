package dev.regente.sim.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The failure detector of Chen, Toueg and Aguilera in a scenario, and the measures that it publishes. */
class NfdSTest {
    private static final String TIMES = "heartbeat: 100ms, timeout: 150ms";

    private static ScenarioRun.Outcome run(String cluster, String more) {
        return new ScenarioRun(ScenarioYaml.read("detector", """
                name: detector
                until: 2200ms
                cluster: { algorithm: 'class:dev.regente.sim.algorithm.paper.NfdS', nodes: 2, %s }
                network: { latency: 1ms }
                %s
                """.formatted(cluster, more))).run();
    }

    private static Map<String, Double> measure(String more) {
        return RunReport.extractMetrics(RunReport.of(run(TIMES, more)));
    }

    /** Without heartbeats 5 and 15, node 2 is wrong from 550 to 601 ms and from 1550 to 1601 ms. */
    private static final String TWO_LOST = """
            faults:
              - { match: HEARTBEAT 1->2, nth: 5, do: drop }
              - { match: HEARTBEAT 1->2, nth: 15, do: drop }
            """;

    @Test
    void reportHasTheMeasuresOfThePaper() {
        Map<String, Double> run = measure(TWO_LOST);
        assertThat(run)
                .containsEntry("falseSuspicions", 2.0)
                .containsEntry("measured.mistakeRecurrenceMillis", 1_000.0)
                .containsEntry("measured.mistakeMillis", 51.0);
        assertThat(run.get("measured.accuracy"))
                .as("20 periods of 100 ms, the last until 2150 ms")
                .isCloseTo(1 - 2 * 51 / 2_000.0, within(1e-12));
    }

    @Test
    void measuresOfTheWarmUpAreLeftOut() {
        Map<String, Double> run = measure(TWO_LOST + "warm-up: 1700ms");
        assertThat(run)
                .containsEntry("measured.accuracy", 1.0)
                .doesNotContainKeys("measured.mistakeMillis", "measured.mistakeRecurrenceMillis");
    }

    @Test
    void crashIsDetectedWithinTheTimeout() {
        String crash = "expect: { leads-to: [{ from: crashed(1), to: suspects(2 1), within: %s }] }\n"
                + "faults: [{ at: 1001ms, crash: 1 }]"; // just after heartbeat 10, which counts until 1150 ms
        assertThat(run(TIMES, crash.formatted("150ms")).held()).isTrue();
        assertThat(run(TIMES, crash.formatted("148ms")).held()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"heartbeat: off", "heartbeat: 100ms, timeout: 99ms"})
    void timesThatMakeNoSenseAreNamed(String cluster) {
        assertThat(run(cluster, "").firstFailure())
                .contains("needs cluster.heartbeat to be set, and cluster.timeout to be at least as long");
    }

    @Test
    void unknownSettingIsRejected() {
        assertThatThrownBy(() -> run("settings: { delta: 50ms }", ""))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("unknown setting \"delta\"; known settings of this algorithm: none");
    }
}
