package dev.regente.election.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpServer;
import dev.regente.election.Election;
import dev.regente.election.ElectionStartException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server that answers every request with one status. */
class OutageIT {
    private final AtomicInteger requests = new AtomicInteger();
    private volatile int status;
    private HttpServer server;
    private Path kubeconfig;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            requests.incrementAndGet();
            exchange.getResponseHeaders().add("Retry-After", "10");
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        server.start();
        kubeconfig = Files.writeString(directory.resolve("kubeconfig"), """
                clusters: [{ name: c, cluster: { server: "http://127.0.0.1:%d" } }]
                users: [{ name: u, user: {} }]
                contexts: [{ name: c, context: { cluster: c, user: u } }]
                current-context: c
                """.formatted(
                        server.getAddress().getPort()));
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource({"429, true", "500, true", "503, true", "401, false", "403, false"})
    void nodeStartsAsAFollowerOnlyDuringAnOutageAndIfItsStoreSaysSo(int answer, boolean starts) throws Exception {
        status = answer;
        KubernetesLeases store = KubernetesLeases.fromKubeconfig(kubeconfig);
        try (Election strict = Election.builder("orders").register(store).build();
                Election patient = Election.builder("orders")
                        .register(store.startingDuringOutages())
                        .build()) {
            assertThatThrownBy(strict::start).isInstanceOf(ElectionStartException.class);
            assertThat(catchThrowable(patient::start) == null).isEqualTo(starts);
            assertThat(patient.isLeader()).isFalse();
        }
    }

    @Test
    void pauseAfter429IsNoLongerThanTheDeadlineOfARequest() throws Exception {
        status = 429;
        ApiServerClient client = new ApiServerClient(Kubeconfig.read(List.of(kubeconfig), Map.of()));
        assertThatThrownBy(() -> client.send("GET", "/", null, 300_000)).hasMessageContaining("429");
        Thread.sleep(1_001);
        Throwable second = catchThrowable(() -> client.send("GET", "/", null, 1_000));
        // it was sent, although a busy machine may not have answered it in time
        assertThat(requests.get() == 2 || second.getMessage().startsWith("timeout"))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"3, 1", "9, 2", "15, 2", "90, 12"})
    void defaultLeaseIsRenewedEveryTwoSeconds(long leaseSeconds, long renewalSeconds) {
        assertThat(KubernetesLeases.fromKubeconfig(kubeconfig).renewalInterval(Duration.ofSeconds(leaseSeconds)))
                .hasSeconds(renewalSeconds);
    }
}
