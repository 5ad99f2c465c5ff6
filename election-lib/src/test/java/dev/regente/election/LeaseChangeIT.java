package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.election.AwaitElection.awaitState;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.observe.Health;
import dev.regente.support.ClusterTimes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lease and the drift bound change node by node, over real connections. */
class LeaseChangeIT {
    @TempDir
    Path directory;

    @AutoClose
    private ElectionCluster cluster;

    private boolean isNamed;

    /** Each test sets its own leases. */
    @BeforeEach
    void createCluster() throws Exception {
        cluster = new ElectionCluster("orders", directory, 3);
        cluster.useTimes(ClusterTimes.SHORT);
    }

    /** Starts a node, or restarts it. */
    private Election start(int id, UnaryOperator<ElectionBuilder> settings) throws ElectionStartException {
        if (cluster.nodes().containsKey(id)) {
            cluster.stop(id);
        }
        ElectionBuilder builder = settings.apply(cluster.builder(id));
        return isNamed
                ? cluster.add(id, cluster.startHost(builder).election("shard").open())
                : cluster.start(builder);
    }

    @ParameterizedTest
    @CsvSource({"BULLY, false", "RING, true"})
    void leaseGoesUpAndDownNodeByNode(Algorithm algorithm, boolean named) throws Exception {
        isNamed = named;
        for (int id = 1; id <= 3; id++) {
            start(id, b -> b.algorithm(algorithm).lease(Duration.ofSeconds(2)));
        }
        cluster.awaitLeader();
        for (int seconds : new int[] {3, 1}) {
            for (int id = 3; id >= 1; id--) {
                start(
                        id,
                        b -> b.algorithm(algorithm)
                                .lease(Duration.ofSeconds(seconds))
                                .maxClockDriftPpm(seconds * 20_000L));
                cluster.awaitLeader();
            }
        }
        assertThat(cluster.nodes().values())
                .allMatch(each -> each.config().lease().equals(Duration.ofSeconds(1)));
    }

    /** The leader's own lease is an hour. Of 10 minutes, a drift of 20 % leaves two thirds. */
    @ParameterizedTest
    @CsvSource({"false, 10000, 589", "true, 10000, 589", "false, 200000, 400"})
    void leaderCountsTheLeaseOfItsVoters(boolean named, long driftPpm, long seconds) throws Exception {
        isNamed = named;
        Election leader = start(3, b -> b.lease(Duration.ofHours(1)));
        for (int id = 1; id <= 2; id++) {
            start(
                    id,
                    b -> b.lease(Duration.ofMinutes(10))
                            .maxClockDriftPpm(driftPpm)
                            .priority(ElectionBuilder.NEVER));
        }
        awaitState(leader, Election::isLeader);

        assertThat(leader.lead().orElseThrow().remaining())
                .isBetween(Duration.ofSeconds(seconds - 300), Duration.ofSeconds(seconds));
    }

    /** Otherwise a deployment would stop the next node, and the leader would lose its majority. */
    @Test
    void formerLeaderIsNotReadyWhileItsQuarantineKeepsItFromSupportingTheNextOne() throws Exception {
        cluster.useTimes(ClusterTimes.LONG);
        int former = cluster.startAll();
        cluster.stop(former);
        cluster.awaitLeader();

        Election restarted = start(former, b -> b.lease(Duration.ofHours(1)));
        awaitState(restarted, each -> each.leadership().leader().isPresent());

        awaitExplanation(restarted, Explanation.EARLIER_LEASE_MILLIS);
        assertThat(Health.whyNotReady(restarted)).isPresent();
        assertThat(restarted.whyMute()).isPresent();
    }

    @Test
    void leaseThatIsTooShortForTheHeartbeatOfAPeerIsRefusedOnBothSides() throws Exception {
        start(
                1,
                b -> b.heartbeat(Duration.ofSeconds(1))
                        .timeout(Duration.ofSeconds(5))
                        .lease(Duration.ofSeconds(5)));
        start(2, b -> b);

        for (Election each : cluster.nodes().values()) {
            awaitExplanation(each, "is too short for the heartbeat of node 1");
            assertThat(each.leadership().leader()).isEmpty();
        }
    }
}
