package dev.regente.kit;

import static dev.regente.support.Await.await;

import dev.regente.election.Algorithm;
import dev.regente.election.Election;
import dev.regente.election.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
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

    private final List<Election> nodes = new ArrayList<>();
    private FaultyNetwork network;

    @AfterEach
    void stop() {
        nodes.forEach(Election::close);
        network.close();
    }

    @ParameterizedTest
    @EnumSource(Algorithm.class)
    void leadsAgainAsSoonAsItsLinksAreBack(Algorithm algorithm) throws Exception {
        network = FaultyNetwork.of(CANDIDATE, 7);
        for (int id = 1; id <= CANDIDATE; id++) {
            nodes.add(Election.builder("witnessed")
                    .node(id)
                    .peers(network.peers(id))
                    .role(id == CANDIDATE ? Role.VOTER : Role.WITNESS)
                    .algorithm(algorithm)
                    .timeout(TIMEOUT)
                    .lease(Duration.ofSeconds(2))
                    .data(directory.resolve("n" + id))
                    .withoutWarmUp()
                    .build()
                    .start());
        }
        Election candidate = nodes.get(CANDIDATE - 1);
        Supplier<?> states = () -> nodes.stream().map(Election::explain).toList();
        await(
                () -> candidate.isLeader()
                        && nodes.stream().allMatch(node -> node.whyMute().isEmpty()),
                states);

        network.link(CANDIDATE, 1).blackHole();
        network.link(CANDIDATE, 2).blackHole();
        // Its lease has run out, and it waits for the answers to a pre-vote that was lost.
        await(() -> candidate.explain().toString().matches(".*phase=(CHECKING|LAP).*"), states);
        network.heal();

        await(candidate::isLeader, states);
    }
}
