package dev.regente.sim.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.yaml.ScenarioYaml;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An excuse is as large as its cause, and ends with it. L1 allows 9.2 s for an election. */
class JudgedGuaranteesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        safety: leased      | { at: 1s, crash: leader }                            | [L1, S1, S2] | []           |
        safety: tokens      | { at: 1s, crash: leader }                            | [L1, S1]     | []           |
        safety: classic     | { at: 1s, jump-clock: 1, by: 1s }                    | []           | []           |
        algorithm: database | { at: 1s, slow-link: any--any, by: 1ms }             | [L1, S1, S2] | []           |
        algorithm: database | { at: 1s, slow-link: any--3, by: 1s }                | [S1, S2]     | [L1]         | no-message-faults
        algorithm: database | { at: 1s, restore: [1, 2], to: 1s ago, silent: true } | [L1, S1, S2] | []          |
        algorithm: database | { at: 1s, crash: [1, 2], for: 1s }, { at: 1s, wipe: all } | [L1, S1, S2] | []      |
        algorithm: database | { at: 1s, restore: 3, to: 1s ago }                   | []           | [L1, S1, S2] | no-disk-loss
        safety: leased      | { at: 5s, crash: leader }                            | [S1, S2]     | []           |
        safety: leased      | { at: 11990ms, crash: leader }                       | [S1, S2]     | [L1]         | before the deadline
        safety: leased      | { at: 1s, crash: [2, 3] }                            | [S1, S2]     | [L1]         | no node that may lead
        safety: leased      | { at: 1s, drift-clock: 1, by: -10% }                 | [L1, S1, S2] | []           |
        safety: leased      | { at: 1s, drift-clock: 1, by: -100001ppm }           | [S1]         | [L1, S2]     | clock-bound
        safety: leased      | { at: 1s, jump-clock: 1, by: 1s }                    | [S1]         | [L1, S2]     | clock-bound
        safety: leased      | { at: 1s, slow-link: any--any, by: 190ms }           | [L1, S1, S2] | []           |
        safety: leased      | { at: 1s, slow-link: any--any, by: 200ms }           | [S1, S2]     | [L1]         | no-message-faults
        settings: { roles: [witness, witness, voter] } | { at: 1s, slow-link: any--any, by: 200ms } | [S1, S2] | [L1, L2] | no-message-faults
        safety: leased      | { at: 1s, slow-link: any--1, by: 1s }                | [L1, S1, S2] | []           |
        safety: leased      | { at: 1s, clog: any--any, for: 1s }                  | [L1, S1, S2] | []           |
        safety: leased      | { at: 1s, clog: any--any, for: 3s }                  | [S1, S2]     | [L1]         | no-message-faults
        safety: leased      | { at: 1s, match: HEARTBEAT 3->1, do: drop }          | [S1, S2]     | [L1]         | no-message-faults
        safety: leased      | { at: 1s, match: HEARTBEAT any->any, do: duplicate } | [L1, S1, S2] | []           |
        safety: leased      | { at: 1s, slow-disk: [2, 3], by: 1s }                | [S1, S2]     | [L1]         | answers-in-time
        safety: leased      | { at: 1s, slow-node: 1, by: 60ms }                   | [L1, S1, S2] | []           |
        safety: leased      | { at: 1s, slow-node: 3, by: 60ms }                   | [S1, S2]     | [L1]         | n3 is starved
        safety: leased      | { at: 1s, restore: [1, 2, 3], to: 1ms ago }          | [L1, S1, S2] | []           |
        safety: leased      | { at: 1s, restore: 1, to: 1s ago, silent: true }     | []           | [L1, S1, S2] | honest-disk
        safety: leased      | { at: 1s, members: [2, 3] }                          | [L1, S1, S2] | []           |
        down: [1]           | { at: 1s, crash: 3 }, { at: 2s, restart: 1 }         | [S1, S2]     | [L1]         | n1 has no vote
        down: [1]           | { at: 1s, crash: [2, 3] }, { at: 2s, restart: 1 }    | [S1, S2]     | [L1]         | no node that may lead
        down: [1]           | { at: 1s, jump-clock: 1, by: 1s }                    | [L1, S1, S2] | []           |
        down: [1]           | { at: 1s, suspend: 1, for: 1s }                      | [L1, S1, S2] | []           |
        safety: leased      | { at: 0s, drift-clock: leader, by: 15% }             | [L1, S1, S2] | []           |
        safety: leased      | { at: 0s, restore: leader, to: 1s ago, silent: true } | [L1, S1, S2] | []          |
        safety: leased      | { at: 1s, restart: 1, as: 2 }                        | [L1, S1, S2] | []           |
        """)
    void guaranteeIsJudgedOrNamedWithItsReason(
            String cluster, String fault, String judged, String unjudged, String reason) {
        ScenarioRun.Outcome outcome = new ScenarioRun(ScenarioYaml.read(
                        "test", "{ until: 12s, cluster: { nodes: 3, %s }, faults: [%s] }".formatted(cluster, fault)))
                .run();

        assertThat(outcome.firstFailure()).isEqualTo("none");
        assertThat(outcome.judgedGuarantees()).hasToString(judged);
        assertThat(outcome.unjudgedGuarantees().keySet()).hasToString(unjudged);
        assertThat(outcome.unjudgedGuarantees().values())
                .allSatisfy(why -> assertThat(why).contains(reason));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        safety: leased      | latency: 150ms, loss: 5% | { at: 2s, crash: 1 }                             | the network loses
        safety: tokens, settings: { roles: [witness, witness, voter] } | latency: 200ms | { at: 2s, crash: 1 }                                       | at most 133 ms
        safety: tokens      | latency: { uniform: [1ms, 200ms] } | { at: 2s, crash: 1 }                    |
        algorithm: database | loss: 20%      | { at: 2s, crash: 1 }                                       | lease store
        settings: { roles: [witness, witness, voter] } | loss: 0% | { at: 1s, slow-link: any--any, by: 220ms }                 | no-message-faults
        safety: leased      | straggle: 2%   | { at: 2s, crash: 1 }, { at: 5s, slow-link: any->any, by: 150ms } | lost or late
        safety: leased      | straggle: 2%   | { at: 2s, crash: 1 }, { at: 5s, slow-node: all, by: 45ms } | lost or late
        down: [3]           | straggle: 2%   | { at: 0s, members: [1, 2] }, { at: 2s, members: [1, 2, 3] }, { at: 5s, slow-link: any->any, by: 150ms } | change of members
        safety: leased      | loss: 1ppm     | { at: 15s, pause: leader, for: 2s }                        |
        safety: leased      | loss: 1ppm     | { at: 15s, clog: any--any, for: 2s }                       |
        safety: leased      | loss: 1ppm     | { at: 15s, members: [1, 2] }                               |
        safety: tokens      | latency: 100ms | { at: 15s, slow-link: leader--any, by: 100ms, for: 5s }    |
        preemption: { afterStable: 12s } | loss: 1ppm | { at: 2s, crash: 3, for: 3s }                    |
        """)
    void stabilityIsNamedOnlyIfALeadershipEndedAfterItsBound(
            String cluster, String network, String faults, String reason) {
        ScenarioRun.Outcome outcome = new ScenarioRun(ScenarioYaml.read(
                        "test",
                        "{ cluster: { nodes: 3, %s }, network: { %s }, faults: [%s] }"
                                .formatted(cluster, network, faults)))
                .run();

        assertThat(outcome.firstFailure()).isEqualTo("none");
        if (reason == null) {
            assertThat(outcome.unjudgedGuarantees()).isEmpty();
        } else {
            assertThat(outcome.unjudgedGuarantees().get("L2")).contains(reason);
        }
    }

    /** Node 4 waits 14 s for the answer of the slow node 5. */
    @Test
    void restoredDiskGetsTimeToFollowAfterALateAdmission() {
        ScenarioRun run = new ScenarioRun(ScenarioYaml.read("test", """
                seed: 223
                until: 40s
                cluster: { algorithm: ring, nodes: 5, safety: tokens, preemption: sticky, settings: { sessions: false } }
                network: { latency: { uniform: [1ms, 120ms] } }
                faults:
                  - { at: 5512ms, restore: 4, to: 1100ms ago }
                  - { at: 2858ms, slow-node: 5, by: 400ms }
                  - { at: 3531ms, cut: 2--3 }
                  - { at: 5283ms, restore: 5, to: 203ms ago }
                """));

        assertThat(run.run().firstFailure()).isEqualTo("none");
    }
}
