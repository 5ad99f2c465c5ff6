package dev.regente.examples.kit.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other users of the machine read neither new data nor that of older versions, which left it open to them. */
class DataFilesTest {
    @TempDir
    Path dir;

    @BeforeEach
    void needPermissions() {
        assumeTrue(dir.getFileSystem().supportedFileAttributeViews().contains("posix"));
    }

    private static String permissions(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void newDirectoriesAndFilesAreForTheirOwner() throws IOException {
        Path data = DataFiles.createDirectory(dir.resolve("data").resolve("n1"));
        assertThat(permissions(data)).isEqualTo("rwx------");
        assertThat(permissions(data.getParent())).isEqualTo("rwx------");
        assertThat(permissions(DataFiles.createOrRestrictFile(data.resolve("mail.db"))))
                .startsWith("rw")
                .endsWith("------");
    }

    @Test
    void filesOfOlderVersionsAreTakenFromOthers() throws IOException {
        Path file = Files.writeString(dir.resolve("mail.db"), "mails");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(permissions(DataFiles.createOrRestrictFile(file))).isEqualTo("rw-------");
        assertThat(file).hasContent("mails");
        assertThat(DataFiles.restrictToOwner(dir.resolve("mail.db-wal"))).doesNotExist();
    }

    /** It may be the home directory, or one for all users. */
    @Test
    void existingDirectoryKeepsItsPermissions() throws IOException {
        Files.setPosixFilePermissions(dir, PosixFilePermissions.fromString("rwxr-xr-x"));
        assertThat(permissions(DataFiles.createDirectory(dir))).isEqualTo("rwxr-xr-x");
    }
}
