package dev.regente.election.net;

import dev.regente.election.kernel.MalformedMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Defines the frames into which the byte stream of a connection is divided, and contains the classes that write and
 * read them. A frame is {@code length(4) crc32c(4) channel(1) payload}, with the sizes in bytes. Both the length and
 * the checksum cover the channel and the payload.
 *
 * <p>{@linkplain dev.regente.election.net Channel} 0 controls the connection; the other channels are announced in the
 * greeting ({@link Hello}) that opens the connection. If a shared key is configured, each payload ends with an
 * authentication tag, which a {@link FrameAuthenticator} computes.
 */
public final class FrameFormat {
    /** The number of bytes before the channel: length and checksum. */
    static final int PREFIX = 8;

    /** The protocol version. A peer with a different version is refused. */
    public static final int PROTOCOL_VERSION = 1;

    /** The channel that controls the connection: greetings, refusals, liveness probes. */
    public static final int CONTROL = 0;

    /** The maximum size of a frame's channel and payload, in bytes. */
    static final int MAX_FRAME = 1024 * 1024;

    /**
     * The maximum size of a frame until the peer's greeting has been accepted; from then on {@link #MAX_FRAME} applies.
     */
    public static final int MAX_HELLO_FRAME = 8 * 1024;

    private FrameFormat() {}

    /** A bounded queue of outgoing frames, which are written as a stream of bytes. Not thread-safe. */
    public static final class Queue {
        private static final int MAX_WRITE = 64 * 1024;

        private final int maxBytes;
        private final ArrayDeque<ByteBuffer> frames = new ArrayDeque<>();
        /** The part of the stream that is being written. */
        private ByteBuffer chunk = ByteBuffer.allocate(0);
        /** Adds a tag to each frame; null without a shared key. */
        private FrameAuthenticator authenticator;

        private int pending;

        /** Creates a queue for at most {@code maxBytes} bytes. */
        public Queue(int maxBytes) {
            this.maxBytes = maxBytes;
        }

        /** Adds a tag to all later frames. */
        public void enableAuthentication(FrameAuthenticator outgoing) {
            authenticator = outgoing;
        }

        /** Adds a frame, or returns false if it does not fit. */
        public boolean add(int channel, byte[] payload) {
            int tag = authenticator == null ? 0 : FrameAuthenticator.TAG_BYTES;
            if ((long) pending + PREFIX + 1 + payload.length + tag > maxBytes) {
                // Return before signing, because a dropped frame must not use up a sequence number.
                return false;
            }
            byte[] body = authenticator == null ? payload : authenticator.sign(channel, payload);
            ByteBuffer frame = ByteBuffer.allocate(PREFIX + 1 + body.length);
            frame.putInt(body.length + 1).putInt(0).put((byte) channel).put(body);
            CRC32C crc = new CRC32C();
            crc.update(frame.array(), PREFIX, body.length + 1);
            frames.add(frame.putInt(4, (int) crc.getValue()).flip());
            pending += frame.remaining();
            return true;
        }

        /** Returns the number of queued bytes. */
        public int pendingBytes() {
            return pending;
        }

        /** Writes as much as the target accepts. Returns true if the queue is then empty. */
        public boolean drainTo(WritableByteChannel target) throws IOException {
            while (pending > 0) {
                if (!chunk.hasRemaining()) {
                    chunk = nextChunk();
                }
                pending -= target.write(chunk);
                if (chunk.hasRemaining()) {
                    return false;
                }
            }
            return true;
        }

        /** Combines small frames, so that they need only one write. */
        private ByteBuffer nextChunk() {
            ByteBuffer next = ByteBuffer.allocate(Math.min(MAX_WRITE, pending));
            while (next.hasRemaining()) {
                ByteBuffer frame = frames.element();
                int count = Math.min(frame.remaining(), next.remaining());
                next.put(frame.slice(frame.position(), count));
                frame.position(frame.position() + count);
                if (!frame.hasRemaining()) {
                    frames.remove();
                }
            }
            return next.flip();
        }
    }

