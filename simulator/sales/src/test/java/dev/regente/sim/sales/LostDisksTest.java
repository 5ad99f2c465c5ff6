package dev.regente.sim.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.confirmation.NonVoting;
import dev.regente.election.protocol.Rule;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Violation;
import dev.regente.sim.election.SweptRuns;
import dev.regente.sim.replay.GeneratedRun;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import dev.regente.support.Seeds;
import dev.regente.support.Sweep;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** No acknowledged sale is lost or doubled, and the shop sells again, when a disk is restored or lost while the members change. */
@Tag("slow")
class LostDisksTest {
    /** Returns the first property that the generator shows to be violated. */
    private static String findViolation(SalesNodeMutant mutant) {
        return LongStream.rangeClosed(1, 200)
                .mapToObj(seed -> new ScenarioRun(mutant, SalesScenarios.nodesWithOtherMembersAndLostDisks(seed))
                        .runUnhashed(Choices.seeded(seed), List.of()))
                .flatMap(outcome -> outcome.violations().stream())
                .map(Violation::property)
                .findFirst()
                .orElse("none");
    }

    @Test
    @Sweep(weight = 4)
    void noSaleIsLostAndSalesResume() {
        int[] seeds = Seeds.of(8, 2_000);
        int withoutWipes = 0;
        for (long seed : seeds) {
            Scenario scenario = SalesScenarios.nodesWithOtherMembersAndLostDisks(seed);
            if (mayFoundSecondCluster(scenario)) {
                withoutWipes++;
                scenario = scenario.withFaults(scenario.faults().stream()
                        .filter(fault -> !(fault instanceof Fault.Wipe))
                        .toList());
            }
            SweptRuns.check(new SalesNodeSystem(), scenario, GeneratedRun::check);
        }
        System.out.println(withoutWipes + " of " + seeds.length + " runs keep a disk that was drawn to be lost");
    }

    /**
     * A fault at the start can keep a voter from being admitted, and a wiped voter could found a cluster with it. Real nodes
     * would wait for all voters, but the simulator runs no founding rules.
     */
    private static boolean mayFoundSecondCluster(Scenario scenario) {
        return scenario.faults().stream().anyMatch(Fault.Wipe.class::isInstance)
                && scenario.faults().stream().anyMatch(fault -> fault.atNanos() > 0 && fault.atNanos() < 300_000_000);
    }

