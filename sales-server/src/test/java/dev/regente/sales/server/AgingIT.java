package dev.regente.sales.server;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.platform.Journal;
import dev.regente.sales.database.SalesView;
import dev.regente.sales.log.ReplicatedLog;
import dev.regente.sales.replica.ReplicaConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real nodes with small thresholds grow old, and neither their logs nor their directories grow with them. */
class AgingIT {
    private static final int THRESHOLD = 30;
    private static final ReplicaConfig REPLICA = new ReplicaConfig(
            ReplicaConfig.Timing.DEFAULTS, new ReplicaConfig.Limits(16, 64 * 1024, 128 * 1024, 4, 1024, 20, 8, 4096));
    private static final ReplicatedLog.Settings SMALL = new ReplicatedLog.Settings(REPLICA, 1_000_000, THRESHOLD);

    private enum Step {
        RESTARTS,
        FAILOVER,
        CATCH_UP
    }

    @TempDir
    private Path directory;

    private int recorded;

    private void record(TestCluster cluster, int count) throws Exception {
        for (int i = 0; i < count; i++) {
            cluster.record("s-" + recorded++);
        }
    }

    private static Journal.Size measureLog(TestCluster cluster, int id) throws IOException {
        return Journal.measure(cluster.data(id).resolve("replica-journal.journal"));
    }

    private void awaitAllSales(TestCluster cluster) throws Exception {
        for (int id : cluster.nodes().keySet()) {
            cluster.awaitReady(id);
            await(
                    "all sales on node " + id,
                    () -> cluster.node(id).database().read(SalesView::queryLastSequenceNumber) == 9 + recorded);
        }
    }

    @Test
    void logsAndFilesStayBoundedThroughRestartsFailoversAndCatchUps() throws Exception {
        Random random = new Random(1);
        List<Step> steps = new ArrayList<>();
        Collections.nCopies(Boolean.getBoolean("regente.long") ? 20 : 2, List.of(Step.values()))
                .forEach(steps::addAll);
        Collections.shuffle(steps, random);
        try (TestCluster cluster = new TestCluster(directory, 3, SMALL, id -> List.of())) {
            cluster.startAll();
            awaitAllSales(cluster);
            int files = cluster.data(3).toFile().list().length;
            for (Step step : steps) {
                age(cluster, step, 1 + random.nextInt(3));
                for (int id : cluster.nodes().keySet()) {
                    // Besides its entries, a journal has a record for each term.
                    await(
                            "a short log after " + step,
                            () -> measureLog(cluster, id).records() < 2 * THRESHOLD
                                    && measureLog(cluster, id).bytes() < 600 * THRESHOLD);
                    await(
                            "no further files after " + step,
                            () -> cluster.data(id).toFile().list().length <= files
                                    && !Files.exists(cluster.data(id).resolve("copy-to-give.db")));
                }
            }
        }
    }

    private void age(TestCluster cluster, Step step, int drawn) throws Exception {
        switch (step) {
            case RESTARTS -> {
                // No process of this node lives to see a threshold of new entries.
                for (int i = 0; i < 4; i++) {
                    restart(cluster, drawn, 0);
                    record(cluster, THRESHOLD * 2 / 3);
                    awaitAllSales(cluster);
                }
            }
            case FAILOVER -> {
                cluster.transferTo(3);
                restart(cluster, 3, 5);
            }
            case CATCH_UP -> {
                long applied = cluster.node(drawn).database().appliedIndex();
                restart(cluster, drawn, 4 * THRESHOLD);
                assertThat(cluster.node(drawn)
                                .database()
                                .installedSnapshotPosition()
                                .index())
                        .isGreaterThan(applied);
            }
        }
    }

    private void restart(TestCluster cluster, int id, int missedSales) throws Exception {
        cluster.stop(id);
        record(cluster, missedSales);
        cluster.start(id);
        awaitAllSales(cluster);
    }

    @ParameterizedTest
    @CsvSource({"1000000, 30", "5000, 1000000"})
    void longLogIsCompactedAtTheStartOrNamesTheHeapThatItNeeds(long maxBytes, long maxEntries) throws Exception {
        try (TestCluster old = new TestCluster(directory, 1)) {
            old.start(1);
            record(old, 3 * THRESHOLD);
        }
        ReplicatedLog.Settings settings = new ReplicatedLog.Settings(REPLICA, maxBytes, maxEntries);
        try (TestCluster cluster = new TestCluster(directory, 1, settings, id -> List.of())) {
            long enough = (measureLog(cluster, 1).estimateHeapBytes() + 2) / 3 * 4;
            LogHeapCheck.check(cluster.data(1), enough);
            assertThatThrownBy(() -> LogHeapCheck.check(cluster.data(1), enough - 1))
                    .hasMessageContaining("once with REGENTE_JAVA_OPTS=-Xmx")
                    .isInstanceOfSatisfying(
                            StartException.class,
                            e -> assertThat(e.isTemporary()).isFalse());
            cluster.start(1);
            await("compacted", () -> measureLog(cluster, 1).records() < THRESHOLD);
            awaitAllSales(cluster);
            LogHeapCheck.check(cluster.data(1), 50_000);
        }
    }
}
