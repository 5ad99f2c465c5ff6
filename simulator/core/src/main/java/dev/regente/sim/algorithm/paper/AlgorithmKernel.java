package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionNotice;
import java.util.Collection;
import java.util.List;

/**
 * The base class of the election algorithms in this package, each a kernel (a deterministic state machine). It tracks
 * the current leader and publishes every change of leader. Students' kernels may extend it, but need not.
 *
 * @param <M> the type of the messages
 */
public abstract class AlgorithmKernel<M> implements Kernel<M>, Event.Handler<M> {
    /** This node's position in the cluster, and its configuration. */
    protected final Setting setting;
    /** This node. */
    protected final NodeId self;
    /** Sends messages, starts timers and writes to disk for this kernel; valid only while an event is handled. */
    protected Host<M> host;

    private final String name;
    private NodeId leader;
    private boolean leading;
    private long ledTerm;

    /** Creates the state machine of the node that {@code setting} describes. */
    protected AlgorithmKernel(Setting setting) {
        this(setting, "kernel");
    }

    /** Creates the kernel of one node; {@code name} identifies the kernel in saved state. */
    protected AlgorithmKernel(Setting setting, String name) {
        this.setting = setting;
        this.self = setting.self();
        this.name = name;
    }

    /**
     * Takes the first step of the algorithm. Called once each time the node starts or restarts, after the initial
     * leader (if any) has been set.
     */
    protected abstract void begin();

    /** Returns the term of the initial leader; 0 if the algorithm has no terms. */
    protected long initialTerm() {
        return 0;
    }

    /** Returns the leader that this node knows, which may be itself; null if there is none. */
    public final NodeId leader() {
        return leader;
    }

    /**
     * Returns how many phases or rounds of the algorithm this node has been through; -1 if the algorithm has no phases.
     */
    public long phases() {
        return -1;
    }

    /** Makes this node the leader, and publishes the change unless the node is already the leader. */
    protected final void lead() {
        lead(0);
    }

    /** Makes this node the leader in {@code term}, and publishes the change unless it already leads in that term. */
    protected final void lead(long term) {
        if (leading && ledTerm == term) {
            return;
        }
        endOwnLeadership();
        leading = true;
        ledTerm = term;
        leader = self;
        host.publish(new ElectionNotice.Elected(term));
        host.publish(new ElectionNotice.LeaderChanged(self, term, false, "elected"));
    }

    /**
     * Makes this node follow {@code other}, or no leader if {@code other} is null, and publishes any change of leader.
     */
    protected final void follow(NodeId other) {
        if (other == null ? leader == null : other.equals(leader)) {
            return;
        }
        endOwnLeadership();
        leader = other;
        host.publish(new ElectionNotice.LeaderChanged(other, 0, false, other == null ? "none" : "told"));
    }

    private void endOwnLeadership() {
        if (leading) {
            leading = false;
            host.publish(new ElectionNotice.Revoked(ledTerm, ElectionNotice.Reason.SUPERSEDED));
        }
    }

    /**
     * Accepts the node {@code id} as the winner: this node leads if the id is its own, and otherwise follows that node.
     */
    protected final void decide(int id) {
        if (id == self.number()) {
            lead();
        } else {
            follow(NodeId.of(id));
        }
    }

    /**
     * Saves or restores the algorithm's fields, depending on the mode of {@code state}; see {@link StateFields}. A
     * subclass must pass every field that changes.
     */
    protected void fields(StateFields state) {}

    /**
     * Saves the state that the subclass adds to this base class, and returns it. By default that is the fields that the
     * subclass lists in {@link #fields}.
     */
    protected Value.Rec saveMore() {
        return StateFields.save(name, this::fields);
    }

    /** Restores the state of the subclass from a record that {@link #saveMore} returned. */
    protected void restoreMore(Value.Rec state) {
        StateFields.restore(state, this::fields);
    }

    @Override
    public final void on(Event<M> event, Host<M> current) {
        host = current;
        event.dispatch(this, current);
    }

    @Override
    public void started(Restored restored, long identity, Host<M> current) {
        if (self.equals(setting.initialLeader())) {
            lead(initialTerm());
        } else {
            follow(setting.initialLeader());
        }
        begin();
    }

    @Override
    public void timerFired(String timer, Host<M> current) {
        ignored("timer", timer);
    }

    /**
     * Called when a write has reached the disk; {@code ticket} identifies the write. By default the event is ignored.
     */
    @Override
    public void durable(long ticket, Host<M> current) {
        ignored("write", ticket);
    }

    @Override
    public void persistFailed(long ticket, String reason, Host<M> current) {
        ignored("write", ticket);
    }

    @Override
    public void linkUp(NodeId peer, Host<M> current) {
        // The published algorithms do not model connections.
    }

    @Override
    public void linkDown(NodeId peer, Host<M> current) {
        // The published algorithms do not model connections.
    }

    /** Called with a request from the application or the scenario. By default the request is ignored. */
    @Override
    public void asked(Ask ask, Host<M> current) {
        ignored("request", ask);
    }

    /**
     * Records in the trace that an event was ignored, because the algorithm has no use for it in its current state.
     *
     * @param what the kind of event, such as {@code timer} or {@code message}
     * @param which the ignored timer, message or other item
     */
    protected final void ignored(String what, Object which) {
        host.explain(Explanation.of("ignored-" + what).with(what, which));
    }

    /** Saves or restores a list of numbers as a field of the state. */
    static List<Integer> saveOrRestoreNumbers(StateFields state, String name, Collection<Integer> numbers) {
        return state.value(
                name,
                List.copyOf(numbers),
                all -> Value.seq(all, Value::of),
                saved -> ((Value.Seq) saved)
                        .items().stream()
                                .map(each -> (int) ((Value.Num) each).value())
                                .toList());
    }

    @Override
    public final Value save() {
        return saveMore().with("leader", leader).with("leading", leading).with("ledTerm", ledTerm);
    }

    @Override
    public final void restore(Value value) {
        Value.Rec state = (Value.Rec) value;
        leader = state.node("leader");
        leading = state.flag("leading");
        ledTerm = state.num("ledTerm");
        restoreMore(state);
    }
}
