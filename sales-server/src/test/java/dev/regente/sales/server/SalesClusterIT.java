package dev.regente.sales.server;

import static dev.regente.sales.server.TestCluster.ANA;
import static dev.regente.sales.server.TestCluster.LUCAS;
import static dev.regente.sales.server.TestCluster.ask;
import static dev.regente.sales.server.TestCluster.login;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.election.kernel.Value;
import dev.regente.sales.domain.Cents;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.Sale;
import dev.regente.sales.log.ReplicatedLog;
import dev.regente.sales.server.TestCluster.Answer;
import dev.regente.support.ClusterTimes;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three whole servers in one process: real sockets, real disks. */
class SalesClusterIT {
    /** So many that the log is copied long before the database has applied it. */
    private static final int BATCHES = 60;

    @TempDir
    private static Path dir;

    private static TestCluster cluster;
    private static String ana;
    private static String lucas;

    @BeforeAll
    static void startThree() throws Exception {
        cluster = new TestCluster(dir, 3, ReplicatedLog.Settings.DEFAULTS, id -> List.of("--demo-controls"));
        cluster.startAll();
    }

    @AfterAll
    static void stopThree() {
        cluster.close();
    }

    /** All tests share two sessions, because sessions survive a fail-over. */
    @BeforeEach
    void awaitPrincipal() throws Exception {
        cluster.transferTo(3);
        if (ana == null) {
            ana = logIn(3, ANA);
            lucas = logIn(3, LUCAS);
        }
    }

    private static Answer send(int node, String method, String path, String token, String body) throws Exception {
        return ask(cluster.uri(node, path), method, token, body);
    }

    /**
     * Sends a request until it is answered, like a client: follows redirects, and retries if it was not done or the
     * outcome is unknown.
     */
    private static Answer sendWithRetry(int node, String method, String path, String token, String body)
            throws Exception {
        long end = System.nanoTime() + Duration.ofMinutes(5).toNanos();
        while (true) {
            try {
                Answer answer = send(node, method, path, token, body);
                if (answer.status() == 307) {
                    answer = ask(URI.create(answer.location().orElseThrow()), method, token, body);
                }
                if (answer.status() != 503 && answer.status() != 307) {
                    return answer;
                }
                assertThat(System.nanoTime()).as("still %s", answer.body()).isLessThan(end);
            } catch (IOException e) {
                assertThat(System.nanoTime()).as("still %s", e).isLessThan(end);
            }
            Thread.sleep(20);
        }
    }

    private static String logIn(int node, String cpf) throws Exception {
        await(
                "the sample data is there",
                () -> sendWithRetry(node, "POST", "/api/session", null, login(cpf, "demo"))
                                .status()
                        == 200);
        return sendWithRetry(node, "POST", "/api/session", null, login(cpf, "demo"))
                .body()
                .path("token")
                .asText();
    }

    private static String sale(String id) {
        return "{\"id\":\"" + id + "\",\"store\":\"martins-1\",\"amount\":\"1.00\"}";
    }

    /** The total of all sales, without cents. */
    private long total(int node) throws Exception {
        return (long) sendWithRetry(node, "GET", "/api/reports/network", lucas, "")
                .body()
                .path("total")
                .asDouble();
    }

