package dev.regente.election.net;

import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.MessageCodec;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Alive;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionMessage.Cannot;
import dev.regente.election.protocol.ElectionMessage.ChangeRow;
import dev.regente.election.protocol.ElectionMessage.Election;
import dev.regente.election.protocol.ElectionMessage.Greeting;
import dev.regente.election.protocol.ElectionMessage.HandOff;
import dev.regente.election.protocol.ElectionMessage.HandOffDeclined;
import dev.regente.election.protocol.ElectionMessage.HandOffRequest;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.HeartbeatNack;
import dev.regente.election.protocol.ElectionMessage.HoldsRow;
import dev.regente.election.protocol.ElectionMessage.HopAck;
import dev.regente.election.protocol.ElectionMessage.Introduction;
import dev.regente.election.protocol.ElectionMessage.LapEntry;
import dev.regente.election.protocol.ElectionMessage.LapId;
import dev.regente.election.protocol.ElectionMessage.Marked;
import dev.regente.election.protocol.ElectionMessage.NewMembers;
import dev.regente.election.protocol.ElectionMessage.Nominate;
import dev.regente.election.protocol.ElectionMessage.Nominated;
import dev.regente.election.protocol.ElectionMessage.PreVote;
import dev.regente.election.protocol.ElectionMessage.PreVoteAnswer;
import dev.regente.election.protocol.ElectionMessage.Release;
import dev.regente.election.protocol.ElectionMessage.ReleasesRow;
import dev.regente.election.protocol.ElectionMessage.ReplaceAccepted;
import dev.regente.election.protocol.ElectionMessage.ReplaceRefused;
import dev.regente.election.protocol.ElectionMessage.ReplaceRequest;
import dev.regente.election.protocol.ElectionMessage.Resigned;
import dev.regente.election.protocol.ElectionMessage.RingMessage;
import dev.regente.election.protocol.ElectionMessage.RowAnswer;
import dev.regente.election.protocol.ElectionMessage.Successor;
import dev.regente.election.protocol.ElectionMessage.Vote;
import dev.regente.election.protocol.ElectionMessage.VoteGranted;
import dev.regente.election.protocol.ElectionMessage.VoteRefused;
import dev.regente.election.protocol.History;
import dev.regente.election.protocol.LeaseRow;
import dev.regente.election.protocol.MemberList;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts the messages of an election to bytes and back. An encoded message consists of the random number that
 * identifies the sender's data directory, the number of times that the sender has started, the kind of message, and
 * then the fields of that kind in order.
 */
public final class ElectionCodec implements MessageCodec<ElectionMessage> {
    private static final int GREETING = 1;
    private static final int HEARTBEAT = 2;
    private static final int HEARTBEAT_ACK = 3;
    private static final int HEARTBEAT_NACK = 4;
    private static final int PRE_VOTE = 5;
    private static final int PRE_VOTE_ANSWER = 6;
    private static final int VOTE = 7;
    private static final int VOTE_GRANTED = 8;
    private static final int VOTE_REFUSED = 9;
    private static final int ELECTION = 10;
    private static final int ALIVE = 11;
    private static final int CANNOT = 12;
    private static final int HAND_OFF_REQUEST = 13;
    private static final int HAND_OFF_DECLINED = 14;
    private static final int HAND_OFF = 15;
    private static final int RESIGNED = 16;
    private static final int RING_MESSAGE = 17;
    private static final int HOP_ACK = 18;
    private static final int NOMINATE = 19;
    private static final int NOMINATED = 20;
    private static final int REPLACE = 21;
    private static final int REPLACE_ACCEPTED = 22;
    private static final int REPLACE_REFUSED = 23;
    private static final int CHANGE_ROW = 24;
    private static final int ROW_ANSWER = 25;
    private static final int HOLDS_ROW = 26;
    private static final int RELEASES_ROW = 27;
    private static final int INTRODUCTION = 28;
    private static final int MARKED = 29;
    private static final int NEW_MEMBERS = 30;
    private static final int MEMBERS_WITH_HISTORY = 31;
    private static final List<RingMessage.Kind> KINDS =
            List.of(RingMessage.Kind.ELECTION, RingMessage.Kind.COORDINATOR, RingMessage.Kind.ELECTED);
    private static final List<Roster.Role> ROLES =
            List.of(Roster.Role.VOTER, Roster.Role.WITNESS, Roster.Role.OBSERVER);
    private static final int MAX_REASON_CHARS = 200;
    private static final int MAX_REASON_BYTES = 4 * MAX_REASON_CHARS;

