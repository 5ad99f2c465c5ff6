package dev.regente.election.net;

import java.util.ArrayDeque;
import java.util.function.LongSupplier;

/**
 * Holds back the low-priority messages of one connection, so that election messages such as heartbeats can overtake
 * them. Low-priority messages come from other protocols that share the connection with the election.
 *
 * <p>The messages are moved in order to the connection's send queue as fast as the {@link SendWindow} permits, which
 * limits the bytes that the peer has not confirmed yet. Large messages are split into {@link MessageParts} if the peer
 * supports that. Used on the event loop only.
 */
final class PacedQueue {
    private static final class Message {
        final int channel;
        final byte[] payload;

        Message(int channel, byte[] payload) {
            this.channel = channel;
            this.payload = payload;
        }
    }

    private final FrameFormat.Queue out;
    private final int maxBytes;
    private final LongSupplier clock;
    private final SendWindow window = new SendWindow();
    private final ArrayDeque<Message> waiting = new ArrayDeque<>();

    /** The number of the channel that carries the parts of split messages; 0 if messages must stay whole. */
    private int partsChannel;
    /** How many bytes of the first message have been sent as parts. */
    private int offset;

    private int waitingBytes;

    /** Creates a queue that holds at most {@code maxBytes} bytes, and releases its messages into {@code out}. */
    PacedQueue(FrameFormat.Queue out, int maxBytes, LongSupplier clock) {
        this.out = out;
        this.maxBytes = maxBytes;
        this.clock = clock;
    }

    /** Splits large messages from now on, and sends their parts on this channel. */
    void enableSplitting(int channel) {
        partsChannel = channel;
    }

    /** Adds a message, or returns false if it does not fit. */
    boolean add(int channel, byte[] payload) {
        if (frameBytes(payload) > maxBytes - waitingBytes) {
            return false;
        }
        waiting.add(new Message(channel, payload));
        waitingBytes += frameBytes(payload);
        releaseWhileWindowIsOpen();
        return true;
    }

    private static int frameBytes(byte[] payload) {
        return FrameFormat.PREFIX + 1 + payload.length;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /**
     * Sends a {@linkplain dev.regente.election.net probe}. All probes of the connection must be sent through this
     * method, because answers are matched to probes only by their order.
     */
    void sendProbe() {
        if (out.add(FrameFormat.CONTROL, ControlFrames.encodeKindOnly(ControlFrames.PROBE))) {
            window.onProbeSent(clock.getAsLong());
        }
    }

    void onProbeAnswered() {
        window.onProbeAnswered(clock.getAsLong());
        releaseWhileWindowIsOpen();
    }

    /** Expires old probes and releases the messages that may be sent now. Called about once a second. */
    void tick() {
        window.expireProbes(clock.getAsLong());
        releaseWhileWindowIsOpen();
    }

    /**
     * Moves all messages that fit to the send queue, regardless of the send window. Called when the connection is
     * closing.
     */
    void releaseAll() {
        boolean fits = true;
        while (fits && !waiting.isEmpty()) {
            fits = releaseFrame();
        }
    }

    /** Moves messages to the send queue while the send window has room, with probes between them. */
    private void releaseWhileWindowIsOpen() {
        do {
            if (window.needsProbe()) {
                sendProbe();
            }
        } while (!waiting.isEmpty() && window.isOpen() && releaseFrame());
    }

    /** Moves the first message, or its next part, to the send queue. Returns false if the send queue is full. */
    private boolean releaseFrame() {
        Message first = waiting.element();
        boolean isWhole = partsChannel == 0 || first.payload.length <= MessageParts.BYTES;
        byte[] payload = isWhole ? first.payload : MessageParts.createPart(first.channel, first.payload, offset);
        if (!out.add(isWhole ? first.channel : partsChannel, payload)) {
            return false;
        }
        window.onBytesSent(frameBytes(payload));
        offset += MessageParts.BYTES;
        if (isWhole || offset >= first.payload.length) {
            waiting.remove();
            waitingBytes -= frameBytes(first.payload);
            offset = 0;
        }
        return true;
    }
}
