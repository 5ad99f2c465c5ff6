package dev.regente.sales.server;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.log.ReplicatedLog;
import dev.regente.sales.replica.ReplicaConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Real nodes whose logs keep only a few entries: a node that was away receives a copy of the state. */
class SnapshotIT {
    private static final int MANY = 60;
    private static final ReplicaConfig.Limits LIMITS =
            new ReplicaConfig.Limits(16, 64 * 1024, 128 * 1024, 4, 1024, 20, 8, 4096);
    private static final ReplicatedLog.Settings FEW_ENTRIES =
            new ReplicatedLog.Settings(new ReplicaConfig(ReplicaConfig.Timing.DEFAULTS, LIMITS), 1_000_000, 10);

    @TempDir
    private static Path dir;

    private static TestCluster cluster;
    private static int recorded;

    @BeforeAll
    static void start() throws Exception {
        cluster = new TestCluster(dir, 3, FEW_ENTRIES, id -> List.of());
        cluster.startAll();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void awaitPrincipalAndCopies() throws Exception {
        cluster.transferTo(3);
        awaitAllSales(cluster);
    }

    private static void awaitAllSales(TestCluster of) throws Exception {
        for (int id = 1; id <= 3; id++) {
            int node = id;
            await("node " + id + " has all", () -> countSales(of, node) == 9 + recorded);
        }
    }

    private static void record(int count) throws Exception {
        for (int i = 0; i < count; i++) {
            cluster.record("s-" + recorded++);
        }
    }

    private static long countSales(TestCluster of, int id) {
        return of.node(id).database().read(view -> view.queryLastSequenceNumber());
    }

    @Test
    void returningNodeInstallsCopyAndFollowsLog() throws Exception {
        cluster.stop(1);
        record(MANY);
        cluster.start(1);
        awaitAllSales(cluster);
        assertThat(cluster.node(1).database().installedSnapshotPosition().index())
                .as("by a copy")
                .isGreaterThan(0);
        record(20);
        awaitAllSales(cluster);
        cluster.stop(1);
        cluster.start(1);
        awaitAllSales(cluster);
    }

    @Test
    void returningPrincipalLeadsAfterInstallingCopy() throws Exception {
        cluster.stop(3);
        record(MANY);
        cluster.start(3);
        await("the principal takes the leadership back by itself", () -> cluster.serves(3));
        assertThat(countSales(cluster, 3)).isEqualTo(9 + recorded);
        record(5);
        awaitAllSales(cluster);
    }

    @Test
    void missingDatabaseIsCopiedFromOtherNode() throws Exception {
        record(MANY);
        cluster.stop(1);
        for (String name : new String[] {"sales.db", "sales.db-wal", "sales.db-shm"}) {
            Files.deleteIfExists(cluster.data(1).resolve(name));
        }
        cluster.start(1);
        awaitAllSales(cluster);
    }

    @Test
    void replacedDiskVotesAfterLearning() throws Exception {
        record(MANY);
        cluster.stop(1);
        delete(cluster.data(1));
        cluster.start(1);
        assertThat(cluster.node(1).election().explain().toString()).contains("mute=");
        cluster.stop(1);
        cluster.replaceDisk(1);
        cluster.start(1);
        record(5);
        awaitAllSales(cluster);
        cluster.awaitReady(1);
        cluster.stop(2);
        record(1);
        // a sale is acknowledged before its transaction commits
        await("committed with the replaced node's copy", () -> countSales(cluster, 3) == 9 + recorded);
        cluster.start(2);
    }

    @Test
    void newClusterStartsFromBackup() throws Exception {
        record(MANY);
        // a sale is acknowledged before its transaction commits
        awaitAllSales(cluster);
        String backup = dir.resolve("backup.db").toString();
        String from = cluster.data(3).toString();
        assertThat(run("backup", "--data", from, "--to", backup)).isZero();
        assertThat(run("verify", "--file", backup)).isZero();
        assertThat(run("backup", "--data", from, "--to", backup))
                .as("never over an old one")
                .isEqualTo(2);
        try (TestCluster anew = new TestCluster(dir.resolve("anew"), 3, FEW_ENTRIES, id -> List.of())) {
            for (int id = 1; id <= 3; id++) {
                String[] restore = {
                    "restore", "--from", backup, "--data", anew.data(id).toString(), "--id", "" + id
                };
                assertThat(run(restore)).isZero();
                assertThat(run(restore)).as("never over anything").isEqualTo(2);
            }
            anew.startAll();
            assertThat(anew.record("s-0")).as("the new ones have the old sales").isTrue();
            awaitAllSales(anew);
        }
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private static int run(String... arguments) {
        return new CommandLine(new ServerCommand()).execute(arguments);
    }
}
