package dev.regente.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.sim.yaml.ScenarioYaml;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeLabelsTest {
    /** Every place of a scenario that names a node has a # before it; the other numbers must not change. */
    private static final String EVERY_PLACE = """
            name: node 0 and leads(0)
            cluster: { ids: [#2, #0, #1, #3], down: [#3], starters: [#0], initial-leader: #0, timeout: 3ms }
            network: { topology: { links: [#0--#1, #1--#2, #2--#3] }, regions: { eu-1: [#0, #1], us: [#2, #3] }, between: { eu-1--us: 4ms } }
            faults:
              - { at: 0, crash: [#0, #1], for: 1s }
              - { at: 1s, restart: #0, as: #2 }
              - { at: 1s, elect: #0 }
              - { at: 1s, partition: [[#0], [#1, #2]], heal: 2s }
              - { at: 1s, cut: #0->any }
              - { at: 1s, flap: #0--#1, up: 1s, down: 1s, for: 3s }
              - { match: PHASE-2 #1->#0, nth: 2, do: drop }
              - { when: "follows(#0, #1)", times: 2, pause: #0, for: 1s }
              - { every: 1s, pick: { crash-restart: 3 }, until: 9s }
            expect:
              always: [not messages(T1 6), not suspicions(#0 2), not sent(OK #0->#1)]
              eventually: { agreed-leader(#0): 1s }
              leads-to: [{ from: crashed(#0), to: leader-changes(2), within: 1s }]
              classic: { leader-at: { 0: #0, 1s: none }, holds-at: { 2s: [leads(#2)] } }
            """;

    private static Scenario read(int shift) {
        return ScenarioYaml.read(
                "test",
                Pattern.compile("#(\\d)")
                        .matcher(EVERY_PLACE)
                        .replaceAll(id -> "" + (Integer.parseInt(id.group(1)) + shift)));
    }

    @Test
    void scenarioFromZeroRunsAsTheOneFromOneAndIsWrittenAsItWasRead() {
        Scenario fromZero = read(0);
        Scenario fromOne = read(1);
        assertThat(fromZero)
                .usingRecursiveComparison()
                .ignoringFields("cluster.fromZero")
                .isEqualTo(fromOne);
        assertThat(ScenarioYaml.write(fromZero)).contains("ids: [2, 0, 1, 3]");
        assertThat(ScenarioYaml.read("written", ScenarioYaml.write(fromZero))).isEqualTo(fromZero);
    }

    @Test
    void mistakeNamesTheLabelAndItsLine() {
        assertThatThrownBy(() -> ScenarioYaml.read("test", "cluster:\n  ids: [0, 1]\n  down: [2]\n"))
                .hasMessageContainingAll("line 3", "names node 2,");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            on n1: [n1, n12] all lead for 1 s         | on n0: [n0, n11] all lead for 1 s
            leader at 500ms: 7                        | leader at 500ms: 6
            not follows(1 2), not messages(OK 3)      | not follows(0 1), not messages(OK 3)
            { at: 5s, crash: 1 }; node 1 was down     | { at: 5s, crash: 0 }; node 0 was down
            { when: elected(2), times: 2, cut: 1->2 } | { when: elected(1), times: 2, cut: 0->1 }
            """)
    void outputShowsLabels(String line, String shown) {
        assertThat(NodeLabels.FROM_ZERO.relabelText(line)).isEqualTo(shown);
        assertThat(NodeLabels.SAME.relabelText(line)).isEqualTo(line);
    }
}
