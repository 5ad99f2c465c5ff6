package dev.regente.sales.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.sales.database.SalesDatabase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The log and its database give up nothing that is still needed, and keep nothing of what has failed. */
class FailuresAtLimitsTest {
    @TempDir
    Path directory;

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "an open file cannot be moved there")
    void logIsNotCompactedWhileTheDatabaseCannotBeSynced() throws Exception {
        BlockingQueue<Object> results = new LinkedBlockingQueue<>();
        try (SalesDatabase database = SalesDatabase.open(directory.resolve("sales.db"), "n1");
                SnapshotTransfer transfer = new SnapshotTransfer(
                        database,
                        directory,
                        new SnapshotSpace(directory.toFile()),
                        "n1",
                        1_000_000,
                        () -> 0,
                        node -> 0,
                        (to, request) -> results.add("next task"),
                        file -> {})) {
            database.apply(List.of(new SalesDatabase.CommittedEntry(1, 1, Value.of(new byte[0]))));
            Path wal = directory.resolve("sales.db-wal");
            Path moved = Files.move(wal, directory.resolve("moved"));
            Files.createDirectory(wal);
            transfer.syncDatabaseForCompaction(results::add);
            transfer.fetchSnapshot(NodeId.of(2), 0);
            assertThat(results.poll(5, TimeUnit.MINUTES)).isEqualTo("next task");

            Files.delete(wal);
            Files.move(moved, wal);
            transfer.syncDatabaseForCompaction(results::add);
            assertThat(results.poll(5, TimeUnit.MINUTES)).isEqualTo(1L);
        }
    }

    @Test
    void failedReadsReturnTheirConnections() {
        try (SalesDatabase database = SalesDatabase.open(directory.resolve("sales.db"), "n1")) {
            for (int i = 0; i < 20; i++) {
                assertThatThrownBy(() -> database.read(view -> {
                            throw new IllegalStateException("got a connection");
                        }))
                        .hasMessage("got a connection");
            }
        }
    }

    @Test
    void failedRequestsFreeTheirPlaces() {
        AtomicBoolean accepts = new AtomicBoolean();
        PendingRequests<String> requests = new PendingRequests<>(request -> accepts.get());
        for (boolean replicaAccepts : List.of(false, true, true)) {
            accepts.set(replicaAccepts);
            long waiting = IntStream.range(0, 10_010)
                    .mapToObj(i -> i % 2 == 0 ? requests.confirmRead() : requests.propose(Value.of(new byte[0])))
                    .filter(answer -> !answer.isDone())
                    .count();
            assertThat(waiting).isEqualTo(replicaAccepts ? 10_000 : 0);
            if (replicaAccepts) {
                requests.failAll(SalesLogException.notDone("no majority"));
            }
        }
    }
}
