package dev.regente.labs;

import dev.regente.election.kernel.Value;
import dev.regente.election.kernel.ValueCodec;
import dev.regente.sim.algorithm.paper.Setting;
import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.process.RecordValues;
import dev.regente.sim.scenario.ScenarioSetting;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The connection between the grader and the JVM of a submission: numbers, texts and plain values. No object of the
 * student's leaves that JVM. A short text that occurs again is sent as a number.
 *
 * <p>All methods throw {@link UncheckedIOException} if the connection has ended or is broken: most are called from
 * handlers of kernels, which cannot throw checked exceptions.
 */
final class Wire {
    private static final int MAX_BYTES = 16 << 20;
    private static final int MAX_KNOWN = 10_000;
    private static final int MAX_KNOWN_LENGTH = 100;

    private static final RecordValues RECORDS = new RecordValues(List.of(
            Setting.class,
            Lab.class,
            Lab.Text.class,
            Lab.Test.class,
            Lab.Leader.class,
            Lab.Fixed.class,
            FollowCheck.Rule.class,
            ScenarioSource.class,
            ScenarioSetting.class));

    private final InputStream in;
    private final OutputStream out;
    private final byte[] received = new byte[16_384];
    private final byte[] written = new byte[16_384];
    private int next;
    private int end;
    private int size;
    private final Map<String, Integer> knownThere = new HashMap<>(); // looked up, never iterated
    private final List<String> knownHere = new ArrayList<>();

    Wire(InputStream in, OutputStream out) {
        this.in = in;
        this.out = out;
    }

    private void write(int octet) {
        if (size == written.length) {
            flush();
        }
        written[size++] = (byte) octet;
    }

    private int read() {
        if (next == end) {
            receive();
        }
        return received[next++];
    }

    private void receive() {
        try {
            int count = in.read(received);
            if (count <= 0) {
                throw new EOFException("no more data");
            }
            next = 0;
            end = count;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the exception for a message that breaks the protocol. */
    static UncheckedIOException broken(String why) {
        return new UncheckedIOException(new IOException(why));
    }

    /** Sends what was written. */
    void flush() {
        try {
            out.write(written, 0, size);
            size = 0;
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Wire number(long value) {
        long rest = (value << 1) ^ (value >> 63);
        while ((rest & ~0x7FL) != 0) {
            write((int) (rest & 0x7F) | 0x80);
            rest >>>= 7;
        }
        write((int) rest);
        return this;
    }

    long number() {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            int octet = read();
            value |= (octet & 0x7FL) << shift;
            if (octet >= 0) {
                return (value >>> 1) ^ -(value & 1);
            }
        }
        throw broken("an integer of more than ten bytes");
    }

    int integer() {
        long value = number();
        if (value != (int) value) {
            throw broken(value + " is too large");
        }
        return (int) value;
    }

    Wire flag(boolean value) {
        return number(value ? 1 : 0);
    }

    boolean flag() {
        return number() != 0;
    }

    Wire text(String text) {
        Integer known = knownThere.get(text);
        if (known != null) {
            return number(known);
        }
        number(0);
        if (text.length() <= MAX_KNOWN_LENGTH && knownThere.size() < MAX_KNOWN) {
            knownThere.put(text, knownThere.size() + 1);
        }
        return bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    String text() {
        int known = integer();
        if (known < 0 || known > knownHere.size()) {
            throw broken("there is no text " + known);
        } else if (known > 0) {
            return knownHere.get(known - 1);
        }
        String text = new String(bytes(), StandardCharsets.UTF_8);
        if (text.length() <= MAX_KNOWN_LENGTH && knownHere.size() < MAX_KNOWN) {
            knownHere.add(text);
        }
        return text;
    }

    Wire constant(Enum<?> constant) {
        return text(constant.name());
    }

    <E extends Enum<E>> E constant(Class<E> type) {
        String name = text();
        try {
            return Enum.valueOf(type, name);
        } catch (IllegalArgumentException e) {
            throw broken("there is no " + type.getSimpleName() + " " + PlainText.brief(name));
        }
    }

    Wire bytes(byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            throw broken("more than " + MAX_BYTES + " bytes at a time");
        }
        number(bytes.length);
        for (byte octet : bytes) {
            write(octet);
        }
        return this;
    }

    byte[] bytes() {
        int length = integer();
        if (length < 0 || length > MAX_BYTES) {
            throw broken("a length of " + length);
        }
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) read();
        }
        return bytes;
    }

    Wire value(Value value) {
        return bytes(ValueCodec.encode(value));
    }

    Value value() {
        try {
            return ValueCodec.decode(bytes());
        } catch (IllegalArgumentException e) {
            throw broken("no value");
        }
    }

    /** Writes a setting or a lab. Only the grader does: it creates no records that a submission describes. */
    Wire record(Record record) {
        return value(RecordValues.toValue(record));
    }

    <T extends Record> T record(Class<T> type) {
        return RECORDS.fromValue(value(), type);
    }
}
