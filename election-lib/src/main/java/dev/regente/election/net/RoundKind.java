package dev.regente.election.net;

import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;

/**
 * The two kinds of messages that are sent in rounds. When two nodes share many elections, the heartbeats of these
 * elections are sent together in a group called a <em>round</em>, and so are the acknowledgements. While the leaders
 * stay the same, successive rounds differ only in their time stamp, which is the time at which the leader sent the
 * heartbeats.
 */
public enum RoundKind {
    /** Heartbeats, from the leader to a follower. */
    HEARTBEATS,
    /** Acknowledgements of heartbeats, from a follower to the leader. */
    ACKNOWLEDGEMENTS;

    /** Returns the kind of a heartbeat or an acknowledgement, and null for any other message. */
    public static RoundKind of(Body body) {
        return body instanceof Heartbeat ? HEARTBEATS : body instanceof HeartbeatAck ? ACKNOWLEDGEMENTS : null;
    }

    /** Returns the time stamp of a heartbeat or acknowledgement. */
    static long extractStamp(Body body) {
        if (body instanceof Heartbeat beat) {
            return beat.stampNanos();
        }
        return ((HeartbeatAck) body).stampNanos();
    }

    /** Returns a copy of a heartbeat or an acknowledgement with this time stamp. */
    static ElectionMessage withStamp(ElectionMessage message, long stampNanos) {
        Body body;
        if (message.body() instanceof Heartbeat beat) {
            body = new Heartbeat(beat.term(), stampNanos, beat.active(), beat.release());
        } else {
            HeartbeatAck ack = (HeartbeatAck) message.body();
            body = new HeartbeatAck(ack.toBoot(), ack.term(), stampNanos, ack.mayLead());
        }
        return new ElectionMessage(message.identity(), message.boot(), body);
    }
}
