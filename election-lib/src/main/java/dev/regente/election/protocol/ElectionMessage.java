package dev.regente.election.protocol;

import dev.regente.election.kernel.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One message of the election. The header identifies the sender's {@linkplain dev.regente.election.confirmation disk}
 * and its boot number, so that messages from before a restart, or from another disk under the same node id, are
 * recognised (rule R13).
 *
 * <p>The package {@link dev.regente.election.confirmation} defines the terms, such as barrier and release. A
 * <i>row</i> is a {@link LeaseRow}. The numbered rules are in {@code docs/internals/protocol/confirmation.md}.
 *
 * <p>Several messages share two fields: {@code toBoot} is the boot number of the node that is being answered, and
 * {@code barredNanos} is how long the sender's barrier for another node still runs.
 *
 * @param identity the random number of the sender's data directory
 * @param boot how many times the sender had started; starts at 1
 * @param content the body of the message; once the member list has been changed, it is wrapped in {@link Marked}
 */
public record ElectionMessage(long identity, int boot, Body content) {

    /** The highest valid term, far below the overflow of a {@code long}. */
    public static final long MAX_TERM = 1L << 62;

    /**
     * Refuses a number that is not a term.
     *
     * @throws IllegalArgumentException if it is negative or above {@link #MAX_TERM}
     */
    public static void checkTerm(long term) {
        if (term < 0 || term > MAX_TERM) {
            throw new IllegalArgumentException("a term must be between 0 and 2^62, but was " + term);
        }
    }

    /** Returns the content without the wrappers {@link Marked} and {@link AckWithLease}. */
    public Body body() {
        Body unmarked = unmarked();
        return unmarked instanceof AckWithLease it ? it.ack() : unmarked;
    }

    private Body unmarked() {
        return content instanceof Marked marked ? marked.body() : content;
    }

    /** Returns this message with the lease of its sender, if it is an acknowledgement; otherwise unchanged. */
    public ElectionMessage withSenderLease(long leaseNanos, long driftPpm) {
        if (!(body() instanceof HeartbeatAck ack)) {
            return this;
        }
        Body stated = new AckWithLease(ack, leaseNanos, driftPpm);
        return new ElectionMessage(
                identity, boot, content instanceof Marked ? new Marked(memberList(), stated) : stated);
    }

    /** Returns the times with which a leader that has {@code own} may count this acknowledgement (rule R4). */
    public ElectionSettings.Times limitBySenderLease(ElectionSettings.Times own) {
        return unmarked() instanceof AckWithLease it ? own.limitedBy(it.leaseNanos(), it.driftPpm()) : own;
    }

    /** Returns the member list that the sender has stored (rule R14). */
    public MemberList.Id memberList() {
        return content instanceof Marked marked ? marked.memberList() : MemberList.Id.FIRST;
    }

    /**
     * The content of a message. An answer repeats the boot number of the request as {@code toBoot}, so that a node can
     * ignore answers to requests from before its restart.
     */
    public sealed interface Body {
        /**
         * Returns the name of this message type in traces and statistics. The textbook name is used where one exists.
         */
        default String type() {
            return TYPES.get(getClass());
        }
    }

    /** The answer of a voter to a leader or a candidate. */
    public sealed interface VoterAnswer extends Body {
        /** Returns the boot number of the node that asked. */
        int toBoot();
    }

    /** The type names of the message classes that do not override {@link Body#type}. */
    private static final Map<Class<? extends Body>, String> TYPES = new LinkedHashMap<>();

