package dev.regente.sim.sales;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.replica.Position;

/**
 * A simulated application with the real business rules. It applies committed commands to a {@link SalesBook}, and
 * answers reads.
 */
final class SalesApplication extends Application {

    /** Applies a committed entry; {@code request} as in {@link ReplicaNotice.Committed}. */
    record Apply(Position position, Value.Bytes payload, long request) implements Ask {}

    /** Installs a snapshot of another node up to this position. */
    record TakeOver(Position position, Value book) implements Ask {}

    /** Reads the current state of a sale, or the total if the id is empty. */
    record Look(long request, String sale) implements Ask {}

    /** The decision about a request. */
    record Decided(long request, Decision decision) implements Notice {}

    /** The answer to {@link Look}. */
    record Shown(long request, SalesBook.View view) implements Notice {}

    private final SalesBook book;

    SalesApplication(SalesBook book) {
        this.book = book;
    }

    Value book() {
        return book.toValue();
    }

    @Override
    Value.Rec withContent(Value.Rec state) {
        return state.with("book", book.toValue());
    }

    @Override
    void restoreContent(Value.Rec state) {
        book.restore(state.get("book"));
    }

    @Override
    void asked(Ask ask, Host<Void> host) {
        if (ask instanceof Look look) {
            host.publish(new Shown(look.request(), book.read(look.sale())));
        } else if (ask instanceof TakeOver taken) {
            if (install(taken.position())) {
                book.restore(taken.book());
                persist(new TookOver(taken.position()), host);
            }
        } else if (advance(((Apply) ask).position())) {
            decide((Apply) ask, host);
        }
    }

    private void decide(Apply next, Host<Void> host) {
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
