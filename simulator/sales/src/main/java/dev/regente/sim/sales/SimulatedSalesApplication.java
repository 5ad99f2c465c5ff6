package dev.regente.sim.sales;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.replica.Position;

/**
 * The application on a simulated sales node, with the real business rules. It applies the commands that the replicated
 * log has committed to the node's sales data ({@link SimulatedSales}), and answers reads.
 */
final class SimulatedSalesApplication extends Application {

    /**
     * A request to apply a committed entry. {@code request} is the number of the proposal if a client on this node
     * waits for its result, and otherwise 0.
     */
    record Apply(Position position, Value.Bytes payload, long request) implements Ask {}

    /**
     * A request to install a snapshot of another node's sales.
     *
     * @param position the position of the last log entry that the snapshot includes
     * @param book the sales data, as {@link #saveSales} returns it
     */
    record TakeOver(Position position, Value book) implements Ask {}

    /**
     * A request to read the current state of a sale, or the total of all sales.
     *
     * @param request the number that identifies this request in its result
     * @param sale the id of the sale, or an empty string to read the total
     */
    record Look(long request, String sale) implements Ask {}

    /** Reports the result of applying the command that a client proposed. */
    record Decided(long request, Decision decision) implements Notice {}

    /** Reports the result of a read that was requested with {@link Look}. */
    record Shown(long request, SimulatedSales.View view) implements Notice {}

    private final SimulatedSales book;

    SimulatedSalesApplication(SimulatedSales book) {
        this.book = book;
    }

    Value saveSales() {
        return book.toValue();
    }

    @Override
    Value.Rec addSubclassState(Value.Rec state) {
        return state.with("book", book.toValue());
    }

    @Override
    void restoreSubclassState(Value.Rec state) {
        book.restore(state.get("book"));
    }

    @Override
    void onRequest(Ask ask, Host<Void> host) {
        if (ask instanceof Look look) {
            host.publish(new Shown(look.request(), book.readSaleOrTotal(look.sale())));
        } else if (ask instanceof TakeOver taken) {
            if (advanceToSnapshot(taken.position())) {
                book.restore(taken.book());
                persist(new TookOver(taken.position()), host);
            }
        } else if (advanceAppliedPosition(((Apply) ask).position())) {
            applyEntry((Apply) ask, host);
        }
    }

    private void applyEntry(Apply next, Host<Void> host) {
        long index = next.position().index();
        if (next.payload().length() > 0) {
            Decision decision = book.apply(index, CommandCodec.decode(next.payload()));
            if (next.request() != 0) {
                host.publish(new Decided(next.request(), decision));
            }
        }
        persist(new Durable(index), host);
    }
}
