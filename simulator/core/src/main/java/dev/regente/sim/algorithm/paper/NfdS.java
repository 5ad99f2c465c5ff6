package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.scenario.ScenarioException;

/**
 * The failure detector NFD-S (New Failure Detector with Synchronized clocks): W. Chen, S. Toueg, M. K. Aguilera, <i>On
 * the Quality of Service of Failure Detectors</i>, IEEE Transactions on Computers 51(5), 2002. The first node sends
 * heartbeats; every other node monitors it and publishes {@code Suspected} and {@code Trusted}.
 *
 * <p>Heartbeat i is sent at the time i * eta, where eta is the period. It is due a fixed delay delta later, at the time
 * i * eta + delta, which the paper calls freshness point i. From that point until the next one, a monitor trusts the
 * sender if and only if it has received heartbeat i or a later one. A crash is therefore detected within eta + delta.
 * The detector assumes that all clocks show the same time.
 *
 * <p>As long as the sender runs, every suspicion is a mistake. A monitor publishes the paper's three measures of such
 * mistakes: {@code mistakeRecurrenceMillis} (T_MR, the time from one mistake to the next), {@code mistakeMillis} (T_M,
 * how long a mistake lasts) and {@code accuracy} (P_A, the share of time in which the sender is trusted).
 */
public final class NfdS implements Kernel<NfdS.Heartbeat> {
    private static final String SEND = "SEND";
    private static final String FRESH = "FRESH";
    private static final long NEVER = -1;

    /** A heartbeat with its number. */
    public record Heartbeat(long number) implements CountedMessage {
        @Override
        public String type() {
            return "HEARTBEAT";
        }

        @Override
        public Purpose purpose() {
            return Purpose.LIVENESS;
        }
    }

    private final Setting setting;
    private final long etaNanos;
    private final long deltaNanos;
    private long sent;
    private long point; // the number of the current freshness point
    private long latest; // the highest number of a heartbeat received
    private boolean trusts;
    private long trustedAt;
    private long suspectedAt = NEVER;

    /**
     * Creates the state machine of one node. The heartbeat period in {@code setting} is eta, and the timeout is eta +
     * delta.
     *
     * @throws ScenarioException if the timeout is shorter than the heartbeat interval, or heartbeats are disabled
     */
    public NfdS(Setting setting) {
        this(setting, setting.heartbeatNanos(), setting.timeoutNanos() - setting.heartbeatNanos());
        setting.only();
        if (etaNanos == 0 || deltaNanos < 0) {
            throw new ScenarioException(
                    "NFD-S needs cluster.heartbeat to be set, and cluster.timeout to be at least as long as the heartbeat");
        }
    }

    /**
     * Creates the state machine of one node, with the heartbeat period eta and the delay delta from the sending of a
     * heartbeat to its freshness point.
     */
    public NfdS(Setting setting, long etaNanos, long deltaNanos) {
        this.setting = setting;
        this.etaNanos = etaNanos;
        this.deltaNanos = deltaNanos;
    }

    private NodeId sender() {
        return setting.nodes().get(0);
    }

    @Override
    public void on(Event<Heartbeat> event, Host<Heartbeat> host) {
        if (event instanceof Event.Started && setting.index() == 0) {
            host.startTimer(SEND, etaNanos, etaNanos);
        } else if (event instanceof Event.Started) {
            host.startTimer(FRESH, etaNanos + deltaNanos, etaNanos + deltaNanos);
        } else if (event instanceof Event.Received<Heartbeat> received) {
            latest = Math.max(latest, received.message().number());
            updateTrust(host);
        } else if (event instanceof Event.TimerFired<Heartbeat> fired) {
            if (fired.timer().equals(SEND)) {
                sent++;
                for (int i = 1; i < setting.size(); i++) {
                    host.send(setting.nodes().get(i), new Heartbeat(sent));
                }
                host.startTimer(SEND, etaNanos, etaNanos);
            } else {
                if (point > 0) {
                    // A period has ended. Trust ends only at the end of a period, so a sender that is trusted now has
                    // been trusted without a break since trustedAt.
                    double trusted = trusts ? (double) (host.now() - trustedAt) / etaNanos : 0;
                    host.publish(new Measured("accuracy", Math.min(1, trusted)));
                }
                point++;
                updateTrust(host);
                host.startTimer(FRESH, etaNanos, etaNanos);
            }
        }
    }

    private void updateTrust(Host<Heartbeat> host) {
        boolean fresh = point > 0 && latest >= point;
        if (fresh == trusts) {
            return;
        }
        trusts = fresh;
        if (fresh) {
            trustedAt = host.now();
            publishTimeSinceSuspicion("mistakeMillis", host);
            host.publish(new ElectionNotice.Trusted(sender()));
        } else {
            publishTimeSinceSuspicion("mistakeRecurrenceMillis", host);
            suspectedAt = host.now();
            host.publish(new ElectionNotice.Suspected(sender(), "no-fresh-heartbeat"));
        }
    }

    /** Publishes the time since the last suspicion, if there was one. */
    private void publishTimeSinceSuspicion(String name, Host<Heartbeat> host) {
        if (suspectedAt != NEVER) {
            host.publish(new Measured(name, (host.now() - suspectedAt) / 1e6));
        }
    }

    @Override
    public Value save() {
        return StateFields.save("nfd-s", this::saveOrRestoreFields);
    }

    @Override
    public void restore(Value value) {
        StateFields.restore(value, this::saveOrRestoreFields);
    }

    private void saveOrRestoreFields(StateFields state) {
        sent = state.number("sent", sent);
        point = state.number("point", point);
        latest = state.number("latest", latest);
        trusts = state.flag("trusts", trusts);
        trustedAt = state.number("trustedAt", trustedAt);
        suspectedAt = state.number("suspectedAt", suspectedAt);
    }
}
