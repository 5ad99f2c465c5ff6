package dev.regente.sales.replica;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Value;
import java.util.List;

/**
 * A request that the sales server or the election makes to the replica on the same node. The replica answers with
 * {@link ReplicaNotice}s.
 */
public sealed interface ReplicaRequest extends Ask {

    /**
     * The election granted this node a token, so the node should become the {@linkplain Coordinator coordinator} of the
     * term with that number. The reply is {@link ReplicaNotice.Serving}, or {@link ReplicaNotice.NotServing} if the
     * node cannot serve.
     */
    record Lead(long token) implements ReplicaRequest {}

    /** The election revoked the token. The reply is {@link ReplicaNotice.NotServing} if this node led that term. */
    record EndLead(long token) implements ReplicaRequest {}

    /**
     * Appends a payload to the log. The reply is {@link ReplicaNotice.Committed} with this request's number, or
     * {@link ReplicaNotice.RequestRefused}.
     *
     * @param request identifies the request; at least 1, and unique within a process
     * @param payload the bytes to append, which must not be empty
     */
    record Propose(long request, Value.Bytes payload) implements ReplicaRequest {}

    /** Appends several proposals in order. Each one gets its own reply, as with {@link Propose}. */
    record ProposeAll(List<Propose> proposals) implements ReplicaRequest {
        public ProposeAll {
            proposals = List.copyOf(proposals);
        }
    }

    /**
     * Confirms that this node is still the leader, so that a read of the applied state is linearizable. A majority must
     * answer a round of heartbeats that starts after this request. The reply is {@link ReplicaNotice.ReadConfirmed} or
     * {@link ReplicaNotice.RequestRefused}.
     *
     * @param request identifies the request; it is taken from the same sequence of numbers as the requests of
     *     {@link Propose}
     */
    record ConfirmRead(long request) implements ReplicaRequest {}

    /**
     * Stops accepting proposals, and replicates and commits the whole log on the target of a leadership transfer. The
     * reply is {@link ReplicaNotice.HandOffReady} or {@link ReplicaNotice.HandOffAbandoned}.
     */
    record PrepareHandOff(NodeId target) implements ReplicaRequest {}

    /**
     * Tells the replica that the application's state is durable up to {@code index}, so the log may drop the entries up
     * to that index. A limited number of these entries is kept for followers that are slightly behind.
     */
    record Compact(long index) implements ReplicaRequest {}

    /**
     * The application has durably installed a snapshot of another node's state up to this position. Has no effect if
     * the application has already received the entries up to that position.
     */
    record Installed(Position position) implements ReplicaRequest {}

    /**
     * The election lets this node vote with its data directory. A replica on its first directory starts to vote, and a
     * learner starts to catch up. Has no effect unless the replica {@linkplain ReplicaKernel#awaitsAdmission waits for it}.
     */
    record Admitted() implements ReplicaRequest {}

    /**
     * A peer restarted, and its log reached {@code lastIndex} before the restart. The replica tells the peer how many
     * of those entries are committed. If the peer's log is now shorter than that, the peer concludes that its data
     * directory was restored from an older copy.
     */
    record RemindRestartedPeer(NodeId peer, long lastIndex) implements ReplicaRequest {}

    /**
     * The election found that another process may have voted and acknowledged entries under this node's id. The replica
     * stops voting and catches up, as it does when its data directory was restored from an older copy.
     *
     * @param number a number that identifies this attempt to catch up; it must differ in each request, and from the
     *     number that the other process uses
     */
    record RestoredFromCopy(long number) implements ReplicaRequest {}

    /**
     * Tells the replica that the member list has changed. A coordinator keeps its leadership across the change only if
     * it already accepts proposals.
     *
     * @param members the new member list
     * @param isFirstDisk whether this node became a voter with its current data directory, and never voted with another
     *     one
     */
    record Members(Roster members, boolean isFirstDisk) implements ReplicaRequest {}

    /** Cancels a leadership transfer, so that the coordinator accepts proposals again. */
    record CancelHandOff() implements ReplicaRequest {}
}
