package dev.regente.sim.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.core.Choices;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DeadlineOriginTest {
    /** Each candidate is examined at every event. */
    @Test
    void candidatesDoNotGrowWithTheNumberOfFaults() {
        Scenario scenario = ScenarioYaml.read("test", "{ faults: [{ at: 1s, heal: all }] }");
        DeadlineOrigin origin =
                new DeadlineOrigin(scenario, new ScenarioRun(scenario).prepare(Choices.seeded(1)), null);
        List<DeadlineOrigin.Period> periods = LongStream.range(0, 100)
                .mapToObj(nanos -> origin.plan(nanos, nanos, () -> ""))
                .toList();

        for (DeadlineOrigin.Period period : periods.subList(0, 52)) {
            origin.apply(period, scenario.faults().get(0), () -> FaultEffect.hitIf(period.beginNanos <= 50, "idle"));
        }

        assertThat(origin.candidates()).containsExactly(50L, 51L, 52L);
    }
}
