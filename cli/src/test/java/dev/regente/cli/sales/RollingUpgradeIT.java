package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.cli.Main;
import dev.regente.cli.SharedClasses;
import dev.regente.sales.client.model.NodeAddress;
import dev.regente.sales.client.model.ReportQuery;
import dev.regente.sales.client.model.Sale;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.file.SaleBatch;
import dev.regente.sales.file.model.SaleDetails;
import dev.regente.sales.file.model.SaleRow;
import dev.regente.support.ReleasedLibraries;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replaces the previous release of the server by this build and then goes back, one node at a time, while sales
 * continue. A coordinator of each build also changes the members beside a node of the other.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES) // with an empty cache, it compiles the release
class RollingUpgradeIT {
    private static final String JOAO = "12345678901";
    private static final String ANA = "45678901234";
    private static final String LUCAS = "56789012345";

    @TempDir
    private Path directory;

    @Test
    void rollingUpgradeAndRollbackLoseNoSale() throws Exception {
        List<String> newer = SharedClasses.options();
        List<String> older = List.of("-cp", ReleasedLibraries.OF_CHECKOUT.findClassPathOfPreviousServer());
        Map<Integer, List<String>> builds = new ConcurrentHashMap<>();
        try (RealCluster cluster =
                RealCluster.start(directory.resolve("cluster"), id -> builds.getOrDefault(id, older))) {
            SellerThread seller = new SellerThread(cluster);
            seller.start();
            for (List<String> build : List.of(newer, older)) {
                for (int id : List.of(1, 2, 3)) {
                    builds.put(id, build);
                    restart(cluster, id);
                    seller.awaitMoreSales();
                    if (id == 1) {
                        cluster.awaitServing(3);
                        recordPayment(cluster);
                        changeMembers(cluster, build, "remove", "1");
                        seller.awaitMoreSales();
                        changeMembers(
                                cluster,
                                builds.getOrDefault(3, older),
                                "add",
                                cluster.peers().split(",", -1)[0]);
                        seller.awaitMoreSales();
                    }
                }
            }
            seller.end();

            assertEverySaleOnceOnEveryNode(cluster, seller.recorded);
        }
    }

    /** Stops the node gracefully, as a service manager does, so that a coordinator transfers its leadership. */
    private static void restart(RealCluster cluster, int id) throws Exception {
        cluster.processes().stop(id);
        cluster.processes().awaitEnd(id);
        cluster.processes().start(id);
        SalesClient client = cluster.client();
        RealCluster.await(
                "node " + id + " is back and has what the coordinator has", () -> caughtUp(cluster, client, id));
    }

    /** A payment needs a later layout of log entries than a plain sale, and both releases must read it. */
    private static void recordPayment(RealCluster cluster) throws Exception {
        SalesClient ana = cluster.client();
        ana.login(ANA, "demo");
        SaleDetails details = new SaleDetails(false, null, "pix", null);
        SaleRow sale = new SaleRow(
                0, UUID.randomUUID().toString(), "martins-1", "1.00", "2024-03-04", ANA, null, null, "", details);
        ana.recordBatch(new SaleBatch(List.of(sale)), UUID.randomUUID(), "till.csv");
    }

    private void changeMembers(RealCluster cluster, List<String> build, String action, String node) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(build);
        command.addAll(List.of(Main.class.getName(), "server", action, node, "--peers", cluster.peers()));
        ReleasedLibraries.run(directory, command.toArray(String[]::new));
    }

    private static boolean caughtUp(RealCluster cluster, SalesClient client, int id) throws Exception {
        int coordinator = cluster.serving().orElseThrow();
        JsonNode view =
                client.fetchClusterViewFrom(NodeAddress.parse(cluster.address(coordinator)), Duration.ofMinutes(1));
        JsonNode own = client.fetchClusterViewFrom(NodeAddress.parse(cluster.address(id)), Duration.ofMinutes(1));
        long end = 0;
        for (JsonNode node : view.path("nodes")) {
            end = Math.max(end, node.path("lastIndex").asLong());
        }
        return !own.path("leader").isNull()
                && own.path("nodes").get(id - 1).path("lastIndex").asLong() + 50 >= end;
    }

    private static void assertEverySaleOnceOnEveryNode(RealCluster cluster, List<UUID> recorded) throws Exception {
        SalesClient manager = cluster.client();
        manager.login(LUCAS, "demo");
        JsonNode total = manager.fetchReport(new ReportQuery(ReportQuery.Kind.SELLER, JOAO, null, null, null, null));
        // Two of the sample sales are João's.
        assertThat(total.path("count").asInt()).isEqualTo(recorded.size() + 2);
        List<String> expected = recorded.stream().map(UUID::toString).toList();
        for (int id : cluster.processes().ids()) {
            NodeAddress node = NodeAddress.parse(cluster.address(id));
            RealCluster.await(
                    "node " + id + " holds the last sale",
                    () -> listOwnCopy(manager, node).contains(expected.getLast()));
            assertThat(listOwnCopy(manager, node))
                    .as("the sales on node %s", id)
                    .filteredOn(sale -> !sale.startsWith("demo-"))
                    .containsExactlyInAnyOrderElementsOf(expected);
        }
    }

    /** Returns the ids of João's sales in the node's own database. */
    private static List<String> listOwnCopy(SalesClient client, NodeAddress node) throws Exception {
        List<String> ids = new ArrayList<>();
        String path = "/api/sales?stale=true&limit=500&seller=" + JOAO;
        String after = "";
        while (true) {
            JsonNode page = client.fetchLocalCopyFrom(node, path + after, Duration.ofMinutes(1))
                    .orElseThrow();
            page.path("sales").forEach(sale -> ids.add(sale.path("id").asText()));
            if (!page.hasNonNull("next")) {
                return ids;
            }
            after = "&after=" + URLEncoder.encode(page.get("next").asText(), StandardCharsets.UTF_8);
        }
    }

    /** Records sales until it is stopped. */
    private static final class SellerThread extends Thread {
        private final RealCluster cluster;
        private final List<UUID> recorded = Collections.synchronizedList(new ArrayList<>());
        private final ConcurrentLinkedQueue<Exception> errors = new ConcurrentLinkedQueue<>();
        private volatile boolean ended;

        SellerThread(RealCluster cluster) {
            super("selling");
            this.cluster = cluster;
            setDaemon(true);
        }

        @Override
        public void run() {
            try {
                SalesClient client = cluster.client();
                client.login(JOAO, "demo");
                while (!ended) {
                    UUID id = UUID.randomUUID();
                    client.recordSale(Sale.datedToday(id, "martins-1", "1.00"));
                    recorded.add(id);
                    Thread.sleep(20);
                }
            } catch (Exception e) {
                errors.add(e);
            }
        }

        void awaitMoreSales() {
            int before = recorded.size();
            RealCluster.await("sales go on", () -> recorded.size() > before + 5 || !errors.isEmpty());
            assertThat(errors).isEmpty();
        }

        void end() throws InterruptedException {
            ended = true;
            join(300_000);
            assertThat(errors).isEmpty();
            assertThat(isAlive()).isFalse();
        }
    }
}
