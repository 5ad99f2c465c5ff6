package dev.regente.sim.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.protocol.Rule;
import dev.regente.sim.core.Violation;
import dev.regente.sim.election.SweptRuns;
import dev.regente.sim.replay.GeneratedRun;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import dev.regente.support.Seeds;
import dev.regente.support.Sweep;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No acknowledged sale is lost with a disk that fails just as a change of voters begins. {@link LostDisksTest} seldom meets that. */
@Tag("slow")
class LossesDuringAChangeTest {
    private static final Set<String> LOSSES = Set.of("Agreement", "NoLoss", "NotTruncated", "Linearizable");

    private static Stream<Scenario> draw(int[] seeds, int before, int after, boolean restartsLeader) {
        return IntStream.of(seeds)
                .mapToObj(seed -> new LossesDuringAChange(seed, before, after))
                .flatMap(losses -> losses.draw(restartsLeader).stream());
    }

    private static Scenario read(String yaml) {
        return ScenarioYaml.read("loss", yaml + "system: sales-nodes\nuntil: 30s\n");
    }

    private static boolean losesSales(SystemUnderTest system, Scenario scenario) {
        return new ScenarioRun(system, scenario)
                .run().violations().stream().map(Violation::property).anyMatch(LOSSES::contains);
    }

    @ParameterizedTest(name = "{0} to {1} voters, the leader restarts: {2}")
    @CsvSource({
        "1, 2, false",
        "2, 1, false",
        "2, 3, false",
        "2, 3, true",
        "3, 2, false",
        "3, 2, true",
        "3, 4, false",
        "4, 3, false",
        "4, 5, false",
        "4, 5, true",
        "5, 4, false"
    })
    @Sweep(weight = 2)
    void noSaleIsLostWithOneDisk(int before, int after, boolean restartsLeader) {
        int[] seeds = Seeds.of(2, 100);
        List<Scenario> drawn = draw(seeds, before, after, restartsLeader).toList();

        drawn.forEach(scenario -> SweptRuns.check(new SalesNodeSystem(), scenario, GeneratedRun::check));
        if (!Seeds.areNew()) {
            assertThat(drawn).as("runs in which the change began").hasSizeGreaterThanOrEqualTo(seeds.length * 9 / 10);
        }
    }

    @ParameterizedTest
    @CsvSource({"MEMBERS_STORED_BEFORE_COMMIT, false", "VOTE_WITH_SAME_MEMBERS, true"})
    void generatorLosesSalesWithoutEitherRule(Rule removed, boolean restartsLeader) {
        Stream<Scenario> drawn = draw(IntStream.rangeClosed(1, 60).toArray(), 2, 3, restartsLeader);

        assertThat(drawn.anyMatch(scenario -> losesSales(SalesNodeMutant.without(removed), scenario)))
                .isTrue();
    }

    @Test
    void restoredOnlyVoterLosesNoSaleOfTheVotersThatWereAddedSince() {
        Scenario scenario = read("""
                cluster: { nodes: 4 }
                faults:
                  - { at: 0s, members: [1, 2] }
                  - { at: 2s, members: [1] }
                  - { at: 4s, members: [1, 3, 4] }
                  - { at: 6s, partition: [[1, 2], [3, 4]], heal: 9s }
                  - { at: 6s, restore: 1, to: 5s ago }
                """);

        GeneratedRun.check(new SalesNodeSystem(), scenario);
        assertThat(losesSales(SalesNodeMutant.without(Rule.ONLY_VOTER_BY_OWN_LIST), scenario))
                .isTrue();
    }

    /** No voter was added, so the operator forces the disk, and gives up the sales since the backup. */
    @Test
    void restoredOnlyVoterSellsAgainOnlyOnceItIsForced() {
        Scenario scenario = read("""
                cluster: { nodes: 2 }
                faults:
                  - { at: 2s, members: [1] }
                  - { at: 3s, restore: 1, to: 2s ago }
                """);

        Violation first = new ScenarioRun(new SalesNodeSystem(), scenario)
                .run()
                .violations()
                .get(0);

        assertThat(first.property()).isEqualTo("Agreement");
        assertThat(first.atNanos()).as("the operator waits for a second").isGreaterThan(4_000_000_000L);
    }

    /** A stated exception: two of four voters are no majority, but their answers admit the two other disks. */
    @ParameterizedTest
    @ValueSource(strings = {"""
            name: nodes 2 and 3 have missed the fifth voter
            seed: 100001
            cluster: { nodes: 5 }
            faults:
              - { at: 0s, members: [2, 3, 4, 5] }
              - { at: 500ms, crash: 1, for: 500ms }
              - { at: 500ms, members: [1, 2, 3, 4, 5] }
              - { at: 1s, partition: [[2, 3], [1, 4, 5]], heal: 3010ms, silent: true }
              - { at: 3s, crash: 1, for: 4s }
              - { at: 3s, crash: [4, 5], for: 100ms }
              - { at: 3001ms, wipe: [4, 5] }
            """, """
            name: nodes 4 and 5 have a removal that was never completed
            seed: 200001
            cluster: { nodes: 5 }
            faults:
              - { at: 0s, members: [2, 3, 4, 5] }
              - { at: 500ms, members: [1, 2, 3, 4, 5] }
              - { at: 2s, partition: [[4, 5], [1, 2, 3]], heal: 5010ms, silent: true }
              - { at: 2s, members: [2, 3, 4, 5] }
              - { at: 2100ms, members: [1, 2, 3, 4, 5] }
              - { at: 5s, crash: 1, for: 4s }
              - { at: 5s, crash: [2, 3], for: 100ms }
              - { at: 5001ms, wipe: [2, 3] }
            """})
    void twoOfFiveDisksLoseSalesIfTheOthersHaveMissedAChange(String yaml) {
        assertThat(losesSales(new SalesNodeSystem(), read(yaml))).isTrue();
    }
}
