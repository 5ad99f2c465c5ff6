package dev.regente.sim.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import org.junit.jupiter.api.Test;

class DeadlineOriginTest {
    /** Each candidate is examined at every event. */
    @Test
    void candidatesDoNotGrowWithTheNumberOfFaults() {
        Scenario scenario = ScenarioYaml.read("test", "{ faults: [{ at: 1s, heal: all }] }");
        Simulation simulation = new ScenarioRun(scenario).prepare(Choices.seeded(1));
        DeadlineOrigin origin = new DeadlineOrigin(scenario, simulation, null);
        origin.recordEffect(origin.plan(0, 1_000, () -> "a long fault"), FaultEffect.HIT);
        for (long nanos = 1; nanos < 100; nanos++) {
            DeadlineOrigin.Period period = origin.plan(nanos, nanos, () -> "a short fault");
            FaultEffect effect = FaultEffect.hitIf(nanos <= 50, "it hits nothing");
            simulation.at(nanos, now -> {
                origin.apply(period, scenario.faults().get(0), () -> effect);
                assertThat(origin.candidates()).hasSizeLessThan(5);
            });
        }

        simulation.run(51);

        assertThat(origin.candidates()).containsExactly(50L, 51L, 52L, 1_000L);
    }

    @Test
    void candidatesDoNotGrowWithFaultsThatHitOnlyAfterTheNextOneHasBegun() {
        Scenario scenario = ScenarioYaml.read("test", "{ faults: [{ at: 1s, heal: all }] }");
        Simulation simulation = new ScenarioRun(scenario).prepare(Choices.seeded(1));
        DeadlineOrigin origin = new DeadlineOrigin(scenario, simulation, null);
        for (long nanos = 1; nanos <= 50; nanos++) {
            DeadlineOrigin.Period period = origin.plan(nanos, nanos, () -> "a slow link");
            FaultEffect effect = () -> simulation.now() >= period.beginNanos + 2 ? null : "no message yet";
            simulation.at(nanos, now -> {
                origin.apply(period, scenario.faults().get(0), () -> effect);
                assertThat(origin.candidates()).hasSizeLessThan(5);
            });
        }

        simulation.run(51);

        assertThat(origin.candidates()).containsExactly(48L, 49L, 50L);
    }
}
