package dev.regente.sim.sales;

import dev.regente.sales.replica.ReplicaRule;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import java.util.Map;
import java.util.Set;

/**
 * The system under test that scenarios select with the name {@code sales-nodes}. It simulates complete sales nodes,
 * each with a leader election, a replica of the sales log and an application. {@link SalesNodesSimulation} sends the requests
 * and checks the nodes' internal state.
 */
public final class SalesNodeSystem implements SystemUnderTest {

    private final Set<ReplicaRule> removed;

    /** Creates a system whose replicas enforce all safety rules of the replicated log. */
    public SalesNodeSystem() {
        this(Set.of());
    }

    /** Creates a system whose replicas have these safety rules switched off, to show what each rule prevents. */
    SalesNodeSystem(Set<ReplicaRule> removed) {
        this.removed = removed;
    }

    @Override
    public String name() {
        return "sales-nodes";
    }

    @Override
    public String description() {
        return "sales nodes: election, replica and application wired together";
    }

    @Override
    public Map<String, String> findUnreadKeys(Scenario scenario) {
        return SalesClusterSimulation.findUnreadKeys(scenario);
    }

    @Override
    public SystemRun open(Scenario scenario) {
        return new SalesNodesSimulation(scenario, removed);
    }
}
