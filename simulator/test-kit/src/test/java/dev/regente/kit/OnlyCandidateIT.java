package dev.regente.kit;

import static dev.regente.support.Await.await;

import dev.regente.election.Algorithm;
import dev.regente.election.Election;
import dev.regente.election.Role;
import dev.regente.support.ClusterTimes;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One candidate and two witnesses over real sockets, with a lease far below the timeout. */
class OnlyCandidateIT {
    private static final int CANDIDATE = 3;
    /** So long that the test fails if the candidate waits for the deadline of an attempt, or for a back-off. */
    private static final Duration TIMEOUT = Duration.ofHours(1);

    @TempDir
    Path directory;

    private ProxiedCluster cluster;
    private FaultyNetwork network;

    @AfterEach
    void stop() {
        cluster.close();
        network.close();
    }

    @ParameterizedTest
    @EnumSource(Algorithm.class)
    void leadsAgainAsSoonAsItsLinksAreBack(Algorithm algorithm) throws Exception {
        network = FaultyNetwork.of(CANDIDATE, 7);
        cluster = new ProxiedCluster(
                network,
                CANDIDATE,
                (id, node) -> node.role(id == CANDIDATE ? Role.VOTER : Role.WITNESS)
                        .algorithm(algorithm)
                        .data(directory.resolve("n" + id)));
        cluster.useTimes(ClusterTimes.SHORT.withTimeout(TIMEOUT).withLease(Duration.ofSeconds(2)));
        Election candidate = cluster.node(cluster.startAll());

        network.link(CANDIDATE, 1).blackHole();
        network.link(CANDIDATE, 2).blackHole();
        // Its lease has run out, and it waits for the answers to a pre-vote that was lost.
        await(() -> candidate.explain().toString().matches(".*phase=(CHECKING|LAP).*"));
        network.heal();

        await(candidate::isLeader);
    }
}
