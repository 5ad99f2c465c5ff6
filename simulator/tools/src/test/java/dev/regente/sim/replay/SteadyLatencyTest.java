package dev.regente.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.election.NominationAlgorithm;
import dev.regente.sim.property.Assumptions;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Assumption;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import dev.regente.support.Seeds;
import dev.regente.support.Sweep;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** L1 on steadily slow links and disks: consecutive seeds of {@link SteadyScenarios}, and the edge itself. */
@Tag("slow")
class SteadyLatencyTest {
    @ParameterizedTest
    @EnumSource(names = "RANDOM", mode = EnumSource.Mode.EXCLUDE)
    @Sweep
    void leaderIsElectedAndReplaced(NominationAlgorithm algorithm) {
        for (long seed : Seeds.of(50, 400)) {
            SteadyScenarios.check(SteadyScenarios.draw(algorithm, "tokens", seed));
            SteadyScenarios.check(SteadyScenarios.draw(algorithm, "leased", seed));
        }
    }

    /** Random nomination meets a bound only with high probability: it misses one in about 1 of 200 such runs. */
    @Test
    void randomNominationRarelyMissesABound() {
        List<String> misses = new ArrayList<>();
        for (long seed = 1; seed <= 50; seed++) {
            for (String safety : List.of("tokens", "leased")) {
                Scenario scenario = SteadyScenarios.draw(NominationAlgorithm.RANDOM, safety, seed);
                String failure = new ScenarioRun(scenario).run().firstFailure();
                if (failure.startsWith("terms-bounded") || failure.startsWith("leader-within-bound")) {
                    misses.add(scenario.name() + ": " + failure);
                } else {
                    SteadyScenarios.check(scenario);
                }
            }
        }
        assertThat(misses).hasSizeLessThanOrEqualTo(1);
    }

    /**
     * Rivals meet most often in the first election, where nobody takes turns, and when a round trip nearly fills the timeout. Whether
     * they keep defeating each other depends on their random back-offs, so each cluster needs many seeds.
     */
    @ParameterizedTest
    @CsvSource({"bully, tokens", "bully, leased", "ring, tokens", "ring, leased"})
    @Sweep
    void rivalsStopDefeatingEachOtherWhenRoundTripsNearlyFillTheTimeout(String algorithm, String safety) {
        for (int nodes : List.of(3, 4, 5, 6)) {
            for (String latency : List.of("140ms", "200ms", "229ms")) {
                for (String sync : List.of("1ms", "120ms")) {
                    Scenario scenario = rivals(algorithm, safety, nodes, latency, sync);
                    IntStream.of(Seeds.of(4, 40)).forEach(seed -> SteadyScenarios.check(scenario.withSeed(seed)));
                }
            }
        }
    }

    /** In these runs the OK of a higher node takes two round trips. A lower node that waits for only one splits the vote for ever. */
    @ParameterizedTest
    @ValueSource(longs = {98, 345, 376})
    void lowerNodeOfBullyWaitsForThePreVoteOfTheHigherOne(long seed) {
        SteadyScenarios.check(ScenarioYaml.read("late-ok.yaml", """
                        until: 11s
                        cluster: { algorithm: bully, safety: tokens, ids: [7, 13, 14, 15], heartbeat: 20ms, timeout: 500ms, lease: 350ms }
                        network: { latency: 229076170ns }
                        storage: { sync: 1ms }
                        """).withSeed(seed));
    }

    /** One round trip meets the short deadline, but the two of an OK do not. All three remaining nodes must agree. */
    @Test
    void lowerNodeOfBullyNoticesThatEachOkIsLate() {
        Scenario scenario = SteadyScenarios.draw(NominationAlgorithm.BULLY, "leased", 870201898);

        SteadyScenarios.check(scenario);
    }

    private static Scenario rivals(String algorithm, String safety, int nodes, String latency, String sync) {
        return ScenarioYaml.read("rivals.yaml", """
                until: 10s
                cluster: { algorithm: %s, safety: %s, nodes: %s, heartbeat: 30ms, timeout: 500ms, lease: 600ms }
                network: { latency: %s }
                storage: { sync: %s }
                """.formatted(algorithm, safety, nodes, latency, sync));
    }

    @ParameterizedTest
    @CsvSource({
        "tokens, 500ms, 199ms, 249ms, ",
        "tokens, 500ms, 201ms, 1ms, longer than the timeout",
        "tokens, 500ms, 1ms, 250ms, a disk write",
        "leased, 600ms, 194ms, 244ms, ",
        "leased, 600ms, 196ms, 1ms, the leader's lease",
        "leased, 600ms, 1ms, 246ms, a disk write",
        "leased, 3s, 199ms, 249ms, "
    })
    void simulatorKnowsTheEdge(String safety, String lease, String latency, String sync, String excuse) {
        Scenario scenario = ScenarioYaml.read("edge.yaml", """
                cluster: { algorithm: bully, safety: %s, heartbeat: 100ms, timeout: 500ms, lease: %s }
                network: { latency: %s }
                storage: { sync: %s }
                """.formatted(safety, lease, latency, sync));
        String broken = new Assumptions(scenario).describeFirstBroken(Set.of(Assumption.ANSWERS_IN_TIME));
        if (excuse == null) {
            assertThat(broken).isNull();
        } else {
            assertThat(broken).contains(excuse);
        }
    }
}
