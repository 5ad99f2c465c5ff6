package dev.regente.election.net;

import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.net.BundleWriter.NumberedMessage;
import dev.regente.election.net.BundleWriter.Round;
import dev.regente.election.protocol.ElectionMessage;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Decodes the <em>bundles</em> of a {@link BundleWriter}. Two nodes can run many elections over one connection, and a
 * bundle is one frame with messages of these elections. A <em>round</em> is a group of heartbeats or acknowledgements
 * that were sent at the same time. The reader keeps the last round of each kind because later bundles refer to it, so
 * each connection needs a new reader. Not thread-safe.
 */
public final class BundleReader {
    private static final int MAX_TEXT_BYTES = 256;
    private static final int MAX_MESSAGE_BYTES = 64 * 1024;
    private static final ElectionCodec CODEC = new ElectionCodec();

    /** Receives the content of bundles, in order. */
    public interface Listener {
        /**
         * Called when the peer has opened an election, which it identifies by {@code number} from now on. {@code
         * profile} is the peer's role and priority in that election.
         */
        void onElectionOpened(int number, String name, String profile);

        /** Called when the peer has closed the election with this number. */
        void onElectionClosed(int number);

        /**
         * Called when a round begins. The messages until {@link #onRoundEnd} are of this kind and were sent at the same
         * time.
         */
        void onRoundBegin(RoundKind kind, long stampNanos);

        /** Called when the current round has ended. */
        void onRoundEnd();

        /** Called for each message of the election with this number. */
        void onMessage(int number, ElectionMessage message);
    }

    private final Map<RoundKind, Round> lastRounds = new EnumMap<>(RoundKind.class);
    /** The numbers of the elections that the peer has opened. */
    private final BitSet openElections = new BitSet();

    /**
     * Decodes one bundle, and passes its content to the listener.
     *
     * @throws MalformedMessage if the bytes are not a bundle, or contradict earlier bundles; the listener is then not
     *     called
     */
    public void read(byte[] bytes, Listener listener) throws MalformedMessage {
        ByteReader in = new ByteReader(bytes);
        List<Runnable> calls = new ArrayList<>();
        while (in.remaining() > 0) {
            calls.add(readItem(in, listener));
        }
        calls.forEach(Runnable::run);
    }

    /** Decodes the next item of a bundle, and returns a task that reports the item to the listener. */
    private Runnable readItem(ByteReader in, Listener listener) throws MalformedMessage {
        int kind = in.readByte();
        return switch (kind) {
            case BundleWriter.OPEN -> readElectionOpened(in, listener);
            case BundleWriter.CLOSE -> {
                int number = readElectionNumber(in);
                openElections.clear(number);
                yield () -> listener.onElectionClosed(number);
            }
            case BundleWriter.MESSAGE -> {
                NumberedMessage numbered = readMessage(in);
                yield () -> listener.onMessage(numbered.number(), numbered.message());
            }
            case BundleWriter.ROUND, BundleWriter.ROUND_AGAIN -> readRound(in, kind == BundleWriter.ROUND, listener);
            default ->
                throw new MalformedMessage("a batch of election messages with an item of the unknown kind " + kind);
        };
    }

    private Runnable readElectionOpened(ByteReader in, Listener listener) throws MalformedMessage {
        int number = in.readIntUpTo(BundleWriter.MAX_ELECTIONS - 1);
        String name = in.readText(MAX_TEXT_BYTES);
        String profile = in.readText(MAX_TEXT_BYTES);
        if (name.isEmpty() || openElections.get(number)) {
            throw new MalformedMessage(
                    "an announcement of an election that has no name, or whose number is already in use");
        }
        openElections.set(number);
        return () -> listener.onElectionOpened(number, name, profile);
    }

    private Runnable readRound(ByteReader in, boolean full, Listener listener) throws MalformedMessage {
        RoundKind kind = in.readFlag() ? RoundKind.ACKNOWLEDGEMENTS : RoundKind.HEARTBEATS;
        long version = in.readUnsigned();
        long stamp = in.readSigned();
        if (full) {
            List<NumberedMessage> all = new ArrayList<>();
            for (int rest = in.readIntUpTo(BundleWriter.MAX_ELECTIONS); rest > 0; rest--) {
                NumberedMessage numbered = readMessage(in);
                if (RoundKind.of(numbered.message().body()) != kind) {
                    throw new MalformedMessage("a round of " + kind + " with "
                            + numbered.message().body().type() + " in it");
                }
                all.add(numbered);
            }
            lastRounds.put(kind, new Round(version, all));
        }
        Round round = lastRounds.get(kind);
        if (round == null || round.version() != version) {
            throw new MalformedMessage("a request to repeat a batch of heartbeats that this node has not received");
        }
        return () -> {
            listener.onRoundBegin(kind, stamp);
            round.messages()
                    .forEach(numbered ->
                            listener.onMessage(numbered.number(), RoundKind.withStamp(numbered.message(), stamp)));
            listener.onRoundEnd();
        };
    }

    private NumberedMessage readMessage(ByteReader in) throws MalformedMessage {
        int number = readElectionNumber(in);
        return new NumberedMessage(number, CODEC.decode(in.readBytes(in.readIntUpTo(MAX_MESSAGE_BYTES))));
    }

    private int readElectionNumber(ByteReader in) throws MalformedMessage {
        int number = in.readIntUpTo(BundleWriter.MAX_ELECTIONS - 1);
        if (!openElections.get(number)) {
            throw new MalformedMessage("a message for an election that it has not announced on this connection");
        }
        return number;
    }
}
