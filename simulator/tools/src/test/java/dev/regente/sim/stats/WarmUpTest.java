package dev.regente.sim.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WarmUpTest {
    /** No event happens at this very nanosecond. */
    private static final long WARM_UP = 12_000_000_123L;

    private static final long END = 30_000_000_000L;
    /** Names of what adds up: the run has what happens in the warm-up and what is measured after it. */
    private static final List<String> SUMS = List.of(
            "electionMessages.sent",
            "announceMessages.sent",
            "messages.HEARTBEAT.sent",
            "messages.ELECTION.sent",
            "leaders",
            "leaderChanges",
            "falseSuspicions",
            "splitBrainMillis",
            "staleWritesAccepted",
            "writes.asked",
            "phases",
            "measuredMillis");

    private static Scenario scenario(String cluster) {
        return ScenarioYaml.read("warm-up", """
                name: faults all the time
                seed: 5
                until: 30s
                cluster: %s
                faults: [{ at: 1s, every: { exponential: 2s }, until: 28s, pick: { crash-restart: 1, crash-leader: 2, pause-leader: 2, isolate-leader: 1 } }]
                workload: { app: register, clients: 2, rate: 50/s, fencing: false }
                """.formatted(cluster));
    }

    private static Map<String, Double> measure(Scenario scenario) {
        return RunReport.extractMetrics(RunReport.of(new ScenarioRun(scenario).run()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ algorithm: bully, safety: classic, nodes: 5 }",
                "{ algorithm: ring, safety: leased, nodes: 4 }",
                "{ algorithm: raft-like, safety: classic, nodes: 3 }",
                "{ algorithm: raft-like, safety: classic, nodes: 5, shuffle: true }"
            })
    void measurementsBeginAfterTheWarmUp(String cluster) {
        Scenario whole = scenario(cluster);
        Scenario warm = ScenarioYaml.read("warm", ScenarioYaml.write(whole) + "warm-up: 12000000123ns\n");
        assertThat(warm.warmUpNanos()).isEqualTo(WARM_UP);
        assertThat(new ScenarioRun(warm).run().fingerprint())
                .as("the run itself does not change")
                .isEqualTo(new ScenarioRun(whole).run().fingerprint());
        Map<String, Double> all = measure(whole);
        Map<String, Double> before = measure(whole.until(WARM_UP));
        Map<String, Double> after = measure(warm);
        for (String name : SUMS) {
            assertThat(before.getOrDefault(name, 0.0) + after.getOrDefault(name, 0.0))
                    .as(name)
                    .isCloseTo(all.getOrDefault(name, 0.0), within(1e-6));
        }
        assertThat(all.get("leaderChanges")).as("something happens").isGreaterThan(after.get("leaderChanges"));
        assertThat(before.get("availability") * WARM_UP + after.get("availability") * (END - WARM_UP))
                .isCloseTo(all.get("availability") * END, within(100.0));
        assertThat(after.get("electedAtMillis")).isGreaterThan(WARM_UP / 1e6);
    }

    @Test
    void agreementOfTheWarmUpIsNotReported() {
        Scenario calm = ScenarioYaml.read("calm", "name: calm\nuntil: 20s\nwarm-up: 5s\n");
        Map<String, Double> quiet = measure(calm);
        assertThat(quiet)
                .doesNotContainKeys("agreedAtMillis", "electedAtMillis")
                .containsEntry("leaders", 0.0);
        assertThat(quiet.get("messages.HEARTBEAT.sent")).isPositive();
        Map<String, Double> crash = measure(ScenarioYaml.read(
                "crash", "name: crash\nuntil: 20s\nwarm-up: 5s\nfaults: [{ at: 9s, crash: leader }]\n"));
        assertThat(crash.get("agreedAtMillis"))
                .isGreaterThan(9_000)
                .isCloseTo(9_000 + crash.get("timeToAgreeMillis"), within(1e-6));
    }

    @Test
    void warmUpEndsBeforeTheRun() {
        assertThatThrownBy(() -> ScenarioYaml.read("long", "name: long\nuntil: 5s\nwarm-up: 5s\n"))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("line 3")
                .hasMessageContaining("the warm-up of 5s must end before the run, which ends at 5s");
        Scenario calm = ScenarioYaml.read("calm", "name: calm\nuntil: 20s\nwarm-up: 5s\n");
        assertThat(calm.until(3_000_000_000L).warmUpNanos()).isZero();
        assertThat(calm.until(6_000_000_000L).warmUpNanos()).isEqualTo(5_000_000_000L);
    }
}
