package dev.regente.sales.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.regente.sales.database.DatabaseCopier;
import dev.regente.sales.database.SalesDatabase;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.DemoData;
import dev.regente.sales.domain.Role;
import dev.regente.sales.domain.User;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * What the commands and a snapshot write survives a power failure. SQLite cannot use the library's test disk, so the JDK's flight
 * recorder reports the calls of fsync.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "directories are not synced there")
class DurableCopiesIT {
    @TempDir
    Path dir;

    private Path backup;

    @BeforeEach
    void writeBackup() throws IOException {
        dir = dir.toRealPath();
        backup = dir.resolve("backup.db");
        try (SalesDatabase database = SalesDatabase.open(backup, "n1")) {
            database.apply(List.of(new SalesDatabase.CommittedEntry(
                    1, CommandCodec.encode(DemoData.createLoadCommandWithFixedDates("hash")))));
        }
    }

    private List<Path> recordSyncs(Runnable work) throws IOException {
        Path events = dir.resolve("events.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            work.run();
            recording.stop();
            recording.dump(events);
        }
        return RecordingFile.readAllEvents(events).stream()
                .map(event -> Path.of(String.valueOf(event.getString("path"))))
                .toList();
    }

    @Test
    void restoreSyncsItsNewDirectoriesAndThenTheNameOfTheDatabase() throws IOException {
        Path data = dir.resolve("shop/n2");
        List<Path> synced = recordSyncs(() -> assertThat(new CommandLine(new ServerCommand())
                        .execute("restore", "--from", backup.toString(), "--data", data.toString(), "--id", "2"))
                .isZero());
        assertThat(synced).containsSubsequence(data, data.getParent(), dir, data);
    }

    @Test
    void backupSyncsItsName() throws IOException {
        Path data = Files.createDirectory(dir.resolve("n1"));
        Files.move(backup, data.resolve("sales.db"));
        List<Path> synced = recordSyncs(() -> assertThat(new CommandLine(new ServerCommand())
                        .execute("backup", "--data", data.toString(), "--to", backup.toString()))
                .isZero());
        assertThat(synced).contains(dir);
    }

    /** So an interrupted backup leaves nothing under that name. */
    @Test
    void backupIsNotWrittenUnderItsFinalName() throws Exception {
        Path data = Files.createDirectory(dir.resolve("n1"));
        Files.move(backup, data.resolve("sales.db"));
        List<String> events = new ArrayList<>();
        try (WatchService watcher = dir.getFileSystem().newWatchService()) {
            dir.register(watcher, StandardWatchEventKinds.ENTRY_CREATE, StandardWatchEventKinds.ENTRY_MODIFY);
            assertThat(new CommandLine(new ServerCommand())
                            .execute("backup", "--data", data.toString(), "--to", backup.toString()))
                    .isZero();
            Files.createFile(dir.resolve("end"));
            while (!events.contains("ENTRY_CREATE end")) {
                WatchKey key = watcher.take();
                key.pollEvents().forEach(event -> events.add(event.kind() + " " + event.context()));
                key.reset();
            }
        }
        assertThat(events).doesNotContain("ENTRY_MODIFY backup.db");
        assertThat(dir.toFile().list()).containsExactlyInAnyOrder("n1", "backup.db", "end");
    }

    @Test
    void requestForTheFirstManagerSyncsItsContentAndThenItsPath() throws IOException {
        Path data = dir.resolve("shop/n1");
        User manager = new User(new Cpf("88888888888"), "Rosa", 1970, Role.MANAGER, "hash");
        List<Path> synced = recordSyncs(() -> assertThatNoException()
                .isThrownBy(() -> new FirstManagerFile(data).write(new Command.FirstManager(manager, 0))));
        assertThat(synced).containsSubsequence(data, data.getParent(), dir);
        assertThat(synced.get(0).getFileName().toString()).startsWith("first-manager");
    }

    @Test
    void snapshotCountsAsInstalledOnlyOnceItsNameIsSynced() throws IOException {
        DatabaseCopier.assignToNode(backup, "n2");
        try (SalesDatabase database = SalesDatabase.open(dir.resolve("sales.db"), "n2")) {
            assertThat(recordSyncs(
                            () -> assertThat(database.installSnapshot(backup)).isTrue()))
                    .contains(dir);
        }
    }
}
