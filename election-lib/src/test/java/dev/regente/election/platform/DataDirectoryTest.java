package dev.regente.election.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataDirectoryTest {
    @TempDir
    Path parent;

    private Path path() {
        return parent.resolve("deep/n1");
    }

    private DataDirectory open() throws StorageException {
        return DataDirectory.open(path(), "orders", NodeId.of(1));
    }

    private void useOnce() throws StorageException {
        try (DataDirectory directory = open();
                RecordStore store = directory.openRecordStore("election");
                Journal log = directory.openJournal("log", value -> false)) {
            store.append(List.of(Value.of(1)));
            log.append(List.of(Value.of(2)));
        }
    }

    @Test
    void identityIsCreatedOnce() throws StorageException {
        long identity;
        try (DataDirectory directory = open()) {
            identity = directory.identity();
            assertThat(identity).isNotZero();
        }
        try (DataDirectory directory = open()) {
            assertThat(directory.identity()).isEqualTo(identity);
        }
        try (DataDirectory other = DataDirectory.open(parent.resolve("other"), "orders", NodeId.of(1))) {
            assertThat(other.identity()).isNotEqualTo(identity);
        }
    }

    /** The log of an application may contain secrets. */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "permissions are another thing there")
    void directoryIsAccessibleToOwnerOnly() throws Exception {
        useOnce();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path())))
                .isEqualTo("rwx------");
    }

    @Test
    void storesAreRestored() throws StorageException {
        useOnce();
        try (DataDirectory directory = open();
                RecordStore store = directory.openRecordStore("election");
                Journal log = directory.openJournal("log", value -> false)) {
            assertThat(store.takeRestored()).containsExactly(Value.of(1));
            assertThat(log.takeRestored()).containsExactly(Value.of(2));
        }
    }

    @Test
    void secondOpenIsRejected() throws StorageException {
        try (DataDirectory first = open()) {
            assertThat(first.identity()).isPositive();
            assertThatThrownBy(this::open)
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("is in use by another election of this process");
        }
        open().close();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need rights there")
    void symbolicLinkOpensSameDirectory() throws Exception {
        useOnce();
        Path link = Files.createSymbolicLink(parent.resolve("link"), path());
        try (DataDirectory directory = DataDirectory.open(link, "orders", NodeId.of(1));
                RecordStore store = directory.openRecordStore("election")) {
            assertThat(store.takeRestored()).containsExactly(Value.of(1));
            assertThatThrownBy(this::open).hasMessageContaining("is in use by another election of this process");
        }
    }

    @Test
    void directoryOfOtherNodeOrClusterIsRejected() throws StorageException {
        useOnce();
        assertThatThrownBy(() -> DataDirectory.open(path(), "orders", NodeId.of(2)))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("belongs to node 1, not to node 2");
        assertThatThrownBy(() -> DataDirectory.open(path(), "payments", NodeId.of(1)))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("belongs to the cluster 'orders', not to 'payments'");
        open().close();
    }

    @Test
    void missingRecordIsRejectedAndNotCreatedAgain() throws Exception {
        useOnce();
        Files.delete(path().resolve("election.record"));
        try (DataDirectory directory = open()) {
            assertThatThrownBy(() -> directory.openRecordStore("election"))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("is missing although this node has used it");
        }
        assertThat(path().resolve("election.record")).doesNotExist();
    }

    @Test
    void missingMetaFileIsRejectedIfStoresExist() throws Exception {
        useOnce();
        Files.delete(path().resolve("meta"));
        assertThatThrownBy(this::open)
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("its file 'meta' is missing");
    }

    @Test
    void changedMetaFileIsRejected() throws Exception {
        useOnce();
        byte[] whole = Files.readAllBytes(path().resolve("meta"));
        for (int i = 0; i < whole.length; i++) {
            byte[] bytes = whole.clone();
            bytes[i] ^= 1;
            Files.write(path().resolve("meta"), bytes);
            assertThatThrownBy(this::open)
                    .as("byte %d", i)
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("meta is damaged");
        }
    }

    @Test
    void storeMissingInMetaFileIsCreatedAgain() throws Exception {
        open().close();
        Files.write(path().resolve("election.record"), new byte[100]);
        try (DataDirectory directory = open();
                RecordStore store = directory.openRecordStore("election")) {
            assertThat(store.takeRestored()).isEmpty();
        }
    }

    @Test
    void storeCannotBeOpenedAsOtherKind() throws StorageException {
        useOnce();
        try (DataDirectory directory = open()) {
            assertThatThrownBy(() -> directory.openJournal("election", value -> false))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("is a record, not a journal");
            assertThatThrownBy(() -> directory.openJournal("../evil", value -> false))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void fileIsRejectedAsDirectory() throws Exception {
        Path file = parent.resolve("file");
        Files.writeString(file, "x");
        assertThatThrownBy(() -> DataDirectory.open(file, "orders", NodeId.of(1)))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining(file.toString());
    }

    @Test
    void directoryThatIsInUseMayOpenLaterButOneOfAnotherNodeNever() throws Exception {
        useOnce();
        assertThatThrownBy(() -> DataDirectory.open(path(), "orders", NodeId.of(2)))
                .isInstanceOfSatisfying(
                        StorageException.class, e -> assertThat(e.isInUse()).isFalse());
        try (FileChannel other = FileChannel.open(path().resolve("lock"), StandardOpenOption.WRITE)) {
            assertThat(ProcessLock.tryLock(other)).isTrue();
            assertThatThrownBy(this::open)
                    .hasMessageContaining("in use by another process")
                    .isInstanceOfSatisfying(
                            StorageException.class, e -> assertThat(e.isInUse()).isTrue());
        }
        open().close();
    }

    @Test
    void directoryKnowsWhichStoresExistAndWereWritten() throws StorageException {
        useOnce();
        try (DataDirectory directory = open()) {
            directory.openRecordStore("empty").close();
            assertThat(Stream.of("election", "empty", "other").filter(directory::hasStore))
                    .containsExactly("election", "empty");
            assertThat(List.of(
                            directory.wasWritten("election"),
                            directory.wasWritten("empty"),
                            directory.wasWritten("other")))
                    .containsExactly(true, false, false);
        }
    }

    @ParameterizedTest
    @CsvSource({"meta, false", "election.record, false", "election.record, true", "log.journal, true"})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "files have no identity there")
    void fileThatIsDeletedOrReplacedIsFound(String name, boolean isReplaced) throws Exception {
        try (NodeStorage storage = NodeStorage.open(Optional.of(path()), "orders", NodeId.of(1))) {
            storage.openRecordStore("election");
            Store log = storage.openJournal("log", value -> true);
            log.append(List.of(Value.of(1)));
            assertThat(storage.findDeletedFile()).isEmpty();
            Path file = path().resolve(name);
            Path away = Files.move(file, parent.resolve("away"));
            if (isReplaced) {
                Files.copy(away, file);
            }
            assertThat(storage.findDeletedFile()).contains(file);
            if (name.startsWith("log")) {
                assertThatThrownBy(() -> log.append(List.of(Value.of(2)))).hasMessageContaining("deleted or replaced");
            }
        }
    }

    @Test
    void clusterNameMustFitOnItsLineOfTheMetaFile() throws StorageException {
        for (String name : List.of("", "x".repeat(65), "two\nlines")) {
            assertThatIllegalArgumentException().isThrownBy(() -> DataDirectory.open(path(), name, NodeId.of(1)));
        }
        DataDirectory.open(path(), "x".repeat(64), NodeId.of(1)).close();
    }

    @ParameterizedTest
    @CsvSource({
        "regente-data 1, regente-data 2, another version",
        "node 1, knot 1, damaged",
        "log journal, log, damaged"
    })
    void metaFileWithARightChecksumAndOtherLinesIsRejected(String line, String other, String reason) throws Exception {
        useOnce();
        String text =
                Files.readString(path().resolve("meta")).replace(line, other).replaceFirst("crc .*\n", "");
        int checksum = FileBytes.checksum(StandardCharsets.UTF_8.encode(text));
        Files.writeString(path().resolve("meta"), text + String.format("crc %08x\n", checksum));
        assertThatThrownBy(this::open).isInstanceOf(StorageException.class).hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource({"65536, true", "65537, false"})
    void metaFileHasAtMost64KiB(int size, boolean opens) throws Exception {
        DirectoryMeta meta = DirectoryMeta.create("orders", NodeId.of(1));
        meta.withStore("x", "record").write(parent);
        int padding = size - (int) Files.size(parent.resolve("meta"));
        meta.withStore("x".repeat(1 + padding), "record").write(parent);
        if (opens) {
            assertThat(DirectoryMeta.read(parent).identity()).isEqualTo(meta.identity());
        } else {
            assertThatThrownBy(() -> DirectoryMeta.read(parent)).hasMessageContaining("is damaged");
        }
    }

    /** The sign tells peers whether a node has a directory. */
    @Test
    void identityIsNegativeExactlyWithoutADirectory() throws StorageException {
        for (int i = 0; i < 40; i++) {
            assertThat(DirectoryMeta.create("orders", NodeId.of(1)).identity()).isPositive();
            try (NodeStorage storage = NodeStorage.open(Optional.empty(), "orders", NodeId.of(1))) {
                assertThat(storage.identity()).isNegative();
            }
        }
    }

    @Test
    void damagedStoreOpensOnceItIsRepaired() throws Exception {
        useOnce();
        Path file = path().resolve("election.record");
        byte[] whole = Files.readAllBytes(file);
        Files.write(file, new byte[1]);
        try (DataDirectory directory = open()) {
            assertThatThrownBy(() -> directory.wasWritten("election")).hasMessageContaining("are damaged");
            Files.write(file, whole);
            assertThat(directory.wasWritten("election")).isTrue();
        }
    }
}