    static {
        TYPES.put(Greeting.class, "GREETING");
        TYPES.put(HeartbeatAck.class, "ACK");
        TYPES.put(AckWithLease.class, "ACK");
        TYPES.put(HeartbeatNack.class, "NACK");
        TYPES.put(PreVote.class, "PRECHECK");
        TYPES.put(PreVoteAnswer.class, "PRECHECK-ANSWER");
        TYPES.put(Vote.class, "VOTE");
        TYPES.put(VoteGranted.class, "GRANTED");
        TYPES.put(VoteRefused.class, "REFUSED");
        TYPES.put(Election.class, "ELECTION");
        TYPES.put(Alive.class, "OK");
        TYPES.put(Cannot.class, "CANNOT");
        TYPES.put(Nominate.class, "NOMINATE");
        TYPES.put(Nominated.class, "NOMINATED");
        TYPES.put(HopAck.class, "HOP-ACK");
        TYPES.put(HandOffRequest.class, "HANDOFF-REQUEST");
        TYPES.put(HandOffDeclined.class, "HANDOFF-DECLINED");
        TYPES.put(HandOff.class, "HANDOFF");
        TYPES.put(Resigned.class, "RELEASE");
        TYPES.put(ChangeRow.class, "CHANGE-ROW");
        TYPES.put(RowAnswer.class, "ROW");
        TYPES.put(HoldsRow.class, "HEARTBEAT");
        TYPES.put(ReleasesRow.class, "RELEASE");
        TYPES.put(Introduction.class, "GREETING");
        TYPES.put(ReplaceRequest.class, "REPLACE");
        TYPES.put(ReplaceAccepted.class, "REPLACED");
        TYPES.put(ReplaceRefused.class, "REPLACE-REFUSED");
        TYPES.put(NewMembers.class, "MEMBERS");
    }

    /**
     * Wraps a message with the id of the sender's stored member list. It is not used before the first membership
     * change.
     */
    public record Marked(MemberList.Id memberList, Body body) implements Body {
        @Override
        public String type() {
            return body.type();
        }
    }

    /**
     * Tells a node of the sender's member list.
     *
     * @param knownDisk the identity under which the sender knows the receiver; 0 if there is none, or the sender does
     *     not say
     */
    public record NewMembers(MemberList members, long knownDisk) implements Body {
        @Override
        public String toString() {
            return "NewMembers[members=" + members + "]";
        }
    }

    /**
     * States that a leader has given up this term for good, whether or not it had begun to lead. It ends exactly the
     * barriers for this leader and term (rule R8).
     */
    public record Release(NodeId leader, long term) {}

    /**
     * The first message on a new connection. It lets a node that has just started follow the leader without waiting.
     *
     * @param leader the leader that the sender follows, or null
     * @param term the term of that leader, 0 if there is none
     * @param knownIdentity the identity of the receiver's disk as the sender knows it, 0 if it knows none yet (rule
     *     R13)
     * @param isNew whether the sender has no record of votes yet, or had none when it formed the cluster with the
     *     receiver
     * @param asks whether the sender wants a greeting in return
     */
    public record Greeting(NodeId leader, long term, long promisedTerm, long knownIdentity, boolean isNew, boolean asks)
            implements Body {}

    /**
     * The message that a leader sends regularly to all nodes. Until a majority has acknowledged a heartbeat, the sender
     * has only won its term, and {@code active} is false. Traces call such a heartbeat COORDINATOR, like the message
     * with which the winner announces itself in Bully.
     *
     * @param stampNanos the leader's clock at sending; the answer repeats it
     * @param release the release of the previous leader, or null
     */
    public record Heartbeat(long term, long stampNanos, boolean active, Release release) implements Body {
        @Override
        public String type() {
            return active ? "HEARTBEAT" : "COORDINATOR";
        }
    }

    /**
     * A voter's acknowledgement of a heartbeat. The voter supports the leader in this term, and has stored that
     * durably.
     *
     * @param mayLead whether the voter could take over the leadership
     */
    public record HeartbeatAck(int toBoot, long term, long stampNanos, boolean mayLead) implements VoterAnswer {}

    /**
     * Wraps the acknowledgement of a voter whose lease or drift bound may differ from the leader's (rule R4). It is not
     * sent over TCP: the receiving host adds it from the greeting of the connection on which the acknowledgement came.
     */
    public record AckWithLease(HeartbeatAck ack, long leaseNanos, long driftPpm) implements Body {}

