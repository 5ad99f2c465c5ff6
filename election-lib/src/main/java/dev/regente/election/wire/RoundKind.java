package dev.regente.election.wire;

import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;

/**
 * The kinds of messages that a stable election sends periodically, with only the time stamp changing. Such messages of
 * many elections are sent together, in a group called a <em>round</em>.
 *
 * <p>The time stamp is the time at which the leader sent the heartbeat.
 */
public enum RoundKind {
    /** Heartbeats, from the leader to a follower. */
    HEARTBEATS,
    /** Acknowledgements of heartbeats, from a follower to the leader. */
    ACKNOWLEDGEMENTS;

    /** Returns the kind of a message, or null for all other messages. */
    public static RoundKind of(Body body) {
        return body instanceof Heartbeat ? HEARTBEATS : body instanceof HeartbeatAck ? ACKNOWLEDGEMENTS : null;
    }

    /** Returns the time stamp of a heartbeat or acknowledgement. */
    public static long extractStamp(Body body) {
        if (body instanceof Heartbeat beat) {
            return beat.stampNanos();
        }
        return ((HeartbeatAck) body).stampNanos();
    }

    /** Returns the same message with another time stamp. */
    public static ElectionMessage withStamp(ElectionMessage message, long stampNanos) {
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
