package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Algorithm;
import dev.regente.election.Election;
import dev.regente.election.Safety;
import dev.regente.election.kernel.NodeId;
import dev.regente.support.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three nodes over real sockets, with links that are cut one way. */
class OneWayCutIT {
    private static final int NODES = 3;
    private static final Duration USUAL = Duration.ofMillis(500);
    /** So long that a leader does not lose its lease on a busy machine. */
    private static final Duration LONG = Duration.ofSeconds(2);

    private final List<Election> nodes = new ArrayList<>();
    private FaultyNetwork network;

    private void start(Algorithm algorithm, Duration timeout) throws Exception {
        network = FaultyNetwork.of(NODES, 7);
        for (int id = 1; id <= NODES; id++) {
            nodes.add(Election.builder("cut")
                    .node(id)
                    .peers(network.peers(id))
                    .algorithm(algorithm)
                    .safety(Safety.LEASED)
                    .timeout(timeout)
                    .lease(timeout)
                    .volatileData()
                    .build()
                    .start());
        }
        // a node that starts late gets its vote only when all others have answered it
        await(
                "all vote and agree at the start",
                () -> allAgree()
                        && nodes.stream().allMatch(node -> node.whyMute().isEmpty()));
    }

    @AfterEach
    void stop() {
        nodes.forEach(Election::close);
        if (network != null) {
            network.close();
        }
    }

    private Optional<NodeId> leaderOf(int id) {
        return nodes.get(id - 1).leadership().leader();
    }

    /** Whether all nodes agree on a leader, which leads. */
    private boolean allAgree() {
        Optional<NodeId> first = leaderOf(1);
        for (int id = 2; id <= NODES; id++) {
            if (!leaderOf(id).equals(first)) {
                return false;
            }
        }
        return first.isPresent() && nodes.get(first.get().number() - 1).isLeader();
    }

    /** Whether another node leads. That this one does not is not enough: its lease may expire on a busy machine. */
    private boolean anotherLeads(int except) {
        for (int id = 1; id <= NODES; id++) {
            if (id != except && nodes.get(id - 1).isLeader()) {
                return true;
            }
        }
        return false;
    }

    private void await(String what, BooleanSupplier condition) {
        Await.await(
                condition::getAsBoolean,
                () -> what + ": " + nodes.stream().map(Election::explain).toList());
    }

    @Test
    void followerCutOffFromLeaderFollowsByHearsay() throws Exception {
        start(Algorithm.BULLY, LONG);
        int leader = leaderOf(1).orElseThrow().number();
        int follower = leader == 1 ? 2 : 1;
        long term = nodes.get(leader - 1).leadership().term();
        network.link(leader, follower).cut();
        await(
                "the follower knows its leader from others",
                () -> nodes.get(follower - 1).leadership().hearsay());
        assertThat(nodes.get(leader - 1).isLeader()).isTrue();
        assertThat(nodes.get(leader - 1).leadership().term()).isEqualTo(term);
        network.heal();
        await("all agree after the cut", this::allAgree);
    }

    @ParameterizedTest
    @EnumSource(Algorithm.class)
    void leaderThatCannotSendOrReceiveIsReplaced(Algorithm algorithm) throws Exception {
        start(algorithm, USUAL);
        int mute = leaderOf(1).orElseThrow().number();
        long term = nodes.get(mute - 1).leadership().term();
        network.cutOutbound(mute);
        await("another leads", () -> anotherLeads(mute));
        network.heal();
        await("all agree after the cut", this::allAgree);
        assertThat(nodes.get(0).leadership().term()).isGreaterThan(term);

        int deaf = leaderOf(1).orElseThrow().number();
        for (int other = 1; other <= NODES; other++) {
            if (other != deaf) {
                network.link(other, deaf).delay(Duration.ofMillis(10), Duration.ofMillis(40));
                network.link(deaf, other).delay(Duration.ofMillis(10), Duration.ofMillis(40));
            }
        }
        network.cutInbound(deaf);
        await("another leads on a slow network", () -> anotherLeads(deaf));
        network.heal();
        await("all agree", this::allAgree);
    }
}
