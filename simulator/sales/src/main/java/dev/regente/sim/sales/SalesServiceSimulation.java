package dev.regente.sim.sales;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.sales.replica.Position;
import dev.regente.sales.replica.ReplicaNotice;
import dev.regente.sales.replica.ReplicaRule;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.scenario.Scenario;
import java.util.List;
import java.util.Set;

/**
 * Simulates the sales service as a black box. Complete nodes with the real business rules serve simulated clients
 * ({@link ServiceClients}), and only the history of the clients' requests and answers is checked. To check the nodes'
 * internal state, use {@link SalesNodesSimulation} instead.
 */
class SalesServiceSimulation extends SalesClusterSimulation {
    private final ServiceClients clients;

    SalesServiceSimulation(Scenario scenario, Set<ReplicaRule> removed) {
        super(scenario, removed);
        this.clients = new ServiceClients(scenario.untilNanos(), this::readsLocally);
    }

    ServiceClients clients() {
        return clients;
    }

    SimulatedSales createSales() {
        return new SimulatedSales();
    }

    /**
     * Returns whether a node answers reads without asking a majority first. This is always false here. Tests override
     * this method to create a deliberately broken service.
     */
    boolean readsLocally(NodeId node) {
        return false;
    }

    @Override
    final Application createApplication() {
        return new SimulatedSalesApplication(createSales());
    }

    @Override
    List<Routed> routeApplicationNotice(Notice notice) {
        if (notice instanceof ReplicaNotice.Committed committed) {
            return routeToApplication(new SimulatedSalesApplication.Apply(
                    new Position(committed.term(), committed.index()), committed.payload(), committed.ownRequest()));
        } else if (notice instanceof ReplicaNotice.ReadConfirmed read) {
            return routeToApplication(
                    new SimulatedSalesApplication.Look(read.request(), clients.findSaleReadBy(read.request())));
        } else if (notice instanceof ReplicaNotice.SnapshotNeeded needed && world.isUp(needed.from())) {
            SimulatedSalesApplication there =
                    world.kernel(needed.from(), Application.PART, SimulatedSalesApplication.class);
            return there.appliedPosition().index() >= needed.base().index()
                    ? routeToApplication(
                            new SimulatedSalesApplication.TakeOver(there.appliedPosition(), there.saveSales()))
                    : List.of();
        }
        return Application.toReplicaRequest(notice)
                .map(SalesClusterSimulation::routeToReplica)
                .orElse(List.of());
    }

    private static List<Routed> routeToApplication(Ask ask) {
        return List.of(new Routed(Application.PART, ask));
    }

    @Override
    public List<Checker> checkers() {
        return List.of(clients);
    }

    @Override
    public void workload(Simulation simulation) {
        attachTo(simulation);
        clients.scheduleClients(simulation);
    }
}
