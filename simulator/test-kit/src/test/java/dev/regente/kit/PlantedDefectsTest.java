package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/** Measures the built-in checks: no fault that the guarantees allow hides a {@link PlantedDefect}. */
@Tag("slow")
class PlantedDefectsTest {
    /** A small fault of each kind, which is over before the leader fails at 5 s. */
    static final List<String> ENDED_FAULTS = List.of(
            "{ at: 1s, heal: all }",
            "{ at: 1s, crash: 1, for: 100ms }",
            "{ at: 1s, flap: 1, down: 50ms, up: 50ms, for: 300ms }",
            "{ at: 1s, pause: 1, for: 100ms }",
            "{ at: 1s, partition: [[1], [2, 3, 4, 5]], for: 100ms }",
            "{ at: 1s, cut: 1->5, for: 100ms }",
            "{ at: 1s, flap: 1--5, down: 50ms, up: 50ms, for: 300ms }",
            "{ at: 1s, clog: any->5, for: 150ms }",
            "{ at: 1s, slow-link: 1->5, by: 1ms, for: 500ms }",
            "{ at: 1s, slow-link: any->5, by: 300ms, for: 150ms }",
            "{ at: 1s, match: HEARTBEAT 5->any, for: 150ms, do: drop }",
            "{ at: 1s, match: HEARTBEAT 5->1, nth: 1, do: duplicate }",
            "{ at: 1s, match: HEARTBEAT 5->1, nth: 1, do: corrupt }",
            "{ at: 1s, match: HEARTBEAT 5->1, nth: 1, do: delay 2s }",
            "{ at: 1s, match: HEARTBEAT 5->1, do: hold }, { at: 1200ms, release: HEARTBEAT 5->1 }",
            "{ at: 1s, slow-node: 1, by: 200ms, for: 300ms }",
            "{ at: 1s, slow-disk: all, by: 1s, for: 300ms }",
            "{ at: 1s, fail-disk: 1 }, { at: 1100ms, crash: 1, for: 100ms }",
            "{ at: 1s, drift-clock: 1, by: 1ppm }",
            "{ at: 1s, restore: 1, to: 200ms ago }",
            "{ at: 1s, crash: 1, for: 100ms }, { at: 1s, wipe: 1 }",
            "{ at: 1s, members: [2, 3, 4, 5] }");

    /** Faults that last, outside a majority or within the limits of L1. */
    static final List<String> LASTING_FAULTS = List.of(
            "{ at: 1s, slow-link: any--any, by: 20ms }",
            "{ at: 1s, slow-link: 1--any, by: 2s }",
            "{ at: 1s, clog: any->1, for: 60s }",
            "{ at: 1s, slow-node: 1, by: 200ms }",
            "{ at: 1s, fail-disk: 1 }");

    private static ScenarioRun.Outcome run(PlantedDefect defect, String cluster, String until, String faults) {
        Scenario scenario = ScenarioYaml.read(
                "planted", "{ until: %s, cluster: { nodes: 5, %s }, faults: [%s] }".formatted(until, cluster, faults));
        return new ScenarioRun(defect, scenario).run();
    }

    @ParameterizedTest
    @FieldSource({"ENDED_FAULTS", "LASTING_FAULTS"})
    void electionThatStopsIsCaught(String fault) {
        String faults = fault + ", { at: 3s, crash: leader }";
        for (String cluster : List.of("algorithm: bully, timeout: 300ms", "algorithm: ring, timeout: 300ms")) {
            assertThat(run(PlantedDefect.NONE, cluster, "11s", faults).judgedGuarantees())
                    .as(cluster)
                    .containsExactlyInAnyOrder("S1", "S2", "L1");
            for (PlantedDefect defect : List.of(PlantedDefect.STOPS_WITHOUT_TIMER, PlantedDefect.STOPS_WITH_TIMER)) {
                assertThat(run(defect, cluster, "11s", faults).firstFailure())
                        .as(defect + " with " + cluster)
                        .containsPattern("^(leader-within-bound|agreed-leader) ");
            }
        }
    }

    /** The leader's clock is as slow as is tolerated, and those of its voters are as fast. */
    @ParameterizedTest
    @FieldSource("ENDED_FAULTS")
    void leaderThatAllowsForHalfOfTheDriftIsCaught(String fault) {
        String faults = fault + ", { at: 2s, drift-clock: all, by: 10% }, { at: 2s, drift-clock: 5, by: -10% },"
                + " { at: 5s, cut: 5--any, silent: true }";

        assertThat(run(PlantedDefect.NONE, "lease: 3s", "9s", faults).firstFailure())
                .isEqualTo("none");
        assertThat(run(PlantedDefect.HALF_OF_THE_DRIFT, "lease: 3s", "9s", faults)
                        .firstFailure())
                .startsWith("one-leader-at-a-time");
    }

    /** About a tenth of the runs never need another election. */
    @ParameterizedTest
    @CsvSource({
        "bully, STOPS_WITHOUT_TIMER",
        "bully, STOPS_WITH_TIMER",
        "ring, STOPS_WITHOUT_TIMER",
        "ring, STOPS_WITH_TIMER"
    })
    void generatedRunsCatchAnElectionThatStops(String algorithm, PlantedDefect defect) {
        FaultScenarios scenarios =
                ElectionProperties.SCENARIOS.algorithm(algorithm).sessions();
        int[] seeds = IntStream.rangeClosed(1, 40).toArray();

        long caught = Arrays.stream(seeds)
                .filter(seed -> !scenarios.draw(seed).run(defect).outcome().held())
                .count();

        System.out.println(defect + " with " + algorithm + ": caught in " + caught + " of " + seeds.length + " runs");
        assertThat(100 * caught / seeds.length).isGreaterThanOrEqualTo(70);
    }

    /** Few runs have the slow clock on the leader, fast ones on a majority, and a successor that is ready in time. */
    @Test
    void generatedRunsCatchALeaderThatAllowsForHalfOfTheDrift() {
        FaultScenarios scenarios = FaultScenarios.ofNodes(3)
                .safety("leased")
                .faults(FaultKind.PARTITION, FaultKind.CLOCK_DRIFT)
                .set("cluster.lease=2500ms");

        assertThat(IntStream.rangeClosed(1, 2_000)
                        .anyMatch(seed -> scenarios
                                .draw(seed)
                                .run(PlantedDefect.HALF_OF_THE_DRIFT)
                                .outcome()
                                .firstFailure()
                                .startsWith("one-leader-at-a-time")))
                .isTrue();
    }
}
