package dev.regente.sim.sales;

import dev.regente.sim.run.OptionalKeys;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The system under test that scenarios select with the name {@code replicas}. It tests the replicated sales log without
 * the real election: in a {@link WorstCaseElectionSimulation}, any node may be made the leader at any time. The scenario's
 * {@code workload.app} names the mix of requests and faults, which is a {@link RandomWorkload}.
 */
public final class ReplicaSystem implements SystemUnderTest {
    @Override
    public String name() {
        return "replicas";
    }

    @Override
    public String description() {
        return "replicas of the sales log, with an election whose only guarantee is that tokens are unique";
    }

    @Override
    public Map<String, String> findUnreadKeys(Scenario scenario) {
        Map<String, String> unread = OptionalKeys.listAllBut(scenario, true, List.of());
        unread.remove("workload.app");
        return unread;
    }

    @Override
    public SystemRun open(Scenario scenario) {
        RandomWorkload mix = RandomWorkload.ALL.get(scenario.workload().app());
        if (mix == null) {
            throw new ScenarioException("workload.app must be one of " + RandomWorkload.ALL.keySet() + ", not "
                    + scenario.workload().app());
        }
        return new WorstCaseElectionSimulation(
                scenario.cluster().ids().size(), Set.of(), mix, scenario.cluster(), scenario.network());
    }
}
