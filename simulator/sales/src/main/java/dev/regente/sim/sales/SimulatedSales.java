package dev.regente.sim.sales;

import dev.regente.election.kernel.Value;
import dev.regente.sales.domain.Cents;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.domain.DemoData;
import dev.regente.sales.domain.InMemorySalesState;
import dev.regente.sales.domain.Sale;
import dev.regente.sales.domain.SalesMachine;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The sales data of one simulated node. Commands are applied by the production state machine, {@link SalesMachine}. The
 * simulation uses one seller, one store, and one manager who voids sales.
 */
class SimulatedSales {
    private static final Cpf SELLER = new Cpf("12345678901");
    private static final Cpf MANAGER = new Cpf("56789012345");
    private static final String STORE = "martins-1";
    private static final LocalDate DAY = LocalDate.of(2026, 3, 1);
    private static final Sale.Voiding VOIDING = new Sale.Voiding(MANAGER, "a mistake", 1);

    private InMemorySalesState state;
    private SalesMachine machine;
    private final Set<String> ids = new TreeSet<>();

    /**
     * The result of a read.
     *
     * @param sale the sale that was read; empty if it does not exist or if the total was read
     * @param count the number of sales in the total
     * @param cents the amount of the total
     */
    record View(Optional<Sale> sale, long count, long cents) {}

    SimulatedSales() {
        clear();
    }

    static Command createRecordCommand(String id, long cents) {
        return new Command.RecordSale(createSale(id, cents), DAY, 1);
    }

    static Command createVoidCommand(String id) {
        return new Command.VoidSale(id, VOIDING);
    }

    private static Sale createSale(String id, long cents) {
        return new Sale(id, SELLER, STORE, new Cents(cents), DAY, true);
    }

    private void clear() {
        state = new InMemorySalesState();
        machine = new SalesMachine(state);
        Command.Seed shop = DemoData.createLoadCommandWithFixedDates("hash");
        machine.apply(0, new Command.Seed(shop.users(), shop.chains(), shop.stores(), List.of()));
        ids.clear();
    }

    Decision apply(long index, Command command) {
        Decision decision = machine.apply(index, command);
        if (decision instanceof Decision.SaleRecorded recorded) {
            ids.add(recorded.sale().id());
        }
        return decision;
    }

    /**
     * Reads the sale with the given id. If the id is empty, reads the number and sum of all sales that are not voided
     * instead.
     */
    View readSaleOrTotal(String id) {
        if (!id.isEmpty()) {
            return new View(state.findSale(id), 0, 0);
        }
        long count = 0;
        long cents = 0;
        for (String each : ids) {
            Sale sale = state.findSale(each).orElseThrow();
            if (sale.voided().isEmpty()) {
                count++;
                cents += sale.amount().value();
            }
        }
        return new View(Optional.empty(), count, cents);
    }

    Value toValue() {
        return Value.seq(ids, id -> {
            Sale sale = state.findSale(id).orElseThrow();
            return Value.rec("sale")
                    .with("id", id)
                    .with("cents", sale.amount().value())
                    .with("voided", sale.voided().isPresent());
        });
    }

    void restore(Value saved) {
        clear();
        for (Value each : ((Value.Seq) saved).items()) {
            Value.Rec rec = (Value.Rec) each;
            Sale sale = createSale(rec.text("id"), rec.num("cents"));
            state.add(rec.flag("voided") ? sale.withVoiding(VOIDING) : sale);
            ids.add(sale.id());
        }
    }
}
