package dev.regente.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** A demonstration whose servers cannot start. */
class DemoIT {
    @Test
    void givenPortIsUsedIfFreeAndNamedIfTaken() throws Exception {
        int port;
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = taken.getLocalPort();
            StringWriter out = new StringWriter();
            DemoLauncher.Settings settings = new DemoLauncher.Settings(3, "bully", 10, 4, 100);

            int status = new DemoLauncher(
                            settings, OptionalInt.of(port), List.of(), Locale.ENGLISH, new PrintWriter(out))
                    .runAutomatic(null);

            assertThat(status).isEqualTo(1);
            assertThat(out.toString())
                    .contains("node 1 cannot use port " + port, "--port")
                    .hasLineCount(1);
        }
        assertThat(ServerProcessCluster.choosePorts(1, OptionalInt.of(port)))
                .hasSize(2)
                .startsWith(port)
                .doesNotHaveDuplicates();
    }

    @Test
    void failedServerIsReportedWithItsLastOutputAndLogIsKept() throws Exception {
        StringWriter out = new StringWriter();
        DemoLauncher demo = new DemoLauncher(
                new DemoLauncher.Settings(3, "bully", 10, 4, 100),
                OptionalInt.empty(),
                List.of("--safety", "classic"),
                Locale.ENGLISH,
                new PrintWriter(out));

        int status = demo.runAutomatic(null);

        assertThat(status).isEqualTo(1);
        assertThat(out.toString())
                .contains(
                        "failed: a node exited while the cluster was starting",
                        "--safety classic is not supported",
                        "are kept in ");
        Path kept = Path.of(out.toString().strip().replaceAll("(?s).*are kept in ", ""));
        // the other nodes may be stopped before they write anything
        try (var logs = Files.list(kept)) {
            assertThat(logs.filter(file -> file.getFileName().toString().endsWith(".log")))
                    .anySatisfy(log -> assertThat(log).content().contains("--safety classic is not supported"));
        }
        try (var files = Files.walk(kept)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
