package dev.regente.sim.sales;

import dev.regente.sim.run.SystemRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import java.util.Set;

/**
 * The simulator's system {@code replicas}, which runs an {@link AbstractElection}. The scenario's workload names the
 * {@link Storm}.
 */
public final class ReplicaSystem implements SystemUnderTest {
    @Override
    public String name() {
        return "replicas";
    }

    @Override
    public String description() {
        return "replicas of the sales log, under an election that guarantees only one holder per token";
    }

    @Override
    public SystemRun open(Scenario scenario) {
        Storm storm = Storm.ALL.get(scenario.workload().app());
        if (storm == null) {
            throw new ScenarioException("workload.app must be one of " + Storm.ALL.keySet() + ", not "
                    + scenario.workload().app());
        }
        return new AbstractElection(
                scenario.cluster().ids().size(),
                Set.of(),
                storm,
                scenario.cluster().fixedResend());
    }
}
