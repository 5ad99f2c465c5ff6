package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LargeRingTest {

    private static final int NODES = 50_000;

    @Test
    void largeRingElectsWithTheMessageCountOfThePaper() {
        Scenario scenario = ScenarioYaml.read("ring", """
                name: large ring
                until: 1000s
                cluster: { algorithm: chang-roberts, nodes: %d, heartbeat: off }
                """.formatted(NODES));
        ScenarioRun.Outcome outcome = new ScenarioRun(scenario).run();
        assertThat(outcome.held()).isTrue();
        assertThat(outcome.report()).containsEntry("finalLeader", NODES);
        assertThat(outcome.traffic().byType().get("ELECTION").sent()).isEqualTo(2L * NODES - 1);
    }

    @Test
    void listRingIsNotBoundByTheIdLimitOfTcpMessages() {
        Scenario scenario = ScenarioYaml.read("ring", """
                name: long list
                until: 1000s
                cluster: { algorithm: list-ring, nodes: 4096, heartbeat: off, starters: [7] }
                """);
        ScenarioRun.Outcome outcome = new ScenarioRun(scenario).run();
        assertThat(outcome.report()).containsEntry("finalLeader", 4096).containsEntry("idsCarried", 8_390_656L);
        assertThat(outcome.traffic().byType().get("ELECTION").sent()).isEqualTo(4096);
    }

    @Test
    void ringWithFaultsHasNoEventForEachConnectionAndStillNoticesACrash() {
        ScenarioRun.Outcome outcome = new ScenarioRun(ringWithCrash()).run();

        assertThat(outcome.events()).isLessThan(10 * 300);
        assertThat(outcome.report()).containsEntry("finalLeader", 299);
        assertThat((double) outcome.report().get("agreedAtMillis"))
                .as("no timeout was waited for")
                .isLessThan(1_000);
    }

    private static Scenario ringWithCrash() {
        return ScenarioYaml.read("ring", """
        until: 20s
        cluster: { algorithm: list-ring, nodes: 300, heartbeat: off, timeout: 5s, starters: [1] }
        faults: [{ at: 100ms, crash: 300 }]
        """);
    }
}
