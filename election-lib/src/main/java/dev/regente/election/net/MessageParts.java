package dev.regente.election.net;

import dev.regente.election.kernel.MalformedMessage;
import java.io.ByteArrayOutputStream;
import java.util.Optional;

/**
 * Splits a large message into parts, so that heartbeats can be sent between the parts, and reassembles the message at
 * the receiver.
 *
 * <p>Each part is sent as one frame on the special {@linkplain dev.regente.election.net channel} {@link #CHANNEL}. A
 * part consists of one byte with the number of the message's own channel, one byte that is 1 for the last part and 0
 * otherwise, and a piece of the message. All parts of one message are sent before those of the next message.
 *
 * <p>An instance reassembles the parts of one connection, and is not thread-safe.
 */
public final class MessageParts {
    /** The name of the channel that carries the parts. A node sends parts only to a peer that offers this channel. */
    public static final String CHANNEL = "regente-parts";

    /** The number of message bytes in each part; the last part may have fewer. */
    public static final int BYTES = 4 * 1024;

    private static final int HEADER = 2;

    /** The bytes of the current message that have arrived so far; null between two messages. */
    private ByteArrayOutputStream joined;

    private int channel;

    /** Returns the part of a message that begins at this offset. */
    static byte[] createPart(int channel, byte[] message, int offset) {
        int length = Math.min(BYTES, message.length - offset);
        byte[] part = new byte[HEADER + length];
        part[0] = (byte) channel;
        part[1] = (byte) (offset + length == message.length ? 1 : 0);
        System.arraycopy(message, offset, part, HEADER, length);
        return part;
    }

    /**
     * Adds a received part. Returns the complete message if this was its last part, and empty otherwise. {@link
     * #channel} then returns the channel of the complete message.
     *
     * @throws MalformedMessage if this is not a part of the current message, or the message becomes larger than a frame
     */
    Optional<byte[]> addPart(byte[] part) throws MalformedMessage {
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
                    "a multi-part message that is too large: " + FrameFormat.MAX_FRAME + " bytes or more");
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
