package dev.regente.cli.sales;

import dev.regente.sales.client.model.TrustedAuthorities;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Three server processes over HTTPS, which tests may kill. Each test begins with all of them running. */
abstract class FailoverFixture extends PagesFixture {
    @TempDir
    static Path directory;

    @BeforeAll
    static void startServers() throws Exception {
        Keytool certificate = Keytool.certificate(directory, "right", "ip:127.0.0.1");
        List<String> options = new ArrayList<>(List.of(certificate.options()));
        // so that the coordinator does not change because the machine is busy: the page shows the latest change
        options.addAll(List.of("--demo-controls", "--timeout", "900ms", "--lease", "2s"));
        cluster = RealCluster.https(
                directory.resolve("cluster"),
                TrustedAuthorities.ofFile(certificate.certificate()),
                options.toArray(String[]::new));
        cluster.processes().listener(FailoverFixture::restartOnRequest);
    }

    /** Does what the program that started the nodes does: a node prints the request of the cluster page. */
    private static void restartOnRequest(int from, String line) {
        if (line.equals("demo restart 3")) {
            try {
                cluster.processes().start(3);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @BeforeEach
    void awaitWholeCluster() throws Exception {
        cluster.restartAll();
        cluster.awaitServing(3);
    }
}
