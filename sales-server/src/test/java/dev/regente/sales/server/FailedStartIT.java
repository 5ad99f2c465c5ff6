package dev.regente.sales.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.kit.FreePorts;
import dev.regente.support.Await;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a node whose start fails halfway leaves nothing open. */
class FailedStartIT {
    @TempDir
    Path dir;

    private NodeSettings settings(int httpPort, int electionPort, Path trace) {
        return NodeSettings.parse(
                "--id=1",
                "--peers=1=127.0.0.1:" + electionPort,
                "--http=127.0.0.1:" + httpPort,
                "--data=" + dir.resolve("n1"),
                "--no-rehearsal",
                "--trace=" + trace);
    }

    @Test
    void unwritableTraceClosesPortAndDatabase() throws Exception {
        int port = FreePorts.find(1).get(0);
        Path trace = Files.createFile(dir.resolve("file")).resolve("trace.jsonl");
        assertThatThrownBy(() -> SalesNode.start(settings(port, 0, trace)))
                .isInstanceOf(StartException.class)
                .hasMessageStartingWith("--trace: " + trace + " cannot be written");
        new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
        assertThat(dir.resolve("n1/sales.db")).exists();
        assertThat(dir.resolve("n1/sales.db-wal"))
                .as("SQLite removes it with the last connection")
                .doesNotExist();
    }

    @Test
    void busyElectionPortClosesTrace() throws Exception {
        Set<Thread> before = traceThreads();
        try (ServerSocket busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> SalesNode.start(settings(0, busy.getLocalPort(), dir.resolve("trace.jsonl"))))
                    .isInstanceOf(StartException.class);
        }
        assertThat(dir.resolve("trace.jsonl")).exists();
        Await.await("the trace is closed", () -> before.containsAll(traceThreads()));
    }

    private static Set<Thread> traceThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().contains("trace"))
                .collect(Collectors.toSet());
    }
}
