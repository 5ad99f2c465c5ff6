package dev.regente.election.wire;

import dev.regente.election.kernel.NodeId;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Encodes values as bytes. Integers are written as varints (zigzag-encoded if they may be negative), and texts as UTF-8
 * with a length prefix.
 */
public final class ByteWriter {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(48);

    /** Writes one byte. */
    public ByteWriter u8(int value) {
        bytes.write(value);
        return this;
    }

    /** Writes an integer. Small ones that are not negative take the fewest bytes. */
    public ByteWriter unsigned(long value) {
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            u8((int) (rest & 0x7F) | 0x80);
            rest >>>= 7;
        }
        return u8((int) rest);
    }

    /** Writes an integer that may be negative. */
    public ByteWriter signed(long value) {
        return unsigned((value << 1) ^ (value >> 63));
    }

    /** Writes a long as exactly eight bytes. For random numbers this is shorter than a varint. */
    public ByteWriter fixed64(long value) {
        for (int shift = 56; shift >= 0; shift -= 8) {
            u8((int) (value >>> shift));
        }
        return this;
    }

    /** Writes raw bytes. */
    public ByteWriter bytes(byte[] raw) {
        bytes.writeBytes(raw);
        return this;
    }

    /** Writes a boolean. */
    public ByteWriter flag(boolean value) {
        return u8(value ? 1 : 0);
    }

    /** Writes the number of a node, or 0 if {@code node} is null. */
    public ByteWriter node(NodeId node) {
        return unsigned(node == null ? 0 : node.number());
    }

    /** Writes a text. */
    public ByteWriter text(String text) {
        byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        return unsigned(encoded.length).bytes(encoded);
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
