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
 * Simulates the sales service as a black box: complete nodes with the real business rules, and {@link ServiceClients}.
 * Only the clients' history is checked. {@link SalesNodesRun} checks the nodes' internal state instead.
 */
class SalesServiceRun extends SalesClusterRun {
    private final ServiceClients clients;

    SalesServiceRun(Scenario scenario, Set<ReplicaRule> removed) {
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
     * Returns whether a node answers reads without asking a majority first. Only the deliberately broken services of
     * tests return true.
     */
    boolean readsLocally(NodeId node) {
        return false;
    }

    @Override
    final Application createApplication() {
        return new SalesApplication(createSales());
    }

    @Override
    List<Routed> routeApplicationNotice(Notice notice) {
        if (notice instanceof ReplicaNotice.Committed committed) {
            return routeToApplication(new SalesApplication.Apply(
                    new Position(committed.term(), committed.index()), committed.payload(), committed.ownRequest()));
        } else if (notice instanceof ReplicaNotice.ReadConfirmed read) {
            return routeToApplication(
                    new SalesApplication.Look(read.request(), clients.findSaleReadBy(read.request())));
        } else if (notice instanceof ReplicaNotice.SnapshotNeeded needed && world.isUp(needed.from())) {
            SalesApplication there = world.kernel(needed.from(), Application.PART, SalesApplication.class);
            return there.appliedPosition().index() >= needed.base().index()
                    ? routeToApplication(new SalesApplication.TakeOver(there.appliedPosition(), there.saveSales()))
                    : List.of();
        }
        return Application.toReplicaRequest(notice)
                .map(SalesClusterRun::routeToReplica)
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
        world = simulation;
        clients.begin(simulation);
    }
}
