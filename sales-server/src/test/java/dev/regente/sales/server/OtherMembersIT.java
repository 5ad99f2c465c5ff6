package dev.regente.sales.server;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Members;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the machines of a sales cluster while it records sales. */
class OtherMembersIT {
    private static final int MACHINES = 6;

    private final List<String> steps = new ArrayList<>();
    private final AtomicInteger sold = new AtomicInteger();

    @Test
    void allMachinesAreReplacedAndHaveAllSales(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = new TestCluster(directory, MACHINES)) {
            String[] each = cluster.peers.split(",");
            String first = String.join(",", each[0], each[1], each[2]);
            for (int id = 1; id <= 3; id++) {
                cluster.start(id, first);
            }
            cluster.awaitLeader();
            AtomicBoolean ends = new AtomicBoolean();
            CompletableFuture<Integer> seller =
                    CompletableFuture.supplyAsync(() -> sell(cluster, ends), Thread.ofPlatform()::start);
            for (int id = 4; id <= MACHINES; id++) {
                cluster.start(id, first + "," + each[id - 1] + "/observer");
                Members members = cluster.node(id).election().members();
                members.add(id, each[id - 1].substring(2), steps::add);
                members.remove(id - 3, steps::add);
                cluster.stop(id - 3);
                int before = sold.get();
                await("sales go on", () -> sold.get() > before + 7 || seller.isDone());
            }
            ends.set(true);
            int sales = seller.get();

            assertThat(steps).contains("n4 joins as an observer first", "n4 gets its vote", "n1 leaves");
            assertThat(sales).isGreaterThan(20);
            for (int id = 4; id <= MACHINES; id++) {
                SalesNode node = cluster.node(id);
                // nine are of the demonstration
                await(
                        "node " + id + " has all",
                        () -> node.database().read(view -> view.queryLastSequenceNumber()) == 9 + sales);
                assertThat(node.log().status().nodes())
                        .extracting(member -> member.id().number() + " " + member.role())
                        .containsExactlyInAnyOrder("4 voter", "5 voter", "6 voter");
            }
        }
    }

    private int sell(TestCluster cluster, AtomicBoolean ends) {

        try {
            while (!ends.get()) {
                cluster.record("s-" + sold.get());
                sold.incrementAndGet();
            }
            return sold.get();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
