package dev.regente.election.runtime;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionNotice;

/** Derives the metrics of an election from the events and notices of its kernel. Used on the event loop only. */
public final class ElectionMeter {
    /** A timer this late means that the process was paused. On a busy machine timers are only some milliseconds late. */
    private static final long PAUSE_NANOS = 50_000_000L;

    /** Receives the measurements: see {@code ElectionMetrics}. */
    public interface Listener {
        /** A leadership was extended {@code slackNanos} before it would have ended. */
        void leadExtended(long slackNanos);

        /** A record became durable {@code nanos} after the kernel asked for it. */
        void recordDurable(long nanos);

        /** A peer acknowledged a heartbeat {@code nanos} after it was sent. */
        void echo(int peer, long nanos);

        /** {@code count} heartbeats of a leader did not arrive in time. */
        void heartbeatsMissed(int leader, long count);

        /** A timer fired {@code nanos} late, so the process was paused. */
        void paused(long nanos);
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

    void received(NodeId from, ElectionMessage.Body body, long now) {
        if (body instanceof ElectionMessage.HeartbeatAck ack) {
            // an acknowledgement for an earlier process has a time stamp of another clock
            long nanos = now - ack.stampNanos();
            if (ack.term() == leadToken && nanos >= 0) {
                listener.echo(from.number(), nanos);
            }
        } else if (body instanceof ElectionMessage.Heartbeat) {
            // less than half an interval late does not count as missed
            long missed = (now - lastHeartbeatNanos + heartbeatNanos / 2) / heartbeatNanos - 1;
            if (from.equals(leader) && missed > 0) {
                listener.heartbeatsMissed(from.number(), missed);
            }
            leader = from;
            lastHeartbeatNanos = now;
        }
    }

    void published(ElectionNotice notice, long now) {
        if (notice instanceof ElectionNotice.LeadUntil lead) {
            long slack = leadUntilNanos - now;
            if (lead.token() == leadToken && lead.untilNanos() - leadUntilNanos > 0 && slack >= 0) {
                listener.leadExtended(slack);
            }
            leadToken = lead.token();
            leadUntilNanos = lead.untilNanos();
        }
    }

    /** Counts a pause once, although it delays several timers. */
    void timerFired(long dueNanos, long now) {
        if (now - dueNanos >= PAUSE_NANOS && !(paused && dueNanos - pausedUntilNanos < 0)) {
            paused = true;
            pausedUntilNanos = now;
            listener.paused(now - dueNanos);
        }
    }

    void recordDurable(long askedNanos, long now) {
        listener.recordDurable(now - askedNanos);
    }
}
