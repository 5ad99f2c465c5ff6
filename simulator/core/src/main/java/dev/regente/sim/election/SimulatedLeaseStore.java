package dev.regente.sim.election;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.ChangeRow;
import dev.regente.election.protocol.ElectionMessage.RowAnswer;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.LeaseRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A simulated lease store: a node that holds one database row, and changes the row by compare-and-set. The row records
 * which node holds the lease. The store answers a request only after the row is durable on its disk. After a failed
 * write it answers no requests until it is restarted.
 */
public final class SimulatedLeaseStore implements Kernel<ElectionMessage> {
    private static final String STORE = "row";

    /**
     * A request that simulates the deletion of the lease record. The row is replaced by one with an unknown holder, as
     * a real store does when it finds its record missing.
     *
     * @param identity the number that distinguishes the new row from earlier ones; not 0, and different for each
     *     deletion
     */
    public record Delete(long identity) implements Ask {}

    /** An answer that is held back until the disk write identified by {@code ticket} is durable. */
    private record Answer(long ticket, NodeId to, long request, LeaseRow row) {
        Value toValue() {
            return Value.rec("answer")
                    .with("ticket", ticket)
                    .with("to", to)
                    .with("request", request)
                    .with("row", row.toValue());
        }

        static Answer fromValue(Value.Rec rec) {
            return new Answer(
                    rec.num("ticket"), rec.node("to"), rec.num("request"), LeaseRow.fromValue(rec.get("row")));
        }
    }

    private final NodeId self;
    private LeaseRow row = LeaseRow.FIRST;
    private long identity;
    private long lastTicket;
    private long durableTicket;
    private boolean hasFailed;
    private final List<Answer> waiting = new ArrayList<>();
    /** The lease holder that was last published as the leader. */
    private NodeId published;

    /** Creates the lease store on the given node. */
    public SimulatedLeaseStore(NodeId self) {
        this.self = self;
    }

    /** Returns whether a write has failed, after which the store answers no requests. */
    boolean hasFailed() {
        return hasFailed;
    }

    @Override
    public void on(Event<ElectionMessage> event, Host<ElectionMessage> host) {
        if (event instanceof Event.Started<ElectionMessage> start) {
            onStarted(start.restored(), start.identity(), host);
        } else if (event instanceof Event.Received<ElectionMessage> received
                && received.message().body() instanceof ChangeRow change
                && !hasFailed
                && !received.from().equals(self)) {
            handleChange(received.from(), change, host);
        } else if (event instanceof Event.Asked<ElectionMessage> asked
                && asked.ask() instanceof Delete delete
                && !hasFailed) {
            row = new LeaseRow(row.term(), null, delete.identity(), 0);
            lastTicket = host.persist(STORE, row.toValue());
        } else if (event instanceof Event.Durable<ElectionMessage> durable) {
            durableTicket = durable.ticket();
            sendDurableAnswers(host);
        } else if (event instanceof Event.PersistFailed<ElectionMessage>) {
            hasFailed = true;
            waiting.clear();
        }
    }

    private void onStarted(Restored restored, long ownIdentity, Host<ElectionMessage> host) {
        identity = ownIdentity;
        row = restored.last(STORE).map(LeaseRow::fromValue).orElse(LeaseRow.FIRST);
        publishHolder(host);
    }

    private void handleChange(NodeId from, ChangeRow change, Host<ElectionMessage> host) {
        if (change.next() != null && change.expected().equals(row)) {
            row = change.next();
            lastTicket = host.persist(STORE, row.toValue());
        }
        waiting.add(new Answer(lastTicket, from, change.request(), row));
        sendDurableAnswers(host);
    }

    private void sendDurableAnswers(Host<ElectionMessage> host) {
        while (!waiting.isEmpty() && waiting.get(0).ticket() <= durableTicket) {
            Answer next = waiting.remove(0);
            host.send(next.to(), new ElectionMessage(identity, 1, new RowAnswer(next.request(), next.row())));
        }
        if (waiting.isEmpty()) {
            publishHolder(host);
        }
    }

    /**
     * Publishes which node the row records as the leader, if that has changed. The simulator uses this notification to
     * display and to check the run.
     */
    private void publishHolder(Host<ElectionMessage> host) {
        if (!Objects.equals(published, row.holder())) {
            published = row.holder();
            long term = published == null ? 0 : row.term();
            host.publish(new ElectionNotice.LeaderChanged(published, term, false, "row"));
        }
    }

    @Override
    public Value save() {
        return StateFields.save("register-node", this::saveOrRestoreFields);
    }

    @Override
    public void restore(Value state) {
        StateFields.restore(state, this::saveOrRestoreFields);
    }

    private void saveOrRestoreFields(StateFields state) {
        row = state.value("row", row, LeaseRow::toValue, LeaseRow::fromValue);
        identity = state.number("identity", identity);
        lastTicket = state.number("lastTicket", lastTicket);
        durableTicket = state.number("durableTicket", durableTicket);
        hasFailed = state.flag("failed", hasFailed);
        state.items("waiting", waiting, Answer::toValue, Answer::fromValue);
        published = state.node("published", published);
    }
}
