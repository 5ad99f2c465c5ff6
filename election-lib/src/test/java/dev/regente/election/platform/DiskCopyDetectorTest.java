package dev.regente.election.platform;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.jimfs.Jimfs;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a copied data directory is recognised, and one that was only moved or restarted is not. */
class DiskCopyDetectorTest {
    private static final String NO_CREATION_TIME = "under Wine, files have no creation time";

    @TempDir
    Path parent;

    private Path generation;

    @BeforeEach
    void showGeneration() throws IOException {
        generation = parent.resolve("generation");
        Files.writeString(generation, "first");
        System.setProperty(DiskCopyDetector.GENERATION_PROPERTY, generation.toString());
    }

    @AfterEach
    void hideGeneration() {
        System.clearProperty(DiskCopyDetector.GENERATION_PROPERTY);
        System.clearProperty(DiskCopyDetector.INODES_PROPERTY);
    }

    /** Opens the directory as a node does, and returns the copy that its stores report. */
    private long start(String name) throws StorageException {
        try (DataDirectory directory = DataDirectory.open(parent.resolve(name), "orders", NodeId.of(1));
                RecordStore store = directory.openRecordStore("election");
                Journal log = directory.openJournal("log", value -> false);
                RecordTable table = directory.openTable("table")) {
            store.append(List.of(Value.of(1)));
            assertThat(List.of(log.copyId(), table.copyId(), table.openRow("a").copyId()))
                    .containsOnly(store.copyId());
            return store.copyId();
        }
    }

    private void copy(String from, String to, StandardCopyOption... options) throws IOException {
        Files.createDirectories(parent.resolve(to));
        try (Stream<Path> files = Files.list(parent.resolve(from))) {
            for (Path file : files.toList()) {
                Files.copy(file, parent.resolve(to).resolve(file.getFileName()), options);
            }
        }
    }

    @Test
    void restartAndRenameAreNoCopies() throws Exception {
        assertThat(start("n1")).isZero();
        assertThat(start("n1")).isZero();
        Files.move(parent.resolve("n1"), parent.resolve("moved"));
        assertThat(start("moved")).isZero();
    }

    @Test
    @DisabledIfEnvironmentVariable(named = "WINEHOMEDIR", matches = ".*", disabledReason = NO_CREATION_TIME)
    void everyCopyHasNumberOfItsOwn() throws Exception {
        start("n1");
        copy("n1", "exact", StandardCopyOption.COPY_ATTRIBUTES);
        copy("n1", "plain");
        long exact = start("exact");
        long plain = start("plain");
        assertThat(exact).isPositive().isNotEqualTo(plain);
        assertThat(plain).isPositive();
        assertThat(start("exact")).as("the same copy").isEqualTo(exact);
        copy("exact", "again", StandardCopyOption.COPY_ATTRIBUTES);
        assertThat(start("again")).as("a copy of the copy").isPositive().isNotEqualTo(exact);
        assertThat(start("n1")).as("the original").isZero();
    }

    private Path marksOf(String name) throws IOException {
        List<Path> files = DiskCopyDetector.findMarkerFiles(parent.resolve(name));
        assertThat(files).hasSize(1);
        return files.get(0);
    }

    /** As {@code cp -a backup/. n1/} does: the files keep their inodes, and get back their old times. */
    @Test
    void copyWrittenOverDirectoryIsNoticed() throws Exception {
        start("n1");
        copy("n1", "backup", StandardCopyOption.COPY_ATTRIBUTES);
        start("n1");
        try (Stream<Path> files = Files.list(parent.resolve("backup"))) {
            for (Path file : files.toList()) {
                Path over = parent.resolve("n1").resolve(file.getFileName());
                Files.write(over, Files.readAllBytes(file));
                Files.setLastModifiedTime(over, Files.getLastModifiedTime(file));
            }
        }
        long copy = start("n1");
        assertThat(copy).isPositive();
        assertThat(start("n1")).isEqualTo(copy);
        assertThat(marksOf("n1")).exists();
    }

    @Test
    void virtualMachineThatWasTakenBackIsCopy() throws Exception {
        assertThat(start("n1")).isZero();
        Files.writeString(generation, "second");
        long copy = start("n1");
        assertThat(copy).isPositive();
        Files.delete(generation);
        assertThat(start("n1")).as("a system that shows no generation").isEqualTo(copy);
    }

    @Test
    void markThatSystemShowsLaterIsCompared() throws Exception {
        Files.delete(generation);
        assertThat(start("n1")).isZero();
        Files.writeString(generation, "first");
        assertThat(start("n1")).isZero();
        Files.writeString(generation, "second");
        assertThat(start("n1")).isPositive();
    }

