package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.cli.Main;
import dev.regente.sales.client.model.NodeAddress;
import dev.regente.sales.client.model.ReportQuery;
import dev.regente.sales.client.model.Sale;
import dev.regente.sales.client.model.SalesClient;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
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
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replaces an older build of the server by this one and then rolls back, one node at a time, while sales continue. The
 * older build is the class path in the system property {@code regente.olderBuild}. Without it, with
 * {@code -Dregente.long=true}, it is this build, packed as jars with another version.
 */
@EnabledIf("wanted")
class RollingUpgradeIT {
    private static final String JOAO = "12345678901";
    private static final String LUCAS = "56789012345";

    @TempDir
    private Path directory;

    static boolean wanted() {
        return Boolean.getBoolean("regente.long") || System.getProperty("regente.olderBuild") != null;
    }

    @Test
    void rollingUpgradeAndRollbackLoseNoSale() throws Exception {
        String newer = System.getProperty("java.class.path");
        String given = System.getProperty("regente.olderBuild", "");
        String older = given.isEmpty() ? packAsJars(newer, "0.0.9-older") : given;
        assertThat(run(older, "--version")).contains(given.isEmpty() ? "0.0.9-older" : "regente");
        Map<Integer, String> builds = new ConcurrentHashMap<>();
        try (RealCluster cluster =
                RealCluster.start(directory.resolve("cluster"), id -> builds.getOrDefault(id, older))) {
            SellerThread seller = new SellerThread(cluster);
            seller.start();
            for (String build : List.of(newer, older)) {
                for (int id : List.of(1, 2, 3)) {
                    builds.put(id, build);
                    restart(cluster, id);
                    int before = seller.recorded.size();
                    RealCluster.await("sales go on", () -> seller.recorded.size() > before + 5);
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
        RealCluster.await("node " + id + " is back and has what the coordinator has", () -> caughtUp(cluster, id));
    }

    private static boolean caughtUp(RealCluster cluster, int id) throws Exception {
        SalesClient client = cluster.client();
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
        for (int id : cluster.processes().ids()) {
            NodeAddress node = NodeAddress.parse(cluster.address(id));
            UUID last = recorded.get(recorded.size() - 1);
            RealCluster.await("node " + id + " holds the last sale", () -> holds(manager, node, last));
            for (UUID sale : recorded) {
                assertThat(holds(manager, node, sale))
                        .as("sale %s on node %s", sale, id)
                        .isTrue();
            }
        }
    }

    private static boolean holds(SalesClient client, NodeAddress node, UUID sale) throws Exception {
        return client.fetchLocalCopyFrom(node, "/api/sales/" + sale + "?stale=true", Duration.ofMinutes(1))
                .isPresent();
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

        void end() throws InterruptedException {
            ended = true;
            join(300_000);
            assertThat(errors).isEmpty();
            assertThat(isAlive()).isFalse();
        }
    }

    /** Packs the product's own classes as jars with another version. Dependencies stay where they are. */
    private String packAsJars(String classPath, String version) throws IOException {
        List<String> entries = new ArrayList<>();
        Path stamp = directory.resolve("stamp/dev/regente/cli");
        Files.createDirectories(stamp);
        Files.writeString(stamp.resolve("version.txt"), version);
        entries.add(directory.resolve("stamp").toString());
        int number = 0;
        for (String entry : classPath.split(File.pathSeparator)) {
            Path path = Path.of(entry);
            entries.add(Files.isDirectory(path) ? jar(path, "part-" + number++).toString() : entry);
        }
        return String.join(File.pathSeparator, entries);
    }

    private Path jar(Path classes, String name) throws IOException {
        Path jar = directory.resolve(name + ".jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
                Stream<Path> files = Files.walk(classes)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                out.putNextEntry(
                        new JarEntry(classes.relativize(file).toString().replace(File.separatorChar, '/')));
                Files.copy(file, out);
                out.closeEntry();
            }
        }
        return jar;
    }

    private static String run(String classPath, String argument) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        classPath,
                        Main.class.getName(),
                        argument)
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        return output;
    }
}
