package dev.regente.labs.process;

import dev.regente.election.kernel.Value;
import dev.regente.election.kernel.ValueCodec;
import dev.regente.labs.check.FollowedLeaderCheck;
import dev.regente.labs.definition.Lab;
import dev.regente.labs.program.CompiledSubmission;
import dev.regente.labs.text.PlainText;
import dev.regente.sim.algorithm.paper.Setting;
import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.process.RecordValueConverter;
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
import java.util.TreeMap;

/**
 * The binary channel between the grader and the child JVM that compiles or runs a submission. It carries only numbers,
 * strings and plain values, so no object of the student's classes leaves the child JVM. A short string is sent in full
 * only once; after that, only its index in a cache is sent.
 *
 * <p>All methods throw {@link UncheckedIOException} if the connection has ended or is broken. The exception is
 * unchecked because most methods are called from event handlers of the simulation, which cannot throw checked
 * exceptions.
 */
final class GraderChannel {
    private static final int MAX_BYTES = 16 << 20;
    private static final int MAX_CACHED_STRINGS = 10_000;
    private static final int MAX_CACHED_LENGTH = 100;

    private static final RecordValueConverter RECORDS = new RecordValueConverter(List.of(
            Setting.class,
            Lab.class,
            Lab.BilingualText.class,
            Lab.Test.class,
            Lab.ExpectedLeader.class,
            Lab.FixedRun.class,
            FollowedLeaderCheck.Rule.class,
            ScenarioSource.class,
            ScenarioSetting.class));

    private final InputStream in;
    private final OutputStream out;
    private final byte[] received = new byte[16_384];
    private final byte[] written = new byte[16_384];
    private int next;
    private int end;
    private int size;
    // This collection is used only for lookups, so its undefined order cannot affect results.
    private final Map<String, Integer> sentStrings = new HashMap<>();
    private final List<String> receivedStrings = new ArrayList<>();

    GraderChannel(InputStream in, OutputStream out) {
        this.in = in;
        this.out = out;
    }

    private void writeByte(int octet) {
        if (size == written.length) {
            flush();
        }
        written[size++] = (byte) octet;
    }

    private int readByte() {
        if (next == end) {
            fillBuffer();
        }
        return received[next++];
    }

    private void fillBuffer() {
        try {
            int count = in.read(received);
            if (count <= 0) {
                throw new EOFException("The other JVM closed the connection");
            }
            next = 0;
            end = count;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the exception for a message that breaks the protocol. */
    static UncheckedIOException createProtocolError(String why) {
        return new UncheckedIOException(new IOException(why));
    }

    /** Sends the buffered bytes to the other JVM. */
    void flush() {
        try {
            out.write(written, 0, size);
            size = 0;
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes a number in a variable-length (zigzag) encoding, in which numbers near zero take the fewest bytes. */
    GraderChannel writeLong(long value) {
        long rest = (value << 1) ^ (value >> 63);
        while ((rest & ~0x7FL) != 0) {
            writeByte((int) (rest & 0x7F) | 0x80);
            rest >>>= 7;
        }
        writeByte((int) rest);
        return this;
    }

    long readLong() {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            int octet = readByte();
            value |= (octet & 0x7FL) << shift;
            if (octet >= 0) {
                return (value >>> 1) ^ -(value & 1);
            }
        }
        throw createProtocolError(
                "Corrupt data between the grader and the submission: an integer is longer than ten bytes");
    }

    int readInt() {
        long value = readLong();
        if (value != (int) value) {
            throw createProtocolError("Expected a 32-bit integer but received " + value);
        }
        return (int) value;
    }

    GraderChannel writeBoolean(boolean value) {
        return writeLong(value ? 1 : 0);
    }

    boolean readBoolean() {
        return readLong() != 0;
    }

    GraderChannel writeString(String text) {
        Integer known = sentStrings.get(text);
        if (known != null) {
            return writeLong(known);
        }
        writeLong(0);
        if (text.length() <= MAX_CACHED_LENGTH && sentStrings.size() < MAX_CACHED_STRINGS) {
            sentStrings.put(text, sentStrings.size() + 1);
        }
        return writeBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    String readString() {
        int known = readInt();
        if (known < 0 || known > receivedStrings.size()) {
            throw createProtocolError("Corrupt data between the grader and the submission: there is no cached string"
                    + " number " + known);
        } else if (known > 0) {
            return receivedStrings.get(known - 1);
        }
        String text = new String(readBytes(), StandardCharsets.UTF_8);
        if (text.length() <= MAX_CACHED_LENGTH && receivedStrings.size() < MAX_CACHED_STRINGS) {
            receivedStrings.add(text);
        }
        return text;
    }

    GraderChannel writeEnum(Enum<?> constant) {
        return writeString(constant.name());
    }

    <E extends Enum<E>> E readEnum(Class<E> type) {
        String name = readString();
        try {
            return Enum.valueOf(type, name);
        } catch (IllegalArgumentException e) {
            throw createProtocolError(
                    "Received an unknown constant of " + type.getSimpleName() + ": " + PlainText.truncate(name));
        }
    }

    GraderChannel writeBytes(byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            throw createProtocolError("Cannot send " + bytes.length + " bytes at once; the limit is " + MAX_BYTES);
        }
        writeLong(bytes.length);
        for (byte octet : bytes) {
            writeByte(octet);
        }
        return this;
    }

    byte[] readBytes() {
        int length = readInt();
        if (length < 0 || length > MAX_BYTES) {
            throw createProtocolError("Expected a length from 0 to " + MAX_BYTES + " but received " + length);
        }
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) readByte();
        }
        return bytes;
    }

    GraderChannel writeValue(Value value) {
        return writeBytes(ValueCodec.encode(value));
    }

    Value readValue() {
        try {
            return ValueCodec.decode(readBytes());
        } catch (IllegalArgumentException e) {
            throw createProtocolError("Corrupt data between the grader and the submission: a value cannot be decoded");
        }
    }

    /**
     * Writes a record: a node's {@link Setting} or a {@link Lab}. Only the grader sends records, so the grader never
     * instantiates a record from data that a submission controls.
     */
    GraderChannel writeRecord(Record record) {
        return writeValue(RecordValueConverter.toValue(record));
    }

    <T extends Record> T readRecord(Class<T> type) {
        return RECORDS.fromValue(readValue(), type);
    }

    void writeProgram(CompiledSubmission program) {
        writeString(program.className()).writeLong(program.classes().size());
        for (Map.Entry<String, byte[]> each : program.classes().entrySet()) {
            writeString(each.getKey()).writeBytes(each.getValue());
        }
        writeLong(program.warnings().size());
        for (String warning : program.warnings()) {
            writeString(warning);
        }
    }

    CompiledSubmission readProgram() {
        String className = readString();
        Map<String, byte[]> classes = new TreeMap<>();
        for (int left = readInt(); left > 0; left--) {
            classes.put(readString(), readBytes());
        }
        List<String> warnings = new ArrayList<>();
        for (int left = readInt(); left > 0; left--) {
            warnings.add(readString());
        }
        return new CompiledSubmission(className, classes, warnings);
    }
}
