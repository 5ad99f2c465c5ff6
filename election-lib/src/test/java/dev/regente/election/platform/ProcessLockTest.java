package dev.regente.election.platform;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessLockTest {
    @Test
    void fileIsLockedOnceUntilItsChannelIsClosed(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("lock");
        try (FileChannel second = FileChannel.open(file, CREATE, WRITE)) {
            try (FileChannel first = FileChannel.open(file, WRITE)) {
                assertThat(ProcessLock.tryLock(first)).isTrue();
                assertThat(ProcessLock.tryLock(second)).isFalse();
            }
            assertThat(ProcessLock.tryLock(second)).isTrue();
        }
    }

    @Test
    void fileOpensOnceOtherCodeOfThisProcessHasUnlockedIt(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("lock");
        try (FileChannel first = ProcessLock.tryOpen(file, ProcessLock.Range.ALL, CREATE, WRITE)) {
            assertThat(first.isOpen()).isTrue();
            assertThat(ProcessLock.tryOpen(file, ProcessLock.Range.BEYOND_DATA, WRITE))
                    .isNull();
        }
        try (FileChannel second = ProcessLock.tryOpen(file, ProcessLock.Range.BEYOND_DATA, WRITE)) {
            assertThat(second.isOpen()).isTrue();
        }
    }
}
