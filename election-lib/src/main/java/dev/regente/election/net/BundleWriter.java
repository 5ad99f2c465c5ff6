package dev.regente.election.net;

import dev.regente.election.protocol.ElectionMessage;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the messages of many elections to one peer and encodes them as <em>bundles</em>, each of which is sent as
 * one frame. Heartbeats that are sent at the same time form a <em>round</em>, and so do their acknowledgements; a round
 * that repeats the last one, except for the time stamp, takes a few bytes. Each connection needs a new writer. Not
 * thread-safe.
 *
 * <p>A bundle is a sequence of items, each with its kind (1 byte) before its fields:
 *
 * <pre>
 * OPEN         number name profile          the sender has opened this election, and now identifies it by this number
 * CLOSE        number                       the sender has closed it; the number can be used again
 * MESSAGE      entry                        one message
 * ROUND        acks version stamp count entry...   a round of {@code count} messages
 * ROUND_AGAIN  acks version stamp           the messages of the round with this version, with another stamp
 * </pre>
 *
 * <p>An {@code entry} is the election's number, a length, and a message in the form of {@link ElectionCodec}. The field
 * {@code acks} is 0 for heartbeats and 1 for acknowledgements, and {@code version} counts the rounds of that kind. The
 * round's {@code stamp} applies to all its messages, whose own stamps are written as 0.
 */
public final class BundleWriter {
    /** The maximum number of elections of one node. */
    public static final int MAX_ELECTIONS = 10_000;

    static final int OPEN = 1;
    static final int CLOSE = 2;
    static final int MESSAGE = 3;
    static final int ROUND = 4;
    static final int ROUND_AGAIN = 5;

    /**
     * A new bundle is started when the current bundle reaches this size, which is far below the maximum size of a
     * frame.
     */
    private static final int BUNDLE_BYTES = 256 * 1024;

    private static final ElectionCodec CODEC = new ElectionCodec();

    /** A message, with the number of the election to which it belongs. */
    record NumberedMessage(int number, ElectionMessage message) {}

    /** A round that was sent in full; the version counts the rounds of the same kind on this connection. */
    record Round(long version, List<NumberedMessage> messages) {}

    private final List<byte[]> bundles = new ArrayList<>();
    private ByteWriter out = new ByteWriter();
    private final Map<RoundKind, Round> lastRounds = new EnumMap<>(RoundKind.class);
    /** The kind of the current round; null between rounds. */
    private RoundKind kind;

    private long stamp;
    private final List<NumberedMessage> round = new ArrayList<>();
    /**
     * The messages that were added during the round but do not belong to it. They are written after the round, and
     * {@link #electionsAfterRound} holds the numbers of their elections.
     */
    private final List<NumberedMessage> afterRound = new ArrayList<>();

    private final BitSet electionsAfterRound = new BitSet();

    /** Reports that this node has opened an election, in which it has the given profile. */
    public void writeElectionOpened(int number, String name, String profile) {
        endRound();
        out.writeByte(OPEN).writeUnsigned(number).writeText(name).writeText(profile);
        endBundleIfFull();
    }

    /** Reports that this node has closed an election. */
    public void writeElectionClosed(int number) {
        endRound();
        out.writeByte(CLOSE).writeUnsigned(number);
        endBundleIfFull();
    }

    /**
     * Begins a round. Until {@link #endRound} is called, added messages of this kind with this time stamp become part
     * of the round. The messages of one election stay in order.
     */
    public void beginRound(RoundKind messages, long stampNanos) {
        endRound();
        kind = messages;
        stamp = stampNanos;
    }

    /** Adds a message of the election with this number. */
    public void add(int number, ElectionMessage message) {
        NumberedMessage numbered = new NumberedMessage(number, message);
        if (kind == null) {
            writeMessageItem(numbered);
        } else if (RoundKind.of(message.body()) == kind
                && RoundKind.extractStamp(message.body()) == stamp
                && !electionsAfterRound.get(number)) {
            round.add(new NumberedMessage(number, RoundKind.withStamp(message, 0)));
        } else {
            afterRound.add(numbered);
            electionsAfterRound.set(number);
        }
    }

    /** Ends the current round, if there is one. */
    public void endRound() {
        if (!round.isEmpty()) {
            writeRound();
        }
        afterRound.forEach(this::writeMessageItem);
        kind = null;
        round.clear();
        afterRound.clear();
        electionsAfterRound.clear();
    }

    private void writeRound() {
        Round before = lastRounds.get(kind);
        boolean repeats = before != null && before.messages().equals(round);
        long version = before == null ? 1 : repeats ? before.version() : before.version() + 1;
        out.writeByte(repeats ? ROUND_AGAIN : ROUND).writeFlag(kind == RoundKind.ACKNOWLEDGEMENTS);
        out.writeUnsigned(version).writeSigned(stamp);
        if (!repeats) {
            lastRounds.put(kind, new Round(version, List.copyOf(round)));
            out.writeUnsigned(round.size());
            round.forEach(this::writeMessage);
        }
        endBundleIfFull();
    }

    private void writeMessageItem(NumberedMessage numbered) {
        out.writeByte(MESSAGE);
        writeMessage(numbered);
        endBundleIfFull();
    }

    private void writeMessage(NumberedMessage numbered) {
        byte[] message = CODEC.encode(numbered.message());
        out.writeUnsigned(numbered.number()).writeUnsigned(message.length).writeBytes(message);
    }

    private void endBundleIfFull() {
        if (out.size() >= BUNDLE_BYTES) {
            endBundle();
        }
    }

    private void endBundle() {
        bundles.add(out.toByteArray());
        out = new ByteWriter();
    }

    /** Removes and returns the collected messages, in as few bundles as possible. Send all of them, in order. */
    public List<byte[]> takeBundles() {
        endRound();
        if (out.size() > 0) {
            endBundle();
        }
        List<byte[]> taken = List.copyOf(bundles);
        bundles.clear();
        return taken;
    }
}
