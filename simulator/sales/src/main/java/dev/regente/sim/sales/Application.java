package dev.regente.sim.sales;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Invariant;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.sales.replica.Position;
import dev.regente.sales.replica.ReplicaRequest;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;

/**
 * The simulated application on top of a replica of the sales log. It applies each committed entry once, in order, and
 * persists its state after each one.
 */
abstract class Application implements Kernel<Void> {
    static final String PART = "app";
    static final String STORE = "applied";

    /**
     * The replica is allowed to compact its log whenever the durable state reaches a log index that is a multiple of
     * this number. The number is small, so that a simulation compacts often.
     */
    private static final int COMPACTION_INTERVAL = 6;

    /** Reports that the application's state up to this log index is durable. */
    record Durable(long index) implements Notice {}

    /** Reports that a snapshot, which the application installed from another node, is now durable. */
    record TookOver(Position position) implements Notice {}

    private Position applied = Position.START;
    private Position installed = Position.START;
    private final ArrayDeque<Notice> onDurable = new ArrayDeque<>();
    private final ArrayDeque<Long> tickets = new ArrayDeque<>();

    /** Returns {@code state} with the subclass's own data added. By default nothing is added. */
    Value.Rec addSubclassState(Value.Rec state) {
        return state;
    }

    /** Restores the data that {@link #addSubclassState} added to {@code state}. */
    void restoreSubclassState(Value.Rec state) {}

    final Position appliedPosition() {
        return applied;
    }

    /**
     * Returns the position of the last applied log entry, according to the records that this application has written to
     * disk.
     */
    static Position readAppliedPosition(List<Value> records) {
        return readPosition(records, "applied");
    }

    /**
     * Returns the log position at which the last installed snapshot ends, according to the records that this
     * application has written to disk.
     */
    static Position readInstalledPosition(List<Value> records) {
        return readPosition(records, "installed");
    }

    private static Position readPosition(List<Value> records, String field) {
        return records.isEmpty() ? Position.START : Position.fromValue(((Value.Rec) records.get(0)).get(field));
    }

    /** Converts a notice of this application to a request for the replica. */
    static Optional<ReplicaRequest> toReplicaRequest(Notice notice) {
        if (notice instanceof Durable durable) {
            return Optional.of(new ReplicaRequest.Compact(durable.index()));
        }
        return notice instanceof TookOver taken
                ? Optional.of(new ReplicaRequest.Installed(taken.position()))
                : Optional.empty();
    }

    /** Advances the applied position to {@code next}. Returns false if that entry was already applied. */
    final boolean advanceAppliedPosition(Position next) {
        if (next.index() <= applied.index()) {
            return false;
        }
        Invariant.check(
                next.index() == applied.index() + 1,
                "applied-in-order",
                "cannot apply entry " + next.index() + " directly after entry " + applied.index());
        applied = next;
        return true;
    }

    /** Advances the applied position to the end of a snapshot. Returns false if the snapshot is not newer. */
    final boolean advanceToSnapshot(Position position) {
        if (position.index() <= applied.index()) {
            return false;
        }
        applied = position;
        installed = position;
        return true;
    }

    /**
     * Writes the application's state to disk, and publishes the notice {@code then} once the write is durable. A {@link
     * Durable} notice is published only if its index is a multiple of {@link #COMPACTION_INTERVAL}.
     */
    final void persist(Notice then, Host<Void> host) {
        tickets.add(host.persist(STORE, addSubclassState(createStateRecord("state"))));
        onDurable.add(then);
    }

    private Value.Rec createStateRecord(String name) {
        return Value.rec(name).with("applied", applied.toValue()).with("installed", installed.toValue());
    }

    @Override
    public final void on(Event<Void> event, Host<Void> host) {
        if (event instanceof Event.Started<Void> started) {
            started.restored().all(STORE).forEach(this::restoreFromRecord);
        } else if (event instanceof Event.Durable<Void> durable) {
            publishNoticesOfDurableWrites(durable.ticket(), host);
        } else if (event instanceof Event.Asked<Void> asked) {
            onRequest(asked.ask(), host);
        }
    }

    abstract void onRequest(Ask ask, Host<Void> host);

    private void restoreFromRecord(Value state) {
        Value.Rec rec = (Value.Rec) state;
        applied = Position.fromValue(rec.get("applied"));
        installed = Position.fromValue(rec.get("installed"));
        restoreSubclassState(rec);
    }

    private void publishNoticesOfDurableWrites(long ticket, Host<Void> host) {
        while (!tickets.isEmpty() && tickets.peek() <= ticket) {
            tickets.poll();
            Notice notice = onDurable.poll();
            if (notice instanceof TookOver
                    || (notice instanceof Durable state && state.index() % COMPACTION_INTERVAL == 0)) {
                host.publish(notice);
            }
        }
    }

    @Override
    public final Value save() {
        Value.Rec state = createStateRecord("app").with("tickets", Value.seq(tickets, Value::of));
        return addSubclassState(state.with("notices", Value.seq(onDurable, Application::toValue)));
    }

    private static Value toValue(Notice notice) {
        return notice instanceof TookOver taken ? taken.position().toValue() : Value.of(((Durable) notice).index());
    }

    private static Notice toNotice(Value saved) {
        return saved instanceof Value.Num index ? new Durable(index.value()) : new TookOver(Position.fromValue(saved));
    }

    @Override
    public final void restore(Value saved) {
        restoreFromRecord(saved);
        tickets.clear();
        onDurable.clear();
        ((Value.Rec) saved).seq("tickets").forEach(ticket -> tickets.add(((Value.Num) ticket).value()));
        ((Value.Rec) saved).seq("notices").forEach(notice -> onDurable.add(toNotice(notice)));
    }
}
