package dev.regente.sim.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.kit.FaultScenario;
import dev.regente.kit.Observation;
import dev.regente.sim.core.Choices;
import dev.regente.sim.election.SweptRuns;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import java.time.Duration;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;

/**
 * Whole sales nodes under drawn faults: no acknowledged sale is lost or doubled, and within {@link
 * SalesNodesSimulation#AGREED_NANOS} of virtual time after the last fault one node that all agree on serves and takes a sale.
 */
class SalesNodeProperties {

    @Property(tries = 20, seed = "1")
    void noAcknowledgedSaleIsLostAndSalesResumeAfterFaults(@ForAll("scenarios") FaultScenario scenario) {
        SweptRuns.checkDrawn(new SalesNodeSystem(), scenario::check)
                .ifPresent(observed -> observed.cover(Observation.FAULT, 80)
                        .cover(Observation.LONG_PARTITION, 50)
                        .cover(Observation.LEADER_CRASH, 40)
                        .cover(Observation.LEADER_CHANGE, 50));
    }

    @Property(tries = 1, shrinking = ShrinkingMode.OFF)
    void repeatedRunIsIdentical(@ForAll long seed) {
        Scenario scenario = SalesScenarios.nodes(3, seed, Choices.seeded(seed));
        assertThat(new ScenarioRun(scenario).twin()).isEmpty();
    }

    @Provide
    Arbitrary<FaultScenario> scenarios() {
        Duration busy = Duration.ofSeconds(10);
        return SalesScenarios.generated("sales-nodes")
                .lasting(busy)
                .set("until=" + (busy.toNanos() + SalesNodesSimulation.FAULT_FREE_NANOS) + "ns");
    }
}