    @Override
    public byte[] encode(ElectionMessage message) {
        ByteWriter out = new ByteWriter();
        out.writeFixed64(message.identity()).writeUnsigned(message.boot());
        writeBody(message.content(), out);
        return out.toByteArray();
    }

    private static void writeBody(Body body, ByteWriter out) {
        if (body instanceof Heartbeat it) {
            out.writeByte(HEARTBEAT)
                    .writeUnsigned(it.term())
                    .writeSigned(it.stampNanos())
                    .writeFlag(it.active());
            writeRelease(it.release(), out);
        } else if (body instanceof HeartbeatAck it) {
            out.writeByte(HEARTBEAT_ACK)
                    .writeUnsigned(it.toBoot())
                    .writeUnsigned(it.term())
                    .writeSigned(it.stampNanos());
            out.writeFlag(it.mayLead());
        } else if (body instanceof HeartbeatNack it) {
            out.writeByte(HEARTBEAT_NACK).writeUnsigned(it.toBoot()).writeUnsigned(it.term());
            out.writeUnsigned(it.promisedTerm()).writeSigned(it.barredNanos());
        } else if (body instanceof Greeting it) {
            out.writeByte(GREETING)
                    .writeNode(it.leader())
                    .writeUnsigned(it.term())
                    .writeUnsigned(it.promisedTerm());
            out.writeFixed64(it.knownIdentity()).writeFlag(it.isNew()).writeFlag(it.asks());
        } else if (body instanceof PreVote it) {
            out.writeByte(PRE_VOTE).writeSigned(it.round());
            writeRelease(it.release(), out);
        } else if (body instanceof PreVoteAnswer it) {
            out.writeByte(PRE_VOTE_ANSWER)
                    .writeUnsigned(it.toBoot())
                    .writeSigned(it.round())
                    .writeFlag(it.yes());
            out.writeNode(it.leader())
                    .writeUnsigned(it.term())
                    .writeSigned(it.barredNanos())
                    .writeUnsigned(it.promisedTerm());
        } else if (body instanceof Vote it) {
            out.writeByte(VOTE).writeUnsigned(it.term());
            writeRelease(it.release(), out);
        } else if (body instanceof VoteGranted it) {
            out.writeByte(VOTE_GRANTED).writeUnsigned(it.toBoot()).writeUnsigned(it.term());
        } else if (body instanceof VoteRefused it) {
            out.writeByte(VOTE_REFUSED)
                    .writeUnsigned(it.toBoot())
                    .writeUnsigned(it.term())
                    .writeUnsigned(it.promisedTerm());
            out.writeNode(it.leader()).writeSigned(it.barredNanos());
        } else if (body instanceof Election it) {
            out.writeByte(ELECTION).writeSigned(it.round());
        } else if (body instanceof Alive it) {
            out.writeByte(ALIVE)
                    .writeUnsigned(it.toBoot())
                    .writeSigned(it.round())
                    .writeSigned(it.withinNanos());
        } else if (body instanceof Cannot it) {
            out.writeByte(CANNOT)
                    .writeUnsigned(it.toBoot())
                    .writeSigned(it.round())
                    .writeText(truncate(it.reason()));
        } else if (body instanceof HandOffRequest it) {
            out.writeByte(HAND_OFF_REQUEST).writeUnsigned(it.term());
        } else if (body instanceof HandOffDeclined it) {
            out.writeByte(HAND_OFF_DECLINED)
                    .writeUnsigned(it.toBoot())
                    .writeUnsigned(it.term())
                    .writeText(truncate(it.reason()));
        } else if (body instanceof HandOff it) {
            out.writeByte(HAND_OFF).writeUnsigned(it.term()).writeUnsigned(it.nextTerm());
        } else if (body instanceof Resigned it) {
            out.writeByte(RESIGNED).writeUnsigned(it.term());
            writeSuccessor(it.successor(), out);
        } else if (body instanceof ReplaceRequest) {
            out.writeByte(REPLACE);
        } else if (body instanceof ReplaceAccepted it) {
            out.writeByte(REPLACE_ACCEPTED)
                    .writeFixed64(it.toIdentity())
                    .writeUnsigned(it.toBoot())
                    .writeUnsigned(it.promisedTerm())
                    .writeSigned(it.leaseNanos());
        } else if (body instanceof ReplaceRefused it) {
            out.writeByte(REPLACE_REFUSED).writeUnsigned(it.toBoot()).writeText(truncate(it.reason()));
        } else if (body instanceof RingMessage it) {
            out.writeByte(RING_MESSAGE)
                    .writeUnsigned(KINDS.indexOf(it.kind()))
                    .writeSigned(it.hop())
                    .writeUnsigned(it.hopsLeft());
            out.writeNode(it.node());
            writeNodes(it.ids(), out);
        } else if (body instanceof HopAck it) {
            out.writeByte(HOP_ACK).writeUnsigned(it.toBoot()).writeSigned(it.hop());
        } else if (body instanceof Nominate it) {
            out.writeByte(NOMINATE);
            writeLapId(it.id(), out);
            out.writeSigned(it.hop()).writeUnsigned(it.hopsLeft()).writeSigned(it.leftNanos());
            out.writeUnsigned(it.entries().size());
            it.entries().forEach(entry -> writeLapEntry(entry, out));
        } else if (body instanceof Nominated it) {
            out.writeByte(NOMINATED);
            writeLapId(it.id(), out);
            out.writeSigned(it.hop()).writeUnsigned(it.hopsLeft()).writeSigned(it.leftNanos());
            out.writeNode(it.nominee()).writeUnsigned(it.aboveTerm()).writeSigned(it.withinNanos());
        } else if (body instanceof ChangeRow it) {
            out.writeByte(CHANGE_ROW).writeSigned(it.request());
            writeRow(it.expected(), out);
            writeOptionalRow(it.next(), out);
        } else if (body instanceof RowAnswer it) {
            out.writeByte(ROW_ANSWER).writeSigned(it.request());
            writeOptionalRow(it.row(), out);
        } else if (body instanceof HoldsRow it) {
            out.writeByte(HOLDS_ROW);
            writeRow(it.row(), out);
            out.writeSigned(it.stampNanos());
        } else if (body instanceof ReleasesRow it) {
            out.writeByte(RELEASES_ROW);
            writeRow(it.row(), out);
            out.writeNode(it.target());
        } else if (body instanceof Introduction it) {
            out.writeByte(INTRODUCTION)
                    .writeSigned(it.priority())
                    .writeFlag(it.mayLead())
                    .writeUnsigned(it.term());
        } else if (body instanceof Marked it) {
            out.writeByte(MARKED)
                    .writeUnsigned(it.memberList().term())
                    .writeUnsigned(it.memberList().version());
            writeBody(it.body(), out);
        } else if (body instanceof NewMembers it) {
            boolean isPlain = it.members().history().equals(History.NONE) && it.knownDisk() == 0;
            out.writeByte(isPlain ? NEW_MEMBERS : MEMBERS_WITH_HISTORY);
            writeMemberList(it.members(), out);
            if (!isPlain) {
                writeHistory(it.members().history(), out);
                out.writeFixed64(it.knownDisk());
            }
        } else {
            throw new IllegalStateException("cannot encode a message of the type " + body.type());
        }
    }

