package dev.regente.election.protocol;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;

/** An event that the election publishes on its own node. */
public sealed interface ElectionNotice extends Notice {

    /** A peer is suspected to have failed. */
    record Suspected(NodeId peer, String reason) implements ElectionNotice {}

    /** A suspected peer was heard again. */
    record Trusted(NodeId peer) implements ElectionNotice {}

    /**
     * The known leader changed.
     *
     * @param leader the new leader, or null if none is known
     * @param term its term, 0 if none
     * @param hearsay whether it is known only through other nodes
     */
    record LeaderChanged(NodeId leader, long term, boolean hearsay, String reason) implements ElectionNotice {}

    /**
     * This node has become the leader. Exactly one {@link Revoked} with the same token follows before the next {@code
     * Elected}.
     *
     * @param token the fencing token, which is the term
     */
    record Elected(long token) implements ElectionNotice {}

    /**
     * This node is the leader until {@code untilNanos} on its own clock, unless the lease is extended. Published after
     * each acknowledged round of heartbeats. A time in the past ends the leadership at once.
     */
    record LeadUntil(long token, long untilNanos) implements ElectionNotice {}

    /**
     * Warns this leader that no majority has answered it for a while. Unless a majority answers, the leadership ends at
     * {@code untilNanos} on this node's clock.
     */
    record AtRisk(long token, long untilNanos) implements ElectionNotice {}

    /** This node does not lead any more. */
    record Revoked(long token, Reason reason) implements ElectionNotice {}

    /** The reasons for the end of a leadership. */
    enum Reason {
        /** No majority answered before the leadership ran out. */
        QUORUM_LOST,
        /** The leadership was transferred to another node. */
        HANDED_OFF,
        /** The leadership was given up on request. */
        STEPPED_DOWN,
        /**
         * The leader has moved to a higher term, for example because a follower had voted in one. It goes on leading
         * with a new token.
         */
        RENEWED,
        /** The clocks of this node stood still for a while, so that the lease may be over. */
        CLOCK_GAP,
        /** Another leader of a higher term was seen. */
        SUPERSEDED,
        /** The process ends. */
        CLOSED,
        /** This node's votes cannot be written to disk any more. */
        STORAGE_FAILED
    }

    /**
     * The leadership is about to be transferred to the node {@code target}, and the application has chosen to be asked
     * first. The application finishes its work and answers with {@link ElectionAsk.HandOff} or {@link
     * ElectionAsk.DeclineHandOff}.
     */
    record HandOffWanted(NodeId target, long token) implements ElectionNotice {}

    /**
     * A leadership transfer that was requested on this node has ended. {@code done} is true if this node gave up the
     * leadership; otherwise {@code reason} says why it did not.
     */
    record HandOffEnded(NodeId target, boolean done, String reason) implements ElectionNotice {}

    /** The replacement of a lost data directory has either completed ({@code done} is true) or been refused. */
    record ReplaceEnded(boolean done, String reason) implements ElectionNotice {}

    /**
     * The data directory of a peer was, or may have been, restored from an older copy. The peer cannot vote until all
     * other voters have answered it.
     */
    record DiskReturned(NodeId peer) implements ElectionNotice {}

    /**
     * The member list has changed. This node may no longer be in it.
     *
     * @param isFirstDisk whether this node votes with the data directory that it had when it joined
     */
    record MembersChanged(MemberList memberList, boolean isFirstDisk) implements ElectionNotice {}

    /**
     * A change of the member list was begun or refused.
     *
     * @param refused the reason for the refusal; empty if the change has begun
     */
    record ChangeEnded(String refused) implements ElectionNotice {}

    /** This node has left the election until it is restarted. */
    record Halted(String reason) implements ElectionNotice {}
}
