package dev.regente.election.kernel;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Converts a {@link Value} to and from its only binary form, so that equal values have equal bytes. Each value begins
 * with a byte that gives its type, followed by variable-length integers, UTF-8 texts and nested values. An integer uses
 * 7 bits of each byte; signed numbers are first zigzag-encoded, as in Protocol Buffers.
 */
public final class ValueCodec {
    private static final int NUM = 1;
    private static final int TEXT = 2;
    private static final int BYTES = 3;
    private static final int SEQ = 4;
    private static final int REC = 5;
    private static final int MAX_DEPTH = 64;

    private ValueCodec() {}

    /** An array of bytes that grows. Unlike the JDK's stream, it takes no lock for each byte. */
    private static final class GrowingBuffer {
        private byte[] bytes = new byte[512];
        private int size;

        void write(int next) {
            if (size == bytes.length) {
                bytes = Arrays.copyOf(bytes, 2 * size);
            }
            bytes[size++] = (byte) next;
        }

        void write(byte[] more) {
            if (more.length > bytes.length - size) {
                bytes = Arrays.copyOf(bytes, Math.max(2 * size, Math.addExact(size, more.length)));
            }
            System.arraycopy(more, 0, bytes, size, more.length);
            size += more.length;
        }
    }

    /** Encodes a value as bytes. */
    public static byte[] encode(Value value) {
        GrowingBuffer out = new GrowingBuffer();
        write(value, out);
        return Arrays.copyOf(out.bytes, out.size);
    }

    /**
     * Decodes a value, which must take up all of {@code bytes}.
     *
     * @throws IllegalArgumentException if the bytes are not a valid value; nothing larger than the input is ever
     *     allocated
     */
    public static Value decode(byte[] bytes) {
        return decode(ByteBuffer.wrap(bytes));
    }

    /** Decodes the value that is encoded in the content of {@code bytes}. */
    public static Value decode(Value.Bytes bytes) {
        return decode(ByteBuffer.wrap(bytes.unsafeArray()));
    }

    private static Value decode(ByteBuffer in) {
        try {
            Value value = read(in, 0);
            if (in.hasRemaining()) {
                throw new IllegalArgumentException(
                        "the encoded value is followed by " + in.remaining() + " unexpected bytes");
            }
            return value;
        } catch (java.nio.BufferUnderflowException e) {
            throw new IllegalArgumentException("the encoded value is truncated", e);
        }
    }

    private static void write(Value value, GrowingBuffer out) {
        if (value instanceof Value.Num num) {
            out.write(NUM);
            writeLong((num.value() << 1) ^ (num.value() >> 63), out);
        } else if (value instanceof Value.Text text) {
            out.write(TEXT);
            writeBytes(text.value().getBytes(StandardCharsets.UTF_8), out);
        } else if (value instanceof Value.Bytes bytes) {
            out.write(BYTES);
            writeBytes(bytes.unsafeArray(), out);
        } else if (value instanceof Value.Seq seq) {
            out.write(SEQ);
            writeLong(seq.items().size(), out);
            for (Value item : seq.items()) {
                write(item, out);
            }
        } else if (value instanceof Value.Rec rec) {
            out.write(REC);
            writeBytes(rec.name().getBytes(StandardCharsets.UTF_8), out);
            writeLong(rec.fields().size(), out);
            rec.fields().forEach((name, field) -> {
                writeBytes(name.getBytes(StandardCharsets.UTF_8), out);
                write(field, out);
            });
        }
    }

    private static Value read(ByteBuffer in, int depth) {
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException("the encoded value is nested deeper than " + MAX_DEPTH + " levels");
        }
        int tag = in.get();
        return switch (tag) {
            case NUM -> {
                long zigzag = readLong(in);
                yield new Value.Num((zigzag >>> 1) ^ -(zigzag & 1));
            }
            case TEXT -> new Value.Text(new String(readBytes(in), StandardCharsets.UTF_8));
            case BYTES -> Value.Bytes.wrap(readBytes(in));
            case SEQ -> {
                List<Value> items = new ArrayList<>();
                for (int left = readSize(in); left > 0; left--) {
                    items.add(read(in, depth + 1));
                }
                yield new Value.Seq(items);
            }
            case REC -> {
                String name = new String(readBytes(in), StandardCharsets.UTF_8);
                List<String> names = new ArrayList<>();
                List<Value> values = new ArrayList<>();
                for (int left = readSize(in); left > 0; left--) {
                    names.add(new String(readBytes(in), StandardCharsets.UTF_8));
                    values.add(read(in, depth + 1));
                }
                yield new Value.Rec(name, SortedFields.of(names, values));
            }
            default -> throw new IllegalArgumentException("the encoded value has the unknown type tag " + tag);
        };
    }

    private static void writeBytes(byte[] bytes, GrowingBuffer out) {
        writeLong(bytes.length, out);
        out.write(bytes);
    }

    private static byte[] readBytes(ByteBuffer in) {
        byte[] bytes = new byte[readSize(in)];
        in.get(bytes);
        return bytes;
    }

    private static void writeLong(long value, GrowingBuffer out) {
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            out.write((int) (rest & 0x7F) | 0x80);
            rest >>>= 7;
        }
        out.write((int) rest);
    }

    private static long readLong(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            byte next = in.get();
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("the encoded value contains an integer of more than ten bytes");
    }

    private static int readSize(ByteBuffer in) {
        long size = readLong(in);
        // Every item takes at least one byte, so a larger size is invalid. Reject it before allocating memory.
        if (size < 0 || size > in.remaining()) {
            throw new IllegalArgumentException("the encoded value declares a size of " + size + ", but only "
                    + in.remaining() + " bytes are left");
        }
        return (int) size;
    }
}
