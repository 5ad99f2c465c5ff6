package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionNotice;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The phi accrual failure detector: N. Hayashibara, X. Defago, R. Yared, T. Katayama, <i>The phi Accrual Failure
 * Detector</i>, SRDS 2004. The first node sends heartbeats at the given intervals and then stops; every other node
 * monitors it.
 *
 * <p>A monitor keeps the most recent intervals between heartbeats, and assumes that they are normally distributed. It
 * suspects the sender when the time t since the last heartbeat exceeds the mean interval by z standard deviations. That
 * is equivalent to the paper's rule, which compares phi(t) = -log10 P(an interval is longer than t) with a threshold.
 */
public final class PhiAccrual implements Kernel<NfdS.Heartbeat> {
    private static final String SEND = "SEND";
    private static final String SILENT = "SILENT";

    private final Setting setting;
    private final long[] intervalsNanos;
    private final int window;
    private final double z;
    private final Deque<Long> intervals = new ArrayDeque<>();
    private int sent;
    private long sum;
    private double squares;
    private long last = Long.MIN_VALUE;
    private boolean suspects;

    /**
     * Creates the state machine of the node that {@code setting} describes.
     *
     * @param intervalsNanos the intervals between the sender's heartbeats; the array is neither copied nor modified
     * @param window how many intervals the monitor keeps
     * @param z by how many standard deviations a silence must exceed the mean interval to cause a suspicion. For the
     *     paper's threshold phi, pass the quantile of the standard normal distribution at 1 - 10^-phi
     */
    public PhiAccrual(Setting setting, long[] intervalsNanos, int window, double z) {
        this.setting = setting;
        this.intervalsNanos = intervalsNanos;
        this.window = window;
        this.z = z;
    }

    private NodeId sender() {
        return setting.nodes().get(0);
    }

    @Override
    public void on(Event<NfdS.Heartbeat> event, Host<NfdS.Heartbeat> host) {
        if (event instanceof Event.Started && setting.index() == 0) {
            scheduleHeartbeat(host);
        } else if (event instanceof Event.Received) {
            onHeartbeatReceived(host);
        } else if (event instanceof Event.TimerFired<NfdS.Heartbeat> fired) {
            if (fired.timer().equals(SEND)) {
                sent++;
                for (int i = 1; i < setting.size(); i++) {
                    host.send(setting.nodes().get(i), new NfdS.Heartbeat(sent));
                }
                scheduleHeartbeat(host);
            } else {
                suspects = true;
                host.publish(new ElectionNotice.Suspected(sender(), "phi"));
            }
        }
    }

    private void scheduleHeartbeat(Host<NfdS.Heartbeat> host) {
        if (sent < intervalsNanos.length) {
            host.startTimer(SEND, intervalsNanos[sent], intervalsNanos[sent]);
        }
    }

    private void onHeartbeatReceived(Host<NfdS.Heartbeat> host) {
        if (last != Long.MIN_VALUE) {
            recordInterval(host.now() - last);
        }
        last = host.now();
        if (suspects) {
            suspects = false;
            host.publish(new ElectionNotice.Trusted(sender()));
        }
        if (intervals.size() >= 2) {
            double mean = (double) sum / intervals.size();
            double variance = squares / intervals.size() - mean * mean;
            long timeout = (long) (mean + z * StrictMath.sqrt(Math.max(0, variance)));
            host.startTimer(SILENT, timeout, timeout);
        }
    }

    private void recordInterval(long interval) {
        intervals.add(interval);
        sum += interval;
        squares += (double) interval * interval;
        if (intervals.size() > window) {
            long old = intervals.remove();
            sum -= old;
            squares -= (double) old * old;
        }
    }

    @Override
    public Value save() {
        return Value.rec("phi-accrual")
                .with("intervals", Value.seq(intervals, Value::of))
                .with("sent", sent)
                .with("last", last)
                .with("suspects", suspects);
    }

    @Override
    public void restore(Value value) {
        Value.Rec state = (Value.Rec) value;
        intervals.clear();
        sum = 0;
        squares = 0;
        state.seq("intervals").forEach(each -> recordInterval(((Value.Num) each).value()));
        sent = (int) state.num("sent");
        last = state.num("last");
        suspects = state.flag("suspects");
    }
}