    @Override
    public ElectionMessage decode(byte[] bytes) throws MalformedMessage {
        ByteReader in = new ByteReader(bytes);
        long identity = in.readFixed64();
        int boot = readInt(in);
        Body body = readBody(in);
        in.expectEnd();
        return new ElectionMessage(identity, boot, body);
    }

    // The read calls inside each constructor call are safe: Java evaluates arguments from left to right, which is the
    // order of the fields in the bytes.
    private static Body readBody(ByteReader in) throws MalformedMessage {
        int kind = in.readByte();
        return switch (kind) {
            case GREETING ->
                new Greeting(in.readNode(), readTerm(in), readTerm(in), in.readFixed64(), in.readFlag(), in.readFlag());
            case REPLACE -> new ReplaceRequest();
            case REPLACE_ACCEPTED -> new ReplaceAccepted(in.readFixed64(), readInt(in), readTerm(in), in.readSigned());
            case REPLACE_REFUSED -> new ReplaceRefused(readInt(in), in.readText(MAX_REASON_BYTES));
            case HEARTBEAT -> new Heartbeat(readTerm(in), in.readSigned(), in.readFlag(), readRelease(in));
            case HEARTBEAT_ACK -> new HeartbeatAck(readInt(in), readTerm(in), in.readSigned(), in.readFlag());
            case HEARTBEAT_NACK -> new HeartbeatNack(readInt(in), readTerm(in), readTerm(in), in.readSigned());
            case PRE_VOTE -> new PreVote(in.readSigned(), readRelease(in));
            case PRE_VOTE_ANSWER ->
                new PreVoteAnswer(
                        readInt(in),
                        in.readSigned(),
                        in.readFlag(),
                        in.readNode(),
                        readTerm(in),
                        in.readSigned(),
                        readTerm(in));
            case VOTE -> new Vote(readTerm(in), readRelease(in));
            case VOTE_GRANTED -> new VoteGranted(readInt(in), readTerm(in));
            case VOTE_REFUSED ->
                new VoteRefused(readInt(in), readTerm(in), readTerm(in), in.readNode(), in.readSigned());
            case ELECTION -> new Election(in.readSigned());
            case ALIVE -> new Alive(readInt(in), in.readSigned(), in.readSigned());
            case CANNOT -> new Cannot(readInt(in), in.readSigned(), in.readText(MAX_REASON_BYTES));
            case HAND_OFF_REQUEST -> new HandOffRequest(readTerm(in));
            case HAND_OFF_DECLINED -> new HandOffDeclined(readInt(in), readTerm(in), in.readText(MAX_REASON_BYTES));
            case HAND_OFF -> new HandOff(readTerm(in), readTerm(in));
            case RESIGNED -> new Resigned(readTerm(in), readSuccessor(in));
            case RING_MESSAGE ->
                new RingMessage(
                        KINDS.get(in.readIntUpTo(KINDS.size() - 1)),
                        in.readSigned(),
                        readInt(in),
                        in.readNode(),
                        readNodes(in));
            case HOP_ACK -> new HopAck(readInt(in), in.readSigned());
            case NOMINATE ->
                new Nominate(readLapId(in), in.readSigned(), readInt(in), in.readSigned(), readLapEntries(in));
            case NOMINATED ->
                new Nominated(
                        readLapId(in),
                        in.readSigned(),
                        readInt(in),
                        in.readSigned(),
                        readRequiredNode(in),
                        readTerm(in),
                        in.readSigned());
            case CHANGE_ROW -> new ChangeRow(in.readSigned(), readRow(in), readOptionalRow(in));
            case ROW_ANSWER -> new RowAnswer(in.readSigned(), readOptionalRow(in));
            case HOLDS_ROW -> new HoldsRow(readRow(in), in.readSigned());
            case RELEASES_ROW -> new ReleasesRow(readRow(in), in.readNode());
            case INTRODUCTION -> new Introduction(readPriority(in), in.readFlag(), readTerm(in));
            case MARKED -> new Marked(new MemberList.Id(readTerm(in), readTerm(in)), readWrappedBody(in));
            case NEW_MEMBERS -> new NewMembers(readMemberList(in), 0);
            case MEMBERS_WITH_HISTORY -> new NewMembers(readMemberList(in).with(readHistory(in)), in.readFixed64());
            default -> throw new MalformedMessage("a message of the unknown kind " + kind);
        };
    }

