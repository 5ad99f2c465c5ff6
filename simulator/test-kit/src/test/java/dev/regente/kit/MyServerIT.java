package dev.regente.kit;

import static dev.regente.support.Await.await;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.regente.election.Election;
import dev.regente.election.ElectionStartException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** The example of docs/simulator/property-tests.md. */
class MyServerIT {
    @Test
    void anotherNodeTakesOverWhenLeaderCannotSend() throws Exception {
        try (FaultyNetwork network = FaultyNetwork.of(3, 42);
                Election n1 = node(network, 1);
                Election n2 = node(network, 2);
                Election n3 = node(network, 3)) {
            List<Election> nodes = List.of(n1, n2, n3);
            Election first = awaitLeader(nodes, null);

            network.cutOutbound(numberOf(first)); // it receives from the others, and they receive nothing from it
            Election second = awaitLeader(nodes, first);
            assertFalse(first.isLeader()); // its lease ended before the second lead began

            network.heal();
            await(() -> first.leadership()
                    .leader()
                    .filter(leader -> second.leadership().leader().equals(Optional.of(leader)))
                    .isPresent());
        }
    }

    private static int numberOf(Election node) {
        return node.config().self().number();
    }

    private static Election awaitLeader(List<Election> nodes, Election except) throws InterruptedException {
        // a node that starts late gets its vote only when all others have answered it
        await(() -> nodes.stream().allMatch(node -> node == except || hasLeaderAndVote(node)));
        AtomicReference<Election> leader = new AtomicReference<>();
        await(() -> {
            nodes.stream().filter(node -> node != except && node.isLeader()).forEach(leader::set);
            return leader.get() != null;
        });
        return leader.get();
    }

    private static boolean hasLeaderAndVote(Election node) {
        return node.leadership().leader().isPresent() && node.whyMute().isEmpty();
    }

    private static Election node(FaultyNetwork network, int id) throws ElectionStartException {
        return Election.builder("test")
                .node(id)
                .peers(network.peers(id))
                .volatileData()
                .build()
                .start();
    }
}
