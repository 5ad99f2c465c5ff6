package dev.regente.sales.replica;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Value;
import java.util.List;

/** A request from the server or the election to the replica. The answers are {@link ReplicaNotice}s. */
public sealed interface ReplicaAsk extends Ask {

    /**
     * The election gave this node a token: it becomes the coordinator of that term. Answered by
     * {@link ReplicaNotice.Serving}, or by {@link ReplicaNotice.NotServing} if it cannot.
     */
    record Lead(long token) implements ReplicaAsk {}

    /** The election revoked the token. Answered by {@link ReplicaNotice.NotServing} if this node led that term. */
    record EndLead(long token) implements ReplicaAsk {}

    /**
     * Appends a payload to the log. Answered by {@link ReplicaNotice.Committed} with this request, or by
     * {@link ReplicaNotice.RequestRefused}.
     *
     * @param request the server's number for it, at least 1, never reused by one process
     * @param payload not empty
     */
    record Propose(long request, Value.Bytes payload) implements ReplicaAsk {}

    /** Appends these payloads in order. Each proposal is answered as if it were alone. */
    record ProposeAll(List<Propose> proposals) implements ReplicaAsk {
        public ProposeAll {
            proposals = List.copyOf(proposals);
        }
    }

    /**
     * Confirms that this node still leads, by a majority round that starts after this request, so that a read of the
     * applied state is linearizable. Answered by {@link ReplicaNotice.ReadConfirmed} or {@link ReplicaNotice.RequestRefused}.
     *
     * @param request as in {@link Propose}, from the same sequence of numbers
     */
    record ConfirmRead(long request) implements ReplicaAsk {}

    /**
     * Stops accepting proposals, and brings the target to the same log, all of it committed. Answered by
     * {@link ReplicaNotice.HandOffReady} or {@link ReplicaNotice.HandOffAbandoned}.
     */
    record PrepareHandOff(NodeId target) implements ReplicaAsk {}

    /**
     * The application's state up to this index is durable, so the log may drop the entries that led to it. A limited
     * number is kept for followers that lag a little.
     */
    record Compact(long index) implements ReplicaAsk {}

    /**
     * The application has durably installed a snapshot of another node's state up to this position. Without effect if
     * this node has already published as much.
     */
    record Installed(Position position) implements ReplicaAsk {}

    /**
     * The election admitted this disk as new in a new cluster, or as the first one of this node. Without effect unless
     * the replica {@link ReplicaStart#WAITS}.
     */
    record Admitted() implements ReplicaAsk {}

    /**
     * A peer was started anew, and its log had at least this many entries before. Reminds it of the last of them that is
     * committed: if the peer lacks it, its disk returned from an older copy.
     */
    record Remind(NodeId peer, long lastIndex) implements ReplicaAsk {}

    /**
     * The election has found that another process may have promised terms and acknowledged entries in this node's name. The replica stops
     * voting, and catches up as on a disk that returned from an older copy.
     *
     * @param number differs each time, and from that of the other process
     */
    record Returned(long number) implements ReplicaAsk {}

    /**
     * The cluster has these members from now on. Only the coordinator that changes them may lead meanwhile.
     *
     * @param isFirstDisk whether this node has got its vote for this disk, and had none before
     */
    record Members(Roster members, boolean isFirstDisk) implements ReplicaAsk {}

    /** Resumes accepting proposals. */
    record CancelHandOff() implements ReplicaAsk {}
}
