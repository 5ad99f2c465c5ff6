package dev.regente.election.net;

import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads the numbers, texts and other values that a {@link ByteWriter} has encoded. The bytes may come from an untrusted
 * source: each method throws {@code MalformedMessage} if they are invalid.
 */
public final class ByteReader {
    private final byte[] bytes;
    private int position;

    /** Creates a reader at the first of these bytes. */
    public ByteReader(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Reads one byte, 0 to 255. */
    public int readByte() throws MalformedMessage {
        if (position == bytes.length) {
            throw new MalformedMessage("a truncated message");
        }
        return bytes[position++] & 0xFF;
    }

    /** Reads an integer that {@link ByteWriter#writeUnsigned} has written. */
    long readUnsigned() throws MalformedMessage {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            int next = readByte();
            if (shift == 63 && next > 1) {
                throw new MalformedMessage("a malformed number (larger than 64 bits)");
            }
            value |= (next & 0x7FL) << shift;
            if (next < 0x80) {
                if (next == 0 && shift > 0) {
                    throw new MalformedMessage("a malformed number (encoded with unnecessary zero bytes)");
                }
                return value;
            }
        }
        throw new MalformedMessage("a malformed number (encoded in more than ten bytes)");
    }

    /** Reads an integer that {@link ByteWriter#writeSigned} has written. */
    public long readSigned() throws MalformedMessage {
        long zigzag = readUnsigned();
        return (zigzag >>> 1) ^ -(zigzag & 1);
    }

    /** Reads a number from 0 to {@code most}. */
    int readIntUpTo(int most) throws MalformedMessage {
        long value = readUnsigned();
        if (value < 0 || value > most) {
            throw new MalformedMessage(
                    "a number of " + Long.toUnsignedString(value) + " where at most " + most + " is allowed");
        }
        return (int) value;
    }

    /** Reads eight bytes that {@link ByteWriter#writeFixed64} has written. */
    long readFixed64() throws MalformedMessage {
        long value = 0;
        for (int i = 0; i < 8; i++) {
            value = value << 8 | readByte();
        }
        return value;
    }

    /** Reads this many raw bytes. */
    public byte[] readBytes(int count) throws MalformedMessage {
        if (count > bytes.length - position) {
            throw new MalformedMessage("a truncated message");
        }
        position += count;
        return Arrays.copyOfRange(bytes, position - count, position);
    }

    /** Reads a boolean. */
    public boolean readFlag() throws MalformedMessage {
        return readIntUpTo(1) == 1;
    }

    /** Reads a node id; returns null if the encoded number is 0. */
    NodeId readNode() throws MalformedMessage {
        int number = readIntUpTo(Integer.MAX_VALUE);
        return number == 0 ? null : NodeId.of(number);
    }

    /** Reads a text of at most {@code mostBytes} bytes of UTF-8. */
    public String readText(int mostBytes) throws MalformedMessage {
        int length = readIntUpTo(mostBytes);
        if (length > bytes.length - position) {
            throw new MalformedMessage("a text of " + length + " bytes with " + (bytes.length - position) + " left");
        }
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes, position, length))
                    .toString();
            position += length;
            return text;
        } catch (CharacterCodingException e) {
            throw new MalformedMessage("a text that is not UTF-8");
        }
    }

    /** Returns the number of bytes that are left. */
    public int remaining() {
        return bytes.length - position;
    }

    /** Throws if bytes are left. */
    void expectEnd() throws MalformedMessage {
        if (position != bytes.length) {
            throw new MalformedMessage((bytes.length - position) + " extra bytes after the end of a message");
        }
    }
}
