package dev.regente.election.wire;

import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.wire.BundleWriter.NumberedMessage;
import dev.regente.election.wire.BundleWriter.Round;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Decodes the bundles of a {@link BundleWriter}. Keeps the last rounds, because later bundles refer to them; so each connection
 * needs a new reader. Not thread-safe.
 */
public final class BundleReader {
    private static final int MAX_TEXT_BYTES = 256;
    private static final int MAX_MESSAGE_BYTES = 64 * 1024;
    private static final ElectionCodec CODEC = new ElectionCodec();

    /** Receives the content of bundles, in order. */
    public interface Listener {
        /** The peer has opened this election. */
        void opened(int number, String name, String profile);

        /** The peer has closed this election. */
        void closed(int number);

        /** A round begins: the messages until {@link #roundEnded} are of this kind and were sent at the same time. */
        void roundBegan(RoundKind kind, long stampNanos);

        /** The round that {@link #roundBegan} reported has ended. */
        void roundEnded();

        /** The peer has sent a message of this election. */
        void received(int number, ElectionMessage message);
    }

    private final Map<RoundKind, Round> lastRounds = new EnumMap<>(RoundKind.class);
    /** The numbers of the elections that the peer has opened. */
    private final BitSet openElections = new BitSet();

    /**
     * Reads one bundle.
     *
     * @throws MalformedMessage if the bytes are no bundle, or contradict earlier bundles; the listener is then not called
     */
    public void read(byte[] bytes, Listener listener) throws MalformedMessage {
        ByteReader in = new ByteReader(bytes);
        List<Runnable> calls = new ArrayList<>();
        while (in.remaining() > 0) {
            calls.add(readItem(in, listener));
        }
        calls.forEach(Runnable::run);
    }

    private Runnable readItem(ByteReader in, Listener listener) throws MalformedMessage {
        int kind = in.u8();
        return switch (kind) {
            case BundleWriter.OPEN -> readOpened(in, listener);
            case BundleWriter.CLOSE -> {
                int number = readNumber(in);
                openElections.clear(number);
                yield () -> listener.closed(number);
            }
            case BundleWriter.MESSAGE -> {
                NumberedMessage numbered = readMessage(in);
                yield () -> listener.received(numbered.number(), numbered.message());
            }
            case BundleWriter.ROUND, BundleWriter.ROUND_AGAIN -> readRound(in, kind == BundleWriter.ROUND, listener);
            default -> throw new MalformedMessage("an item of the unknown kind " + kind);
        };
    }

    private Runnable readOpened(ByteReader in, Listener listener) throws MalformedMessage {
        int number = in.upTo(BundleWriter.MAX_ELECTIONS - 1);
        String name = in.text(MAX_TEXT_BYTES);
        String profile = in.text(MAX_TEXT_BYTES);
        if (name.isEmpty() || openElections.get(number)) {
            throw new MalformedMessage("an election without a name, or with the number of another");
        }
        openElections.set(number);
        return () -> listener.opened(number, name, profile);
    }

    private Runnable readRound(ByteReader in, boolean full, Listener listener) throws MalformedMessage {
        RoundKind kind = in.flag() ? RoundKind.ACKNOWLEDGEMENTS : RoundKind.HEARTBEATS;
        long version = in.unsigned();
        long stamp = in.signed();
        if (full) {
            List<NumberedMessage> all = new ArrayList<>();
            for (int rest = in.upTo(BundleWriter.MAX_ELECTIONS); rest > 0; rest--) {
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
            throw new MalformedMessage("a reference to an unknown round of heartbeats");
        }
        return () -> {
            listener.roundBegan(kind, stamp);
            round.messages()
                    .forEach(numbered ->
                            listener.received(numbered.number(), RoundKind.withStamp(numbered.message(), stamp)));
            listener.roundEnded();
        };
    }

    private NumberedMessage readMessage(ByteReader in) throws MalformedMessage {
        int number = readNumber(in);
        return new NumberedMessage(number, CODEC.decode(in.bytes(in.upTo(MAX_MESSAGE_BYTES))));
    }

    private int readNumber(ByteReader in) throws MalformedMessage {
        int number = in.upTo(BundleWriter.MAX_ELECTIONS - 1);
        if (!openElections.get(number)) {
            throw new MalformedMessage("a message for an election that was not opened");
        }
        return number;
    }
}
