package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionNotice;

/**
 * The direct probe of the failure detector SWIM: A. Das, I. Gupta, A. Motivala, <i>SWIM: Scalable Weakly-consistent
 * Infection-style Process Group Membership Protocol</i>, DSN 2002. In every period, each node sends a ping to one other
 * node, chosen at random, and suspects that node if it does not answer within half a period. So each node sends one
 * probe per period, whatever the size of the group.
 *
 * <p>In a large group, a crashed node is first detected after about 1.58 periods on average, which is e/(e-1). For n
 * nodes the exact average is 1 / (1 - (1 - 1/(n-1))^(n-1)).
 *
 * <p>This class assumes that no message is lost. It leaves out SWIM's indirect probes and its dissemination of
 * membership changes.
 */
public final class SwimProbe implements Kernel<SwimProbe.Message> {
    private static final String PERIOD = "PERIOD";
    private static final String ANSWER = "ANSWER";

    /** The two messages. */
    public enum Message implements CountedMessage {
        PING,
        ACK;

        @Override
        public String type() {
            return name();
        }

        @Override
        public Purpose purpose() {
            return Purpose.LIVENESS;
        }
    }

    private final Setting setting;
    private final long periodNanos;
    private NodeId asked;

    /** Creates the state machine of one node, which sends a probe when it starts and then every {@code periodNanos}. */
    public SwimProbe(Setting setting, long periodNanos) {
        this.setting = setting;
        this.periodNanos = periodNanos;
    }

    @Override
    public void on(Event<Message> event, Host<Message> host) {
        if (event instanceof Event.Started) {
            probeRandomPeer(host);
        } else if (event instanceof Event.Received<Message> received) {
            if (received.message() == Message.PING) {
                host.send(received.from(), Message.ACK);
            } else if (received.from().equals(asked)) {
                asked = null;
                host.stopTimer(ANSWER);
            }
        } else if (event instanceof Event.TimerFired<Message> fired) {
            if (fired.timer().equals(PERIOD)) {
                probeRandomPeer(host);
            } else {
                host.publish(new ElectionNotice.Suspected(asked, "no-answer"));
            }
        }
    }

    private void probeRandomPeer(Host<Message> host) {
        asked = setting.ahead(1 + host.choose("probe", setting.size() - 1));
        host.send(asked, Message.PING);
        host.startTimer(ANSWER, periodNanos / 2, periodNanos / 2);
        host.startTimer(PERIOD, periodNanos, periodNanos);
    }

    @Override
    public Value save() {
        return Value.rec("swim").with("asked", asked);
    }

    @Override
    public void restore(Value value) {
        asked = ((Value.Rec) value).node("asked");
    }
}
