package dev.regente.sim.sales;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.Decision;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.scenario.Scenario;
import java.util.List;

/** The simulated sales service with one deliberate bug; see {@link ServiceMutant}. */
final class WrongService extends SalesServiceSimulation {
    private final ServiceMutant mutant;

    private WrongService(Scenario scenario, ServiceMutant mutant) {
        super(scenario, mutant.removed());
        this.mutant = mutant;
    }

    static SalesServiceSystem system(ServiceMutant mutant) {
        return new SalesServiceSystem() {
            @Override
            public SystemRun open(Scenario scenario) {
                return new WrongService(scenario, mutant);
            }
        };
    }

    @Override
    boolean readsLocally(NodeId node) {
        return mutant == ServiceMutant.READ_ANYWHERE
                || (mutant == ServiceMutant.READ_WITHOUT_ROUND
                        && findServingNodes(world).contains(node));
    }

    @Override
    List<Routed> routeApplicationNotice(Notice notice) {
        return super.routeApplicationNotice(notice).stream()
                .map(each -> mutant == ServiceMutant.SNAPSHOT_FORGETS_VOIDS
                                && each.ask() instanceof SimulatedSalesApplication.TakeOver taken
                        ? new Routed(
                                each.part(),
                                new SimulatedSalesApplication.TakeOver(
                                        taken.position(), withoutVoids((Value.Seq) taken.book())))
                        : each)
                .toList();
    }

    private static Value withoutVoids(Value.Seq book) {
        return Value.seq(book.items(), sale -> ((Value.Rec) sale).with("voided", false));
    }

    @Override
    SimulatedSales createSales() {
        return new WrongBook();
    }

    private final class WrongBook extends SimulatedSales {
        private long countedTwice;

        @Override
        Decision apply(long index, Command command) {
            Decision decision = super.apply(index, command);
            if (decision instanceof Decision.SaleRecorded recorded && recorded.repeat()) {
                countedTwice += mutant == ServiceMutant.REPEAT_COUNTED ? 1 : 0;
                return new Decision.SaleRecorded(recorded.sale(), mutant != ServiceMutant.REPEAT_AS_NEW);
            }
            return decision;
        }

        @Override
        View readSaleOrTotal(String id) {
            View view = super.readSaleOrTotal(id);
            return id.isEmpty() ? new View(view.sale(), view.count() + countedTwice, view.cents()) : view;
        }

        @Override
        void restore(Value saved) {
            super.restore(saved);
            countedTwice = 0;
        }
    }
}
