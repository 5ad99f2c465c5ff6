package dev.regente.election.platform;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a file that another process has locked. */
class ProcessLockIT {
    /** Locks the file, says so, and holds the lock until its input ends. */
    static final class Other {
        public static void main(String[] args) throws IOException {
            try (FileChannel file = FileChannel.open(Path.of(args[0]), CREATE, WRITE)) {
                System.out.println(file.lock().isValid());
                System.in.readAllBytes();
            }
        }
    }

    /** Returns the files that this process has open; none on a system without {@code /proc}. */
    private static List<String> listOpenFiles() throws IOException {
        List<String> files = new ArrayList<>();
        File[] descriptors = new File("/proc/self/fd").listFiles();
        for (File each : descriptors == null ? new File[0] : descriptors) {
            files.add(each.getCanonicalPath());
        }
        return files;
    }

    @Test
    void lockIsRefusedWithoutLeavingTheFileOpen(@TempDir Path directory) throws Exception {
        Path file = directory.toRealPath().resolve("lock");
        Process other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Other.class.getName(),
                        file.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader output = other.inputReader()) {
            assertThat(output.lines().anyMatch("true"::equals)).isTrue();
            assertThat(ProcessLock.tryOpen(file, ProcessLock.Range.ALL, WRITE)).isNull();
            assertThat(listOpenFiles()).doesNotContain(file.toString());
            try (FileChannel channel = FileChannel.open(file, WRITE)) {
                assertThat(ProcessLock.tryLock(channel)).isFalse();
            }
        } finally {
            other.getOutputStream().close();
            other.waitFor();
        }
    }
}
