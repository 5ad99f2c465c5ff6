package dev.regente.election.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class AtomicFilesTest {
    @TempDir
    Path directory;

    private static AtomicFiles.FileOperation failing(AtomicInteger left) {
        return () -> {
            if (left.getAndDecrement() > 0) {
                throw new AccessDeniedException("meta.next");
            }
        };
    }

    @Test
    void renameIsRetriedWhileFileIsInUse() throws IOException {
        AtomicInteger left = new AtomicInteger(3);
        AtomicFiles.runWithRetries(true, failing(left));
        assertThat(left).hasValue(-1);
    }

    @Test
    void failureIsReportedAtOnceWithoutRetries() {
        AtomicInteger left = new AtomicInteger(3);
        assertThatThrownBy(() -> AtomicFiles.runWithRetries(false, failing(left)))
                .isInstanceOf(AccessDeniedException.class);
        assertThat(left).hasValue(2);
    }

    /** For example, shared folders of virtual machines. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void fileSystemWithoutFsyncOfDirectoriesIsAccepted() {
        Path unforceable = Path.of("/proc/self");
        assertThatCode(() -> AtomicFiles.makeDurable(unforceable)).doesNotThrowAnyException();
        assertThatCode(() -> AtomicFiles.makeDurable(unforceable)).doesNotThrowAnyException();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "no directory there supports it")
    void fsyncFailureIsReportedIfDirectorySupportsFsync() throws IOException {
        Path made = Files.createDirectory(directory.resolve("made"));
        AtomicFiles.makeDurable(made);
        Files.delete(made);
        assertThatThrownBy(() -> AtomicFiles.makeDurable(made)).isInstanceOf(IOException.class);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need rights there")
    void createDirectoriesFollowsSymbolicLinks() throws IOException {
        Path link =
                Files.createSymbolicLink(directory.resolve("link"), Files.createDirectory(directory.resolve("real")));
        AtomicFiles.createDirectories(link);
        AtomicFiles.createDirectories(link.resolve("deep/er"));
        assertThat(directory.resolve("real/deep/er")).isDirectory();
    }

    @Test
    void fileInTheWayOfADirectoryIsNamed() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));
        assertThatThrownBy(() -> AtomicFiles.createDirectories(file.resolve("deep/er")))
                .hasMessage(file + " is not a directory");
    }

    @Test
    void fileButNotTheTargetOfALinkGoesToTheOwnerOfItsDirectory() throws IOException {
        try (FileSystem system = Jimfs.newFileSystem(com.google.common.jimfs.Configuration.unix().toBuilder()
                .setAttributeViews("posix")
                .build())) {
            UserPrincipal node = system.getUserPrincipalLookupService().lookupPrincipalByName("node");
            Path home = Files.setOwner(Files.createDirectory(system.getPath("home")), node);
            Path secret = Files.createFile(system.getPath("secret"));
            AtomicFiles.giveToOwnerOfDirectory(Files.createFile(home.resolve("key")));
            AtomicFiles.giveToOwnerOfDirectory(Files.createSymbolicLink(home.resolve("link"), secret.toAbsolutePath()));
            assertThat(Files.getOwner(home.resolve("key"))).isEqualTo(node);
            assertThat(Files.getOwner(secret)).isNotEqualTo(node);
        }
    }

    /** The interrupt only shortens the pauses. */
    @Test
    void fileThatStaysInUseIsReportedAfterAHundredTries() {
        AtomicInteger left = new AtomicInteger(101);
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> AtomicFiles.runWithRetries(true, failing(left)))
                    .isInstanceOf(AccessDeniedException.class);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        assertThat(left).hasValue(1);
    }

    /** Jimfs cannot open a directory, like Windows. */
    @Test
    void fileSystemThatCannotOpenDirectoriesIsAccepted() throws IOException {
        try (FileSystem system = Jimfs.newFileSystem()) {
            Path data = Files.createDirectories(system.getPath("srv", "data"));
            assertThatCode(() -> AtomicFiles.makePathDurable(data)).doesNotThrowAnyException();
            assertThatCode(() -> AtomicFiles.makeDurable(data)).doesNotThrowAnyException();
        }
    }

    @Test
    void powerFailureKeepsTheFileThatWasMadeDurableAndTheDirectoriesAboveIt() throws IOException {
        try (VolatileDisk disk = new VolatileDisk()) {
            Path data = disk.startProcess(Integer.MAX_VALUE).resolve("srv/shop/data");
            AtomicFiles.createDirectories(data);
            FileBytes.create(data.resolve("durable"), ByteBuffer.wrap(new byte[] {1}), ByteBuffer.wrap(new byte[] {2}));
            AtomicFiles.makePathDurable(data);
            FileBytes.create(data.resolve("later"));
            disk.losePower(() -> false, () -> false);
            Path after = disk.startProcess(Integer.MAX_VALUE).resolve("srv/shop/data");
            assertThat(Files.readAllBytes(after.resolve("durable"))).containsExactly(1, 2);
            assertThat(Files.exists(after.resolve("later"))).isFalse();
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "no directory there supports it")
    void passingFailureDoesNotSwitchFsyncOff() throws IOException {
        Path late = directory.resolve("late");
        AtomicFiles.makeDurable(late);
        AtomicFiles.makeDurable(Files.createDirectory(late));
        Files.delete(late);
        assertThatThrownBy(() -> AtomicFiles.makeDurable(late)).isInstanceOf(IOException.class);
    }
}
