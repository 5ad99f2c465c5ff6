package dev.regente.sim.sales;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.sales.replica.ReplicaRequest;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.election.ElectionChecks;
import dev.regente.sim.scenario.Scenario;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;

/** Complete sales nodes whose clients record sales at a steady rate, and ask for no transfer. */
final class SteadySalesSimulation extends SalesClusterSimulation {
    private final int salesPerSecond;
    private long requests;

    SteadySalesSimulation(Scenario scenario) {
        this(scenario, 1);
    }

    SteadySalesSimulation(Scenario scenario, int salesPerSecond) {
        super(scenario, Set.of());
        this.salesPerSecond = salesPerSecond;
    }

    @Override
    Application createApplication() {
        return new PositionOnlyApplication();
    }

    @Override
    List<Routed> routeApplicationNotice(Notice notice) {
        return PositionOnlyApplication.routeNotice(notice, REPLICA, world);
    }

    @Override
    public List<Checker> checkers() {
        return List.of(new ReplicaChecker(() -> hasFixedMembers, backups, true), new ElectionChecks(false));
    }

    @Override
    public void workload(Simulation simulation) {
        attachTo(simulation);
        simulation.at(0, this::sell);
    }

    private void sell(Simulation simulation) {
        for (NodeId node : findServingNodes(simulation)) {
            byte[] sale = ("sale " + ++requests).getBytes(StandardCharsets.UTF_8);
            simulation.ask(node, REPLICA, new ReplicaRequest.Propose(requests, Value.of(sale)));
        }
        simulation.at(simulation.now() + 1_000_000_000L / salesPerSecond, this::sell);
    }
}
