package dev.regente.election.wire;

import dev.regente.election.kernel.MalformedMessage;
import java.io.ByteArrayOutputStream;
import java.util.Optional;

/**
 * Splits a large message into parts, so that heartbeats can be sent between them, and reassembles the parts. A part is
 * the payload of a frame on a channel (a stream within the connection) of its own, {@link #CHANNEL}: {@code channel(1)
 * last(1) bytes}. One message is complete before the next begins. An instance reassembles the parts of one connection,
 * and is not thread-safe.
 */
public final class MessageParts {
    /** The name of the channel. A node sends parts only to a peer that offers this channel. */
    public static final String CHANNEL = "regente-parts";

    /** The size of all parts of a message but the last. */
    public static final int BYTES = 4 * 1024;

    private static final int HEADER = 2;

    /** The parts so far; null between two messages. */
    private ByteArrayOutputStream joined;

    private int channel;

    /** Returns the part of a message that begins at this offset. */
    public static byte[] createPart(int channel, byte[] message, int offset) {
        int length = Math.min(BYTES, message.length - offset);
        byte[] part = new byte[HEADER + length];
        part[0] = (byte) channel;
        part[1] = (byte) (offset + length == message.length ? 1 : 0);
        System.arraycopy(message, offset, part, HEADER, length);
        return part;
    }

    /**
     * Adds a part. If it is the last part of its message, returns the complete message, whose channel {@link #channel}
     * then returns; otherwise returns empty.
     *
     * @throws MalformedMessage if this is not a part of the present message, or the message becomes larger than a frame
     */
    public Optional<byte[]> addPart(byte[] part) throws MalformedMessage {
        if (part.length <= HEADER || part[0] == FrameFormat.CONTROL || (part[1] != 0 && part[1] != 1)) {
            throw new MalformedMessage("a malformed part of a message");
        }
        if (joined == null) {
            joined = new ByteArrayOutputStream();
            channel = part[0] & 0xFF;
        } else if (channel != (part[0] & 0xFF)) {
            throw new MalformedMessage("a part of a new message before the previous message was complete");
        }
        if (joined.size() + part.length - HEADER >= FrameFormat.MAX_FRAME) {
            throw new MalformedMessage(
                    "a multi-part message that is too large: " + FrameFormat.MAX_FRAME + " bytes or" + " more");
        }
        joined.write(part, HEADER, part.length - HEADER);
        if (part[1] == 0) {
            return Optional.empty();
        }
        byte[] message = joined.toByteArray();
        joined = null;
        return Optional.of(message);
    }

    /** Returns the channel of the message that {@link #addPart} returned last. */
    public int channel() {
        return channel;
    }
}
