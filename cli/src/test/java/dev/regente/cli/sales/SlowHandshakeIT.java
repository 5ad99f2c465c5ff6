package dev.regente.cli.sales;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import dev.regente.sales.client.model.EventStream;
import dev.regente.sales.client.model.NodeAddress;
import dev.regente.sales.client.model.NodeStatus;
import dev.regente.sales.client.model.RetryPolicy;
import dev.regente.sales.client.model.Sale;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.Session;
import dev.regente.sales.client.model.TrustedAuthorities;
import dev.regente.sales.client.model.TrustedNodes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The sales client beside nodes whose TLS handshake takes over a second, as on a satellite link or a busy machine. */
@Timeout(120)
class SlowHandshakeIT {
    private static final Duration DELAY = Duration.ofMillis(1100);
    private static final Sale SALE = new Sale(UUID.randomUUID(), "store-1", "1.00", null);

    private static SSLContext serverContext;
    private static TrustedAuthorities trust;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<HttpsServer> servers = new ArrayList<>();

    @BeforeAll
    static void createCertificate(@TempDir Path directory) throws Exception {
        Keytool files = Keytool.certificate(directory, "node", "ip:127.0.0.1");
        char[] password = Files.readString(files.password()).strip().toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(files.store().toFile(), password), password);
        serverContext = SSLContext.getInstance("TLS");
        serverContext.init(keys.getKeyManagers(), null, null);
        trust = TrustedAuthorities.ofFile(files.certificate());
    }

    @AfterEach
    void stopServers() {
        threads.shutdownNow();
        servers.forEach(server -> server.stop(0));
    }

    @Test
    void saleIsRecorded() throws Exception {
        NodeAddress node = startNode("{\"amount\":\"1.00\"}");

        assertThat(client(node).recordSale(SALE).sale().path("amount").asText()).isEqualTo("1.00");
    }

    @Test
    void statusShowsAllMembers() throws Exception {
        NodeAddress other = startNode("{}");
        NodeAddress given = startNode("{\"leader\":1,\"nodes\":[{\"http\":\"" + other + "\"}]}");

        assertThat(client(given).fetchStatus())
                .allMatch(NodeStatus::hasResponded)
                .extracting(NodeStatus::address)
                .containsExactlyInAnyOrder(given, other);
    }

    @Test
    void statusShowsASlowNodeBesideAFastOne() throws Exception {
        NodeAddress slow = startNode("{}");
        NodeAddress fast = startNode("{\"leader\":1,\"nodes\":[{\"http\":\"" + slow + "\"}]}", Duration.ZERO);

        assertThat(client(fast).fetchStatus())
                .allMatch(NodeStatus::hasResponded)
                .extracting(NodeStatus::address)
                .containsExactlyInAnyOrder(fast, slow);
    }

    @Test
    void eventsArrive() throws Exception {
        NodeAddress node = startNode("event: cluster\ndata: {\"term\":7}\n\n");
        List<JsonNode> events = new ArrayList<>();

        try (EventStream stream = client(node).openEventStream(false)) {
            stream.listen((_, _, data) -> !events.add(data));
        }

        assertThat(events).singleElement().hasToString("{\"term\":7}");
    }

    private static SalesClient client(NodeAddress node) {
        SalesClient client = new SalesClient(
                new TrustedNodes(List.of(node)),
                RetryPolicy.withDeadline(Duration.ofMinutes(1)),
                Locale.ENGLISH,
                false,
                trust);
        client.resumeSession(new Session("secret", "Ana", "seller"));
        return client;
    }

    private NodeAddress startNode(String response) throws IOException {
        return startNode(response, DELAY);
    }

    /** Starts a node that delays each handshake, and gives the same response to every request. */
    private NodeAddress startNode(String response, Duration delay) throws IOException {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50);
        server.setHttpsConfigurator(new HttpsConfigurator(serverContext) {
            @Override
            public void configure(HttpsParameters parameters) {
                try {
                    Thread.sleep(delay);
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                }
                super.configure(parameters);
            }
        });
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(response.getBytes(UTF_8));
            }
        });
        server.setExecutor(threads);
        server.start();
        servers.add(server);
        return new NodeAddress("https", "127.0.0.1", server.getAddress().getPort());
    }
}
