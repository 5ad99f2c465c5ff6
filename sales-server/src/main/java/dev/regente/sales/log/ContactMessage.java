package dev.regente.sales.log;

import dev.regente.election.kernel.Value;

/**
 * The status, snapshot and operator messages that sales servers exchange outside the replicated log; see {@link
 * ContactKernel}.
 */
public sealed interface ContactMessage {

    /**
     * Announces the sender's HTTP address and status.
     *
     * @param layout the newest format version of log entries that the sender can read; release 0.1 omits it and reads
     *     only version 1
     * @param process a random id that changes when the sender restarts; 0 if omitted
     * @param state why the sender cannot lead, as text for the log; empty if it can
     */
    record Address(String http, long layout, long process, String state) implements ContactMessage {}

    /** Confirms that an {@link Address} was received. */
    record AddressReceived() implements ContactMessage {}

    /**
     * The end of the sender's log, for the cluster status.
     *
     * @param lastIndex the last entry of the sender's log
     */
    record LogEnd(long lastIndex) implements ContactMessage {}

    /**
     * Requests a chunk of a snapshot of the receiver's database.
     *
     * @param base the lowest log index that the snapshot must reach
     * @param index the last log index of the snapshot that the sender is downloading; 0 to start a new download
     * @param offset how many bytes of that snapshot the sender already has
     */
    record SnapshotPartRequest(long base, long index, long offset) implements ContactMessage {}

    /**
     * A chunk of a snapshot.
     *
     * @param index the last log index in the snapshot
     * @param offset where the chunk begins, in bytes
     * @param total the size of the whole snapshot, in bytes
     */
    record SnapshotPart(long index, long offset, long total, Value.Bytes bytes) implements ContactMessage {}

    /** Asks the coordinator (the leader) to submit a command that an operator gave on the sender's machine. */
    record OperatorCommand(Value.Bytes payload) implements ContactMessage {}
}
