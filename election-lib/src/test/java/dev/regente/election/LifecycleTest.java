package dev.regente.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stops, restarts and recovers real nodes, for the quick build. Each is a cluster of its own that leads at once, and each wait is for a
 * callback. {@code RecoveryIT} and {@code LifecycleStressIT} do more with several nodes.
 */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class LifecycleTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    @TempDir
    Path directory;

    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

    @Test
    void stoppedElectionTakesPartAgainUntilItIsClosed() throws Exception {
        List<String> events = new CopyOnWriteArrayList<>();
        Election election = SingleNode.builder("stops")
                .data(directory)
                .onElected(lead -> events.add("elected " + lead.token()))
                .onRevoked((lead, reason) -> events.add("revoked " + lead.token() + " " + reason))
                .build();
        election.stop();
        for (int token = 1; token <= 3; token++) {
            election.start();
            assertThat(election.awaitLeader(LONG).self()).isTrue();
            assertThat(election.lead().orElseThrow().token()).isEqualTo(token);
            election.stop();
            assertThat(election.isLeader()).isFalse();
            assertThat(election.explain().key()).isEqualTo("stopped");
        }
        assertThat(events)
                .containsExactly(
                        "elected 1",
                        "revoked 1 CLOSED",
                        "elected 2",
                        "revoked 2 CLOSED",
                        "elected 3",
                        "revoked 3 CLOSED");
        election.close();
        assertThatThrownBy(election::start).hasMessage("this election was closed: build a new one");
    }

    @Test
    void failedNodeEndsItsLeadershipAndLeadsAgainOnTheSamePort() throws Exception {
        try (Election election = SingleNode.builder("recovers")
                .data(directory)
                .onElected(lead -> heard.add("elected " + lead.token()))
                .onRevoked((lead, reason) -> heard.add("revoked " + reason + ", valid " + lead.isValid()))
                .build()
                .start()) {
            assertThat(heard.take()).isEqualTo("elected 1");
            int port = election.port();
            election.local().requireDriver().loop().runOnLoop(Failures.NO_MEMORY::now);
            assertThat(heard.take()).isEqualTo("revoked BROKEN, valid false");
            assertThat(heard.take()).isEqualTo("elected 2");
            assertThat(election.port()).isEqualTo(port);
        }
    }

    @Test
    void recoveredNodeRunsTheElectionsThatAreStillOpen() throws Exception {
        try (ElectionNode node =
                SingleNode.builder("many").data(directory).buildNode().start()) {
            Election closed = open(node, "closed", 1);
            Election kept = open(node, "kept", 1);
            closed.close();
            kept.local().requireDriver().loop().runOnLoop(Failures.DEFECT::now);
            assertThat(heard.take()).isEqualTo("kept elected 2");
            assertThat(node.elections()).containsExactly(kept);
            assertThat(closed.explain().key()).isEqualTo("stopped");

            // a second close does not concern the next election of that name
            Election next = open(node, "closed", 2);
            closed.close();
            assertThat(node.find("closed")).containsSame(next);
            assertThat(next.isLeader()).isTrue();
            assertThatThrownBy(next::stop).isInstanceOf(IllegalStateException.class);
        }
    }

    private Election open(ElectionNode node, String name, int expectedToken) throws InterruptedException {
        Election election = node.election(name)
                .onElected(lead -> heard.add(name + " elected " + lead.token()))
                .open();
        assertThat(heard.take()).isEqualTo(name + " elected " + expectedToken);
        return election;
    }

    @Test
    void failedStartLeavesNothingOpenAndMayBeRepeated() throws Exception {
        try (Election first =
                        SingleNode.builder("twice").data(directory).build().start();
                Election second = SingleNode.builder("twice").data(directory).build()) {
            assertThatThrownBy(second::start)
                    .isInstanceOfSatisfying(
                            ElectionStartException.class,
                            e -> assertThat(e.isTemporary()).isTrue());
            assertThat(second.explain().key()).isEqualTo("not-started");
            first.stop();
            assertThat(second.start().awaitLeader(LONG).self()).isTrue();
        }
    }
}
