package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each invalid scenario file gives exit status 2 and one line that names the error. */
class BrokenScenariosTest extends CommandTest {
    @TempDir
    Path folder;

    private void assertRejected(String text, String message) throws IOException {
        assertRejected(text.getBytes(StandardCharsets.UTF_8), message);
    }

    private void assertRejected(byte[] content, String message) throws IOException {
        assertRejected(Files.write(folder.resolve("broken.yaml"), content), message);
    }

    private void assertRejected(Path file, String message) {
        err.getBuffer().setLength(0);
        assertThat(sim("run", file.toString())).isEqualTo(2);
        assertThat(err.toString().lines()).hasSize(1);
        assertThat(err.toString()).contains(message).contains(file.getFileName().toString());
    }

    @Test
    void invalidFileGivesOneLineWithPlaceAndReason() throws IOException {
        assertRejected("name: x\ncluster:\n\tnodes: 3\n", "line 3, column 1: a tab cannot indent YAML; use spaces");
        assertRejected(
                "name: x\nclutser: { nodes: 3 }\n",
                "line 2, column 1: unknown key \"clutser\"; did you mean \"cluster\"?");
        assertRejected(
                "network:\n  latency: 5 parsecs\n",
                "line 2, column 12: \"5 parsecs\" is not a valid duration; write it like");
        assertRejected(
                "faults:\n  - { at: 1s, crash: 7 }\n", "line 2, column 5: a fault names node 7, which does not exist");
        assertRejected(
                "faults:\n  - { at: -1s, crash: 1 }\n",
                "line 2, column 11: \"-1s\" is not a valid duration, because it is negative");
        assertRejected(
                "faults:\n  - { at: 1s, partition: [[1, 2], [2, 3]] }\n", "node 2 is in two groups of the partition");
        assertRejected("", "the file is empty");
        assertRejected(new byte[] {'n', ':', ' ', '1', '\n', (byte) 0xC3, 0x28}, "line 2: this is not UTF-8 text");
        assertRejected(folder, "is a directory");
        Path huge = folder.resolve("huge.yaml");
        try (RandomAccessFile file = new RandomAccessFile(huge.toFile(), "rw")) {
            file.setLength(100_000_000);
        }
        assertRejected(huge, "has 100 MB; a scenario has at most");
    }
}
