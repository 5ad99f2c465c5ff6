package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedKeyFileTest {
    private static final boolean POSIX =
            FileSystems.getDefault().supportedFileAttributeViews().contains("posix");
    private static final String VALID_KEY = "000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f";

    @TempDir
    Path directory;

    private SharedKeyFile file;

    @BeforeEach
    void choose() {
        file = new SharedKeyFile(directory.resolve("key"));
    }

    private void write(String text) throws IOException {
        Files.writeString(file.file(), text);
        if (POSIX) {
            Files.setPosixFilePermissions(file.file(), PosixFilePermissions.fromString("rw-------"));
        }
    }

    @Test
    void newFileHasOneKeyAndIsAccessibleToOwnerOnly() throws Exception {
        String id = file.create();
        assertThat(file.load().keyNames()).containsExactly(id);
        if (POSIX) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file.file())))
                    .isEqualTo("rw-------");
        }
        assertThatThrownBy(file::create).hasMessageContaining("already exists");
        assertThat(directory.toFile().list()).containsExactly("key");
    }

    @Test
    void addedKeyComesFirst() throws Exception {
        write("# the key of last year\nold " + VALID_KEY + "\n");
        String id = file.add();
        assertThat(file.load().keyNames()).containsExactly(id, "old");
        for (int i = 2; i < SharedKeys.MAX_KEYS; i++) {
            file.add();
        }
        assertThatThrownBy(file::add).hasMessageContaining("delete the line of an old one first");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | holds no key: make one in a new file, with regente key FILE",
                "'# nothing' | holds no key",
                "'a b c' | line 1: a line is a name",
                "'a' | line 1: a line is a name",
                "'a/b " + VALID_KEY + "' | line 1: a line is a name",
                "'a 0001' | line 1: a key has 32 to 256 bytes, but this one has 2",
                "'a xyz' | line 1: the key is not written in hexadecimal digits",
                "'a 000' | line 1: the key is not written in hexadecimal digits",
                "'a 0000000000000000000000000000000000000000000000000000000000000000' | line 1: the key is not random",
            })
    void invalidFileIsRejectedWithoutRevealingKey(String text, String reason) throws Exception {
        write(text);
        assertThatThrownBy(file::load)
                .isInstanceOf(CredentialException.class)
                .hasMessageContaining(reason)
                .hasMessageContaining(file.file().toString())
                .message()
                .doesNotContain(VALID_KEY)
                .doesNotContain("xyz");
    }

    @Test
    void duplicateNameIsRejected() throws Exception {
        write("a " + VALID_KEY + "\na " + VALID_KEY + "\n");
        assertThatThrownBy(file::load).hasMessageContaining("line 2: the name a appears twice");
    }

    @Test
    void missingFileIsReported() {
        assertThatThrownBy(file::load).hasMessageContaining("does not exist");
        SharedKeyFile nowhere = new SharedKeyFile(directory.resolve("no/key"));
        assertThatThrownBy(nowhere::create).hasMessageContaining("does not exist");
    }

    @Test
    void oversizedFileIsRejected() throws Exception {
        write("#".repeat(300_000));
        assertThatThrownBy(file::load).hasMessageContaining("has more than");
    }

    @Test
    void fileReadableByOthersIsRejected() throws Exception {
        assumeThat(POSIX).isTrue();
        write("a " + VALID_KEY + "\n");
        Files.setPosixFilePermissions(file.file(), PosixFilePermissions.fromString("rw-r--r--"));
        assertThatThrownBy(file::load)
                .hasMessageContaining("is open to other users (rw-r--r--): allow only its owner, with chmod 600");
    }

    /** The same rules as those of PostgreSQL for its key files. */
    @ParameterizedTest
    @CsvSource({
        "rw-------, true, true",
        "r--------, true, true",
        "r--r-----, false, true", // Kubernetes with fsGroup, systemd with LoadCredential
        "rw-r-----, false, true",
        "rw-rw----, false, false",
        "r-xr-x---, false, false",
        "rw-r--r--, false, false",
        "rw----r--, false, false",
        "---------, true, true",
    })
    void groupMayReadFileOwnedByRoot(String permissions, boolean fromAnyOwner, boolean fromRoot) {
        Set<PosixFilePermission> set = PosixFilePermissions.fromString(permissions);
        assertThat(SecretFile.isOpenToOthers(set, false)).isEqualTo(!fromAnyOwner);
        assertThat(SecretFile.isOpenToOthers(set, true)).isEqualTo(!fromRoot);
    }

    @Test
    void adviceKeepsFileReadableForItsUser() {
        assertThat(SecretFile.formatAdvice(file.file(), "app", "app"))
                .startsWith("allow only its owner, with chmod 600 ");
        assertThat(SecretFile.formatAdvice(file.file(), "root", "app"))
                .startsWith("it belongs to root; give it to the user who runs this, with chown, and then chmod 600 ");
    }

    @Test
    void toStringDoesNotRevealKeys() throws Exception {
        write("a " + VALID_KEY + "\n");
        assertThat(file.load()).hasToString("keys [a]");
        assertThat(file.load().find("a")).hasToString("key a");
    }
}