    /** A failed first start must not leave a directory that looks like that of a replaced disk: no node would vote. */
    @Test
    void nodesStartAfterFailedFirstStart() throws Exception {
        try (TestCluster two = new TestCluster(dir.resolve("two"), 2)) {
            for (String peer : two.peers.split(",")) {
                int id = Integer.parseInt(peer.substring(0, 1));
                int port = Integer.parseInt(peer.substring(peer.lastIndexOf(':') + 1));
                try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                    assertThatThrownBy(() -> two.start(id))
                            .isInstanceOf(StartException.class)
                            .hasMessageContaining(Integer.toString(taken.getLocalPort()));
                }
            }
            two.startAll();
        }
    }

    @Test
    void followerAcceptsNewSessionForEvents() throws Exception {
        for (int i = 0; i < 3; i++) {
            String token = logIn(3, LUCAS);
            URI events = cluster.uri(1, "/api/events");
            HttpResponse<InputStream> answer = TestCluster.CLIENT.send(
                    HttpRequest.newBuilder(events)
                            .header("Authorization", "Bearer " + token)
                            .build(),
                    HttpResponse.BodyHandlers.ofInputStream());
            answer.body().close();
            assertThat(answer.statusCode()).isEqualTo(200);
        }
    }

    @Test
    void followerRedirectsAndAllNodesHaveSameSales() throws Exception {
        long before = total(1);
        Answer redirected = send(1, "POST", "/api/sales", ana, sale("same-0"));
        assertThat(redirected.status()).isEqualTo(307);
        assertThat(redirected.location().orElseThrow())
                .isEqualTo("http://127.0.0.1:" + cluster.node(3).httpPort() + "/api/sales");
        for (int i = 0; i < 20; i++) {
            assertThat(sendWithRetry(1 + i % 3, "POST", "/api/sales", ana, sale("same-" + i))
                            .status())
                    .isEqualTo(201);
        }
        assertThat(send(2, "POST", "/api/sales?forward=true", ana, sale("same-3"))
                        .status())
                .as("a repeat, forwarded")
                .isEqualTo(200);
        assertThat(total(2)).isEqualTo(before + 20);
        long index = cluster.node(3).log().status().nodes().get(2).lastIndex().orElseThrow();
        await("the followers have applied it", () -> {
            Answer copy = send(1, "GET", "/api/sales/same-19?stale=true", ana, "");
            return copy.status() == 200 && copy.body().has("ageMillis");
        });
        await("each node knows how long all logs are", () -> {
            for (int id = 1; id <= 3; id++) {
                for (JsonNode node :
                        send(id, "GET", "/api/cluster", null, "").body().path("nodes")) {
                    if (node.path("lastIndex").asLong() < index) {
                        return false;
                    }
                }
            }
            return true;
        });
    }

    @Test
    @DisplayName(
            "SW1 the election runs: no acknowledged sale is lost when the coordinator goes and the principal returns")
    void acknowledgedSalesSurviveFailOverAndReturnOfPrincipal() throws Exception {
        long before = total(1);
        for (int i = 0; i < 10; i++) {
            assertThat(sendWithRetry(3, "POST", "/api/sales", ana, sale("kept-" + i))
                            .status())
                    .isEqualTo(201);
        }
        cluster.stop(3);
        for (int i = 10; i < 20; i++) {
            assertThat(sendWithRetry(1, "POST", "/api/sales", ana, sale("kept-" + i))
                            .status())
                    .as("the session goes on without a new login")
                    .isIn(200, 201);
        }
        await("the next in rank serves", () -> cluster.serves(2));
        cluster.start(3);
        await("the principal takes the leadership back by itself", () -> cluster.serves(3));
        assertThat(total(1)).isEqualTo(before + 20);
        for (int i = 0; i < 20; i++) {
            assertThat(sendWithRetry(2, "POST", "/api/sales", ana, sale("kept-" + i))
                            .status())
                    .as("a repeat of an old sale is known as one")
                    .isEqualTo(200);
        }
    }

    @Test
    void dataSurvivesRestartOfAllNodes() throws Exception {
        long before = total(1);
        for (int i = 0; i < 5; i++) {
            assertThat(sendWithRetry(3, "POST", "/api/sales", ana, sale("restart-" + i))
                            .status())
                    .isEqualTo(201);
        }
        cluster.stopAll();
        cluster.startAll();
        assertThat(total(1)).isEqualTo(before + 5);
        assertThat(sendWithRetry(2, "POST", "/api/sales", ana, sale("restart-4"))
                        .status())
                .isEqualTo(200);
    }

    /** If such a node took the lead, all clients would have to wait until its database has applied the log. */
    @Test
    void nodeWithDatabaseFarBehindDoesNotTakeLead() throws Exception {
        long before = countSales(3);
        cluster.stop(2);
        for (int i = 0; i < BATCHES; i++) {
            cluster.decide(CommandCodec.encode(batch("b-" + i)));
        }
        cluster.start(2);
        await("it says that it cannot lead", () -> explanation(2).contains("its database is still catching up"));
        await("it could again", () -> !explanation(2).contains("its database"));
        assertThat(countSales(2)).isEqualTo(before + BATCHES * 1_000);
    }

    /** These tests wait for the end of the timeout, and run after the others. */
    @Nested
    class WithShortTimes {
        @BeforeAll
        static void restart() throws Exception {
            cluster.stopAll();
            cluster.useTimes(ClusterTimes.SHORT);
            cluster.startAll();
        }

        @Test
        void isolatedCoordinatorAcknowledgesNothing() throws Exception {
            long before = total(1);
            cluster.node(3).election().control().isolate(true);
            Answer cutOff = send(3, "POST", "/api/sales", ana, sale("cut-off"));
            assertThat(cutOff.status()).isEqualTo(503);
            assertThat(cutOff.body().path("outcome").asText()).isIn("unknown", "not-done");
            assertThat(send(3, "GET", "/api/stores", ana, "").status())
                    .as("nor does it answer reads")
                    .isEqualTo(503);
            assertThat(sendWithRetry(1, "POST", "/api/sales", ana, sale("cut-off"))
                            .status())
                    .isIn(200, 201);
            cluster.node(3).election().control().isolate(false);
            await("the principal takes the leadership back", () -> cluster.serves(3));
            assertThat(sendWithRetry(3, "POST", "/api/sales", ana, sale("cut-off"))
                            .status())
                    .isEqualTo(200);
            assertThat(total(1)).isEqualTo(before + 1);
        }

        @Test
        void pausedCoordinatorIsReplacedAndReturns() throws Exception {
            Answer paused = send(1, "POST", "/api/demo/pause?node=3", null, "{\"seconds\": 8}");
            assertThat(paused.status()).as("passed on to node 3").isEqualTo(202);
            await("another serves", () -> cluster.serves(2));
            assertThat(sendWithRetry(1, "POST", "/api/sales", ana, sale("paused"))
                            .status())
                    .isIn(200, 201);
            await("the principal takes the leadership back", () -> cluster.serves(3));
            assertThat(sendWithRetry(3, "POST", "/api/sales", ana, sale("paused"))
                            .status())
                    .isEqualTo(200);
            assertThat(send(1, "POST", "/api/demo/pause?node=9", null, "{\"seconds\": 4}")
                            .status())
                    .isEqualTo(404);
            assertThat(send(1, "POST", "/api/demo/pause", null, "{\"seconds\": 0}")
                            .status())
                    .isEqualTo(400);
        }
    }

    private static long countSales(int node) {
        return cluster.node(node).database().read(view -> view.queryLastSequenceNumber());
    }

    private static String explanation(int node) {
        return cluster.node(node).election().explain().toString();
    }

    private static Command batch(String id) {
        LocalDate day = LocalDate.of(2026, 1, 1);
        String note = "x".repeat(100);
        List<Sale> sales = IntStream.range(0, 1_000)
                .mapToObj(i -> new Sale(
                        id + "-" + i,
                        new Cpf(ANA),
                        "martins-1",
                        new Cents(1),
                        day,
                        true,
                        "",
                        note,
                        Optional.empty(),
                        Sale.Details.NOTHING))
                .toList();
        return new Command.RecordBatch(id, Value.of(new byte[32]), sales, day, new Cpf(LUCAS), 1);
    }
}
