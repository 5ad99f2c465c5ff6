package dev.regente.sim.demo;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.NfdS;

/**
 * The state machine of one node in a benchmark: it sends heartbeats to a target node at a fixed rate or, on the target
 * node itself, counts the heartbeats received.
 */
final class HeartbeatKernel implements Kernel<NfdS.Heartbeat> {
    private static final String DUE = "HEARTBEAT_DUE";

    private final NodeId self;
    private final NodeId target;
    private final long intervalNanos;
    private long count;

    HeartbeatKernel(NodeId self, NodeId target, long intervalNanos) {
        this.self = self;
        this.target = target;
        this.intervalNanos = intervalNanos;
    }

    @Override
    public void on(Event<NfdS.Heartbeat> event, Host<NfdS.Heartbeat> host) {
        if (event instanceof Event.Received) {
            count++;
        } else if (event instanceof Event.Started && !self.equals(target)) {
            host.startTimer(DUE, 0, intervalNanos);
        } else if (event instanceof Event.TimerFired) {
            host.send(target, new NfdS.Heartbeat(++count));
            host.startTimer(DUE, intervalNanos, intervalNanos);
        }
    }

    @Override
    public Value save() {
        return Value.of(count);
    }

    @Override
    public void restore(Value state) {
        count = ((Value.Num) state).value();
    }
}
