package dev.regente.sim.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.protocol.Rule;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Violation;
import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Slow nodes and failed disks excuse a check of liveness where L1 promises nothing, and nowhere else. */
class NodeHealthTest {
    private static Scenario scenario(String cluster, String faults, String expect) {
        return ScenarioYaml.read(
                "test",
                "{ until: 25s, cluster: { %s }, faults: [%s], expect: { %s } }".formatted(cluster, faults, expect));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bully    | { at: 1s, fail-disk: 1 }, { at: 2s, crash: leader }                                  | agreed-leader       | the disk of n1 has failed
            ring     | { at: 1s, slow-node: all, by: 200ms }                                                | agreed-leader       | is so slow
            bully    | { at: 2s, slow-disk: all, by: 15s, for: 2s }, { at: 2s, crash: leader, for: 1s }     | leader-within-bound | a disk write
            bully    | { at: 1s, slow-node: all, by: 15s, for: 1s }                                         | agreed-leader       | is so slow
            database | { at: 1s, slow-disk: 3, by: 2s }                                                     | leader-within-bound | the database
            """)
    void lackOfAHealthyMajorityIsAFindingUnlessTheUserExpectsOtherwise(
            String algorithm, String faults, String property, String reason) {
        ScenarioRun.Outcome outcome = new ScenarioRun(scenario("algorithm: " + algorithm, faults, "")).run();

        assertThat(outcome.violations()).isEmpty();
        assertThat(outcome.findings())
                .anyMatch(each -> each.property().equals(property)
                        && each.detail().contains("outside the assumptions: answers-in-time")
                        && each.detail().contains(reason));
        for (String expect : List.of("eventually: { agreed-leader: 9s }", "always: [" + property + "]")) {
            assertThat(new ScenarioRun(scenario("algorithm: " + algorithm, faults, expect))
                            .run()
                            .held())
                    .as(expect)
                    .isFalse();
        }
    }

    @Test
    void repeatedFindingsOfLivenessDoNotHideASplitBrain() {
        Scenario scenario = ScenarioYaml.read("test", """
                until: 720s
                faults:
                  - { at: 0s, slow-disk: all, by: 2s, for: 700s }
                  - { at: 715s, suspend: leader, for: 3s }
                """);

        assertThat(new ScenarioRun(scenario).run().findings())
                .hasSizeBetween(100, 110)
                .anyMatch(each -> each.property().equals("one-leader-at-a-time"));
    }

    /** The violation is planted at an event of node 3, after 20 s. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            leader-within-bound   | slow-disk: all, by: 240ms           | true
            leader-within-bound   | slow-disk: all, by: 245ms           | false
            leader-within-bound   | slow-node: all, by: 10ms            | true
            leader-within-bound   | slow-node: 1, by: 50ms              | true
            leader-within-bound   | slow-node: 3, by: 30ms              | true
            leader-within-bound   | slow-node: 1, by: 51ms              | true
            leader-within-bound   | slow-node: 3, by: 51ms              | false
            leader-within-bound   | slow-node: 3, by: 51ms, for: 2s     | true
            agreed-leader         | slow-node: 3, by: 51ms              | false
            stable-leader         | slow-node: 1, by: 51ms              | true
            stable-leader         | slow-node: 3, by: 51ms              | false
            followed-within-bound | slow-node: 1, by: 51ms              | true
            leader-within-bound   | slow-disk: 1, by: 2s                | true
            leader-within-bound   | slow-disk: [1, 2], by: 2s           | false
            leader-within-bound   | slow-disk: [1, 2], by: 15s, for: 2s | true
            leader-within-bound   | slow-disk: [1, 2], by: 2s, for: 17s | false
            leader-within-bound   | fail-disk: 1                        | true
            leader-within-bound   | fail-disk: [1, 2]                   | false
            followed-within-bound | slow-disk: 1, by: 2s                | true
            followed-within-bound | slow-disk: 3, by: 2s                | false
            no-votes-when-cut-off | fail-disk: [1, 2]                   | true
            undisturbed-lead      | slow-node: 1, by: 2s                | true
            undisturbed-lead      | slow-node: 3, by: 2s                | false
            warned-before-loss    | slow-disk: [1, 2], by: 2s           | true
            warned-before-loss    | slow-node: 3, by: 2s                | false
            terms-bounded         | fail-disk: 1                        | true
            terms-bounded         | slow-node: 1, by: 2s                | true
            terms-bounded         | slow-node: [1, 2], by: 2s           | false
            stable-leader         | slow-disk: 1, by: 2s                | true
            stable-leader         | fail-disk: 1                        | true
            stable-leader         | slow-node: 3, by: 2s                | false
            one-leader-at-a-time  | slow-node: all, by: 2s              | true
            """)
    void excuseIsAsNarrowAsTheGuarantee(String property, String fault, boolean isViolation) {
        assertThat(runWithPlantedViolation(scenario("", "{ at: 1s, " + fault + " }", ""), property))
                .hasSize(isViolation ? 1 : 0);
    }

