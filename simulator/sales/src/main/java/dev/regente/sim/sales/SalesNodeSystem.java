package dev.regente.sim.sales;

import dev.regente.sales.replica.ReplicaRule;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import java.util.Set;

/** The simulator's system {@code sales-nodes}, which runs {@link SalesNodes}. */
public final class SalesNodeSystem implements SystemUnderTest {

    private final Set<ReplicaRule> removed;

    /** Creates the system with all rules. */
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
    public SystemRun open(Scenario scenario) {
        return new SalesNodes(scenario, removed);
    }
}
