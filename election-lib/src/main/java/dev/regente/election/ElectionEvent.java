package dev.regente.election;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * An event of the election on this node. Events are delivered in the order in which they happened; {@link Kind#ELECTED}
 * and {@link Kind#REVOKED} alternate, and both events of a pair carry the same fencing token.
 *
 * @param kind the kind of event
 * @param node the leader, peer or target; null if none
 * @param term the leader's term, or the token; 0 if none
 * @param hearsay whether this node knows the leader only through other nodes
 * @param reason a short code for the cause, such as {@code quorum-lost}; may be empty
 * @param explanation the explanation of a {@link Kind#EXPLAIN} event; null for other kinds
 * @param nanos this process's monotonic clock at the event
 * @param wallMillis the wall clock at the event, for display only
 */
public record ElectionEvent(
        Kind kind,
        @Nullable NodeId node,
        long term,
        boolean hearsay,
        String reason,
        @Nullable Explanation explanation,
        long nanos,
        long wallMillis) {

    /** The kinds of events. */
    public enum Kind {
        /** The node has started. */
        STARTED,
        /** A peer is suspected to have failed. */
        SUSPECT,
        /** A message from a suspected peer has arrived, so the peer is no longer suspected. */
        TRUST,
        /** The known leader changed. */
        LEADER,
        /** This node leads. */
        ELECTED,
        /** No majority has answered for a while; the leadership ends soon unless a majority answers. */
        AT_RISK,
        /** This node does not lead any more. */
        REVOKED,
        /**
         * Another node has asked for the leadership. The application must approve or decline the transfer with an
         * {@link ElectionRequest}.
         */
        HAND_OFF_WANTED,
        /**
         * This node has refused a leadership transfer, or has given up its leadership for it. Only {@link
         * Election#handOff(int)} tells whether the target then takes over.
         */
        HAND_OFF_ENDED,
        /** This node has left the election until it is restarted. */
        HALTED,
        /** An explanation of a step of the algorithm. Some of these events are dropped if the listeners are slow. */
        EXPLAIN
    }

    /**
     * Converts a {@linkplain Notice notice} of the election's kernel to an event; returns null if the notice has no
     * corresponding event. This is meant for simulations, which run that kernel themselves.
     */
    public static @Nullable ElectionEvent of(Notice notice, NodeId self, long nanos, long wallMillis) {
        if (notice instanceof ElectionNotice.Suspected it) {
            return of(Kind.SUSPECT, it.peer(), 0, it.reason(), nanos, wallMillis);
        } else if (notice instanceof ElectionNotice.Trusted it) {
            return of(Kind.TRUST, it.peer(), 0, "", nanos, wallMillis);
        } else if (notice instanceof ElectionNotice.LeaderChanged it) {
            return new ElectionEvent(
                    Kind.LEADER, it.leader(), it.term(), it.hearsay(), it.reason(), null, nanos, wallMillis);
        } else if (notice instanceof ElectionNotice.Elected it) {
            return of(Kind.ELECTED, self, it.token(), "", nanos, wallMillis);
        } else if (notice instanceof ElectionNotice.Revoked it) {
            return of(Kind.REVOKED, self, it.token(), toHyphenated(it.reason()), nanos, wallMillis);
        } else if (notice instanceof ElectionNotice.AtRisk it) {
            return of(Kind.AT_RISK, self, it.token(), "majority-silent", nanos, wallMillis);
        } else if (notice instanceof ElectionNotice.HandOffWanted it) {
            return of(Kind.HAND_OFF_WANTED, it.target(), it.token(), "", nanos, wallMillis);
        } else if (notice instanceof ElectionNotice.HandOffEnded it) {
            return of(
                    Kind.HAND_OFF_ENDED,
                    it.target(),
                    0,
                    it.done() ? "done" : "not-done: " + it.reason(),
                    nanos,
                    wallMillis);
        } else if (notice instanceof ElectionNotice.Halted it) {
            return of(Kind.HALTED, self, 0, it.reason(), nanos, wallMillis);
        } else {
            return null;
        }
    }

    static ElectionEvent of(Kind kind, @Nullable NodeId node, long term, String reason, long nanos, long wallMillis) {
        return new ElectionEvent(kind, node, term, false, reason, null, nanos, wallMillis);
    }

    /**
     * Returns the name of an enum constant in lower case and with hyphens, such as {@code quorum-lost} for {@code
     * QUORUM_LOST}.
     */
    static String toHyphenated(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