    /**
     * Splits a stream of bytes into frames. Its buffer never holds more than one frame of the maximum size plus the
     * bytes of one call of {@link #readFrom}. Not thread-safe.
     */
    public static final class Reader {
        private static final int SMALL = 8 * 1024;

        /**
         * The first two bytes of a TLS handshake. Like {@link #TLS_ALERT}, they cannot begin a valid frame length, so
         * they reveal a peer that speaks TLS.
         */
        private static final int TLS_HANDSHAKE = 0x1603;

        private static final int TLS_ALERT = 0x1503;

        /** The first four bytes of common HTTP requests, read as the length of a frame. */
        private static final Set<Integer> HTTP_METHODS = Stream.of(
                        "GET ", "HEAD", "POST", "PUT ", "DELE", "PATC", "OPTI")
                .map(start -> ByteBuffer.wrap(start.getBytes(StandardCharsets.US_ASCII))
                        .getInt())
                .collect(Collectors.toUnmodifiableSet());

        private final CRC32C crc = new CRC32C();
        private ByteBuffer buffer = ByteBuffer.allocate(SMALL);
        /** Checks the tag of each frame; null without a shared key. */
        private FrameAuthenticator authenticator;

        private int maxFrame;
        private int channel;

        /**
         * Creates a reader at the start of a stream.
         *
         * @param maxFrame the maximum size of a frame's channel and payload, in bytes
         */
        public Reader(int maxFrame) {
            this.maxFrame = maxFrame;
        }

        /** Changes the largest permitted frame. */
        public void setMaxFrame(int bytes) {
            maxFrame = bytes;
        }

        /** Checks and removes the tags of all later frames. */
        public void enableAuthentication(FrameAuthenticator incoming) {
            authenticator = incoming;
        }

        /**
         * Reads from the source once. Returns the number of bytes, 0 if there are none now, -1 at the end of the
         * stream.
         */
        public int readFrom(ReadableByteChannel source) throws IOException {
            return source.read(buffer);
        }

        /**
         * Removes the next frame from the buffer and returns its payload, or returns null if the frame has not arrived
         * completely. {@link #channel} then returns the channel of the frame.
         *
         * @throws MalformedMessage if the next bytes are not a frame, or the frame is too large or has a wrong tag
         */
        public byte[] nextPayload() throws MalformedMessage {
            int available = buffer.position();
            if (available < PREFIX) {
                return null;
            }
            int length = buffer.getInt(0);
            if (length >>> 16 == TLS_HANDSHAKE || length >>> 16 == TLS_ALERT) {
                throw new MalformedMessage("TLS data, but this node has no certificate");
            }
            if (length > maxFrame && HTTP_METHODS.contains(length)) {
                throw new MalformedMessage("an HTTP request, but this is the election port. HTTP clients must use the"
                        + " port of the application (--http)");
            }
            if (length < 1 || length > maxFrame) {
                throw new MalformedMessage(
                        "a frame of " + Integer.toUnsignedString(length) + " bytes, but the limit is " + maxFrame);
            }
            if (available < PREFIX + length) {
                if (buffer.capacity() < PREFIX + length) {
                    buffer = ByteBuffer.allocate(PREFIX + length).put(buffer.flip());
                }
                return null;
            }
            crc.reset();
            crc.update(buffer.array(), PREFIX, length);
            if (buffer.getInt(4) != (int) crc.getValue()) {
                throw new MalformedMessage("a frame with a wrong checksum");
            }
            channel = buffer.get(PREFIX) & 0xFF;
            byte[] payload = new byte[length - 1];
            buffer.get(PREFIX + 1, payload);
            consume(PREFIX + length);
            return authenticator == null ? payload : authenticator.verify(channel, payload);
        }

        /** Returns the channel of the frame that {@link #nextPayload} returned last. */
        public int channel() {
            return channel;
        }

        /** Returns the current capacity of the buffer in bytes. */
        int capacity() {
            return buffer.capacity();
        }

        private void consume(int bytes) {
            buffer.flip().position(bytes);
            boolean shrinks = buffer.capacity() > SMALL && buffer.remaining() <= SMALL;
            buffer = shrinks ? ByteBuffer.allocate(SMALL).put(buffer) : buffer.compact();
        }
    }
}