    /** The leader is paused from 2 s to 4 s, and nobody can replace it. Its lease ends before 2.5 s. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            at: 3s, drift-clock: 3, by: 0.1%     |               | 0
            at: 2100ms, drift-clock: 3, by: 0.1% |               | 0
            at: 2100ms, drift-clock: 3, by: 0.1% | EARLY_WARNING | 1
            at: 3s, slow-node: 3, by: 1ms        |               | 0
            at: 3s, slow-node: 3, by: 1ms        | EARLY_WARNING | 1
            """)
    void clockThatIsSetDuringAPauseGivesNoFalseAlarmOfAMissingWarning(String fault, Rule removed, int alarms) {
        Scenario scenario = ScenarioYaml.read("paused", """
                until: 5s
                cluster: { nodes: 3, safety: tokens }
                faults: [{ at: 2s, crash: [1, 2], silent: true }, { at: 2s, pause: 3, for: 2s }, { %s }]
                """.formatted(fault));

        ElectionSystem system = new ElectionSystem(removed == null ? Set.of() : Set.of(removed));

        assertThat(new ScenarioRun(system, scenario).run().violations()).hasSize(alarms);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            preemption: { afterStable: 3s } | 3 | 60ms | 0
            preemption: { afterStable: 3s } | 3 | 1ms  | 1
            preemption: { afterStable: 3s } | 1 | 60ms | 1
            preemption: sticky              | 3 | 60ms | 1
            """)
    void onlyAStarvedPreferredLeaderExcusesTheCounts(String cluster, int node, String delay, int alarms) {
        Scenario scenario = scenario(cluster, "{ at: 1s, slow-node: %d, by: %s }".formatted(node, delay), "");

        assertThat(runWithPlantedViolation(scenario, "terms-bounded")).hasSize(alarms);
        assertThat(runWithPlantedViolation(scenario, "leader-changes-bounded")).hasSize(alarms);
    }

    @Test
    void starvedNodeIsNoExcuseIfItMayNotLead() {
        Scenario scenario =
                scenario("settings: { roles: [voter, voter, witness] }", "{ at: 1s, slow-node: 3, by: 60ms }", "");
        assertThat(runWithPlantedViolation(scenario, "leader-within-bound")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a: [1, 2], b: [3]      | a--b: 220ms                         | 1ms   |                           | true
            a: [1, 2], b: [3]      | a->b: 1ms, b->a: 450ms              | 1ms   |                           | true
            a: [1, 2], b: [3]      | a--b: 220ms                         | 1ms   | { at: 1s, crash: 1 }      | false
            a: [1, 2], b: [3]      | a--b: 220ms                         | 1ms   | { at: 1s, crash: 1, for: 1s } | true
            a: [1, 2], b: [3]      | a--b: 220ms                         | 1ms   | { at: 1s, slow-disk: 1, by: 1ms } | true
            a: [1, 2], b: [3]      | a--b: 220ms                         | 1ms   | { at: 1s, slow-disk: 1, by: 2s } | false
            a: [1, 2], b: [3]      | a--b: 220ms                         | 1ms   | { at: 1s, slow-node: 2, by: 1ms } | true
            a: [1, 2], b: [3]      | a--b: 220ms                         | 1ms   | { at: 1s, slow-node: 2, by: 200ms } | false
            a: [1, 2], b: [3]      | a--b: 220ms                         | 1ms   | { at: 1s, slow-link: 1->2, by: 1ms } | true
            a: [1, 2], b: [3]      | a--b: 220ms                         | 1ms   | { at: 1s, slow-link: 1->2, by: 220ms } | false
            a: [1, 2], b: [3]      | a--b: 220ms                         | 300ms |                           | false
            a: [1], b: [2], c: [3] | a--b: 220ms, a--c: 220ms, b--c: 220ms | 1ms |                           | false
            a: [1], b: [2], c: [3] | a--b: 220ms, a--c: 220ms, b--c: 150ms | 1ms |                           | true
            """)
    void distantRegionIsNoExcuseForACloseMajority(
            String regions, String between, String sync, String fault, boolean isViolation) {
        Scenario scenario =
                ScenarioYaml.read("test", """
                until: 25s
                network: { regions: { %s }, between: { %s } }
                storage: { sync: %s }
                faults: [%s]
                """.formatted(regions, between, sync, fault == null ? "" : fault));
        assertThat(runWithPlantedViolation(scenario, "leader-within-bound")).hasSize(isViolation ? 1 : 0);
    }

    private static List<Violation> runWithPlantedViolation(Scenario scenario, String property) {
        Checker planted = (occurrence, world) -> {
            if (world.now() > 20_000_000_000L
                    && occurrence.node() != null
                    && occurrence.node().number() == 3) {
                world.violation(property, occurrence.node(), "planted");
            }
        };
        return new ScenarioRun(scenario)
                .run(Choices.seeded(1), List.of(planted))
                .violations();
    }

    /** The disk becomes slow after the last write of node 3. Its late vote for itself makes node 2 renew its term. */
    @Test
    void oneFailedReturnOfThePreferredLeaderBreaksNoGuarantee() {
        ScenarioRun.Outcome outcome = new ScenarioRun(ScenarioYaml.read("test", """
                        until: 40s
                        cluster: { safety: leased, preemption: { afterStable: 12s } }
                        faults:
                          - { at: 3s, crash: 3, for: 3s }
                          - { at: 7s, slow-disk: 3, by: 700ms }
                        """)).run();

        assertThat(outcome.violations()).isEmpty();
        assertThat(outcome.findings()).isEmpty();
    }

