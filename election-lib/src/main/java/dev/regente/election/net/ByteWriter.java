package dev.regente.election.net;

import dev.regente.election.kernel.NodeId;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Encodes values as bytes. Integers are written as varints, with seven bits per byte, so that small numbers take few
 * bytes. Texts are written as UTF-8, preceded by their length.
 */
public final class ByteWriter {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(48);

    /** Writes one byte. */
    public ByteWriter writeByte(int value) {
        bytes.write(value);
        return this;
    }

    /**
     * Writes an integer that is normally not negative. The smaller the value, the fewer bytes it takes; a negative
     * value takes ten bytes.
     */
    ByteWriter writeUnsigned(long value) {
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            writeByte((int) (rest & 0x7F) | 0x80);
            rest >>>= 7;
        }
        return writeByte((int) rest);
    }

    /**
     * Writes an integer that may be negative. It is zigzag-encoded (0, -1, 1, -2 become 0, 1, 2, 3), so that values
     * near zero take few bytes.
     */
    public ByteWriter writeSigned(long value) {
        return writeUnsigned((value << 1) ^ (value >> 63));
    }

    /** Writes a long as exactly eight bytes. For random numbers this is shorter than a varint. */
    ByteWriter writeFixed64(long value) {
        for (int shift = 56; shift >= 0; shift -= 8) {
            writeByte((int) (value >>> shift));
        }
        return this;
    }

    /** Writes raw bytes. */
    public ByteWriter writeBytes(byte[] raw) {
        bytes.writeBytes(raw);
        return this;
    }

    /** Writes a boolean. */
    ByteWriter writeFlag(boolean value) {
        return writeByte(value ? 1 : 0);
    }

    /** Writes the number of a node, or 0 if {@code node} is null. */
    ByteWriter writeNode(NodeId node) {
        return writeUnsigned(node == null ? 0 : node.number());
    }

    /** Writes a text. */
    ByteWriter writeText(String text) {
        byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        return writeUnsigned(encoded.length).writeBytes(encoded);
    }

    /** Returns the number of written bytes. */
    public int size() {
        return bytes.size();
    }

    /** Returns the written bytes. */
    public byte[] toByteArray() {
        return bytes.toByteArray();
    }
}
