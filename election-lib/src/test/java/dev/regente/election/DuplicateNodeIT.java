package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.election.AwaitElection.awaitVoters;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.net.LoopbackPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Another process uses the id of a node that is down: the original node gets its place back. */
class DuplicateNodeIT {
    @TempDir
    Path directory;

    private String peers;
    private final List<Election> running = new ArrayList<>();

    @BeforeEach
    void chooseAddresses() throws Exception {
        peers = LoopbackPorts.peers(3);
    }

    @AfterEach
    void closeAll() {
        running.forEach(Election::close);
    }

    private Election start(int id, String disk, String bind) throws ElectionStartException {
        ElectionBuilder node = Election.builder("claimed")
                .node(id)
                .peers(peers)
                .heartbeat(Duration.ofMillis(50))
                .timeout(Duration.ofMillis(300))
                .lease(Duration.ofMillis(300))
                .data(directory.resolve(disk));
        Election election = (bind == null ? node : node.bind(bind)).build().start();
        running.add(election);
        return election;
    }

    /** The number of the leader on which these nodes agree, or 0. */
    private static int leader(Election... nodes) {
        List<Integer> known = Arrays.stream(nodes)
                .map(node -> node.leadership().leader().map(NodeId::number).orElse(0))
                .distinct()
                .toList();
        return known.size() == 1 ? known.get(0) : 0;
    }

    @Test
    void nodeWithKnownDiskDisplacesOtherProcessWithSameId() throws Exception {
        Election first = start(1, "n1", null);
        Election second = start(2, "n2", null);
        Election third = start(3, "n3", null);
        awaitVoters(List.of(first, second, third));
        third.close();
        await(() -> leader(first, second) % 3 != 0);

        Election stranger = start(3, "other", "127.0.0.1:0");
        String strange = "n3=connected with an unknown disk (a different data directory), so it cannot vote";
        await(() -> first.explain().toString().contains(strange)
                && second.explain().toString().contains(strange));
        Election back = start(3, "n3", null);
        await(() -> leader(first, second, back) != 0);
        awaitExplanation(stranger, "another process is connected as n3");
        awaitVoters(List.of(first, second, back));
        assertThat(first.explain().toString()).doesNotContain("strange");

        // the majority needs the node that came back
        second.close();
        await(() -> first.isLeader() || back.isLeader());
    }
}
