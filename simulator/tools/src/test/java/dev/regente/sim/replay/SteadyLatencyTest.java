package dev.regente.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.election.Nomination;
import dev.regente.sim.property.Assumptions;
import dev.regente.sim.scenario.Assumption;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** L1 on steadily slow links and disks: consecutive seeds of {@link SteadyScenarios}, and the edge itself. */
@Tag("slow")
class SteadyLatencyTest {
    private static final boolean LONG = Boolean.getBoolean("regente.long");

    @ParameterizedTest
    @EnumSource(Nomination.class)
    void leaderIsElectedAndReplaced(Nomination algorithm) {
        // random nomination meets a bound only with high probability: it misses this one in about 1 of 500 such runs
        int seeds = !LONG ? 50 : algorithm == Nomination.RANDOM ? 250 : 2_000;
        for (long seed = 1; seed <= seeds; seed++) {
            SteadyScenarios.check(SteadyScenarios.draw(algorithm, "tokens", seed));
            SteadyScenarios.check(SteadyScenarios.draw(algorithm, "leased", seed));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "tokens, 500ms, 199ms, 249ms, ",
        "tokens, 500ms, 201ms, 1ms, longer than the timeout",
        "tokens, 500ms, 1ms, 250ms, a disk write",
        "leased, 500ms, 194ms, 244ms, ",
        "leased, 500ms, 195ms, 1ms, the leader's lease",
        "leased, 500ms, 1ms, 245ms, a disk write",
        "leased, 3s, 199ms, 249ms, "
    })
    void simulatorKnowsTheEdge(String safety, String lease, String latency, String sync, String excuse) {
        Scenario scenario = ScenarioYaml.read("edge.yaml", """
                cluster: { algorithm: bully, safety: %s, heartbeat: 100ms, timeout: 500ms, lease: %s }
                network: { latency: %s }
                storage: { sync: %s }
                """.formatted(safety, lease, latency, sync));
        String broken = new Assumptions(scenario).firstBroken(Set.of(Assumption.ANSWERS_IN_TIME));
        if (excuse == null) {
            assertThat(broken).isNull();
        } else {
            assertThat(broken).contains(excuse);
        }
    }
}
