package dev.regente.election.runtime;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionNotice;

/**
 * Derives the metrics of an election from the events and {@linkplain Notice notices} of its {@linkplain Kernel kernel}.
 * Used on the event loop only.
 */
public final class ElectionMeter {
    /**
     * A timer that fires at least this late is taken as a sign that the process was paused. A machine that is merely
     * busy delays timers by only a few milliseconds.
     */
    private static final long PAUSE_NANOS = 50_000_000L;

    /** Receives the measurements. All durations are in nanoseconds. */
    public interface Listener {
        /** Called when this node's leadership was renewed, {@code slackNanos} before it would have expired. */
        void onLeadershipExtended(long slackNanos);

        /** Called when a write of this node's votes reached the disk {@code nanos} after the kernel requested it. */
        void onRecordDurable(long nanos);

        /** Called when a peer acknowledged a heartbeat {@code nanos} after it was sent. */
        void onHeartbeatAcknowledged(int peer, long nanos);

        /** Called when {@code count} heartbeats of a leader did not arrive in time. */
        void onHeartbeatsMissed(int leader, long count);

        /** Called when a timer fired {@code nanos} late, which means that the process was paused. */
        void onProcessPaused(long nanos);
    }

    private final Listener listener;
    private final long heartbeatNanos;

    private long leadToken;
    private long leadUntilNanos;
    private NodeId leader;
    private long lastHeartbeatNanos;
    private boolean paused;
    private long pausedUntilNanos;

    /** Creates a meter; {@code heartbeatNanos} is the time between two heartbeats of a leader. */
    public ElectionMeter(Listener listener, long heartbeatNanos) {
        this.listener = listener;
        this.heartbeatNanos = heartbeatNanos;
    }

    void onMessageReceived(NodeId from, ElectionMessage.Body body, long now) {
        if (body instanceof ElectionMessage.HeartbeatAck ack) {
            // An acknowledgement repeats the time at which the heartbeat was sent. Ignore one that was meant for this
            // node before its restart, because that timestamp comes from another process's clock.
            long nanos = now - ack.stampNanos();
            if (ack.term() == leadToken && nanos >= 0) {
                listener.onHeartbeatAcknowledged(from.number(), nanos);
            }
        } else if (body instanceof ElectionMessage.Heartbeat) {
            // A heartbeat that is less than half an interval late does not count as missed.
            long missed = (now - lastHeartbeatNanos + heartbeatNanos / 2) / heartbeatNanos - 1;
            if (from.equals(leader) && missed > 0) {
                listener.onHeartbeatsMissed(from.number(), missed);
            }
            leader = from;
            lastHeartbeatNanos = now;
        }
    }

    void onNotice(ElectionNotice notice, long now) {
        if (notice instanceof ElectionNotice.LeadUntil lead) {
            long slack = leadUntilNanos - now;
            if (lead.token() == leadToken && lead.untilNanos() - leadUntilNanos > 0 && slack >= 0) {
                listener.onLeadershipExtended(slack);
            }
            leadToken = lead.token();
            leadUntilNanos = lead.untilNanos();
        }
    }

    /**
     * Reports a pause of the process if the timer is late. A pause that delays several timers is reported only once.
     */
    void onTimerFired(long dueNanos, long now) {
        if (now - dueNanos >= PAUSE_NANOS && !(paused && dueNanos - pausedUntilNanos < 0)) {
            paused = true;
            pausedUntilNanos = now;
            listener.onProcessPaused(now - dueNanos);
        }
    }

    void onRecordDurable(long askedNanos, long now) {
        listener.onRecordDurable(now - askedNanos);
    }
}
