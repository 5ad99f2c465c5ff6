package dev.regente.sim.algorithm;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.nomination.ClassicBully;
import dev.regente.election.nomination.ClassicRing;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.sim.scenario.Detector;
import dev.regente.sim.scenario.Scenario;
import java.util.List;
import java.util.TreeSet;

/**
 * Wraps a Bully or Ring {@linkplain Kernel kernel} so that it uses an {@linkplain Detector oracle}.
 *
 * <p>The wrapped kernel has the safety level {@code classic} (no majority confirms the leader). By itself, it assumes
 * that a node has crashed as soon as a timeout expires. This wrapper holds back such a timeout until the oracle
 * suspects the node too. That turns Bully into its variant for failure detectors (S. D. Stoller, "Leader election in
 * distributed systems with crash failures", 1997): a candidate waits for each higher node until that node answers or is
 * known to be down.
 */
public final class OracleDetectorKernel implements Kernel<ElectionMessage> {
    /**
     * The time for which a ring node waits for its successor's acknowledgement. It is longer than any run, so that only
     * the oracle can make the node skip its successor.
     */
    public static final long UNLIMITED_NANOS = 1L << 60;

    private static final String LEADER_SILENT = "LEADER-SILENT";
    private static final String ANSWER = "ANSWER";

    private final Kernel<ElectionMessage> algorithm;
    private final List<NodeId> higher;
    private final long timeoutNanos;
    private final boolean perfect;
    private final TreeSet<NodeId> suspected = new TreeSet<>();

    /**
     * Wraps {@code algorithm}, the {@code classic} kernel of {@code node}, so that the kernel uses the cluster's
     * oracle.
     */
    OracleDetectorKernel(Kernel<ElectionMessage> algorithm, NodeId node, Scenario.Cluster cluster) {
        if (!(algorithm instanceof ClassicBully) && !(algorithm instanceof ClassicRing)) {
            throw new IllegalArgumentException(
                    "expected a ClassicBully or ClassicRing kernel, but got " + algorithm.getClass());
        }
        this.algorithm = algorithm;
        this.higher =
                cluster.ids().stream().filter(id -> id.compareTo(node) > 0).toList();
        this.timeoutNanos = cluster.timeoutNanos();
        this.perfect = cluster.detector().kind() == Detector.Kind.PERFECT;
    }

    private NodeId leader() {
        return algorithm instanceof ClassicBully bully ? bully.leader() : ((ClassicRing) algorithm).leader();
    }

    private boolean isLeader() {
        return algorithm instanceof ClassicBully bully ? bully.isLeader() : ((ClassicRing) algorithm).isLeader();
    }

    @Override
    public void on(Event<ElectionMessage> event, Host<ElectionMessage> host) {
        if (event instanceof Event.LinkDown<ElectionMessage> down) {
            suspected.add(down.peer());
        } else if (event instanceof Event.LinkUp<ElectionMessage> link) {
            suspected.remove(link.peer());
        } else if (event instanceof Event.TimerFired<ElectionMessage> timer
                && restartTimerIfPeerIsUp(timer.timer(), host)) {
            return;
        } else if (event instanceof Event.Received<ElectionMessage> received && mustIgnore(received)) {
            host.explain(Explanation.of("ignored-from-suspected").with("from", received.from()));
            return;
        }
        algorithm.on(event, host);
    }

    /**
     * Returns whether a message must be dropped because its sender is suspected. A perfect detector suspects only
     * crashed nodes, so every such message was sent before the crash and is dropped. With any other detector only
     * heartbeats are dropped, so that they cannot overrule the oracle.
     */
    private boolean mustIgnore(Event.Received<ElectionMessage> received) {
        return suspected.contains(received.from())
                && (perfect || received.message().body() instanceof ElectionMessage.Heartbeat);
    }

    /**
     * Restarts a suspicion timer if the oracle says that the awaited node is still running. Returns whether the timer
     * was restarted.
     */
    private boolean restartTimerIfPeerIsUp(String timer, Host<ElectionMessage> host) {
        boolean running = switch (timer) {
            case LEADER_SILENT -> leader() != null && !isLeader() && !suspected.contains(leader());
            case ANSWER -> !suspected.containsAll(higher);
            default -> false;
        };
        if (running) {
            long nanos = timer.equals(ANSWER) ? timeoutNanos / 2 : timeoutNanos;
            host.startTimer(timer, nanos, nanos);
        }
        return running;
    }

    @Override
    public Value save() {
        return Value.rec("on-detector")
                .with("suspected", Value.seq(suspected, id -> Value.of(id.number())))
                .with("algorithm", algorithm.save());
    }

    @Override
    public void restore(Value value) {
        Value.Rec state = (Value.Rec) value;
        suspected.clear();
        state.seq("suspected").forEach(id -> suspected.add(NodeId.of((int) ((Value.Num) id).value())));
        algorithm.restore(state.get("algorithm"));
    }
}
