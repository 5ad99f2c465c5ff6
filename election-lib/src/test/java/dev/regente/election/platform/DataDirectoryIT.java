package dev.regente.election.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a data directory that two processes use. */
class DataDirectoryIT {
    @TempDir
    Path directory;

    /** Another process that tries to open the directory. */
    static final class Other {
        public static void main(String[] args) {
            try (DataDirectory data = open(Path.of(args[0]));
                    RecordStore store = data.openRecordStore("election")) {
                assertThat(store).isNotNull();
                System.out.println("let in to node " + data.identity());
            } catch (StorageException e) {
                System.out.println(e.getMessage());
            }
        }
    }

    private static DataDirectory open(Path directory) throws StorageException {
        return DataDirectory.open(directory, "orders", NodeId.of(1));
    }

    private String openInOtherProcess() throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Other.class.getName(),
                        directory.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isZero();
        return output;
    }

    /** Where a lock belongs to the process, closing any of its descriptors of that file would release it. */
    @Test
    void rejectedOpenInSameProcessDoesNotReleaseLock() throws Exception {
        try (DataDirectory first = open(directory);
                RecordStore store = first.openRecordStore("election");
                SecondLoader application = new SecondLoader()) {
            assertThatThrownBy(() -> open(directory)).isInstanceOf(StorageException.class);
            assertThatThrownBy(() -> openFrom(application))
                    .cause()
                    .hasMessageContaining("is in use by another election of this process");
            assertThat(openInOtherProcess()).contains("is in use by another process");
            Files.delete(directory.resolve("lock"));
            assertThatThrownBy(() -> openFrom(application))
                    .cause()
                    .hasMessageContaining("is in use by another election of this process");
            assertThat(openInOtherProcess()).contains("is in use by another process");
            store.append(List.of(Value.of(1)));
        }
        assertThat(openInOtherProcess()).contains("let in");
    }

    private void openFrom(SecondLoader application) throws ReflectiveOperationException {
        Class<?> node = application.load(NodeId.class);
        application
                .load(DataDirectory.class)
                .getMethod("open", Path.class, String.class, node)
                .invoke(
                        null,
                        directory,
                        "orders",
                        node.getMethod("of", int.class).invoke(null, 1));
    }

    @Test
    void secondCloseDoesNotReleaseLockOfNextOwner() throws Exception {
        DataDirectory first = open(directory);
        first.close();
        try (DataDirectory second = open(directory)) {
            first.close();
            assertThat(second.identity()).isPositive();
            assertThatThrownBy(() -> open(directory)).isInstanceOf(StorageException.class);
            assertThat(openInOtherProcess()).contains("is in use by another process");
        }
    }
}
