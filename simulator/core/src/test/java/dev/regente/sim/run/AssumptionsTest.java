package dev.regente.sim.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A violation is downgraded to a finding only if the run broke an assumption of the algorithm. */
class AssumptionsTest {

    private static ScenarioRun.Outcome run(String cluster, String faults) {
        return new ScenarioRun(scenario(cluster, faults)).run();
    }

    private static Scenario scenario(String cluster, String faults) {
        return ScenarioYaml.read(
                "test",
                "{ until: 8s, network: { latency: 10ms }, cluster: { algorithm: %s }, faults: [%s] }"
                        .formatted(cluster, faults));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bully, nodes: 3         | { at: 3s, crash: all, for: 1s }, { at: 3100ms, wipe: all } | majority-of-disks
            bully, nodes: 1         | { at: 3s, restore: 1, to: 3s ago }, { at: 5s, restore: 1, to: 5s ago }                         | majority-of-disks
            raft-like, nodes: 3     | { at: 3s, crash: all, for: 1s }, { at: 3100ms, wipe: all } | no-disk-loss
            chang-roberts, nodes: 3 | { at: 1s, pause: 3, for: 3s }                              | synchrony
            """)
    void brokenAssumptionMakesAFinding(String cluster, String faults, String assumption) {
        ScenarioRun.Outcome outcome = run(cluster, faults);

        assertThat(outcome.violations()).isEmpty();
        assertThat(outcome.findings())
                .anyMatch(each -> each.property().startsWith("one-leader")
                        && each.toString().contains("outside the assumptions: " + assumption));
    }

    @Test
    void lossOfAMinorityOfDisksExcusesNothing() {
        Scenario scenario = scenario("bully, nodes: 3", "{ at: 3s, crash: 1, for: 1s }, { at: 3100ms, wipe: 1 }");
        Checker planted = (occurrence, world) -> {
            if (world.now() > 5_000_000_000L) {
                world.violation("one-leader-per-term", occurrence.node(), "planted");
            }
        };

        assertThat(new ScenarioRun(scenario)
                        .run(Choices.seeded(1), List.of(planted))
                        .violations())
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"chang-roberts", "chang-roberts-starters"})
    void lastSurvivorOfARingLeads(String algorithm) {
        ScenarioRun.Outcome outcome =
                run(algorithm + ", nodes: 2, heartbeat: off, starters: [2]", "{ at: 15ms, crash: 2 }");

        assertThat(outcome.violations()).isEmpty();
        assertThat(outcome.report()).containsEntry("finalLeader", 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"partition: [[1, 2, 3, 4], [5]]", "cut: any--5"})
    void silentFaultClosesNoConnection(String fault) {
        assertThat(closedConnections("{ at: 2s, for: 50ms, " + fault + " }")).isNotEmpty();
        assertThat(closedConnections("{ at: 2s, for: 50ms, silent: true, " + fault + " }"))
                .isEmpty();
    }

    private static List<Long> closedConnections(String fault) {
        Scenario written = scenario("ring, safety: classic, nodes: 5", fault);
        List<Long> closed = new ArrayList<>();
        Checker watch = (occurrence, world) -> {
            if (occurrence.kind() == Occurrence.Kind.LINK_DOWN) {
                closed.add(occurrence.atNanos());
            }
        };
        new ScenarioRun(ScenarioYaml.read("again", ScenarioYaml.write(written))).run(Choices.seeded(1), List.of(watch));
        return closed;
    }
}
