package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Value;

/**
 * The textbook all-to-all heartbeat scheme: every node sends heartbeats to all others, which costs n(n-1) messages per
 * period. It is a baseline for comparison, because leader election needs only the leader's n-1 heartbeats (M. K.
 * Aguilera, C. Delporte-Gallet, H. Fauconnier, S. Toueg, <i>Stable Leader Election</i>, DISC 2001).
 */
public final class AllToAll implements Kernel<NfdS.Heartbeat> {
    private static final String SEND = "SEND";

    private final Setting setting;
    private final long periodNanos;
    private long sent;

    /** Creates the state machine of one node, which sends heartbeats every {@code periodNanos}. */
    public AllToAll(Setting setting, long periodNanos) {
        this.setting = setting;
        this.periodNanos = periodNanos;
    }

    @Override
    public void on(Event<NfdS.Heartbeat> event, Host<NfdS.Heartbeat> host) {
        if (event instanceof Event.TimerFired) {
            sent++;
            for (int i = 1; i < setting.size(); i++) {
                host.send(setting.ahead(i), new NfdS.Heartbeat(sent));
            }
        }
        if (event instanceof Event.TimerFired || event instanceof Event.Started) {
            host.startTimer(SEND, periodNanos, periodNanos);
        }
    }

    @Override
    public Value save() {
        return Value.rec("all-to-all").with("sent", sent);
    }

    @Override
    public void restore(Value value) {
        sent = ((Value.Rec) value).num("sent");
    }
}