    @Test
    @DisabledIfEnvironmentVariable(named = "WINEHOMEDIR", matches = ".*", disabledReason = NO_CREATION_TIME)
    void directoryOfEarlierReleaseGetsMarks() throws Exception {
        start("n1");
        Files.delete(marksOf("n1"));
        assertThat(start("n1")).isZero();
        copy("n1", "copy", StandardCopyOption.COPY_ATTRIBUTES);
        assertThat(start("copy")).isPositive();
    }

    @Test
    void damagedMarksCountAsCopy() throws Exception {
        start("n1");
        byte[] whole = Files.readAllBytes(marksOf("n1"));
        for (int length : new int[] {0, 1, whole.length / 2, whole.length - 1}) {
            Files.write(marksOf("n1"), java.util.Arrays.copyOf(whole, length));
            assertThat(start("n1")).as("%s bytes", length).isPositive();
        }
    }

    /** The marker gets the inode number of another file, as a remount of FAT could give it. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @DisabledOnOs(OS.WINDOWS)
    void changedInodeIsCopyUnlessInodesAreCalledUnstable(boolean stable) throws Exception {
        start("n1");
        Path marker = marksOf("n1");
        String text = Files.readString(marker).replaceFirst("inode ", "inode 9").replaceFirst("crc .*\n", "");
        int checksum = FileBytes.checksum(StandardCharsets.ISO_8859_1.encode(text));
        FileTime changed = Files.getLastModifiedTime(marker);
        Files.setLastModifiedTime(Files.writeString(marker, text + String.format("crc %08x\n", checksum)), changed);
        System.setProperty(DiskCopyDetector.INODES_PROPERTY, Boolean.toString(stable));
        assertThat(start("n1") > 0).isEqualTo(stable);
    }

    @Test
    void markerGetsANewNameAtEachStartAndShutdown() throws Exception {
        start("n1");
        Path before = marksOf("n1");
        DataDirectory directory = DataDirectory.open(parent.resolve("n1"), "orders", NodeId.of(1));
        Path during = marksOf("n1");
        directory.close();
        assertThat(List.of(before, during, marksOf("n1"))).doesNotHaveDuplicates();
    }

    /** Jimfs imitates Windows here, where the times of the marker must reveal the copy. */
    @Test
    void copyIsNoticedWithoutInodes() throws Exception {
        try (FileSystem windows = Jimfs.newFileSystem(com.google.common.jimfs.Configuration.windows())) {
            Path original = Files.createDirectory(windows.getPath("original"));
            Path copy = Files.createDirectory(windows.getPath("copy"));
            assertThat(DiskCopyDetector.detectCopy(original)).isZero();
            Path marker = DiskCopyDetector.findMarkerFiles(original).get(0);
            Files.setLastModifiedTime(
                    Files.copy(marker, copy.resolve(marker.getFileName())), Files.getLastModifiedTime(marker));
            assertThat(DiskCopyDetector.detectCopy(copy)).isPositive();
            assertThat(DiskCopyDetector.detectCopy(original)).isZero();
        }
    }

    @Test
    void emptyGenerationFileShowsNoGeneration() throws Exception {
        start("n1");
        Files.writeString(generation, "");
        assertThat(start("n1")).isZero();
    }

    @Test
    void firstMarkerSurvivesAPowerFailure() throws Exception {
        try (VolatileDisk disk = new VolatileDisk()) {
            Path data = disk.startProcess(Integer.MAX_VALUE);
            assertThat(DiskCopyDetector.detectCopy(data)).isZero();
            disk.losePower(() -> false, () -> false);
            Files.writeString(generation, "second");
            assertThat(DiskCopyDetector.detectCopy(disk.startProcess(Integer.MAX_VALUE)))
                    .isPositive();
        }
    }

    /** With its old name, the marker of a backup would replace the present one unnoticed. */
    @Test
    void newNameOfTheMarkerSurvivesAPowerFailure() throws Exception {
        try (VolatileDisk disk = new VolatileDisk()) {
            Path data = disk.startProcess(Integer.MAX_VALUE);
            DiskCopyDetector.detectCopy(data);
            DiskCopyDetector.renameMarkerOnShutdown(data);
            String name =
                    DiskCopyDetector.findMarkerFiles(data).get(0).getFileName().toString();
            disk.losePower(() -> false, () -> false);
            assertThat(Files.exists(disk.startProcess(0).resolve(name))).isTrue();
        }
    }
}
