package dev.regente.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an election takes part again after {@link Election#stop}. */
class StopAndStartIT {
    private static final Duration LONG = Duration.ofMinutes(5);

    @TempDir
    Path directory;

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
}
