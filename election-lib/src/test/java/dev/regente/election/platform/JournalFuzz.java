package dev.regente.election.platform;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.regente.election.kernel.Value;
import dev.regente.election.kernel.ValueCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/** Any journal is read or found damaged. Each input is a whole file, and also a record behind right checksums. */
class JournalFuzz {
    @TempDir
    static Path directory;

    private static byte[] journalOf(byte[] record) {
        ByteBuffer first = JournalBatch.encode(1, List.of(record));
        ByteBuffer second = JournalBatch.encode(2, List.of(record, record));
        return ByteBuffer.allocate(JournalBatch.SECTOR + first.remaining() + second.remaining())
                .put(JournalBatch.createFileHeader())
                .put(first)
                .put(second)
                .array();
    }

    static Stream<byte[]> seeds() {
        byte[] record = ValueCodec.encode(Value.rec("entry")
                .with("index", -7)
                .with("why", "because é")
                .with("content", Value.seq(List.of(new byte[3], new byte[0]), Value::of)));
        return Stream.of(record, journalOf(record));
    }

    @MethodSource("seeds")
    @FuzzTest
    @Timeout(60)
    void journal(byte[] bytes) throws IOException {
        scan(bytes);
        scan(journalOf(bytes));
    }

    private static void scan(byte[] content) throws IOException {
        Path file = Files.write(directory.resolve("log.journal"), content);
        try (FileChannel channel = FileChannel.open(file)) {
            new JournalScan(file, channel).records();
        } catch (StorageException expected) {
            // the node would not start
        }
    }
}
