package dev.regente.sales.log;

import dev.regente.election.kernel.Value;

/**
 * The messages that sales servers exchange outside the replicated log: status reports, parts of database snapshots, and
 * operators' commands. {@link PeerMessagingKernel} sends and receives them.
 */
public sealed interface PeerMessage {

    /**
     * Announces the sender's HTTP address and status.
     *
     * @param layout the newest format version of log entries that the sender can read. A node of 0.15 cannot decode
     *     the message without it.
     * @param process a random id that changes when the sender restarts
     * @param state why the sender cannot become the leader, as text for log messages; empty if it can
     */
    record Address(String http, long layout, long process, String state) implements PeerMessage {}

    /** Confirms that an {@link Address} was received. */
    record AddressReceived() implements PeerMessage {}

    /**
     * Reports how long the sender's log is, so that the receiver can show it in the cluster status.
     *
     * @param lastIndex the index of the last entry in the sender's log
     */
    record LogEnd(long lastIndex) implements PeerMessage {}

    /**
     * Requests the next part of a snapshot of the receiver's database.
     *
     * @param base the log index up to which the snapshot must at least contain the entries
     * @param index the last log index of the snapshot that the sender is downloading; 0 to start a new download
     * @param offset how many bytes of that snapshot the sender already has
     */
    record SnapshotPartRequest(long base, long index, long offset) implements PeerMessage {}

    /**
     * A chunk of a snapshot.
     *
     * @param index the last log index in the snapshot
     * @param offset where the chunk begins, in bytes
     * @param total the size of the whole snapshot, in bytes
     */
    record SnapshotPart(long index, long offset, long total, Value.Bytes bytes) implements PeerMessage {}

    /** Answers a {@link SnapshotPartRequest} if the sender's disk has too little space to create the snapshot. */
    record SnapshotRefused(long missingBytes) implements PeerMessage {}

    /** Asks the {@linkplain SalesLog coordinator} to submit a command that an operator gave on the sender's machine. */
    record OperatorCommand(Value.Bytes payload) implements PeerMessage {}
}
