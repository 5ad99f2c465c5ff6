package dev.regente.election.protocol;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionNotice.Reason;

/**
 * The base class of the algorithms of the safety level {@code classic}: a node leads as soon as it considers itself the
 * leader.
 *
 * <p>These algorithms are unsafe on purpose, as they are in courses and papers. They have no terms, majorities or
 * fencing tokens, so a partition, a lost message or a pause can leave the cluster with two leaders, or permanently
 * without one. The published events carry the fencing token 0, which no fencing guard accepts.
 */
public abstract class ClassicKernel implements Kernel<ElectionMessage>, Event.Handler<ElectionMessage> {
    /** The timer that fires when the leader has been silent for too long. */
    protected static final String LEADER_SILENT = "LEADER-SILENT";
    /** The leader's timer for its next heartbeat. */
    protected static final String HEARTBEAT = "HEARTBEAT";
    /** The duration that is published for a leadership: about 73 years, because there is no lease at this level. */
    private static final long NO_END_NANOS = 1L << 61;

    /** This node. */
    protected final NodeId self;

    private final String name;
    private Host<ElectionMessage> host;
    private long identity;
    private NodeId leader;
    private boolean closed;

    /** Creates a kernel; {@code name} identifies it in saved state. */
    protected ClassicKernel(String name, NodeId self) {
        this.name = name;
        this.self = self;
    }

    /** Returns the leader that this node knows, itself included, or null. */
    public final NodeId leader() {
        return leader;
    }

    /** Returns whether this node considers itself the leader. Another node may do so at the same time. */
    public final boolean isLeader() {
        return self.equals(leader);
    }

    // ------------------------------------------------------------------ for the algorithms

    /** Sets the identity of this node's data directory. */
    protected final void setIdentity(long diskIdentity) {
        identity = diskIdentity;
    }

    /** Returns the environment (clock, network and timers) of the event that is being handled. */
    protected final Host<ElectionMessage> host() {
        return host;
    }

    /** Sends a message to a peer. */
    protected final void send(NodeId to, Body body) {
        host.send(to, new ElectionMessage(identity, 1, body));
    }

    /** Sends a leader's heartbeat to a peer. */
    protected final void sendHeartbeat(NodeId peer) {
        send(peer, new ElectionMessage.Heartbeat(0, host.now(), true, null));
    }

    /** Publishes an explanation with the given key and details; see {@link Explanation#of(String, Object...)}. */
    protected final void explain(String key, Object... details) {
        host.explain(Explanation.of(key, details));
    }

    /** Makes this node the leader, unless it leads already. */
    protected final void becomeLeader(String reason) {
        if (!isLeader()) {
            leader = self;
            host.publish(new ElectionNotice.LeadUntil(0, host.now() + NO_END_NANOS));
            host.publish(new ElectionNotice.Elected(0));
            host.publish(new ElectionNotice.LeaderChanged(self, 0, false, reason));
        }
    }

    /** Ends the leadership of this node, if it leads. */
    protected final void stopLeading(Reason reason) {
        if (isLeader()) {
            leader = null;
            host.stopTimer(HEARTBEAT);
            host.publish(new ElectionNotice.LeadUntil(0, host.now()));
            host.publish(new ElectionNotice.Revoked(0, reason));
        }
    }

    /** Follows another node. */
    protected final void follow(NodeId other, String reason) {
        if (!other.equals(leader)) {
            leader = other;
            host.publish(new ElectionNotice.LeaderChanged(other, 0, false, reason));
        }
    }

    /** Forgets the current leader and reports it as suspected to have failed, unless this node is the leader. */
    protected final void suspectLeader(String reason) {
        if (leader != null && !isLeader()) {
            host.publish(new ElectionNotice.Suspected(leader, reason));
            host.publish(new ElectionNotice.LeaderChanged(null, 0, false, reason));
            leader = null;
        }
    }

    // ------------------------------------------------------------------ events

    @Override
    public final void on(Event<ElectionMessage> event, Host<ElectionMessage> current) {
        host = current;
        if (!closed) {
            event.dispatch(this, current);
        }
    }

    @Override
    public void asked(Ask ask, Host<ElectionMessage> current) {
        if (ask instanceof ElectionAsk.Close) {
            stopLeading(Reason.CLOSED);
            closed = true;
        } else {
            explain("ignored-request", "request", ask, "level", "classic");
        }
    }

    /** Ignores the completion of a disk write, because these algorithms write nothing. */
    @Override
    public final void durable(long ticket, Host<ElectionMessage> current) {
        explain("ignored-write", "level", "classic");
    }

    @Override
    public final void persistFailed(long ticket, String reason, Host<ElectionMessage> current) {
        explain("ignored-write", "level", "classic");
    }

    // ------------------------------------------------------------------ state

    @Override
    public final Value save() {
        return StateFields.save(name, this::saveOrRestoreAll);
    }

    @Override
    public final void restore(Value state) {
        StateFields.restore(state, this::saveOrRestoreAll);
    }

    private void saveOrRestoreAll(StateFields state) {
        identity = state.number("identity", identity);
        leader = state.node("leader", leader);
        closed = state.flag("closed", closed);
        saveOrRestoreFields(state);
    }

    /** Saves or restores the state of the algorithm. */
    protected abstract void saveOrRestoreFields(StateFields state);
}