    /**
     * Reads the message that a {@code Marked} contains. {@code Marked} is a wrapper that adds the version of the
     * sender's member list to a message; it must not contain another {@code Marked}.
     */
    private static Body readWrappedBody(ByteReader in) throws MalformedMessage {
        Body body = readBody(in);
        if (body instanceof Marked) {
            throw new MalformedMessage("a malformed message that states the version of the member list twice");
        }
        return body;
    }

    /** Writes one version of the member list. */
    private static void writeMemberList(MemberList memberList, ByteWriter out) {
        out.writeUnsigned(memberList.term()).writeUnsigned(memberList.version());
        out.writeUnsigned(memberList.members().size());
        for (MemberList.Member each : memberList.members()) {
            out.writeNode(each.id()).writeUnsigned(ROLES.indexOf(each.role())).writeSigned(each.priority());
            out.writeText(each.address()).writeFixed64(each.identity());
        }
    }

    private static MemberList readMemberList(ByteReader in) throws MalformedMessage {
        long term = readTerm(in);
        long version = readTerm(in);
        List<MemberList.Member> members = new ArrayList<>();
        for (int left = in.readIntUpTo(MemberList.MOST_MEMBERS); left > 0; left--) {
            members.add(new MemberList.Member(
                    readRequiredNode(in),
                    ROLES.get(in.readIntUpTo(ROLES.size() - 1)),
                    readPriority(in),
                    in.readText(MemberList.MOST_ADDRESS_CHARS),
                    in.readFixed64()));
        }
        try {
            return new MemberList(term, version, members);
        } catch (IllegalArgumentException e) {
            throw new MalformedMessage(e.getMessage());
        }
    }

