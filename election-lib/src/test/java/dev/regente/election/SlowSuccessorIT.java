package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.platform.ProcessFileSystem;
import dev.regente.election.platform.VolatileDisk;
import dev.regente.support.ClusterTimes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes over real sockets. The witness 1 and node 2 are healthy, and node 3 has a disk that a test can slow down. */
class SlowSuccessorIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    @TempDir
    Path directory;

    private ElectionCluster cluster;
    private final List<String> reasonsOfNode3 = new CopyOnWriteArrayList<>();
    private VolatileDisk disk;
    private Path slowDirectory;

    @BeforeEach
    void prepare() throws Exception {
        disk = new VolatileDisk();
        slowDirectory = disk.startProcess(Integer.MAX_VALUE).resolve("n3");
        cluster = new ElectionCluster("slow", directory, 3);
        // Both tests wait for the end of the timeout.
        cluster.useTimes(ClusterTimes.SHORT.withTimeout(TIMEOUT).withLease(Duration.ofSeconds(3)));
    }

    @AfterEach
    void closeAll() throws Exception {
        setBeforeFsync(() -> {});
        cluster.close();
        disk.close();
    }

    private void setBeforeFsync(Runnable action) {
        ((ProcessFileSystem) slowDirectory.getFileSystem()).setBeforeFsync(action);
    }

    /** Founds the cluster, and leaves node 3 stopped. */
    private Election electNode2(Preemption preemption) throws Exception {
        Election first = start(1, preemption);
        Election second = start(2, preemption);
        start(3, Preemption.sticky());
        cluster.awaitLeader();
        cluster.stop(3);
        reasonsOfNode3.clear();
        await("node 2 leads", () -> second.isLeader() || first.handOff(2).join().done());
        return second;
    }

    private Election start(int id, Preemption preemption) throws Exception {
        return cluster.start(cluster.builder(id, cluster.peers().replaceFirst(",", "/witness,"))
                .preemption(preemption)
                .data(id == 3 ? slowDirectory : cluster.data(id))
                .listener(event -> {
                    if (id == 3) {
                        reasonsOfNode3.add(event.reason());
                    }
                }));
    }

    @Test
    void preferredLeaderAsksOnlyOnceItsDiskIsFast() throws Exception {
        Preemption preemption = Preemption.afterStable(TIMEOUT.multipliedBy(4));
        electNode2(preemption);
        setBeforeFsync(() -> new CompletableFuture<Void>()
                .completeOnTimeout(null, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join());
        Election preferred = start(3, preemption);

        awaitExplanation(preferred, "its disk is too slow to win an election");
        reasonsOfNode3.removeIf("does-not-ask-for-the-lead"::equals);
        await("a hold-down ends", () -> reasonsOfNode3.contains("does-not-ask-for-the-lead"));
        assertThat(reasonsOfNode3).doesNotContain("asks-for-the-lead");

        setBeforeFsync(() -> {});
        await("node 3 leads", preferred::isLeader);
    }

    @Test
    void removalOfTheLeaderStopsWhenNoFollowerWins() throws Exception {
        Election leader = electNode2(Preemption.sticky());
        start(3, Preemption.sticky());
        cluster.awaitLeader();
        // Node 3 cannot store its vote for itself before node 2 has won again.
        setBeforeFsync(() -> await("node 2 leads again", leader::isLeader));

        assertThatThrownBy(() -> leader.members().remove(2, step -> {}))
                .isInstanceOf(Members.RefusedException.class)
                .hasMessageStartingWith("no follower can take over: [n3] got the leadership and failed to win");
        assertThat(leader.isLeader()).isTrue();

        setBeforeFsync(() -> {});
        leader.members().remove(2, step -> {});
        assertThat(cluster.node(3).members().list())
                .extracting(Members.Member::id)
                .containsExactly(1, 3);
    }
}
