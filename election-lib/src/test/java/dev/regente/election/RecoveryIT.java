package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.election.AwaitElection.awaitState;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.observe.Health;
import dev.regente.support.ClusterTimes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** After a failure such as a full heap, the application hears of the end of its lead, and the node works again. */
class RecoveryIT {
    private final List<String> heard = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    private ElectionBuilder alone() {
        return SingleNode.builder("recovery").data(directory.resolve("n1"));
    }

    private void hears(String what) throws Exception {
        await(() -> heard.contains(what), () -> what + ", but the application heard " + heard);
    }

    @ParameterizedTest
    @EnumSource(Failures.class)
    void leaderLeadsAgainWithNewToken(Failures kind) throws Exception {
        try (Election election = alone().onElected(lead -> heard.add("elected " + lead.token()))
                .onRevoked((lead, reason) -> heard.add("revoked " + lead.token() + " " + reason + " " + lead.isValid()))
                .listener(event -> {
                    if (event.kind() != ElectionEvent.Kind.EXPLAIN) {
                        heard.add(event.kind() + " " + event.term());
                    }
                })
                .build()
                .start()) {
            hears("elected 1");
            int port = election.port();
            election.local().requireDriver().loop().runOnLoop(kind::now);
            hears("revoked 1 BROKEN false");
            hears("elected 2");
            hears("ELECTED 2");
            assertThat(heard)
                    .filteredOn(each -> each.matches("(?i)(elected|revoked).*"))
                    .containsSubsequence("elected 1", "revoked 1 BROKEN false", "elected 2")
                    .containsSubsequence("ELECTED 1", "REVOKED 1", "ELECTED 2")
                    .doesNotHaveDuplicates();
            assertThat(heard).doesNotContain("HALTED 0");
            assertThat(election.port()).isEqualTo(port);
            await(election::isLeader, () -> "the lead after " + heard);
            assertThat(Health.whyNotLive(election)).isEmpty();
        }
    }

    /** The others elect a leader, and the failed one follows it, with its vote. */
    @ParameterizedTest
    @EnumSource(names = {"TOKENS", "LEASED"})
    void failedLeaderOfThreeComesBack(Safety safety) throws Exception {
        try (ElectionCluster cluster = new ElectionCluster("recovery", directory, 3)) {
            cluster.useTimes(ClusterTimes.SHORT);
            cluster.configure((_, node) -> node.safety(safety));
            int leader = cluster.startAll();
            for (int round = 0; round < 2; round++) {
                Election failed = cluster.node(leader);
                long term = failed.leadership().term();

                failed.local().requireDriver().loop().runOnLoop(Failures.NO_MEMORY::now);

                awaitState(
                        failed,
                        node -> node.leadership().term() > term
                                && node.whyMute().isEmpty());
                leader = cluster.awaitLeader();
            }
        }
    }

    /** Also without a disk, and with a wish of the application that only the failed kernel knew. */
    @Test
    void allElectionsOfNodeGoOn() throws Exception {
        try (ElectionNode node =
                SingleNode.builder("recovery").volatileData().buildNode().start()) {
            for (String duty : List.of("a", "b")) {
                node.election(duty)
                        .onElected(lead -> heard.add(duty + " elected " + lead.token()))
                        .onRevoked((lead, reason) -> heard.add(duty + " revoked " + lead.token()))
                        .open();
            }
            hears("a elected 1");
            hears("b elected 1");
            Election resting = node.election("c").open();
            resting.control().request(new ElectionRequest.Eligible(false, "cold cache"));
            resting.stepDown(Duration.ofMillis(1));
            node.find("a").orElseThrow().local().requireDriver().loop().runOnLoop(Failures.NO_MEMORY::now);
            for (String duty : List.of("a", "b")) {
                hears(duty + " revoked 1");
                hears(duty + " elected 2");
            }
            assertThat(node.explain().toString()).isEqualTo("runs, elections=3");
            awaitExplanation(resting, "cold cache");
        }
    }

    /** A supervisor must restart the process: the application's kernel cannot be created anew. */
    @Test
    void nodeWithAttachedKernelHalts() throws Exception {
        try (Election election = alone().attach(AttachmentIT.counter(1, new ArrayList<>()))
                .onRevoked((lead, reason) -> heard.add("revoked " + reason))
                .listener(event -> heard.add(event.kind().toString()))
                .build()
                .start()) {
            await(election::isLeader, () -> "a lead");
            election.local().requireDriver().loop().runOnLoop(Failures.NO_MEMORY::now);
            hears("revoked BROKEN");
            hears("HALTED");
            assertThat(Health.whyNotLive(election).orElseThrow()).contains("thrown by a test");
        }
    }

    /** A close during the pause before a start after several failures ends the node at once. */
    @Test
    void closeEndsWaitingForNextStart() throws Exception {
        Election election = alone().build().start();
        for (int i = 0; i < 3; i++) {
            await(() -> election.explain().key().equals("leads"), () -> "a lead: " + election.explain());
            election.local().requireDriver().loop().runOnLoop(Failures.NO_MEMORY::now);
            await(() -> !election.explain().key().equals("leads"), () -> "its end");
        }
        election.close();
        assertThat(election.explain().toString()).contains("stopped");
        // the directory is free again
        try (Election next = alone().build().start()) {
            await(next::isLeader, () -> "a lead");
        }
    }
}