    /** Writes the earlier versions of the member list, and the removed members. */
    private static void writeHistory(History history, ByteWriter out) {
        out.writeUnsigned(history.steps().size());
        history.steps().forEach(step -> out.writeSigned(step.digest()).writeNode(step.soleVoter()));
        writeNodes(history.removed(), out);
    }

    private static History readHistory(ByteReader in) throws MalformedMessage {
        List<History.Step> steps = new ArrayList<>();
        for (int left = in.readIntUpTo(History.MOST_STEPS); left > 0; left--) {
            steps.add(new History.Step((int) in.readSigned(), in.readNode()));
        }
        return new History(steps, readNodes(in));
    }

    /** Writes a leader's declaration that it has given up its term. {@code release} may be null. */
    private static void writeRelease(Release release, ByteWriter out) {
        out.writeFlag(release != null);
        if (release != null) {
            out.writeNode(release.leader()).writeUnsigned(release.term());
        }
    }

    private static Release readRelease(ByteReader in) throws MalformedMessage {
        if (!in.readFlag()) {
            return null;
        }
        var leader = in.readNode();
        if (leader == null) {
            throw new MalformedMessage("the message that releases a lease lacks the id of the leader");
        }
        return new Release(leader, readTerm(in));
    }

    /**
     * Writes the node that a resigning leader has chosen as its successor. {@code successor} is null if there is no
     * successor.
     */
    private static void writeSuccessor(Successor successor, ByteWriter out) {
        out.writeNode(successor == null ? null : successor.node());
        if (successor != null) {
            out.writeUnsigned(successor.boot()).writeUnsigned(successor.term());
        }
    }

    private static Successor readSuccessor(ByteReader in) throws MalformedMessage {
        NodeId node = in.readNode();
        return node == null ? null : new Successor(node, readInt(in), readTerm(in));
    }

