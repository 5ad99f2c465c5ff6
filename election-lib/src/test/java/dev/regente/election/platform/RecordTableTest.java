package dev.regente.election.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.kernel.ValueCodec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class RecordTableTest {
    @TempDir
    Path directory;

    private Path file;

    @BeforeEach
    void createFile() throws StorageException {
        file = directory.resolve("elections.journal");
        Journal.create(file);
    }

    private RecordTable open() throws StorageException {
        return open(1024 * 1024);
    }

    private RecordTable open(long growth) throws StorageException {
        return RecordTable.fromJournal(Journal.open(file, RecordTable::isSnapshot), growth);
    }

    private static Value record(long term) {
        return Value.rec("promise").with("term", term);
    }

    private static Value entry(String row, long term) {
        return Value.rec("row").with("name", row).with("record", Value.of(ValueCodec.encode(record(term))));
    }

    private int recordsInFile() throws StorageException {
        try (Journal journal = Journal.open(file, RecordTable::isSnapshot)) {
            return journal.takeRestored().size();
        }
    }

    private Map<String, List<Value>> readBack() throws StorageException {
        Map<String, List<Value>> found = new TreeMap<>();
        try (RecordTable table = open()) {
            for (Value row : table.takeRestored()) {
                String name = ((Value.Rec) row).text("name");
                found.put(name, table.openRow(name).takeRestored());
            }
        }
        return found;
    }

    @Test
    void newTableHasNoRows() throws StorageException {
        assertThat(readBack()).isEmpty();
        try (RecordTable table = open()) {
            assertThat(table.openRow("duty-1").takeRestored()).isEmpty();
        }
    }

    @Test
    void lastRecordOfEachRowIsRestored() throws StorageException {
        try (RecordTable table = open()) {
            table.append(List.of(entry("a", 1), entry("b", 2), entry("a", 3)));
            table.openRow("c").append(List.of(record(4), record(5)));
            assertThat(table.openRow("a").takeRestored())
                    .as("opened again in the same process")
                    .containsExactly(record(3));
        }
        assertThat(readBack())
                .isEqualTo(Map.of("a", List.of(record(3)), "b", List.of(record(2)), "c", List.of(record(5))));
    }

    /** After a write that was truncated anywhere, all rows are as before it; after a complete one, as written. */
    @Test
    void tornWriteChangesNoRow() throws Exception {
        try (RecordTable table = open()) {
            table.append(List.of(entry("a", 1), entry("b", 1)));
        }
        byte[] before = used(Files.readAllBytes(file));
        Map<String, List<Value>> old = readBack();
        try (RecordTable table = open()) {
            table.append(List.of(entry("a", 2), entry("c", 2)));
        }
        byte[] after = used(Files.readAllBytes(file));
        Map<String, List<Value>> fresh = readBack();
        assertThat(fresh).isNotEqualTo(old);
        for (int cut = before.length; cut < after.length; cut += 7) {
            Files.write(file, Arrays.copyOf(after, cut));
            assertThat(readBack()).as("cut at %d", cut).isEqualTo(old);
            // the table still accepts records
            try (RecordTable table = open()) {
                table.append(List.of(entry("b", 9)));
            }
            assertThat(readBack().get("b")).as("cut at %d", cut).containsExactly(record(9));
            assertThat(readBack().get("a")).as("cut at %d", cut).containsExactly(record(1));
        }
        Files.write(file, after);
        assertThat(readBack()).isEqualTo(fresh);
    }

    /** The file up to the last sector that is not empty. */
    private static byte[] used(byte[] bytes) {
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] == 0) {
            end--;
        }
        return Arrays.copyOf(bytes, (int) JournalBatch.roundUpToSector(end));
    }

    /** Damage to confirmed records is rejected, whichever byte it hits: a table must not lose a promise silently. */
    @Test
    void flippedBitInConfirmedWriteIsRejected() throws Exception {
        try (RecordTable table = open()) {
            table.append(List.of(entry("a", 7)));
            table.append(List.of(entry("b", 8)));
            table.append(List.of(entry("b", 9)));
        }
        byte[] whole = Files.readAllBytes(file);
        int first = JournalBatch.SECTOR;
        int refused = 0;
        for (int i = first; i < first + JournalBatch.HEADER + 40; i++) {
            byte[] damaged = whole.clone();
            damaged[i] ^= 0x40;
            Files.write(file, damaged);
            assertThatThrownBy(this::readBack).as("byte %d", i).isInstanceOf(StorageException.class);
            refused++;
        }
        assertThat(refused).isGreaterThan(60);
    }

    @Test
    void grownFileIsCompacted() throws Exception {
        int rounds = 400;
        try (RecordTable table = open(20_000)) {
            for (int i = 1; i <= rounds; i++) {
                table.append(List.of(entry("a", i), entry("b", -i)));
            }
            table.append(List.of(entry("c", 1)));
        }
        assertThat(readBack())
                .isEqualTo(
                        Map.of("a", List.of(record(rounds)), "b", List.of(record(-rounds)), "c", List.of(record(1))));
        assertThat(recordsInFile()).isLessThan(rounds);
    }

    @Test
    void fileIsCompactedThoughEachProcessWritesLittle() throws Exception {
        int processes = 100;
        for (int i = 1; i <= processes; i++) {
            try (RecordTable table = open(20_000)) {
                table.append(List.of(entry("a", i), entry("b", i)));
                table.append(List.of(entry("a", -i)));
                table.append(List.of(entry("a", i)));
            }
        }
        assertThat(readBack()).isEqualTo(Map.of("a", List.of(record(processes)), "b", List.of(record(processes))));
        assertThat(recordsInFile()).isLessThan(3 * processes);
    }

    @Test
    void tableRejectsWritesAfterFailure() throws StorageException {
        RecordTable table = open();
        table.close();
        assertThatThrownBy(() -> table.append(List.of(entry("a", 1))))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("cannot write " + file);
        assertThatThrownBy(() -> table.append(List.of(entry("b", 1))))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("no further writes are accepted until the node restarts");
    }

    @Test
    void tooLongNamesAndRecordsAreRejected() throws StorageException {
        try (RecordTable table = open()) {
            assertThatThrownBy(() -> table.openRow("")).isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> table.openRow("x".repeat(65))).isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> table.openRow("a").append(List.of(Value.of(new byte[5000]))))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("the limit is 4076");
        }
        assertThat(readBack()).isEmpty();
    }

    @Test
    void longestNameAndLargestRecordAreAccepted() throws StorageException {
        int overhead = ValueCodec.encode(Value.of(new byte[4000])).length - 4000;
        List<Value> largest = List.of(Value.of(new byte[RecordTable.MAX_BYTES - overhead]));
        try (RecordTable table = open()) {
            table.openRow("x".repeat(64)).append(largest);
        }
        assertThat(readBack()).isEqualTo(Map.of("x".repeat(64), largest));
    }

    @Test
    void fullTableOpensOnlyItsOwnRows() throws StorageException {
        Value.Bytes record = Value.of(ValueCodec.encode(Value.of(1)));
        try (RecordTable table = open()) {
            table.append(IntStream.range(0, RecordTable.MAX_ROWS)
                    .<Value>mapToObj(
                            row -> Value.rec("row").with("name", "r" + row).with("record", record))
                    .toList());
            assertThat(table.openRow("r0").takeRestored()).containsExactly(Value.of(1));
            assertThatThrownBy(() -> table.openRow("new")).hasMessageContaining("no room for 'new'");
        }
    }

    @Test
    void rowThatCannotBeDecodedIsRejectedWhenTheTableOpens() throws StorageException {
        try (Journal journal = Journal.open(file, RecordTable::isSnapshot)) {
            journal.append(List.of(Value.rec("row").with("name", "a").with("record", Value.of(new byte[] {-1}))));
        }
        try (Journal journal = Journal.open(file, RecordTable::isSnapshot)) {
            assertThatThrownBy(() -> RecordTable.fromJournal(journal)).hasMessageContaining("this version cannot read");
        }
    }

    /** Each write takes a sector of 512 bytes, and a record of 192 bytes counts as a row of 256. */
    @ParameterizedTest
    @CsvSource({"1, 1, false", "1, 2, true", "1536, 2, false", "1536, 3, true"})
    void fileIsCompactedAtItsMinimumSizeAndFourTimesThatOfItsRows(long growth, int writes, boolean isCompacted)
            throws StorageException {
        int overhead = ValueCodec.encode(Value.of(new byte[180])).length - 180;
        try (RecordTable table = open(growth)) {
            for (int i = 0; i < writes; i++) {
                table.openRow("a").append(List.of(Value.of(new byte[192 - overhead])));
            }
        }
        try (Journal journal = Journal.open(file, RecordTable::isSnapshot)) {
            assertThat(journal.takeRestored()).allMatch(record -> RecordTable.isSnapshot(record) == isCompacted);
        }
    }

    @Test
    void missingTableIsRejected() throws Exception {
        try (DataDirectory data = DataDirectory.open(directory.resolve("n1"), "duties", NodeId.of(1))) {
            try (RecordTable table = data.openTable("elections")) {
                table.append(List.of(entry("a", 1)));
            }
        }
        Files.delete(directory.resolve("n1").resolve("elections.journal"));
        try (DataDirectory data = DataDirectory.open(directory.resolve("n1"), "duties", NodeId.of(1))) {
            assertThatThrownBy(() -> data.openTable("elections"))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("is missing although this node has used it");
        }
    }
}
