package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.support.ClusterTimes;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Another process uses the id of a node that is down: the original node gets its place back. */
class DuplicateNodeIT {
    @TempDir
    Path directory;

    @AutoClose
    private ElectionCluster cluster;

    @BeforeEach
    void createCluster() throws Exception {
        cluster = new ElectionCluster("claimed", directory, 3);
    }

    @Test
    void nodeWithKnownDiskDisplacesOtherProcessWithSameId() throws Exception {
        // The original displaces the other process only after a timeout.
        cluster.useTimes(ClusterTimes.SHORT);
        cluster.startAll();
        cluster.stop(3);
        cluster.awaitLeader();

        ElectionBuilder other =
                cluster.builder(3).data(directory.resolve("other")).bind("127.0.0.1:0");
        try (Election stranger = other.build().start()) {
            String strange = "n3=connected with an unknown disk (a different data directory), so it cannot vote";
            cluster.nodes().values().forEach(node -> awaitExplanation(node, strange));

            cluster.start(3);
            awaitExplanation(stranger, "another process is connected as n3");
            cluster.awaitLeader();
            assertThat(cluster.node(1).explain().toString()).doesNotContain("unknown disk");

            // the majority needs the node that came back
            cluster.stop(2);
            cluster.awaitLeader();
        }
    }
}