    /** Writes an election's row in a lease store, such as a database. */
    private static void writeRow(LeaseRow row, ByteWriter out) {
        out.writeUnsigned(row.term())
                .writeNode(row.holder())
                .writeFixed64(row.identity())
                .writeUnsigned(row.version());
    }

    private static LeaseRow readRow(ByteReader in) throws MalformedMessage {
        long term = readTerm(in);
        NodeId holder = in.readNode();
        long identity = in.readFixed64();
        long version = in.readUnsigned();
        try {
            return new LeaseRow(term, holder, identity, version);
        } catch (IllegalArgumentException e) {
            throw new MalformedMessage(e.getMessage());
        }
    }

    private static void writeOptionalRow(LeaseRow row, ByteWriter out) {
        out.writeFlag(row != null);
        if (row != null) {
            writeRow(row, out);
        }
    }

    private static LeaseRow readOptionalRow(ByteReader in) throws MalformedMessage {
        return in.readFlag() ? readRow(in) : null;
    }

    /** Writes the id of a {@linkplain dev.regente.election.nomination lap}. */
    private static void writeLapId(LapId lap, ByteWriter out) {
        out.writeNode(lap.initiator()).writeUnsigned(lap.boot()).writeSigned(lap.seq());
    }

    private static LapId readLapId(ByteReader in) throws MalformedMessage {
        return new LapId(readRequiredNode(in), readInt(in), in.readSigned());
    }

    /** Writes what one node has added to a message on its way around the ring. */
    private static void writeLapEntry(LapEntry entry, ByteWriter out) {
        out.writeNode(entry.node())
                .writeSigned(entry.priority())
                .writeFlag(entry.eligible())
                .writeFlag(entry.yes());
        out.writeNode(entry.leader()).writeUnsigned(entry.term()).writeSigned(entry.barredNanos());
        out.writeUnsigned(entry.promisedTerm());
        writeNodes(entry.proven(), out);
    }

    private static List<LapEntry> readLapEntries(ByteReader in) throws MalformedMessage {
        List<LapEntry> entries = new ArrayList<>();
        for (int left = in.readIntUpTo(RingMessage.MOST_IDS); left > 0; left--) {
            entries.add(new LapEntry(
                    readRequiredNode(in),
                    readPriority(in),
                    in.readFlag(),
                    in.readFlag(),
                    in.readNode(),
                    readTerm(in),
                    in.readSigned(),
                    readTerm(in),
                    readNodes(in)));
        }
        return entries;
    }

    private static int readPriority(ByteReader in) throws MalformedMessage {
        long priority = in.readSigned();
        if (priority != (int) priority) {
            throw new MalformedMessage("an out-of-range priority of " + priority);
        }
        return (int) priority;
    }

    private static void writeNodes(List<NodeId> nodes, ByteWriter out) {
        out.writeUnsigned(nodes.size());
        nodes.forEach(out::writeNode);
    }

    private static List<NodeId> readNodes(ByteReader in) throws MalformedMessage {
        List<NodeId> nodes = new ArrayList<>();
        for (int left = in.readIntUpTo(RingMessage.MOST_IDS); left > 0; left--) {
            nodes.add(readRequiredNode(in));
        }
        return nodes;
    }

    private static NodeId readRequiredNode(ByteReader in) throws MalformedMessage {
        NodeId node = in.readNode();
        if (node == null) {
            throw new MalformedMessage("a list of nodes that contains the invalid number 0");
        }
        return node;
    }

    private static int readInt(ByteReader in) throws MalformedMessage {
        return in.readIntUpTo(Integer.MAX_VALUE);
    }

    private static long readTerm(ByteReader in) throws MalformedMessage {
        long term = in.readUnsigned();
        if (term < 0 || term > ElectionMessage.MAX_TERM) {
            throw new MalformedMessage("an out-of-range term of " + Long.toUnsignedString(term));
        }
        return term;
    }

    private static String truncate(String reason) {
        return reason.length() <= MAX_REASON_CHARS ? reason : reason.substring(0, MAX_REASON_CHARS);
    }
}
