package dev.regente.sim.sales;

import dev.regente.election.protocol.Rule;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import java.util.Set;
import java.util.function.Consumer;

/** Sales nodes that lack one protection. */
record SalesNodeMutant(Consumer<SalesNodesSimulation> removeCure) implements SystemUnderTest {
    static SalesNodeMutant without(Rule rule) {
        return new SalesNodeMutant(simulation -> simulation.removedElectionRules.add(rule));
    }

    @Override
    public String name() {
        return "sales-nodes";
    }

    @Override
    public String description() {
        return "sales nodes with a defect";
    }

    @Override
    public SystemRun open(Scenario scenario) {
        SalesNodesSimulation simulation = new SalesNodesSimulation(scenario, Set.of());
        removeCure.accept(simulation);
        return simulation;
    }
}
