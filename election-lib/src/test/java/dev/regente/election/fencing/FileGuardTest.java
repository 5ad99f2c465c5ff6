package dev.regente.election.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class FileGuardTest {
    private static final int SECOND_COPY = 4096;
    private static final int COPY_SIZE = 20;

    @TempDir
    Path directory;

    private Path file;

    @BeforeEach
    void chooseFile() {
        file = directory.resolve("deep/er/guard");
    }

    @Test
    void tokenIsPersistent() {
        FileGuard.open(file).seal(9);
        assertThat(FileGuard.open(file).highest()).isEqualTo(9);
        assertThatThrownBy(() -> FileGuard.open(file).seal(8)).isInstanceOf(StaleTokenException.class);
    }

    @Test
    void guardThatIsOpenedAfterItsFileWasDeletedAcceptsALowerToken() throws IOException {
        FileGuard.open(file).seal(1000);
        Files.delete(file);
        FileGuard.open(file).seal(1);
        assertThat(FileGuard.open(file).highest()).isEqualTo(1);
    }

    @Test
    void guardsOfSameFileShareToken() {
        FileGuard first = FileGuard.open(file);
        FileGuard second = FileGuard.open(directory.resolve("deep/../deep/er/guard"));
        first.run(3, () -> {
            assertThat(FileGuard.open(file).highest()).isEqualTo(3);
            assertThatThrownBy(() -> second.seal(2)).isInstanceOf(StaleTokenException.class);
        });
        second.seal(4);
        assertThatThrownBy(() -> first.seal(3)).isInstanceOf(StaleTokenException.class);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need rights there")
    void symbolicLinkToFileIsSameGuard() throws IOException {
        FileGuard guard = FileGuard.open(file);
        FileGuard link = FileGuard.open(Files.createSymbolicLink(directory.resolve("link"), file));
        guard.run(3, () -> assertThatThrownBy(() -> link.seal(2)).isInstanceOf(StaleTokenException.class));
        link.seal(4);
        assertThat(guard.highest()).isEqualTo(4);
    }

    /** A crash at any moment: the write ends after any byte of the first copy, or of the second. */
    @Test
    void tornWriteLeavesOldOrNewToken() throws IOException {
        FileGuard guard = FileGuard.open(file);
        guard.seal(5);
        byte[] before = Files.readAllBytes(file);
        guard.seal(900);
        byte[] after = Files.readAllBytes(file);
        for (int written = 0; written <= COPY_SIZE; written++) {
            byte[] torn = before.clone();
            System.arraycopy(after, 0, torn, 0, written);
            Files.write(file, torn);
            assertThat(guard.highest()).as("first copy, %d bytes", written).isIn(5L, 900L);
            // the next seal repairs both copies
            guard.seal(901);
            assertThat(TokenFile.read(file)).isEqualTo(new TokenFile.Copies(901, true));

            byte[] late = after.clone();
            System.arraycopy(before, SECOND_COPY + written, late, SECOND_COPY + written, COPY_SIZE - written);
            Files.write(file, late);
            assertThat(guard.highest()).as("second copy, %d bytes", written).isEqualTo(900);
        }
    }

    @Test
    void damagedCopyIsRepairedByNextSeal() throws IOException {
        FileGuard guard = FileGuard.open(file);
        guard.seal(5);
        for (int at = 0; at < COPY_SIZE; at++) {
            flip(at);
            guard.seal(5);
            flip(SECOND_COPY + at);
            guard.seal(5);
            assertThat(TokenFile.read(file)).isEqualTo(new TokenFile.Copies(5, true));
        }
    }

    @Test
    void fileWithTwoDamagedCopiesIsRejected() throws IOException {
        FileGuard guard = FileGuard.open(file);
        guard.seal(5);
        flip(3);
        flip(SECOND_COPY + 9);
        assertThatThrownBy(() -> guard.seal(6))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining(
                        "guard cannot be used: it is damaged: neither of its two copies of the token can be read");
        assertThatThrownBy(() -> FileGuard.open(file)).hasMessageContaining("cannot be opened: it is damaged");
        Files.write(file, new byte[0]);
        assertThatThrownBy(guard::highest).hasMessageContaining("damaged");
    }

    @Test
    void deletedFileIsNotCreatedAgain() throws IOException {
        FileGuard guard = FileGuard.open(file);
        guard.seal(5);
        Files.delete(file);
        assertThatThrownBy(() -> guard.seal(6)).isInstanceOf(UncheckedIOException.class);
        assertThat(file).doesNotExist();
    }

    @Test
    void directoryIsRejectedAsFile() throws IOException {
        assertThatThrownBy(() -> FileGuard.open(directory))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageStartingWith("the guard's file " + directory + " cannot be opened: ");
        Path plain = Files.writeString(directory.resolve("plain"), "a file");
        for (String below : List.of("guard", "deeper/guard")) {
            assertThatThrownBy(() -> FileGuard.open(plain.resolve(below)))
                    .hasMessageEndingWith("cannot be opened: " + plain + " is not a directory");
        }
        assertThatThrownBy(() -> FileGuard.open(directory.getRoot()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("is not the name of a file");
    }

    @Test
    void longestWaitEndsWaitAndWorkIsNotStarted() {
        FileGuard guard = FileGuard.open(file);
        FileGuard impatient = guard.waitAtMost(Duration.ofMillis(1));
        guard.run(5, () -> {
            CompletableFuture<Void> next =
                    CompletableFuture.runAsync(() -> impatient.seal(6), runnable -> new Thread(runnable).start());
            assertThatThrownBy(next::join)
                    .hasCauseInstanceOf(UncheckedIOException.class)
                    .hasMessageContaining("cannot be used: another thread of this process still holds the guard");
            assertThat(CompletableFuture.supplyAsync(() -> FileGuard.open(file).highest(), Thread.ofPlatform()::start)
                            .join())
                    .as("opening an existing guard waits for nobody")
                    .isEqualTo(5);
        });
        assertThat(guard.highest()).isEqualTo(5);
        impatient.seal(6);
        assertThatThrownBy(() -> guard.waitAtMost(Duration.ZERO)).hasMessageStartingWith("the longest wait must be");
    }

    /** Otherwise a new leader that waits for a paused one seems to do nothing. */
    @Test
    void waitOfOneSecondIsReportedOnce() throws IOException {
        List<String> warnings = new ArrayList<>();
        GuardLockWaiter wait = new GuardLockWaiter(file, Long.MAX_VALUE, warnings::add);
        while (warnings.isEmpty()) {
            wait.pauseBeforeRetry("another process");
        }
        wait.pauseBeforeRetry("another process");
        assertThat(warnings)
                .singleElement()
                .asString()
                .startsWith("waiting for the guard " + file + " for ")
                .endsWith(" s: another process still holds it. If that holder is paused or hangs, resume or stop it");
    }

    @Test
    void interruptedThreadIsRejectedAndTokenIsKept() {
        FileGuard guard = FileGuard.open(file);
        guard.seal(5);
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> guard.seal(6)).hasMessageEndingWith("cannot be used: the thread was interrupted");
        assertThat(Thread.interrupted()).isTrue();
        assertThat(guard.highest()).isEqualTo(5);
        guard.seal(6);
    }

    @Test
    void fileHasTwoCopiesOfMagicTokenAndChecksum() throws IOException {
        FileGuard.open(file).seal(0x0102030405060708L);
        byte[] all = Files.readAllBytes(file);
        assertThat(all).hasSize(SECOND_COPY + COPY_SIZE);
        byte[] copy = Arrays.copyOf(all, COPY_SIZE);
        assertThat(ByteBuffer.wrap(copy, 0, 16).array())
                .startsWith('R', 'E', 'G', 'F', 'E', 'N', 'C', 'E', 1, 2, 3, 4, 5, 6, 7, 8);
        assertThat(Arrays.copyOfRange(all, SECOND_COPY, all.length)).isEqualTo(copy);
    }

    private void flip(int at) throws IOException {
        byte[] all = Files.readAllBytes(file);
        all[at] ^= 0x10;
        Files.write(file, all);
    }
}
