package dev.regente.election.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An fsync fails, and the process restarts and reads the record from the cache of the operating system. Its later
 * messages depend on that record, so it must survive a power failure.
 */
class RestoredIsDurableTest {
    private static final Value FIRST = Value.of(1);
    private static final Value SECOND = Value.of(2);

    @TempDir
    Path directory;

    @Test
    void restoredJournalSurvivesPowerFailure() throws StorageException, IOException {
        Path path = directory.resolve("log.journal");
        Journal.create(path);
        CachedFile file = new CachedFile(Files.readAllBytes(path));
        try (Journal journal = Journal.fromChannel(path, file.open(), value -> false)) {
            journal.append(List.of(FIRST));
            file.failNextForce();
            assertThatThrownBy(() -> journal.append(List.of(SECOND))).isInstanceOf(StorageException.class);
        }
        assertThat(readJournal(path, file)).containsExactly(FIRST, SECOND);
        file.losePower();
        assertThat(readJournal(path, file)).containsExactly(FIRST, SECOND);
    }

    private static List<Value> readJournal(Path path, CachedFile file) throws StorageException {
        try (Journal journal = Journal.fromChannel(path, file.open(), value -> false)) {
            return journal.takeRestored();
        }
    }

    @Test
    void restoredRecordStoreSurvivesPowerFailure() throws StorageException, IOException {
        Path path = directory.resolve("term.record");
        RecordStore.create(path);
        CachedFile file = new CachedFile(Files.readAllBytes(path));
        try (RecordStore store = RecordStore.fromChannel(path, file.open())) {
            store.append(List.of(FIRST));
            file.failNextForce();
            assertThatThrownBy(() -> store.append(List.of(SECOND))).isInstanceOf(StorageException.class);
        }
        assertThat(readStore(path, file)).containsExactly(SECOND);
        file.losePower();
        assertThat(readStore(path, file)).containsExactly(SECOND);
    }

    private static List<Value> readStore(Path path, CachedFile file) throws StorageException {
        try (RecordStore store = RecordStore.fromChannel(path, file.open())) {
            return store.takeRestored();
        }
    }
}
