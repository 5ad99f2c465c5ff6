package dev.regente.sales.replica;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Value;
import java.util.List;

/** A request from the server or the election to the replica. The answers are {@link ReplicaNotice}s. */
public sealed interface ReplicaAsk extends Ask {

    /**
     * The election granted this node a token, so it should become the coordinator of that term. The reply is {@link
     * ReplicaNotice.Serving}, or {@link ReplicaNotice.NotServing} if the node cannot serve.
     */
    record Lead(long token) implements ReplicaAsk {}

    /** The election revoked the token. Answered by {@link ReplicaNotice.NotServing} if this node led that term. */
    record EndLead(long token) implements ReplicaAsk {}

    /**
     * Appends a payload to the log. Answered by {@link ReplicaNotice.Committed} with this request, or by {@link
     * ReplicaNotice.RequestRefused}.
     *
     * @param request identifies the request; at least 1, and unique within a process
     * @param payload must not be empty
     */
    record Propose(long request, Value.Bytes payload) implements ReplicaAsk {}

    /** Appends several proposals in order. Each one gets its own reply, as with {@link Propose}. */
    record ProposeAll(List<Propose> proposals) implements ReplicaAsk {
        public ProposeAll {
            proposals = List.copyOf(proposals);
        }
    }

    /**
     * Confirms that this node still leads, by a majority round that starts after this request, so that a read of the
     * applied state is linearizable. Answered by {@link ReplicaNotice.ReadConfirmed} or {@link
     * ReplicaNotice.RequestRefused}.
     *
     * @param request as in {@link Propose}, from the same sequence of numbers
     */
    record ConfirmRead(long request) implements ReplicaAsk {}

    /**
     * Stops accepting proposals, and replicates and commits the whole log on the target of a leadership transfer. The
     * reply is {@link ReplicaNotice.HandOffReady} or {@link ReplicaNotice.HandOffAbandoned}.
     */
    record PrepareHandOff(NodeId target) implements ReplicaAsk {}

    /**
     * The application's state up to this index is durable, so the log may drop the entries that led to it. A limited
     * number is kept for followers that lag a little.
     */
    record Compact(long index) implements ReplicaAsk {}

    /**
     * The application has durably installed a snapshot of another node's state up to this position. Has no effect if
     * this node has already published the entries up to that position.
     */
    record Installed(Position position) implements ReplicaAsk {}

    /**
     * The election confirmed that this node never voted with another disk. Has no effect unless the replica's status is
     * {@link VotingStatus#WAITS}.
     */
    record Admitted() implements ReplicaAsk {}

    /**
     * A peer restarted, and its log reached {@code lastIndex} before the restart. The replica reminds the peer of the
     * committed part of that log. A peer that lacks those entries learns that its disk was restored from an older copy.
     */
    record Remind(NodeId peer, long lastIndex) implements ReplicaAsk {}

    /**
     * The election found that another process may have promised terms and acknowledged entries under this node's id.
     * The replica stops voting and catches up, as it does when its disk was restored from an older copy.
     *
     * @param number must differ on each request, and from the number that the other process uses
     */
    record Returned(long number) implements ReplicaAsk {}

    /**
     * The membership has changed. Only a coordinator that is serving keeps its leadership across the change.
     *
     * @param isFirstDisk whether this node became a voter with its current disk, and never voted with another
     */
    record Members(Roster members, boolean isFirstDisk) implements ReplicaAsk {}

    /** Resumes accepting proposals. */
    record CancelHandOff() implements ReplicaAsk {}
}
