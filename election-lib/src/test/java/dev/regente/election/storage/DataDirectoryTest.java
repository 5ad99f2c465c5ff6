package dev.regente.election.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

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
}
