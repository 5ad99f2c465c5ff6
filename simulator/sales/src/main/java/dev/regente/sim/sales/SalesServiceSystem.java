package dev.regente.sim.sales;

import dev.regente.sim.run.SystemRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import java.util.Map;
import java.util.Set;

/**
 * The system under test that scenarios select with the name {@code sales-service}. It runs a {@link SalesServiceSimulation} and
 * checks what its clients see.
 */
public class SalesServiceSystem implements SystemUnderTest {
    @Override
    public String name() {
        return "sales-service";
    }

    @Override
    public String description() {
        return "the sales service: nodes with the real business rules, and clients whose history is checked"
                + " for linearizability";
    }

    @Override
    public Map<String, String> findUnreadKeys(Scenario scenario) {
        return SalesClusterSimulation.findUnreadKeys(scenario);
    }

    @Override
    public SystemRun open(Scenario scenario) {
        return new SalesServiceSimulation(scenario, Set.of());
    }
}
