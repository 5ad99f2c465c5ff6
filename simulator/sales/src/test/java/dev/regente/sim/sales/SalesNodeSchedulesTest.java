package dev.regente.sim.sales;

import dev.regente.sim.core.Choices;
import dev.regente.sim.election.SweptRuns;
import dev.regente.sim.replay.GeneratedRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.support.Seeds;
import dev.regente.support.Sweep;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The same as {@link SalesNodeProperties} by plain seeds. */
@Tag("slow")
class SalesNodeSchedulesTest {
    private static final int USUAL = 8;

    @Test
    @Sweep
    void noAcknowledgedSaleIsLostAndSalesResumeAfterFaults() {
        check(seed -> SalesScenarios.nodes(nodes(seed), seed, Choices.seeded(seed)));
    }

    @Test
    @Sweep
    void noAcknowledgedSaleIsLostUnderEveryKindOfFault() {
        check(seed -> SalesScenarios.nodesInSwarm(nodes(seed), seed, Choices.seeded(seed)));
    }

    @Test
    @Sweep
    void noAcknowledgedSaleIsLostWhenOldDiskReturns() {
        check(seed -> SalesScenarios.nodesWithReturns(nodes(seed), seed));
    }

    /** The copies are made while the cluster forms, most of them before the node has written an entry. */
    @Test
    @Sweep
    void noAcknowledgedSaleIsLostWhenEmptyDiskReturns() {
        check(seed -> SalesScenarios.nodesWithReturns(nodes(seed), seed, seed % 20 * 1_000_000));
    }

    private static int nodes(long seed) {
        return seed % 2 == 0 ? 3 : 5;
    }

    private static void check(LongFunction<Scenario> scenarios) {
        for (long seed : Seeds.of(USUAL, 400)) {
            SweptRuns.check(new SalesNodeSystem(), scenarios.apply(seed), GeneratedRun::check);
        }
    }
}