    /** Only the votes of nodes 1 and 4 are left for the preferred node 5, and node 1 cannot store its vote in time. */
    @ParameterizedTest
    @ValueSource(strings = {"tokens", "leased"})
    void preferredLeaderThatNeedsASlowVoterIsAFinding(String safety) {
        ScenarioRun.Outcome outcome = new ScenarioRun(ScenarioYaml.read("test", """
                        until: 60s
                        cluster: { nodes: 5, safety: %s, preemption: { afterStable: 3s } }
                        faults:
                          - { at: 1500ms, crash: 5, for: 1s }
                          - { at: 3s, slow-disk: 1, by: 2s }
                          - { at: 3s, partition: [[5], [2, 3]] }
                        """.formatted(safety))).run();

        assertThat(outcome.violations()).isEmpty();
        assertThat(outcome.findings())
                .anyMatch(each -> each.property().equals("stable-leader")
                        && each.detail().contains("n5 reaches a majority only with a slow voter"));
    }

    /** Node 3, at which the violation is planted, always reaches a healthy majority. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            { afterStable: 1h } | slow-disk: 1, by: 2s | [[5], [2, 4]]    | false
            sticky              | slow-disk: 1, by: 2s | [[5], [2, 4]]    | true
            { afterStable: 1h } | fail-disk: 1         | [[5], [2, 4]]    | true
            { afterStable: 1h } | slow-disk: 5, by: 2s | [[5], [2, 4]]    | true
            { afterStable: 1h } | slow-disk: 1, by: 2s | [[5], [1, 2, 4]] | true
            { afterStable: 1h } | slow-disk: 1, by: 2s | [[5], [2]]       | true
            { afterStable: 1h } | slow-disk: 1, by: 2s | [[2], [4, 5]]    | true
            """)
    void slowVoterIsAnExcuseOnlyIfAPreferredLeaderNeedsIt(
            String preemption, String fault, String partition, boolean isViolation) {
        Scenario scenario = scenario(
                "nodes: 5, preemption: " + preemption,
                "{ at: 1s, " + fault + " }, { at: 1s, partition: " + partition + " }",
                "");

        assertThat(runWithPlantedViolation(scenario, "stable-leader")).hasSize(isViolation ? 1 : 0);
    }

    /** Without the rule, a leader that hears nothing keeps the others from electing a new one. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ at: 1s, slow-disk: all, by: 5ms }, { at: 2s, cut: any->leader, silent: true }",
                "{ at: 1s, slow-disk: 1, by: 2s }, { at: 2s, cut: any->leader, silent: true }",
                "{ at: 0s, slow-disk: all, by: 1s, for: 11s }, { at: 14s, cut: any->leader, silent: true }"
            })
    void missingRuleIsNoticedBesideSlowDisks(String faults) {
        Scenario scenario = scenario("nodes: 5", faults, "");

        assertThat(new ScenarioRun(scenario).run().violations()).isEmpty();
        assertThat(new ScenarioRun(new ElectionSystem(Set.of(Rule.HEARTBEATS_STOP)), scenario)
                        .run()
                        .firstFailure())
                .startsWith("leader-within-bound");
    }
}
