package dev.regente.sim.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doNothing;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;

import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.Rule;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Violation;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs that need two features of the election at once. Each fails without one rule, and holds with it. */
class CombinedFeaturesTest {
    private static final List<String> ALGORITHMS = List.of("bully", "ring");

    private record Case(String name, Rule rule, String failure, String cluster, String rest) {
        Scenario with(String algorithm) {
            return ScenarioYaml.read(
                    name, "until: 30s\ncluster: { algorithm: " + algorithm + ", " + cluster + " }\n" + rest);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static Case restore(String name, int nodes, String faults) {
        return new Case(
                name, Rule.ABOVE_TERMS_OF_OTHER_LISTS, "one-leader-per-term", "nodes: " + nodes, "faults:\n" + faults);
    }

    static Stream<Case> cases() {
        return Stream.of(
                new Case(
                        "the lease of a single voter outlives two changes",
                        Rule.LEASE_GRANTED_BEFORE_CHANGE,
                        "one-leader-at-a-time",
                        "nodes: 3, lease: 500ms, settings: { restart-lease: 3s }",
                        """
                        faults:
                          - { at: 0s, members: [1] }
                          - { at: 1s, crash: 1, for: 10ms }   # from now on, node 1 has the long lease
                          - { at: 2s, members: [1, 2, 3] }
                          - { at: 2500ms, partition: [[1], [2, 3]] }
                        """),
                new Case(
                        "the lease of three voters outlives their growth to five",
                        Rule.LEASE_GRANTED_BEFORE_CHANGE,
                        "one-leader-at-a-time",
                        "nodes: 5, lease: 500ms, settings: { restart-lease: 3s }",
                        """
                        faults:
                          - { at: 0s, members: [1, 2, 3] }
                          - { at: 1s, crash: [2, 3], for: 10ms }
                          - { at: 6s, members: [1, 2, 3, 4, 5] }
                          - { at: 6600ms, partition: [[2, 3], [1, 4, 5]] }
                        """),
                restore("the only voter that is asked has missed a term of the earlier list", 3, """
                          - { at: 0s, cut: 1--3, for: 3s }
                          - { at: 2s, members: [1, 3] }
                          - { at: 2800ms, restore: 3, to: 2700ms ago }
                        """),
                restore("the only other voter has never met the lost disk", 3, """
                          - { at: 0s, cut: 1--3, for: 5s }
                          - { at: 2s, members: [1, 3] }
                          - { at: 4s, crash: 2 }
                          - { at: 4500ms, crash: 1, for: 10ms }   # it forgets the terms of which it has only heard
                          - { at: 2800ms, crash: 3, for: 2s }
                          - { at: 2800ms, wipe: 3 }
                        """),
                restore("the restored voter adopts a removal that was never completed", 3, """
                          - { at: 2s, members: [1, 3] }
                          - { when: explained(members), times: 4, partition: [[3], [1, 2]], for: 1900ms }
                          - { at: 3800ms, partition: [[2], [1, 3]] }
                          - { at: 3800ms, restore: 1, to: 3s ago }
                        """),
                restore("neither of two voters knows that a third was added", 3, """
                          - { at: 0s, members: [1, 2] }
                          - { at: 1s, members: [1, 2, 3] }
                          - { when: explained(members), times: 6, crash: 1, for: 3s }
                          - { at: 2s, crash: 2, for: 100ms }
                          - { at: 4s, crash: 3 }
                          - { at: 4s, restore: 2, to: 3500ms ago }
                        """),
                restore("answers name a list that the restored voter has not received", 5, """
                          - { at: 0s, members: [1, 2, 3] }
                          - { at: 1s, members: [1, 2, 3, 4, 5] }
                          - { at: 2s, partition: [[1, 2], [3, 4, 5]], heal: 4s }
                          - { at: 2s, crash: 3, for: 100ms }
                          - { at: 4s, crash: [4, 5] }
                          - { at: 4s, restore: 3, to: 3500ms ago }
                          - { at: 4s, match: MEMBERS any->3, do: drop, for: 200ms }
                        """),
                new Case(
                        "the former only voter is restored, and first reaches the removed node",
                        Rule.ONLY_VOTER_BY_OWN_LIST,
                        "leader-within-bound",
                        "nodes: 3",
                        """
                        faults:
                          - { at: 0s, members: [1, 2] }
                          - { at: 2s, members: [1] }
                          - { at: 4s, members: [1, 3] }
                          - { at: 6s, cut: 1--3, for: 3s }
                          - { at: 6s, restore: 1, to: 5s ago }
                        """),
                new Case(
                        "a node is removed, restored and added again",
                        Rule.ASK_AGAIN_AFTER_CHANGE,
                        "agreed-leader",
                        "nodes: 3",
                        """
                        faults:
                          - { at: 2s, crash: 1, for: 2s }
                          - { at: 2s, members: [2, 3] }
                          - { at: 4s, restore: 1, to: 3s ago }
                          - { at: 6s, members: [1, 2, 3] }
                          - { at: 10s, crash: 3 }
                        expect: { eventually: { agreed-leader: 10s } }
                        """),
                new Case(
                        "a late notice for the lost disk reaches the empty one",
                        Rule.NOTICE_ONLY_FOR_KNOWN_DISK,
                        "explained(replaced)",
                        "nodes: 3",
                        """
                        network: { reorder: true }
                        faults:
                          - { at: 0s, match: GREETING 1->2, nth: 1, do: delay 1500ms }
                          - { at: 0s, match: REPLACE-REFUSED 2->1, do: delay 1s }
                          - { at: 1s, crash: 1, for: 10ms }
                          - { at: 2s, crash: 1, for: 10ms }
                          - { at: 2s, wipe: 1 }
                        expect: { always: [not explained(replaced)] }
                        """));
    }

    private static ScenarioRun.Outcome run(Scenario scenario, Rule... removed) {
        ElectionSystem system = new ElectionSystem(Set.of(removed));
        return new ScenarioRun(removed.length == 0 ? system : system.withoutEarlyChecks(), scenario).run();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void holdsOnlyWithItsRule(Case given) {
        for (String algorithm : ALGORITHMS) {
            ScenarioRun.Outcome outcome = run(given.with(algorithm));
            assertThat(outcome.firstFailure()).as(algorithm).isEqualTo("none");
            assertThat(outcome.findings()).as(algorithm).isEmpty();
        }
        assertThat(run(given.with("bully"), given.rule()).firstFailure()).contains(given.failure());
    }

    @Test
    void withEqualLeasesTheClusterGrowsAsQuicklyAsWithoutTheWait() {
        Scenario growth = ScenarioYaml.read("growth", """
                until: 3s
                cluster: { nodes: 5 }
                faults: [{ at: 0s, members: [1] }, { at: 1s, members: [1, 2, 3, 4, 5] }]
                """);

        ScenarioRun.Outcome outcome = run(growth);

        assertThat(outcome.report()).containsEntry("voters", List.of(1, 2, 3, 4, 5));
        assertThat(outcome.fingerprint())
                .isEqualTo(run(growth, Rule.LEASE_GRANTED_BEFORE_CHANGE).fingerprint());
    }

    @Test
    void restoreAmongThreeVotersThatAllAnswerSkipsNoTerms() {
        Scenario restore = ScenarioYaml.read("restore", """
                until: 12s
                cluster: { nodes: 3 }
                faults:
                  - { at: 0s, members: [1] }
                  - { at: 1s, members: [1, 2, 3] }
                  - { at: 4s, restore: 2, to: 1s ago }
                  - { at: 6s, crash: leader }
                """);

        List<Long> tokens = new ArrayList<>();
        Checker elections = (occurrence, world) -> occurrence.notices().stream()
                .filter(ElectionNotice.Elected.class::isInstance)
                .forEach(notice -> tokens.add(((ElectionNotice.Elected) notice).token()));

        new ScenarioRun(restore).run(Choices.seeded(1), List.of(elections));

        assertThat(tokens).containsExactly(1L, 2L);
    }

    @Test
    void nodesThatNeverElectAreBlamedOnALossyNetworkToo() {
        ScenarioRun.Outcome outcome = run(ScenarioYaml.read("lossy", """
                until: 20s
                cluster: { nodes: 5 }
                network: { loss: 10% }
                faults: [{ at: 0s, match: VOTE any->any, do: corrupt }]
                """));

        assertThat(outcome.findings()).extracting(Violation::property).contains("leader-within-bound");
    }

    @Test
    void listThatNeedsNeitherOfTwoVotersIsOutsideTheAssumptions() {
        ScenarioRun.Outcome outcome = run(ScenarioYaml.read("two clusters", """
                until: 14s
                cluster: { nodes: 5 }
                faults:
                  - { at: 0s, members: [1, 2] }
                  - { at: 1s, members: [1, 2, 3] }
                  - { when: explained(members), times: 6, crash: 1, for: 7s }
                  - { at: 2s, members: [2, 3, 4, 5] }
                  - { at: 4s, members: [3, 4, 5] }
                  - { at: 7s, partition: [[1, 2], [3, 4, 5]] }
                  - { at: 7500ms, restore: 2, to: 7s ago }
                """));

        assertThat(outcome.firstFailure()).isEqualTo("none");
        assertThat(outcome.findings().get(0).detail()).contains("missed a list that needs neither of them");
    }

    @Test
    void secondRestoreThatTheOtherVoterHasMissedIsOutsideTheAssumptions() {
        ScenarioRun.Outcome outcome = run(ScenarioYaml.read("two restores", """
                until: 12s
                cluster: { nodes: 3 }
                faults:
                  - { at: 0s, members: [1, 2] }
                  - { at: 1s, members: [1, 2, 3] }
                  - { when: explained(members), times: 6, crash: 1, for: 1900ms }
                  - { at: 2500ms, crash: 3, for: 1s }
                  - { at: 3s, restore: 2, to: 2500ms ago }
                  - { at: 3300ms, partition: [[1], [2, 3]], heal: 8s }
                  - { at: 5s, crash: 3, for: 10ms }   # a second term that node 1 misses
                  - { at: 7s, crash: 3 }
                  - { at: 8s, restore: 2, to: 7500ms ago }
                """));

        assertThat(outcome.firstFailure()).isEqualTo("none");
        assertThat(outcome.findings().get(0).detail()).contains("skipped to the same terms as an earlier one");
    }

    @Test
    void longerLeaseOfAnUnaskedVoterIsOutsideTheAssumptions() {
        ScenarioRun.Outcome outcome = run(ScenarioYaml.read("longer lease", """
                until: 12s
                cluster: { nodes: 3, lease: 5s, preemption: { afterStable: 1s }, settings: { restart-lease: 500ms } }
                faults:
                  - { at: 0s, members: [1, 2] }
                  - { at: 1ms, crash: 1, for: 1ms }   # node 1 knows only the short lease
                  - { at: 1s, members: [1, 2, 3] }
                  - { when: explained(members), times: 6, partition: [[1], [2, 3]], for: 5s }
                  - { at: 6s, partition: [[1, 2], [3]] }
                  - { at: 6s, restore: 2, to: 5995ms ago }   # before its first vote
                """));

        assertThat(outcome.firstFailure()).isEqualTo("none");
        assertThat(outcome.findings().get(0).detail()).contains("does not know the longer lease of n3");
    }

    /** The next process of the sender's machine has the id of the receiver. */
    @Test
    void heldMessageKeepsTheIdOfItsSender() {
        Scenario scenario = ScenarioYaml.read("held", """
                until: 4s
                cluster: { nodes: 4, initial-leader: 3 }
                faults:
                  - { at: 0s, match: HEARTBEAT 3--4, nth: 1, do: hold, for: 2s }
                  - { at: 500ms, members: [2, 3, 4] }
                  - { at: 1500ms, crash: 3, silent: true }
                  - { at: 1501ms, restart: 3, as: 4 }
                  - { at: 2s, release: HEARTBEAT 3--4 }
                """);

        assertThat(new ScenarioRun(scenario).run().firstFailure()).isEqualTo("none");
    }

    private static ScenarioRun.Outcome runWrapped(Scenario scenario, Consumer<SystemRun> change) {
        SystemRun wrapper = mock(SystemRun.class, delegatesTo(new ElectionSystem().open(scenario)));
        change.accept(wrapper);
        SystemUnderTest system = mock(SystemUnderTest.class, delegatesTo(new ElectionSystem()));
        doReturn(wrapper).when(system).open(any());
        return new ScenarioRun(system, scenario).run();
    }

    /** No election meets this bound. In the first row, node 2 is too late to found the cluster, and waits for node 3. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            { at: 0s, partition: [[1, 3], [2]], heal: 300ms }, { at: 300ms, crash: 3 } | none
            { at: 0s, crash: 3 }                                                       | agreed-leader
            { at: 1s, crash: 3 }                                                       | agreed-leader
            """)
    void agreementIsDemandedOnlyOfNodesThatCanGetTheirVotes(String faults, String failure) {
        Scenario scenario = ScenarioYaml.read("late starter", "until: 2s\nfaults: [" + faults + "]");

        ScenarioRun.Outcome outcome =
                runWrapped(scenario, wrapper -> doReturn(1L).when(wrapper).agreedWithinNanos());

        assertThat(outcome.firstFailure()).startsWith(failure);
    }

    /** A system of one's own may wrap the library's, and forward only the methods that an earlier release had. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void wipedSingleVoterIsOutsideTheAssumptionsOfAWrappedSystem(boolean forwardsWatchAssumptions) {
        Scenario scenario = ScenarioYaml.read("single voter", """
                until: 6s
                cluster: { nodes: 3 }
                faults:
                  - { at: 0s, members: [1] }
                  - { at: 1s, members: [1, 2, 3] }
                  - { at: 3s, partition: [[1], [2, 3]] }
                  - { at: 3s, crash: 1, for: 10ms }
                  - { at: 3s, wipe: 1 }
                """);
        ScenarioRun.Outcome outcome = runWrapped(scenario, wrapper -> {
            if (!forwardsWatchAssumptions) {
                doNothing().when(wrapper).watchAssumptions(any(), any());
            }
        });

        assertThat(outcome.firstFailure()).isEqualTo("none");
        assertThat(outcome.findings().get(0).detail()).contains("only voter");
    }

    @Test
    void lostDiskAndLateStarterAreOutsideTheAssumptions() {
        ScenarioRun.Outcome outcome = run(ScenarioYaml.read("second cluster", """
                until: 5s
                cluster: { nodes: 3 }
                faults:
                  - { at: 0s, partition: [[3], [1, 2]], heal: 2s }
                  - { at: 2s, partition: [[2], [1, 3]] }
                  - { at: 2s, crash: 1, for: 10ms }
                  - { at: 2s, wipe: 1 }
                """));

        assertThat(outcome.held()).isTrue();
        assertThat(outcome.findings())
                .filteredOn(finding -> finding.property().equals("one-leader-per-term"))
                .map(Violation::detail)
                .first()
                .asString()
                .contains("2 of 3 voters lost their disks or had never been admitted");
    }
}