    /**
     * A voter's refusal of a heartbeat, because it has voted in a higher term (rule R12), or has a barrier for another
     * node.
     */
    public record HeartbeatNack(int toBoot, long term, long promisedTerm, long barredNanos) implements VoterAnswer {}

    /**
     * A pre-vote: asks whether the receiver would vote for the sender, without binding the receiver (rule R9). A
     * negative {@code round} marks a probe, which only tests the connection.
     */
    public record PreVote(long round, Release release) implements Body {}

    /**
     * The answer to a {@link PreVote}. When a no becomes a yes, the answer is sent again.
     *
     * @param leader the leader that the sender still knows, which is why it answers no; or null
     * @param term the term of that leader
     * @param barredNanos how long the sender's barrier for another node still runs, 0 if there is none
     */
    public record PreVoteAnswer(
            int toBoot, long round, boolean yes, NodeId leader, long term, long barredNanos, long promisedTerm)
            implements Body {}

    /** Asks for a vote in this term. Raft calls it RequestVote. */
    public record Vote(long term, Release release) implements Body {}

    /** Grants a vote. It is sent only after the vote is durable. */
    public record VoteGranted(int toBoot, long term) implements VoterAnswer {}

    /**
     * Refuses a vote.
     *
     * @param barredNanos if positive, the only obstacle is a barrier that ends after this time, and the candidate
     *     should then ask again
     */
    public record VoteRefused(int toBoot, long term, long promisedTerm, NodeId leader, long barredNanos)
            implements VoterAnswer {}

    /**
     * Asks the lease store to change the election's row if it is still the expected one, and to return the row.
     *
     * @param next the new row; null to read only
     */
    public record ChangeRow(long request, LeaseRow expected, LeaseRow next) implements Body {}

    /** The lease store's answer, with the row after the request. The row is null if the store has failed. */
    public record RowAnswer(long request, LeaseRow row) implements Body {}

    /**
     * The heartbeat from the holder of the lease store's row to the other candidates. The answer repeats {@code
     * stampNanos}, the send time.
     */
    public record HoldsRow(LeaseRow row, long stampNanos) implements Body {}

    /**
     * Tells the other candidates that the holder of the lease store's row has stopped leading.
     *
     * @param row the row that the former holder is now writing to the store
     * @param target the candidate that should take the row next, or null for any
     */
    public record ReleasesRow(LeaseRow row, NodeId target) implements Body {}

    /**
     * The first message between two candidates of a lease store.
     *
     * @param term the highest term that the sender has seen
     */
    public record Introduction(int priority, boolean mayLead, long term) implements Body {}

    /** In the Bully algorithm, asks a node of higher rank whether it will campaign, because there is no leader. */
    public record Election(long round) implements Body {}

    /**
     * In the Bully algorithm, answers that the sender campaigns, and expects to be the active leader within {@code
     * withinNanos}.
     */
    public record Alive(int toBoot, long round, long withinNanos) implements Body {}

    /**
     * In the Bully and Ring algorithms, answers that the sender will not campaign, so that the receiver does not wait
     * for it.
     */
    public record Cannot(int toBoot, long round, String reason) implements Body {}

    /**
     * A message of a classic ring, forwarded from node to node.
     *
     * @param kind the kind of message
     * @param hop the sender's number for this transmission, repeated by {@link HopAck}; 0 if no answer is wanted
     * @param hopsLeft how many more hops it may make; 0 for no limit
     * @param node the node that it announces or proposes, or null
     * @param ids the nodes that it has passed, where the algorithm collects them
     */
    public record RingMessage(Kind kind, long hop, int hopsLeft, NodeId node, List<NodeId> ids) implements Body {
        /** The longest list of nodes that is sent over TCP. */
        public static final int MOST_IDS = 1_024;
        /** The longest list of nodes in simulated rings. */
        public static final int MOST_SIMULATED_IDS = 1_000_000;

