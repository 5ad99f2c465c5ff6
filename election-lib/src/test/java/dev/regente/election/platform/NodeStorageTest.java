package dev.regente.election.platform;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeStorageTest {
    private static NodeStorage open(Optional<Path> data) throws StorageException {
        return NodeStorage.open(data, "test", NodeId.of(1));
    }

    @Test
    void nodeWithoutADirectoryKeepsItsLastRecordWhileItsProcessLives() throws StorageException {
        try (NodeStorage storage = open(Optional.empty())) {
            storage.openRecordStore("term").append(List.of(Value.of(1), Value.of(2)));
            storage.openRecordStore("term").append(List.of());

            assertThat(storage.openRecordStore("term").takeRestored()).containsExactly(Value.of(2));
            assertThat(storage.openRow("orders").takeRestored()).isEmpty();
            assertThat(storage.identity()).isNegative().isNotEqualTo(Long.MIN_VALUE);
            assertThat(storage.findDeletedFile()).isEmpty();
        }
    }

    @Test
    void recordsThatAreWrittenThroughTheirFileReturnToTheirStores(@TempDir Path data) throws StorageException {
        try (NodeStorage storage = open(Optional.of(data))) {
            storage.openTable("votes");
            for (Store store : List.of(storage.openRecordStore("term"), storage.openRow("orders"))) {
                store.fileStore().append(List.of(store.toFileEntry(Value.of(7))));
            }
            assertThat(storage.findDeletedFile()).isEmpty();
        }
        try (NodeStorage storage = open(Optional.of(data))) {
            storage.openTable("votes");
            assertThat(storage.openRecordStore("term").takeRestored()).containsExactly(Value.of(7));
            assertThat(storage.openRow("orders").takeRestored()).containsExactly(Value.of(7));
        }
    }

    @Test
    void storageKnowsItsIdentityAndWhatWasStoredBefore(@TempDir Path data) throws StorageException {
        try (NodeStorage storage = open(Optional.of(data))) {
            assertThat(storage.hasStore("votes")).isFalse();
            storage.openTable("votes");
            assertThat(storage.hasStore("votes")).isTrue();
            assertThat(storage.listRows()).isEmpty();
            storage.openRow("orders").append(List.of(Value.of(7)));
            assertThat(storage.listRows()).isNotEmpty();
            assertThat(storage.identity()).isPositive();
        }
        try (NodeStorage storage = NodeStorage.inMemory(-5)) {
            assertThat(storage.identity()).isEqualTo(-5);
            assertThat(storage.hasStore("votes")).isFalse();
            assertThat(storage.listRows()).isEmpty();
            assertThat(storage.openJournal("log", value -> false).copyId()).isZero();
        }
    }

    @Test
    void fileThatIsMissingWhenItsWatchBeginsIsGone(@TempDir Path data) {
        assertThat(WatchedFile.of(data.resolve("missing")).isGone()).isTrue();
    }
}
