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
    void eachFaultKeepsItsEffectBesideTheOther(String faults, String expect) {
        assertThat(run("initial-leader: 3", faults, expect).firstFailure()).isEqualTo("none");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            slow-disk: all, by: 400ms | slow-disk: all, by: 400ms
            slow-disk: all, by: 2s    | slow-disk: [1, 2], by: 5ms
            slow-node: all, by: 2s    | slow-node: all, by: 1ms
            slow-disk: all, by: 2s    | slow-disk: all, by: 2s, for: 1ms
            """)
    void delaysAddUpInAnyOrder(String one, String other) {
        String faults = "{ at: 1s, %s }, { at: 1s, %s }, { at: 1100ms, crash: 3 }";
        String expect = "leader-at: { 3s: none }";

        assertThat(run("", faults.formatted(one, other), expect).firstFailure()).isEqualTo("none");
        assertThat(run("", faults.formatted(other, one), expect).firstFailure()).isEqualTo("none");
    }

    /** Node 2 leads when the fault begins, and node 3 before it ends. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cut: leader--any, for: 2s                            | cut: 2--any, for: 2s
            cut: any->leader, silent: true                       | cut: any->2, silent: true
            partition: [[leader], [others]], heal: 3s            | partition: [[2], [1, 3]], heal: 3s
            partition: [[leader, 1], [others]], for: 2s          | partition: [[2, 1], [3]], for: 2s
            partition: [[leader], [1, 2, 3]], for: 2s            | partition: [[2], [1, 3]], for: 2s
            partition: [[1], [others]], for: 2s                  | partition: [[1], [2, 3]], for: 2s
            clog: leader->any, for: 2s                           | clog: 2->any, for: 2s
            slow-link: leader--1, by: 1s                         | slow-link: 2--1, by: 1s
            flap: leader--any, up: 100ms, down: 900ms, for: 2s   | flap: 2--any, up: 100ms, down: 900ms, for: 2s
            match: ACK any->leader, do: hold }, { at: 3s, release: ACK any->leader | match: ACK any->2, do: hold }, { at: 3s, release: ACK any->2
            """)
    void leaderIsTheNodeThatLeadsWhenTheFaultBegins(String byRole, String byId) {
        ScenarioRun.Outcome outcome = run("initial-leader: 2", "{ at: 1s, " + byRole + " }", "");

        assertThat(outcome.idleLines()).isEmpty();
        assertThat(outcome.fingerprint())
                .isEqualTo(
                        run("initial-leader: 2", "{ at: 1s, " + byId + " }", "").fingerprint());
        assertThat(ScenarioYaml.read("x", ScenarioYaml.write(outcome.scenario())))
                .isEqualTo(outcome.scenario());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            { at: 0s, cut: leader--any }                                               | there was no leader at 0
            { at: 0s, partition: [[leader], [others]] }                                | there was no leader at 0
            { at: 1s, cut: leader--3 }                                                 | separates no two nodes
            { at: 1s, crash: 1 }, { at: 2s, cut: 3--1, for: 1s }                       | a node that was down
            { at: 1s, crash: 1 }, { at: 2s, partition: [[1], [2, 3]] }                 | a node that was down
            { at: 1s, crash: 1 }, { at: 2s, flap: 1--3, up: 10ms, down: 10ms, for: 1s } | a node that was down
            { at: 1s, crash: 1, for: 2s }, { at: 2s, cut: 3--1 }, { at: 2500ms, heal: all } | a node that was down
            { at: 1s, crash: 1, for: 2s }, { at: 2s, cut: 3--1 }                       |
            { at: 1s, crash: 1, for: 2s }, { at: 2s, cut: 3->1 }                       |
            { at: 1s, crash: 1, for: 2s }, { at: 2s, cut: 1->3 }                       |
            { at: 1s, crash: 1 }, { at: 1s, crash: 2, for: 2s }, { at: 2s, cut: 3--1 } | a node that was down
            { at: 1s, crash: 1, for: 2s }, { at: 2s, partition: [[1], [2]] }           |
            { at: 1s, cut: 3--1 }, { at: 2s, match: any 3->1, do: duplicate }          | lost anyway
            { at: 1s, cut: 3--1 }, { at: 2s, slow-link: 3->1, by: 1ms }                | lost anyway
            { at: 1s, crash: 1 }, { at: 2s, match: any 3->1, do: drop }                | lost anyway
            { at: 1s, crash: 1 }, { at: 2s, slow-link: 3->1, by: 1s }                  | lost anyway
            { at: 1s, crash: 1 }, { at: 2s, clog: 3->1, for: 1s }                      | lost anyway
            { at: 1s, cut: 3--1 }, { at: 2s, match: any 3->1, do: hold }               | lost anyway
            { at: 1s, crash: 1, for: 2s }, { at: 2s, slow-link: 3->1, by: 1s, for: 500ms } |
            { at: 1s, cut: 3--1, for: 2s }, { at: 2s, match: any 3->1, do: hold, nth: 1, for: 1500ms } |
            { at: 1s, cut: 3--1, for: 2s }, { at: 2s, match: any 3->1, do: duplicate } |
            { at: 1s, slow-node: 1, by: 2s, for: 1s }                                  |
            { at: 1s, slow-node: 1, by: 2s, for: 1us }                                 | handled no event
            { when: not sent(ELECTON), crash: 1, for: 1s }                             | a negated moment
            """)
    void faultThatCannotMatterIsListed(String faults, String reason) {
        assertThat(run("", faults, "").idleLines().values())
                .hasSize(reason == null ? 0 : 1)
                .allMatch(why -> why.contains(reason));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            { at: 2s, crash: 1 }, { at: 1s, crash: 2, for: 1ms }         | 2.000 s, the time of { at: 2s, crash: 1 }
            { at: 2s, crash: 1 }, { at: 1s, cut: 1--2, for: 1500ms }     | 2.500 s, the end of { at: 1s, cut: 1--2, for: 1500ms }
            { at: 2s, crash: 3 }, { at: 1s, slow-link: 1->2, by: 1ms }   | s, the first message hit by { at: 1s, slow-link: 1->2, by: 1ms }
            { at: 1s, crash: 1 }, { when: crashed, after: 1s, crash: 2 } | 2.000 s, the time of { when: crashed, after: 1s, crash: 2 }
            """)
    void deadlineNamesTheLastFaultWhetherOrNotItIsMet(String faults, String origin) {
        ScenarioRun.Outcome outcome = run("", faults, "eventually: { agreed-leader: 1s }");

        assertThat(outcome.explain(outcome.expectations().get(0)).get(0))
                .startsWith("the deadline counts from 2.")
                .endsWith(origin);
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
