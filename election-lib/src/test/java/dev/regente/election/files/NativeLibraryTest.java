package dev.regente.election.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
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
}
