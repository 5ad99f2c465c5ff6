package dev.regente.sales.replica;

import java.util.List;

/**
 * A message between replicas. Each message carries its term, but does not identify the sending process. That is safe
 * because a restarted coordinator never continues its old term, so it ignores replies to its earlier process, and
 * because a voter reports only state that survives a restart.
 */
public sealed interface ReplicaMessage {

    /** Returns the coordinator's term. */
    long term();

    /** Coordinator to voter: promise to follow no smaller term from now on, and report where your log ends. */
    record Promise(long term) implements ReplicaMessage {}

    /** Voter to coordinator: the promise is durable, and the log, read after that, ends at this position. */
    record Promised(long term, Position position) implements ReplicaMessage {}

    /** Voter to coordinator: the voter has promised a higher term. */
    record Refused(long term, long promised) implements ReplicaMessage {}

    /**
     * Coordinator to the voter with the most up-to-date log: requests entries.
     *
     * @param after the position in the coordinator's log that the entries should follow
     * @param upTo the last position that the voter reported with its promise
     */
    record Fetch(long term, Position after, Position upTo) implements ReplicaMessage {}

    /** Voter to coordinator: the entries after {@code after}. */
    record Fetched(long term, Position after, List<Entry> entries) implements ReplicaMessage {
        public Fetched {
            entries = List.copyOf(entries);
        }
    }

    /** Voter to coordinator: {@code after} is missing; the voter's last entry that may match is {@code hint}. */
    record FetchMismatch(long term, Position after, Position hint) implements ReplicaMessage {}

    /** Voter to coordinator: sends no entries, because its promise for this term is no longer valid. */
    record FetchRefused(long term, long promised) implements ReplicaMessage {}

    /** Voter to coordinator: the voter's log begins after {@code base}, and no longer has the requested entries. */
    record FetchCompacted(long term, Position base) implements ReplicaMessage {}

    /**
     * Coordinator to follower: the entries that the follower lacks were compacted, so it must fetch a snapshot that
     * reaches {@code base} or later. The message carries no data, and is sent instead of a heartbeat.
     *
     * @param commit the coordinator's commit index
     * @param round as in {@link Append}
     */
    record Install(long term, Position base, long commit, long round) implements ReplicaMessage {}

    /**
     * Learner to all voters: asks where their logs end. It also tells them that the learner's disk is new or was
     * restored from an older copy, so its earlier acknowledgements no longer count. The message has no real term.
     *
     * @param nonce identifies this attempt to catch up. If it is at least {@link #WANTS_POSITION}, the reply is
     *     followed by a {@link Promised} that carries the nonce in place of a term, and the last position of the
     *     voter's log. Nodes of earlier releases send smaller nonces and ignore that extra message
     * @param waits whether the learner already has all replies, and now waits for a newer entry
     */
    record LogEndRequest(long nonce, boolean waits) implements ReplicaMessage {
        /**
         * The smallest nonce that asks for a full position. It is higher than any term, so the two cannot be confused.
         */
        static final long WANTS_POSITION = (1L << 62) + 1;

        @Override
        public long term() {
            return 1;
        }
    }

    /**
     * Voter to learner: the reply to a {@link LogEndRequest}. With the nonce 0 it is instead a reminder that the
     * receiver's log once had at least {@code last} entries. Earlier releases ignore reminders.
     *
     * @param last the last index of the sender's log
     * @param votes whether the sender votes
     */
    record LogEndReply(long nonce, long last, long promised, boolean votes) implements ReplicaMessage {
        /** Creates the reminder that the log of the receiver had at least this many entries. */
        static LogEndReply reminder(long lastIndex) {
            return new LogEndReply(0, lastIndex, 0, true);
        }

        @Override
        public long term() {
            return 1;
        }
    }

    /**
     * Coordinator to follower: entries that follow {@code previous} in the log. Without entries it is a heartbeat.
     *
     * @param commit the coordinator's commit index
     * @param round the number of the heartbeat round; the reply echoes it, which confirms reads
     */
    record Append(long term, Position previous, List<Entry> entries, long commit, long round)
            implements ReplicaMessage {
        public Append {
            entries = List.copyOf(entries);
        }
    }

    /**
     * Follower to coordinator: acknowledges an {@link Append}.
     *
     * @param durable the index up to which the follower's log equals the coordinator's and is on disk; only this counts
     *     towards a commit
     * @param compared the index up to which the follower's log equals the coordinator's
     * @param commit the follower's commit index
     * @param round the newest heartbeat round that the follower received
     */
    record Ack(long term, long durable, long compared, long commit, long round) implements ReplicaMessage {}

    /** Follower to coordinator: {@code previous} is missing; the last entry that may match is {@code hint}. */
    record Mismatch(long term, Position previous, Position hint, long round) implements ReplicaMessage {}
}
