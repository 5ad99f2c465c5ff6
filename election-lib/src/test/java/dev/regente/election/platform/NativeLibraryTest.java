package dev.regente.election.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code OtherMachinesIT} loads SQLite with a real {@code noexec} mount. */
class NativeLibraryTest {
    private static final String PROPERTY = "driver.tmpdir";

    @TempDir
    Path directory;

    @AfterEach
    void clearProperty() {
        System.clearProperty(PROPERTY);
    }

    @Test
    void libraryIsLoadedOnceAndOnlyRecentOrForeignFilesStay() throws IOException {
        Path abandoned = Files.createDirectory(directory.resolve("regente-native-1"));
        Files.createFile(abandoned.resolve("library"));
        Path recent = Files.createDirectory(directory.resolve("regente-native-2"));
        Path foreign = Files.createDirectory(directory.resolve("other"));
        Files.setLastModifiedTime(abandoned, FileTime.fromMillis(1_000_000_000_000L));
        Files.setLastModifiedTime(foreign, FileTime.fromMillis(1_000_000_000_000L));
        System.setProperty(PROPERTY, directory.toString());
        List<Path> unpacked = new ArrayList<>();
        NativeLibrary library = new NativeLibrary(
                PROPERTY, () -> unpacked.add(Files.createFile(Path.of(System.getProperty(PROPERTY), "library"))));

        library.load(directory);
        library.load(directory);

        assertThat(unpacked).hasSize(1);
        assertThat(directory.toFile().listFiles()).containsExactlyInAnyOrder(recent.toFile(), foreign.toFile());
        assertThat(System.getProperty(PROPERTY)).isEqualTo(directory.toString());
    }

    @Test
    void dataDirectoryServesIfTheChosenOneDoesNot() throws IOException {
        System.setProperty(PROPERTY, directory.resolve("missing").toString());
        Path data = Files.createDirectory(directory.resolve("data"));
        List<Path> places = new ArrayList<>();
        new NativeLibrary(
                        PROPERTY,
                        () -> places.add(Path.of(System.getProperty(PROPERTY)).getParent()))
                .load(data);
        assertThat(places).containsExactly(data);
    }

    @Test
    void failureOfTheDriverIsReportedAndLeavesNoProperty() {
        NativeLibrary library = new NativeLibrary(PROPERTY, () -> {
            throw new IllegalStateException("another processor");
        });
        assertThatThrownBy(() -> library.load(directory))
                .isInstanceOf(IOException.class)
                .hasMessageEndingWith("another processor");
        assertThat(System.getProperty(PROPERTY)).isNull();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need rights there")
    void linkInThePlaceOfAnAbandonedDirectoryIsNotFollowed() throws IOException {
        Path victim = Files.createFile(
                Files.createDirectory(directory.resolve("home")).resolve("file"));
        Files.setLastModifiedTime(victim.getParent(), FileTime.fromMillis(1_000_000_000_000L));
        Files.createSymbolicLink(directory.resolve("regente-native-1"), victim.getParent());
        System.setProperty(PROPERTY, directory.toString());
        new NativeLibrary(PROPERTY, () -> true).load(directory);
        assertThat(victim).exists();
    }
}