        /** The kinds of messages, as textbooks call them. */
        public enum Kind {
            /** Finds the next leader. */
            ELECTION,
            /** Announces the winner, in the algorithm whose messages collect a list of ids. */
            COORDINATOR,
            /** Announces the winner, in the algorithm of Chang and Roberts. */
            ELECTED
        }

        /** Copies the list of nodes, and refuses one that is too long. */
        public RingMessage {
            ids = List.copyOf(ids);
            if (ids.size() > MOST_SIMULATED_IDS || hopsLeft < 0) {
                throw new IllegalArgumentException("a ring message may list at most " + MOST_SIMULATED_IDS
                        + " nodes and needs 0 or more hops left, but has " + ids.size() + " nodes and " + hopsLeft
                        + " hops left");
            }
        }

        @Override
        public String type() {
            return kind.name();
        }
    }

    /** Identifies a lap: one trip of a message round the ring. Each initiator numbers its own laps. */
    public record LapId(NodeId initiator, int boot, long seq) {}

    /**
     * The state of one node, which that node adds to a lap.
     *
     * @param eligible whether the node may be a candidate now
     * @param yes whether the node agrees to an election, because it knows no leader
     * @param leader the leader that the node still knows, which is why it says no; or null
     * @param term the term of that leader
     * @param barredNanos how long the node's barrier for another node still runs
     * @param proven the voters whose answers the node has just received, which proves that those links work in both
     *     directions
     */
    public record LapEntry(
            NodeId node,
            int priority,
            boolean eligible,
            boolean yes,
            NodeId leader,
            long term,
            long barredNanos,
            long promisedTerm,
            List<NodeId> proven) {
        /** Copies the list of voters. */
        public LapEntry {
            proven = List.copyOf(proven);
        }
    }

    /**
     * A message of the Ring algorithm that goes round the ring. Each node that forwards it gives that transmission a
     * number of its own, the {@code hop}.
     */
    public sealed interface Lap extends Body {
        /** Returns the lap that this message belongs to. */
        LapId id();

        /** Returns the sender's number for this transmission, repeated by {@link HopAck}. */
        long hop();

        /** Returns how many more hops this message may make. */
        int hopsLeft();

        /** Returns how long this message is still valid; after that its initiator has given up the lap. */
        long leftNanos();

        /** Returns this message for the next node, with the transmission number {@code nextHop} and one hop less. */
        Lap withNextHop(long nextHop);

        /** Returns this message with its remaining time reduced by {@code waitedNanos}. */
        Lap withTimeReducedBy(long waitedNanos);
    }

    /** The first lap of the Ring algorithm: collects the state of each node, and returns to its initiator. */
    public record Nominate(LapId id, long hop, int hopsLeft, long leftNanos, List<LapEntry> entries) implements Lap {
        /** Copies the list of entries. */
        public Nominate {
            entries = List.copyOf(entries);
        }

        @Override
        public Nominate withNextHop(long nextHop) {
            return new Nominate(id, nextHop, hopsLeft - 1, leftNanos, entries);
        }

        @Override
        public Nominate withTimeReducedBy(long waitedNanos) {
            return new Nominate(id, hop, hopsLeft, leftNanos - waitedNanos, entries);
        }

        /** Returns this message with the entry added; it replaces an earlier entry of the same node. */
        public Nominate with(LapEntry entry) {
            List<LapEntry> more = new ArrayList<>(entries);
            more.removeIf(each -> each.node().equals(entry.node()));
            more.add(entry);
            return new Nominate(id, hop, hopsLeft, leftNanos, more);
        }
    }

