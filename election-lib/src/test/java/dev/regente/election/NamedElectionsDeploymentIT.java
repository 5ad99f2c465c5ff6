package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.election.AwaitElection.awaitState;
import static dev.regente.election.AwaitElection.awaitVoters;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.observe.Health;
import dev.regente.support.ClusterTimes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator does with nodes that have named elections. */
class NamedElectionsDeploymentIT {
    private static final String SHARD = "shard-1";

    @TempDir
    Path directory;

    @AutoClose
    private ElectionCluster cluster;

    /** Starts nodes without any election. */
    private void startHosts(int count, ClusterTimes times) throws Exception {
        cluster = new ElectionCluster("orders", directory, count);
        cluster.useTimes(times);
        for (int id : cluster.ids()) {
            cluster.startHost(cluster.builder(id).advertise("https://n" + id, Map.of("zone", "z".repeat(800))));
        }
    }

    private Election open(int id) {
        return cluster.host(id).election(SHARD).open();
    }

    private List<Election> openOn(int... ids) {
        List<Election> all = IntStream.of(ids).mapToObj(this::open).toList();
        cluster.awaitLeader(SHARD, ids);
        return all;
    }

    private static void awaitReady(Election election) {
        awaitState(election, each -> Health.whyNotReady(each).isEmpty());
    }

    /** Of five, the fourth finds a leader, but gets its vote only when the fifth has opened the election too. */
    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void eachNodeIsReadyWhileAnElectionIsOpenedAndClosedNodeByNode(int count) throws Exception {
        startHosts(count, ClusterTimes.SHORT);
        Election first = open(1);
        awaitReady(first);
        awaitExplanation(first, Explanation.NOT_OPEN_ON + "=[n2, n3");
        assertThat(first.explain().toSentence()).contains("This election waits to be opened on nodes 2");
        assertThat(cluster.host(1).explain().detail("notOpenElsewhere")).contains("[" + SHARD + "]");
        for (int id = 2; id <= count; id++) {
            Election next = open(id);
            if (id == count / 2 + 1) {
                awaitState(next, each -> each.leadership().leader().isPresent());
            }
            awaitReady(next);
        }
        cluster.awaitLeader(SHARD, cluster.ids());
        assertThat(cluster.host(1).explain().detail("notOpenElsewhere")).isEmpty();

        for (int id = count; id > 1; id--) {
            cluster.host(id).elections().get(0).close();
            awaitReady(first);
        }
        awaitState(first, each -> each.leadership().leader().isEmpty());
        awaitReady(first);
    }

    @Test
    void nodeWithoutAMajorityIsNotReady() throws Exception {
        startHosts(3, ClusterTimes.LONG);
        Election first = open(1);
        awaitReady(first);
        cluster.stop(2);
        cluster.stop(3);

        awaitState(first, each -> Health.whyNotReady(each).orElse("").contains("1 of 3 voters is reachable"));
        assertThat(cluster.host(1).explain().detail("notOpenElsewhere")).isEmpty();
    }

    @Test
    void everyNodeKnowsTheServiceOfTheLeader() throws Exception {
        startHosts(3, ClusterTimes.LONG);
        for (Election each : openOn(1, 2, 3)) {
            awaitState(
                    each,
                    election -> election.leaderService()
                            .map(Service::address)
                            .equals(Optional.of("https://"
                                    + election.leadership()
                                            .leader()
                                            .map(NodeId::toString)
                                            .orElse(""))));
            assertThat(each.services().values())
                    .hasSize(3)
                    .allMatch(service -> service.labels().equals(Map.of("zone", "z".repeat(800))));
        }
    }

    @Test
    void remedyForALostDiskWorks() throws Exception {
        startHosts(3, ClusterTimes.SHORT);
        List<Election> before = openOn(1, 2, 3);
        cluster.stop(3);
        cluster.startHost(cluster.builder(3).data(directory.resolve("empty")));
        Election wiped = open(3);

        awaitExplanation(wiped, "replacesLostDisk()");
        assertThat(Health.whyNotReady(wiped).orElseThrow()).contains("replacesLostDisk()");
        assertThat(wiped.explain() + wiped.explain().toSentence() + wiped.whyMute())
                .doesNotContain("node replace");

        cluster.stop(3);
        cluster.startHost(cluster.builder(3).data(directory.resolve("empty")).replacesLostDisk());
        awaitVoters(List.of(before.get(0), before.get(1), open(3)));
    }

    @Test
    void damagedDirectoryIsRefusedWithTheRemedyForNamedElections() throws Exception {
        startHosts(2, ClusterTimes.LONG);
        cluster.stop(1);
        Files.delete(directory.resolve("n1/elections.journal"));

        assertThatThrownBy(() -> cluster.startHost(cluster.builder(1)))
                .hasMessageEndingWith("run the application with replacesLostDisk()");
    }

    @Test
    void changeOfVotersIsRefusedWithARemedyThatWorks() throws Exception {
        startHosts(3, ClusterTimes.SHORT);
        Election first = openOn(1, 2, 3).get(0);

        assertThatThrownBy(() -> first.members().remove(3, progress -> {}))
                .isInstanceOf(Members.RefusedException.class)
                .hasMessageStartingWith("the members of a cluster with named elections")
                .hasMessageContaining("stop all nodes");

        cluster.stopAll();
        for (int id = 1; id <= 5; id++) {
            cluster.startHost(cluster.builder(id, cluster.peers(1, 2, 3, 4, 5)));
        }
        assertThat(openOn(1, 2, 3, 4, 5)).hasSize(5);
    }
}
