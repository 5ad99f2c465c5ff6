package dev.regente.sales.replica;

import java.util.List;

/**
 * A message between replicas of the sales log. Below, a promise is a voter's durable commitment to follow no older
 * term.
 *
 * <p>Each message carries its term, but does not say whether it was sent before or after a restart of its sender. That
 * is safe for two reasons. A restarted coordinator never continues its old term, and so ignores replies from before the
 * restart. A voter reports only state that survives a restart.
 */
public sealed interface ReplicaMessage {

    /** Returns the coordinator's term. */
    long term();

    /**
     * Sent by a new coordinator to ask a voter to promise that it will follow no smaller term, and to report where its
     * log ends.
     */
    record Promise(long term) implements ReplicaMessage {}

    /**
     * A voter's reply that its promise is durable. {@code position} is the end of the voter's log, read after the
     * promise was made.
     */
    record Promised(long term, Position position) implements ReplicaMessage {}

    /** A voter's reply that it refuses the coordinator's term, because it has promised a higher one. */
    record Refused(long term, long promised) implements ReplicaMessage {}

    /**
     * Sent by a new coordinator to request the entries that it lacks from the voter with the most up-to-date log.
     *
     * <p>The voter answers only while its promise is still for this term, and its disk has the position {@code upTo}.
     * If it refuses or is silent, its promise no longer counts, and it is asked to promise again.
     *
     * <p>A new coordinator waits 500 ms for an answer to {@code FETCH}, and doubles that wait with each silent source,
     * up to 4 s.
     *
     * @param after the position in the coordinator's log that the entries should follow
     * @param upTo the last position that the voter reported with its promise
     */
    record Fetch(long term, Position after, Position upTo) implements ReplicaMessage {}

    /**
     * A voter's reply to {@link Fetch} with the entries that follow the position {@code after}.
     *
     * <p>The coordinator keeps the entries that are equal, and replaces the rest of its log from the first different
     * term on.
     */
    record Fetched(long term, Position after, List<Entry> entries) implements ReplicaMessage {
        public Fetched {
            entries = List.copyOf(entries);
        }
    }

    /**
     * A voter's reply to {@link Fetch} if its log does not contain the position {@code after}. {@code hint} is the
     * voter's last entry that may match the coordinator's log.
     */
    record FetchMismatch(long term, Position after, Position hint) implements ReplicaMessage {}

    /**
     * A voter's reply to {@link Fetch} if it sends no entries, because its promise for this term is no longer valid.
     */
    record FetchRefused(long term, long promised) implements ReplicaMessage {}

    /**
     * A voter's reply to {@link Fetch} if it has compacted the requested entries. Its log now begins after
     * {@code base}.
     */
    record FetchCompacted(long term, Position base) implements ReplicaMessage {}

    /**
     * Sent by the coordinator if it has compacted the entries that a follower lacks. The follower must fetch a snapshot
     * that covers the log at least up to {@code base}. The message carries no data, and is sent instead of a heartbeat.
     *
     * @param commit the coordinator's commit index
     * @param round the number of the heartbeat round, as in {@link Append}
     */
    record Install(long term, Position base, long commit, long round) implements ReplicaMessage {}

    /**
     * Sent by a learner (a node that must catch up before it votes) to ask all voters where their logs end. It also
     * tells them that the learner's data directory is new or was restored from an older copy, so its earlier
     * acknowledgements no longer count. The message belongs to no term, so {@code term()} returns the placeholder 1.
     *
     * @param nonce identifies this attempt to catch up. A voter answers with a {@link LogEndReply}. If the nonce is at
     *     least {@link #WANTS_POSITION}, the voter also sends the last position of its log, in a {@link Promised} whose
     *     term field holds the nonce
     * @param waits whether the learner has already received all replies, and now waits for a committed entry beyond the
     *     ends of all reported logs. The coordinator then appends an empty entry for that purpose
     */
    record LogEndRequest(long nonce, boolean waits) implements ReplicaMessage {
        /**
         * The smallest nonce that asks for the last term of the log as well as its last index. The value is higher than
         * any term, so a nonce cannot be mistaken for a term.
         */
        static final long WANTS_POSITION = (1L << 62) + 1;

        @Override
        public long term() {
            return 1;
        }
    }

    /**
     * A voter's reply to a {@link LogEndRequest}. With the nonce 0 the message is instead a reminder: it says that the
     * receiver's log once had at least {@code last} entries, so that the receiver can detect that it has lost some.
     *
     * @param nonce the nonce of the request, or 0 in a reminder
     * @param last in a reply, the last index of the sender's log
     * @param promised the highest term that the sender has promised
     * @param votes whether the sender currently votes, which a learner does not
     */
    record LogEndReply(long nonce, long last, long promised, boolean votes) implements ReplicaMessage {
        /** Creates the reminder that the log of the receiver had at least this many entries. */
        static LogEndReply createReminder(long lastIndex) {
            return new LogEndReply(0, lastIndex, 0, true);
        }

        @Override
        public long term() {
            return 1;
        }
    }

    /**
     * Sent by the coordinator to give a follower the entries that follow {@code previous} in the log. Without entries
     * it is a heartbeat.
     *
     * <p>The follower stores the entries, replacing its own from the first different term on, and answers {@code ACK}
     * when they are on disk. It raises its commit index to {@code commit}, but not beyond the part of its log that it
     * has compared with this coordinator's.
     *
     * @param commit the coordinator's commit index
     * @param round the number of the heartbeat round; the reply echoes the number, which lets the coordinator confirm
     *     that it still leads before it answers a read
     */
    record Append(long term, Position previous, List<Entry> entries, long commit, long round)
            implements ReplicaMessage {
        public Append {
            entries = List.copyOf(entries);
        }
    }

    /**
     * A follower's acknowledgement of an {@link Append}.
     *
     * @param durable the index up to which the follower's log equals the coordinator's and is on disk; only this counts
     *     towards a commit
     * @param compared the index up to which the follower's log equals the coordinator's
     * @param commit the follower's commit index
     * @param round the newest heartbeat round that the follower received
     */
    record Ack(long term, long durable, long compared, long commit, long round) implements ReplicaMessage {}

    /**
     * A follower's reply to {@link Append} if its log does not contain the position {@code previous}. {@code hint} is
     * the follower's last entry that may match the coordinator's log.
     */
    record Mismatch(long term, Position previous, Position hint, long round) implements ReplicaMessage {}
}
