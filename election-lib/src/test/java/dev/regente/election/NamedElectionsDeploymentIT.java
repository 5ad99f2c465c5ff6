package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.election.AwaitElection.awaitState;
import static dev.regente.election.AwaitElection.awaitVoters;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.observe.Health;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator does with nodes that have named elections. */
class NamedElectionsDeploymentIT {
    private static final String SHARD = "shard-1";

    @TempDir
    Path directory;

    private final Map<Integer, ElectionNode> nodes = new TreeMap<>();
    private String peers;

    @AfterEach
    void closeAll() {
        nodes.values().forEach(ElectionNode::close);
    }

    private ElectionBuilder describe(int id) {
        return Election.builder("orders")
                .node(id)
                .peers(peers)
                .withoutWarmUp()
                .lease(Duration.ofSeconds(2))
                .data(directory.resolve("n" + id));
    }

    private void start(int id, ElectionBuilder builder) throws ElectionStartException {
        nodes.put(id, builder.buildNode().start());
    }

    private void startAll(int count) throws Exception {
        peers = LoopbackPorts.peers(count);
        for (int id = 1; id <= count; id++) {
            start(id, describe(id).advertise("https://n" + id, Map.of("zone", "z".repeat(800))));
        }
    }

    private Election open(int id) {
        return nodes.get(id).election(SHARD).open();
    }

    private List<Election> openEverywhere() {
        List<Election> all = nodes.keySet().stream().map(this::open).toList();
        awaitVoters(all);
        return all;
    }

    private static void awaitReady(Election election) {
        awaitState(election, each -> Health.whyNotReady(each).isEmpty());
    }

    /** Of five, the fourth finds a leader, but gets its vote only when the fifth has opened the election too. */
    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void eachNodeIsReadyWhileAnElectionIsOpenedAndClosedNodeByNode(int count) throws Exception {
        startAll(count);
        Election first = open(1);
        awaitReady(first);
        awaitExplanation(first, Explanation.NOT_OPEN_ON + "=[n2, n3");
        assertThat(first.explain().toSentence()).contains("This election waits to be opened on nodes 2");
        assertThat(nodes.get(1).explain().detail("notOpenElsewhere")).contains("[" + SHARD + "]");
        for (int id = 2; id <= count; id++) {
            Election next = open(id);
            if (id == count / 2 + 1) {
                awaitState(next, each -> each.leadership().leader().isPresent());
            }
            awaitReady(next);
        }
        awaitVoters(nodes.values().stream().map(node -> node.elections().get(0)).toList());
        assertThat(nodes.get(1).explain().detail("notOpenElsewhere")).isEmpty();

        for (int id = count; id > 1; id--) {
            nodes.get(id).elections().get(0).close();
            awaitReady(first);
        }
        awaitState(first, each -> each.leadership().leader().isEmpty());
        awaitReady(first);
    }

    @Test
    void nodeWithoutAMajorityIsNotReady() throws Exception {
        startAll(3);
        Election first = open(1);
        awaitReady(first);
        nodes.remove(2).close();
        nodes.remove(3).close();

        awaitState(first, each -> Health.whyNotReady(each).orElse("").contains("1 of 3 voters is reachable"));
        assertThat(nodes.get(1).explain().detail("notOpenElsewhere")).isEmpty();
    }

    @Test
    void everyNodeKnowsTheServiceOfTheLeader() throws Exception {
        startAll(3);
        for (Election each : openEverywhere()) {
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
        startAll(3);
        List<Election> before = openEverywhere();
        nodes.get(3).close();
        start(3, describe(3).data(directory.resolve("empty")));
        Election wiped = open(3);

        awaitExplanation(wiped, "replacesLostDisk()");
        assertThat(Health.whyNotReady(wiped).orElseThrow()).contains("replacesLostDisk()");
        assertThat(wiped.explain() + wiped.explain().toSentence() + wiped.whyMute())
                .doesNotContain("node replace");

        nodes.get(3).close();
        start(3, describe(3).data(directory.resolve("empty")).replacesLostDisk());
        awaitVoters(List.of(before.get(0), before.get(1), open(3)));
    }

    @Test
    void damagedDirectoryIsRefusedWithTheRemedyForNamedElections() throws Exception {
        startAll(2);
        nodes.get(1).close();
        Files.delete(directory.resolve("n1/elections.journal"));

        assertThatThrownBy(() -> start(1, describe(1)))
                .hasMessageEndingWith("run the application with replacesLostDisk()");
    }

    @Test
    void changeOfVotersIsRefusedWithARemedyThatWorks() throws Exception {
        String five = LoopbackPorts.peers(5);
        peers = five.substring(0, five.indexOf(",4="));
        for (int id = 1; id <= 3; id++) {
            start(id, describe(id));
        }
        Election first = openEverywhere().get(0);

        assertThatThrownBy(() -> first.members().remove(3, progress -> {}))
                .isInstanceOf(Members.RefusedException.class)
                .hasMessageStartingWith("the members of a cluster with named elections")
                .hasMessageContaining("stop all nodes");

        closeAll();
        peers = five;
        for (int id = 1; id <= 5; id++) {
            start(id, describe(id));
        }
        assertThat(openEverywhere()).hasSize(5);
    }
}
