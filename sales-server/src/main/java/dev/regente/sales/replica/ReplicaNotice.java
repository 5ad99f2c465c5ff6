package dev.regente.sales.replica;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;

/** A local event that this node's replica of the log publishes to the server or the election. */
public sealed interface ReplicaNotice extends Notice {

    /**
     * This node has brought its log up to date and committed the empty entry that opens its term. It now accepts
     * proposals in the term {@code token}.
     */
    record Serving(long token) implements ReplicaNotice {}

    /** This node's leadership of the term {@code token} has ended, or never began. Proposals are refused. */
    record NotServing(long token, String reason) implements ReplicaNotice {}

    /**
     * An entry is committed. Every node publishes the entries in index order, without gaps, and without repeats within
     * one process. An entry is published only after it is durable on this node, so the application is never ahead of
     * the log on disk.
     *
     * @param payload the proposed bytes; empty for the entry that opens a term, which only advances the application's
     *     index
     * @param ownRequest the request number of the {@link ReplicaRequest.Propose} if this process proposed the entry and
     *     still waits for it; otherwise 0
     */
    record Committed(long index, long term, Value.Bytes payload, long ownRequest) implements ReplicaNotice {}

    /**
     * Confirms that a read is safe, because this node was the leader at some moment after the read was requested. The
     * entries up to {@code index} have been published as committed, and include everything that was acknowledged before
     * the request.
     */
    record ReadConfirmed(long request, long index) implements ReplicaNotice {}

    /**
     * A proposal or a read failed.
     *
     * @param surelyNotDone true if the request never took effect and never will; false if the entry was written, so
     *     that a later coordinator may still commit it
     */
    record RequestRefused(long request, boolean surelyNotDone, String reason) implements ReplicaNotice {}

    /**
     * The application must install a snapshot from the node {@code from} that covers the log at least up to {@code
     * base}, and then send {@link ReplicaRequest.Installed}. The notice is repeated until the snapshot is installed.
     */
    record SnapshotNeeded(NodeId from, Position base) implements ReplicaNotice {}

    /**
     * This node has committed entries that the other nodes lack, because the other nodes continued from an older copy
     * of a data directory. This node stops participating so that its entries are not overwritten. The notice is
     * published once per process.
     *
     * @param from the node whose log differs
     * @param first an index at which the logs differ
     * @param last the last committed index of this node
     */
    record Contradicted(NodeId from, long first, long last) implements ReplicaNotice {}

    /**
     * This node was restored from a backup, and a majority or the coordinator has not confirmed that its log begins at
     * the same position. The node cannot lead until {@link BackupConfirmed}.
     *
     * @param isOverdue false when the wait begins; true when a connected peer has failed to confirm for too long
     */
    record BackupUnconfirmed(Position backup, boolean isOverdue) implements ReplicaNotice {}

    /** The wait that {@link BackupUnconfirmed} reported has ended. */
    record BackupConfirmed() implements ReplicaNotice {}

    /** The oldest entries of the log were dropped, and the log now begins after the position {@code base}. */
    record Compacted(Position base) implements ReplicaNotice {}

    /**
     * The target of a leadership transfer has the coordinator's whole log, and knows that all of it is committed. The
     * coordinator continues to refuse proposals.
     */
    record HandOffReady(NodeId target) implements ReplicaNotice {}

    /** The leadership transfer timed out or was cancelled. Proposals are accepted again if this node still serves. */
    record HandOffAbandoned(NodeId target, String reason) implements ReplicaNotice {}

    /** Some node has promised to follow no term below {@code term}, so the election must choose a higher term. */
    record TermFloor(long term) implements ReplicaNotice {}

    /** Reports a change in whether this node may be elected. A node is eligible until it reports otherwise. */
    record Eligible(boolean eligible, String reason) implements ReplicaNotice {
        /**
         * The reason code for a failure to write the log to disk. The replica stops participating until it is
         * restarted.
         */
        public static final String CANNOT_WRITE = "cannot-write";
        /**
         * The reason code for a data directory that was restored from an older copy. The node does not vote until it
         * has caught up.
         */
        public static final String RETURNED = "returned-from-copy";
        /** The reason code for a node that has committed entries that the other nodes lack. */
        public static final String CONTRADICTED = "has-entries-that-others-lack";
    }

    /** This node should step down, and stay out of elections for {@code durationNanos}. */
    record StepDown(long durationNanos, String reason) implements ReplicaNotice {}

    /**
     * A follower received a message from its coordinator. Once {@code commit} is applied, the follower's data is at
     * least as fresh as the moment when that message was sent.
     *
     * @param commit the coordinator's commit index when it sent the message
     * @param last the last index of this node's log
     * @param atNanos the time of arrival, by this node's monotonic clock
     */
    record LeaderHeard(NodeId leader, long term, long commit, long last, long atNanos) implements ReplicaNotice {}
}