    /**
     * The second lap of the Ring algorithm: names the candidate (nominee) that the first lap has found. That node
     * campaigns, and the others wait for it.
     *
     * @param aboveTerm the highest promised term that the first lap has found; the nominee must campaign in a higher
     *     term
     * @param withinNanos how long to wait until the nominee is active
     */
    public record Nominated(
            LapId id, long hop, int hopsLeft, long leftNanos, NodeId nominee, long aboveTerm, long withinNanos)
            implements Lap {
        @Override
        public Nominated withNextHop(long nextHop) {
            return new Nominated(id, nextHop, hopsLeft - 1, leftNanos, nominee, aboveTerm, withinNanos);
        }

        @Override
        public Nominated withTimeReducedBy(long waitedNanos) {
            return new Nominated(id, hop, hopsLeft, leftNanos - waitedNanos, nominee, aboveTerm, withinNanos);
        }
    }

    /** Acknowledges the ring message with the transmission number {@code hop}. */
    public record HopAck(int toBoot, long hop) implements Body {}

    /** A node of higher rank asks the leader for the leadership. */
    public record HandOffRequest(long term) implements Body {}

    /** Declines a {@link HandOffRequest}: the leader keeps the leadership. */
    public record HandOffDeclined(int toBoot, long term, String reason) implements Body {}

    /**
     * From a leader to its successor: the leadership in this term is over for good, and the receiver is to campaign.
     *
     * @param nextTerm the term in which the other voters are asked to vote for the receiver
     */
    public record HandOff(long term, long nextTerm) implements Body {}

    /**
     * Asks the receiver to accept the sender's new disk in place of the disk that the receiver knows under the sender's
     * node id (rule R13).
     */
    public record ReplaceRequest() implements Body {}

    /**
     * Accepts a new disk: its identity is durable, and votes and acknowledgements of the old disk do not count any
     * more.
     *
     * @param toIdentity the identity of the accepted disk. {@code toBoot} alone would not identify the disk, because
     *     every new disk starts with the same boot number
     * @param promisedTerm the sender's promised term
     * @param leaseNanos the longest barrier that may still be running at the sender
     */
    public record ReplaceAccepted(long toIdentity, int toBoot, long promisedTerm, long leaseNanos) implements Body {}

    /** Refuses a {@link ReplaceRequest}. With the reason {@link #RETURNED}, it is also sent without a request. */
    public record ReplaceRefused(int toBoot, String reason) implements Body {
        /**
         * The reason that is sent to a node that has forgotten a vote or a boot. It means that the receiver's disk was
         * restored from an older copy, and must not vote.
         */
        public static final String RETURNED = "the disk returned from an older copy";

        private static final String SUPERSEDED = "another process has used boot ";

        /**
         * Tells a process that another process has used a copy of its disk, with boot numbers up to {@code usedBoot}.
         */
        public static ReplaceRefused forSupersededProcess(int toBoot, int usedBoot) {
            return new ReplaceRefused(toBoot, SUPERSEDED + usedBoot);
        }

        /**
         * Returns the boot number that the receiver must exceed, if this refusal was created by {@link
         * #forSupersededProcess}. Returns 0 for any other refusal, and for a number that is too large to be exceeded.
         */
        public int parseUsedBoot() {
            try {
                int used = reason.startsWith(SUPERSEDED) ? Integer.parseInt(reason.substring(SUPERSEDED.length())) : 0;
                return used > 0 && used < Integer.MAX_VALUE - 1 ? used : 0;
            } catch (NumberFormatException e) {
                return 0;
            }
        }
    }

    /**
     * The successor of a leader that gives up. The other voters vote for the successor in the next term at once,
     * without waiting for its vote request.
     *
     * @param node the successor
     * @param boot the successor's boot number, as the leader knows it
     * @param term the term in which the voters may vote for the successor
     */
    public record Successor(NodeId node, int boot, long term) {}

    /**
     * Announces that the sender has permanently given up its leadership in this term.
     *
     * @param successor the successor, or null if any node may campaign
     */
    public record Resigned(long term, Successor successor) implements Body {}

    @Override
    public String toString() {
        return content.type() + " " + body();
    }
}
