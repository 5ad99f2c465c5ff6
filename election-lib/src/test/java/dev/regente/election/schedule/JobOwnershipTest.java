package dev.regente.election.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.SingleNode;
import dev.regente.election.schedule.SlotStore.Slot;
import dev.regente.election.schedule.kernel.JobStateRow.Lock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests clusters that share a store and a job name. A job without an owner acts as those of 0.14 do. */
class JobOwnershipTest {
    private JobCluster nodes = new JobCluster(Duration.ofSeconds(10));

    private ScheduledJob deploy(int node, int period, String cluster) {
        nodes.deploy(node, Schedule.every(Duration.ofSeconds(period)));
        return nodes.jobs.get(node).ownedBy(cluster);
    }

    private void pollAsLeaders(int second, int... leaders) {
        for (int node : leaders) {
            nodes.lead(node, node);
            nodes.at(second).poll(node);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 95, 200})
    void eachClusterRunsEachSlot(int nameLength) {
        deploy(1, 10, "a".repeat(nameLength));
        deploy(2, 10, "a".repeat(nameLength) + "b");
        pollAsLeaders(0, 1, 2);
        pollAsLeaders(10, 1, 2);
        pollAsLeaders(20, 2, 1);
        assertThat(nodes.ran).containsExactly("n1 10", "n2 10", "n2 20", "n1 20");
        assertThat(nodes.store.rows.keySet()).allMatch(name -> name.length() <= SlotStore.LONGEST_NAME);
    }

    @Test
    void onlyClusterKeepsItsRowsThroughAnUpgradeAndBack() {
        deploy(2, 10, "shop");
        pollAsLeaders(10, 1, 2);
        pollAsLeaders(20, 2, 3);
        pollAsLeaders(30, 3);
        assertThat(nodes.ran).containsExactly("n1 10", "n2 20", "n3 30");
    }

    @Test
    void secondClusterNeitherRepeatsNorLosesAStoredSlot() throws Exception {
        pollAsLeaders(10, 3);
        deploy(1, 10, "billing");
        nodes.poll(1);
        nodes.at(35);
        ScheduledJob shop = deploy(2, 10, "shop").catchesUp(5);
        assertThat(shop.lastSlot()).isEmpty();
        pollAsLeaders(35, 2);
        assertThat(nodes.ran).containsExactly("n3 10", "n2 20", "n2 30");
        assertThat(deploy(3, 10, "shop").lastSlot()).contains(Instant.ofEpochSecond(30));
    }

    @Test
    void newClusterWithAnotherScheduleHasNoSlotsBeforeItsDeployment() {
        deploy(1, 100, "billing");
        pollAsLeaders(100, 1);
        nodes.at(155);
        deploy(2, 10, "shop").catchesUp(10);
        pollAsLeaders(160, 2);
        assertThat(nodes.ran).containsExactly("n1 100", "n2 160");
    }

    @ParameterizedTest
    @CsvSource({"true, n1 10;n2 20", "false, n1 10;n2 10;n2 20"})
    void secondClusterWaitsForARunAndRepeatsItOnlyIfItStaysUnfinished(
            boolean ends, String runs, @TempDir Path directory) throws Exception {
        SlotStore store = SlotStore.inFiles(directory);
        nodes = new JobCluster(Duration.ofSeconds(10), store);
        deploy(1, 10, "billing");
        deploy(2, 10, "shop").repeatsInterrupted();
        pollAsLeaders(10, 1);
        storeRun(store, false, false);
        pollAsLeaders(11, 2, 2, 2);
        assertThat(nodes.ran).containsExactly("n1 10");

        storeRun(store, ends, true);
        pollAsLeaders(20, 2, 2);
        assertThat(nodes.ran).containsExactly(runs.split(";"));
    }

    private static void storeRun(SlotStore store, boolean isDone, boolean isReleased) throws Exception {
        Slot lock = JobRows.encode(new Lock(3_600_000, 5, 0, isReleased));
        store.replace("job", store.read("job").orElseThrow(), new Slot(Instant.ofEpochSecond(10), 1, isDone));
        store.replace("job/running", store.read("job/running").orElseThrow(), lock);
    }

    @Test
    void clusterThatIsRenamedTwiceRepeatsNoSlot() {
        deploy(1, 10, "first");
        pollAsLeaders(10, 1);
        deploy(2, 10, "second");
        pollAsLeaders(20, 2);
        nodes.at(25);
        deploy(3, 10, "third").catchesUp(5);
        pollAsLeaders(30, 3);
        assertThat(nodes.ran).containsExactly("n1 10", "n2 20", "n3 30");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void electionNamesTheClusterUnlessTheJobIsMovingFromAnother(boolean isMoving, @TempDir Path directory)
            throws Exception {
        SlotStore store = SlotStore.inFiles(directory);
        for (String cluster : List.of("billing", "shop")) {
            ScheduledJob job = new ScheduledJob(
                    "cleanup",
                    Schedule.every(Duration.ofSeconds(10)),
                    store,
                    SlotWorkRunner.createPlain((slot, token) -> {}),
                    nodes.clock());
            nodes.at(nodes.clock().instant().getEpochSecond() + 10);
            try (Election election =
                    SingleNode.builder(cluster).volatileData().build().start()) {
                election.awaitLeader(Duration.ofMinutes(5));
                assertThat((isMoving ? job.takesOverWhenLate() : job).runDue(election))
                        .isOne();
            }
            String row = cluster.equals("billing") || isMoving ? "cleanup" : "cleanup@shop";
            assertThat(store.read(row).map(Slot::time)).contains(nodes.clock().instant());
        }
    }
}