    @Test
    void runWithASecondFoundingIsKnownBeforehand() {
        assertThat(mayFoundSecondCluster(SalesScenarios.nodesWithOtherMembersAndLostDisks(520_008_843)))
                .isTrue();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "no sale is committed between the log's consent and a removal, 68295969",
        "a former leader counts a disk that it met while it was removed, 77796530",
        "a list that undoes a removal brings no lost disk back, 500003977",
        "an observer with a replaced disk that has missed two changes is not stale, 500001507",
        "nor is a removed node, 500003199",
        "nor a voter that has missed its removal, 510005505",
        "nor one that has caught up since it compared the lists, 223171845",
        "a third voter counts only once another node has the list that names it, 187661327"
    })
    void runThatHasFoundADefect(String story, long seed) {
        GeneratedRun.check(new SalesNodeSystem(), SalesScenarios.nodesWithOtherMembersAndLostDisks(seed));
    }

    @Test
    void generatorReachesEachNumberOfVotersAndEachWait() {
        Set<String> missing = new TreeSet<>(List.of("1", "2", "3", "5"));
        missing.addAll(List.of("UNKNOWN", "RESTORED", "REPLACES", "RESTORED_AMONG_TWO", "REPLACES_AMONG_TWO"));
        for (long seed = 1; seed <= 50 && !missing.isEmpty(); seed++) {
            new ScenarioRun(new SalesNodeSystem(), SalesScenarios.nodesWithOtherMembersAndLostDisks(seed))
                    .run(Choices.seeded(seed), List.of((occurrence, world) -> {
                        if (SalesClusterSimulation.ELECTION.equals(occurrence.part())) {
                            removeReached(
                                    missing, world.kernel(occurrence.node(), occurrence.part(), ElectionKernel.class));
                        }
                    }));
        }
        assertThat(missing).isEmpty();
    }

    private static void removeReached(Set<String> missing, ElectionKernel election) {
        NonVoting obstacle = election.findObstacle();
        if (obstacle != null) {
            missing.remove(obstacle.cause().name());
        } else if (election.memberList() != null && election.token() > 0) {
            missing.remove(String.valueOf(election.memberList().voters().size()));
        }
    }

    @Test
    void salesAreLostIfOneOfTwoVotersDoesNotWait() {
        assertThat(findViolation(new SalesNodeMutant(simulation -> simulation.protectsWrites = false)))
                .isIn("Agreement", "NoLoss", "NotTruncated", "Linearizable");
    }

    @Test
    void nodeThatIsAddedAgainStaysOutIfItDoesNotAskAgain() {
        assertThat(findViolation(SalesNodeMutant.without(Rule.ASK_AGAIN_AFTER_CHANGE)))
                .isIn("Agreed", "Converged");
    }

    /** The first settings of node 1 name only node 2, which has been removed since, and so accepts any disk. */
    @Test
    void serverOnAnEmptyDiskIsNotAdmittedByARemovedVoter() {
        String yaml = """
                name: a removed voter accepts an empty disk before it has passed on its list
                system: sales-nodes
                until: 32s
                cluster: { nodes: 4 }
                faults:
                  - { at: 0s, members: [1, 2] }
                  - { at: 1s, members: [1, 3, 4] }
                  - { at: 4s, partition: [[4], [1, 2, 3]], heal: 6s }
                  - { at: 6s, crash: [1, 3], for: 1s }
                  - { at: 6500ms, wipe: 1 }
                  - { at: 7s, match: MEMBERS any->1, do: drop, for: 200ms }
                """;
        // The seed decides whether the operator starts the server or runs node replace first.
        List<Scenario> scenarios = LongStream.rangeClosed(1, 4)
                .mapToObj(seed -> ScenarioYaml.read("empty", yaml + "seed: " + seed + "\n"))
                .toList();
        scenarios.forEach(scenario -> GeneratedRun.check(new SalesNodeSystem(), scenario));
        SalesNodeMutant mutant = SalesNodeMutant.without(Rule.ABOVE_TERMS_OF_OTHER_LISTS);
        assertThat(scenarios)
                .flatExtracting(each -> new ScenarioRun(mutant, each).run().violations())
                .extracting(Violation::property)
                .contains("Agreement");
    }

    static Stream<String> knownLosses() {
        return Stream.of("""
                name: a restored node does not know that a third voter was added
                cluster: { nodes: 3 }
                faults:
                  - { at: 0s, members: [1, 2] }
                  - { at: 1s, crash: 3, for: 1s }
                  - { at: 1s, members: [1, 2, 3] }
                  - { at: 2s, crash: 1, for: 2s }
                  - { at: 4s, crash: 3, for: 3s }
                  - { at: 4s, restore: 2, to: 3500ms ago }
                """, """
                name: the third voter answers the election, and stops before the replica has asked it
                cluster: { nodes: 3 }
                faults:
                  - { at: 0s, members: [1, 2] }
                  - { at: 1s, crash: 3, for: 1s }
                  - { at: 1s, members: [1, 2, 3] }
                  - { at: 2s, crash: 1, for: 2s }
                  - { at: 4s, crash: 3, for: 3s }
                  - { at: 4s, restore: 2, to: 2s ago }
                  - { at: 7010ms, crash: 3, for: 3s }
                """, """
                name: a restored node adopts a removal that was never completed
                cluster: { nodes: 3 }
                faults:
                  - { at: 1990ms, partition: [[3], [1, 2]], heal: 3800ms }
                  - { at: 2s, members: [1, 3] }
                  - { at: 3800ms, partition: [[2], [1, 3]], heal: 7s }
                  - { at: 3800ms, restore: 1, to: 3s ago }
                """, """
                name: a restored node gets the log ends of its old list before the new list
                cluster: { nodes: 5 }
                faults:
                  - { at: 0s, members: [1, 2, 3] }
                  - { at: 1s, members: [1, 2, 3, 4, 5] }
                  - { at: 2s, partition: [[1, 2], [3, 4, 5]], heal: 4s }
                  - { at: 4s, crash: [4, 5], for: 3s }
                  - { at: 4s, restore: 3, to: 3500ms ago }
                  - { at: 4s, match: MEMBERS any->3, do: drop, for: 200ms }
                """, """
                name: three voters become two while one that remains lacks sales
                cluster: { nodes: 3 }
                faults:
                  - { at: 6s, match: Append any->1, do: drop, for: 1300ms }
                  - { at: 7s, members: [1, 3] }
                  - { at: 7300ms, crash: 2, for: 3s }
                  - { at: 7300ms, restore: 3, to: 3s ago }
                """);
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("knownLosses")
    void knownLossIsPrevented(String yaml) {
        Scenario scenario = ScenarioYaml.read("loss", yaml + "system: sales-nodes\nseed: 3\nuntil: 32s\n");
        GeneratedRun.check(new SalesNodeSystem(), scenario);
    }
}
