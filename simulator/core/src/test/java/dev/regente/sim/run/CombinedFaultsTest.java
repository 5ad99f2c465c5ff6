package dev.regente.sim.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.yaml.ScenarioYaml;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fault does what is written, whatever other faults the scenario has. */
class CombinedFaultsTest {
    private static ScenarioRun.Outcome run(String cluster, String faults, String expect) {
        String yaml = "until: 4s\ncluster: { %s }\nfaults: [%s]\nexpect: { %s }".formatted(cluster, faults, expect);
        return new ScenarioRun(ScenarioYaml.read("x", yaml)).run();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            { at: 0s, slow-link: any--any, by: 1ms }, { match: ACK, do: drop } | always: [not received(ACK)]
            { match: any, do: duplicate }, { at: 0s, slow-link: any--any, by: 9s } | leader-at: { 3s: none }
            { at: 0s, slow-link: any--any, by: 1ms }, { match: any, do: delay 9s } | leader-at: { 3s: none }
            { at: 1s, cut: any--1 }, { every: 1s, pick: { slow-link: 1 }, until: 2s } | holds-at: { 4s: [leaderless(1)] }
            { at: 0s, crash: all }, { every: 20ms, pick: all, until: 3s } | holds-at: { 4s: [not up(1), not up(2)] }
            { at: 1s, crash: 1 }, { at: 2s, crash: [1, 2], for: 1s } | holds-at: { 4s: [not up(1), up(2)] }
            { at: 1s, crash: 1, for: 2s }, { at: 2s, restart: 1 }, { at: 2500ms, crash: 1 } | holds-at: { 4s: [not up(1)] }
            { at: 0s, slow-disk: all, by: 9s }, { at: 1s, slow-disk: all, by: 1ms, for: 1ms }, { at: 2s, crash: 3 } | always: [not elected]
            { at: 1s, crash: [1, 2] }, { when: crashed, times: 2, crash: 3 } | holds-at: { 2s: [not up(3)] }
            { when: no-leader, crash: 1 } | always: [up(1)]
            { match: ACK, do: hold }, { at: 1s, release: Ack } | holds-at: { 4s: [agreed-leader] }
            { when: sent(ACK), members: [3] }, { at: 3s, crash: [1, 2] } | leader-at: { 4s: 3 }
            """)
    void expectationHoldsExceptInARecordingOfAnEarlierRelease(String faults, String expect) {
        assertThat(run("initial-leader: 3", faults, expect).firstFailure()).isEqualTo("none");
        assertThat(run("initial-leader: 3, settings: { legacy-0-8: true }", faults, expect)
                        .held())
                .isFalse();
    }

    @Test
    void diskFaultsHitTheWritesOfALaterElection() {
        String faults = "{ at: 1s, slow-disk: 1, by: 1ms }, { at: 1s, fail-disk: 2 }, { at: 2s, crash: 5 }";

        assertThat(run("nodes: 5", faults, "").idleLines()).isEmpty();
    }

    @Test
    void healedSplitBrainIsNoReplacement() {
        String faults = "{ at: 0s, cut: any--1, silent: true, for: 2s }, { at: 2500ms, crash: leader, silent: true }";

        assertThat((Double) run("safety: classic, initial-leader: 3", faults, "")
                        .report()
                        .get("timeToReplaceMillis"))
                .isBetween(400.0, 1_000.0);
    }
}
