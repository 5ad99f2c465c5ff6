package dev.regente.election.tcp;

import dev.regente.election.wire.ControlFrames;
import dev.regente.election.wire.FrameFormat;
import dev.regente.election.wire.MessageParts;
import java.util.ArrayDeque;
import java.util.function.LongSupplier;

/**
 * Delays the messages of protocols that share a connection with the election, so that election messages can overtake
 * them. Messages are released in order as the {@link SendWindow} permits. Large ones are split into {@link MessageParts} if
 * the peer supports that. Used on the event loop only.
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

    /**
     * The number of the channel (a stream within the connection) that carries the parts of split messages; 0 if
     * messages must stay whole.
     */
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
        release();
        return true;
    }

    private static int frameBytes(byte[] payload) {
        return FrameFormat.PREFIX + 1 + payload.length;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /**
     * Sends a probe, which is a control frame that the peer answers on receipt. All probes of the connection must be
     * sent here, because their answers are told apart only by their order.
     */
    void sendProbe() {
        if (out.add(FrameFormat.CONTROL, ControlFrames.encodeKindOnly(ControlFrames.PROBE))) {
            window.onProbeSent(clock.getAsLong());
        }
    }

    void onProbeAnswered() {
        window.onProbeAnswered(clock.getAsLong());
        release();
    }

    /** Expires old probes and releases the messages that may be sent now. Called about once a second. */
    void tick() {
        window.expireProbes(clock.getAsLong());
        release();
    }

    /** Passes on all messages regardless of the window, because the connection ends. */
    void releaseAll() {
        boolean fits = true;
        while (fits && !waiting.isEmpty()) {
            fits = releaseFrame();
        }
    }

    private void release() {
        do {
            if (window.needsProbe()) {
                sendProbe();
            }
        } while (!waiting.isEmpty() && window.isOpen() && releaseFrame());
    }

    /** Passes on the first message or its next part. Returns false if that does not fit. */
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
