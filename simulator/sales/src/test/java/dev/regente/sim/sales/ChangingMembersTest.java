package dev.regente.sim.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.replica.ReplicaRule;
import dev.regente.sim.core.Choices;
import dev.regente.sim.election.SweptRuns;
import dev.regente.sim.replay.GeneratedRun;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.support.Seeds;
import dev.regente.support.Sweep;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No acknowledged sale is lost or doubled while the members change under faults. */
@Tag("slow")
class ChangingMembersTest {
    private static final int USUAL = 8;

    @Test
    @Sweep
    void noAcknowledgedSaleIsLostWhileTheMembersChange() {
        check(ChangingMembersTest::scenario);
    }

    @Test
    @Sweep
    void noAcknowledgedSaleIsLostUnderEveryKindOfFault() {
        check(seed -> SalesScenarios.nodesWithOtherMembers(SalesScenarios.nodesInSwarm(5, seed, Choices.seeded(seed))));
    }

    /** A removal commits an entry at once, while three earlier ones wait for the application of a slow node. */
    @Test
    void entryThatAChangeCommitsOvertakesNoEarlierOne() {
        long seed = 913_406_013;
        GeneratedRun.check(
                new SalesNodeSystem(),
                SalesScenarios.nodesWithOtherMembers(SalesScenarios.nodesInSwarm(5, seed, Choices.seeded(seed))));
    }

    private static void check(LongFunction<Scenario> scenarios) {
        for (long seed : Seeds.of(USUAL, 200)) {
            SweptRuns.check(new SalesNodeSystem(), scenarios.apply(seed), GeneratedRun::check);
        }
    }

    private static Scenario scenario(long seed) {
        return SalesScenarios.nodesWithOtherMembers(SalesScenarios.nodes(5, seed, Choices.seeded(seed)));
    }

    /** The first seeds are left out, so that the test is quick. */
    @Test
    void entriesAreLostWhenChangesDoNotWaitForTheLog() {
        SalesNodeSystem system = new SalesNodeSystem(Set.of(ReplicaRule.LOG_BEFORE_MEMBERS));
        assertThat(LongStream.range(110, 2_000)
                        .anyMatch(seed -> !new ScenarioRun(system, scenario(seed))
                                .run()
                                .violations()
                                .isEmpty()))
                .isTrue();
    }
}
