package dev.regente.sales.server;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.kit.FaultProxy;
import dev.regente.sales.database.SalesView;
import dev.regente.sales.database.SharedDatabase;
import dev.regente.sales.http.PostgresFixture;
import dev.regente.sales.log.ReplicatedLog;
import dev.regente.support.ClusterTimes;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes share one PostgreSQL. Each reaches it through its own proxy, which can fail. The election decides which
 * node writes, and the database keeps acknowledged sales.
 */
class SharedClusterIT {
    private static final Map<Integer, FaultProxy> PROXIES = new TreeMap<>();

    @TempDir
    private static Path dir;

    private static String url;
    private static TestCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        PostgresFixture.start();
        url = PostgresFixture.url();
        URI database = URI.create(url.substring("jdbc:".length()));
        for (int id = 1; id <= 3; id++) {
            PROXIES.put(
                    id, FaultProxy.to(new InetSocketAddress(InetAddress.getLoopbackAddress(), database.getPort()), id));
        }
        cluster = new TestCluster(
                dir,
                3,
                ReplicatedLog.Settings.DEFAULTS,
                id -> List.of("--store="
                        + url.replaceFirst(
                                "//[^/]+/", "//127.0.0.1:" + PROXIES.get(id).port() + "/")));
        cluster.startAll();
    }

    @AfterAll
    static void stop() {
        PROXIES.values().forEach(FaultProxy::heal);
        if (cluster != null) {
            cluster.close();
        }
        PROXIES.values().forEach(FaultProxy::close);
    }

    @BeforeEach
    void awaitPrincipal() throws Exception {
        cluster.transferTo(3);
        await("the principal writes", () -> acceptsLogins(3));
    }

    @Test
    void databaseRemembersTheZone() {
        try (SharedDatabase database = SharedDatabase.open(url, "sales")) {
            assertThat(database.read(SalesView::findZone)).contains("UTC");
        }
    }

    private JsonNode get(int id, String path) throws Exception {
        return TestCluster.ask(cluster.uri(id, path), "GET", null, "").body();
    }

    /** Whether a login succeeds on this node: it is written to the database. */
    private boolean acceptsLogins(int id) throws Exception {
        String login = TestCluster.login("12345678901", "demo");
        return TestCluster.ask(cluster.uri(id, "/api/session"), "POST", null, login)
                        .status()
                == 200;
    }

    private String trouble(int id) throws Exception {
        return get(id, "/api/cluster").path("trouble").asText();
    }

    @Test
    void nextCoordinatorHasAcknowledgedSales() throws Exception {
        assertThat(cluster.record("a")).isFalse();
        assertThat(cluster.record("a")).isTrue();
        cluster.stop(3);
        assertThat(cluster.record("a")).as("the next coordinator knows it").isTrue();
        assertThat(cluster.record("b")).isFalse();
        cluster.start(3);
        assertThat(cluster.record("b")).isTrue();
    }

    @Test
    void coordinatorWithoutDatabaseHandsLeadOver() throws Exception {
        PROXIES.get(3).cut();
        await("another node serves", () -> acceptsLogins(1) || acceptsLogins(2));
        assertThat(cluster.serves(3)).isFalse();
        assertThat(trouble(3)).contains("database");
        assertThat(get(3, "/health/ready").get("detail").asText()).contains("database");
        assertThat(get(2, "/api/cluster").get("trouble").isNull()).isTrue();

        PROXIES.get(3).heal();
        await("the principal takes the leadership back by itself", () -> cluster.serves(3) && acceptsLogins(3));
        assertThat(get(3, "/api/cluster").get("trouble").isNull()).isTrue();
    }

    /** An election would not help: the lead would move from node to node as long as the database is down. */
    @Test
    void leadDoesNotMoveIfNoNodeReachesDatabase() throws Exception {
        long term = get(3, "/api/cluster").get("term").asLong();
        for (FaultProxy line : PROXIES.values()) {
            line.refuse(true);
            line.reset();
        }
        for (int id = 1; id <= 3; id++) {
            int node = id;
            await("node " + id + " says why", () -> trouble(node).contains("database"));
            assertThat(get(id, "/health/ready").get("detail").asText()).contains("database");
        }
        await("the lead was offered in vain", () -> {
            int offers = 0;
            for (JsonNode line : get(3, "/api/cluster").get("explanations")) {
                offers += line.get("text").asText().contains("nobody-to-hand-over-to") ? 1 : 0;
            }
            return offers > 0;
        });
        assertThat(get(3, "/api/cluster").get("term").asLong()).isEqualTo(term);

        PROXIES.values().forEach(FaultProxy::heal);
        await("the principal writes", () -> acceptsLogins(3));
        assertThat(get(3, "/api/cluster").get("term").asLong()).isEqualTo(term);
    }

    @Test
    void nodeThatGetsNothingFromTheCoordinatorNamesTheLink(@TempDir Path directory) throws Exception {
        String own = PostgresFixture.url();
        try (TestCluster broken =
                new TestCluster(directory, 3, ReplicatedLog.Settings.DEFAULTS, id -> List.of("--store=" + own))) {
            broken.useTimes(ClusterTimes.SHORT);
            broken.startAll();
            ReadinessIT.checkBrokenLinkIsNamed(broken);
        }
    }

    /** A cluster that replaced all its machines, or lost their directories, still has everything in the database. */
    @Test
    void newNodesGetTokenAboveThatInDatabase() throws Exception {
        String own = PostgresFixture.url();
        TestCluster first = new TestCluster(
                dir.resolve("first"), 1, ReplicatedLog.Settings.DEFAULTS, id -> List.of("--store=" + own));
        try (first) {
            first.start(1);
            first.record("a");
        }
        try (Connection connection = DriverManager.getConnection(own);
                Statement statement = connection.createStatement()) {
            statement.execute("UPDATE regente_fencing SET token = 1000");
        }
        try (TestCluster anew = new TestCluster(
                dir.resolve("anew"), 1, ReplicatedLog.Settings.DEFAULTS, id -> List.of("--store=" + own))) {
            anew.start(1);
            assertThat(anew.record("a")).as("the database has it").isTrue();
            assertThat(anew.node(1).log().status().token()).isGreaterThan(1000);
        }
    }
}
