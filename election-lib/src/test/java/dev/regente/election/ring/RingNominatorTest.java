package dev.regente.election.ring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionMessage.Cannot;
import dev.regente.election.protocol.ElectionMessage.HopAck;
import dev.regente.election.protocol.ElectionMessage.LapEntry;
import dev.regente.election.protocol.ElectionMessage.LapId;
import dev.regente.election.protocol.ElectionMessage.Nominate;
import dev.regente.election.protocol.ElectionMessage.Nominated;
import dev.regente.election.protocol.NominatingNode;
import dev.regente.election.protocol.RecordedEffects.Sent;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules of {@code docs/internals/protocol/ring.md}, on a ring of nodes 1, 2 and 3. The timeout is 500 ms. */
class RingNominatorTest {
    private static final long SECOND = 1_000_000_000;
    private final NominatingNode one = new NominatingNode(1, RingNominator::new);
    private final NominatingNode two = new NominatingNode(2, RingNominator::new);
    private final NominatingNode three = new NominatingNode(3, RingNominator::new);

    /** The state of a node that knows no leader and has links to these voters. */
    private static LapEntry entry(int node, int... proven) {
        List<NodeId> links =
                java.util.Arrays.stream(proven).mapToObj(NodeId::of).toList();
        return new LapEntry(NodeId.of(node), 0, true, true, null, 0, 0, 0, links);
    }

    private static Nominate lap(int initiator, long seq, int hopsLeft, LapEntry... entries) {
        return new Nominate(new LapId(NodeId.of(initiator), 1, seq), 5, hopsLeft, SECOND, List.of(entries));
    }

    private static Nominate sentLap(NominatingNode node) {
        return (Nominate) node.effects.sent().stream()
                .map(Sent::body)
                .filter(Nominate.class::isInstance)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void lapGoesToNextNodeOfRing() {
        two.begin();
        assertThat(two.effects.sent()).singleElement().satisfies(sent -> {
            assertThat(sent.to()).isEqualTo(3);
            assertThat(((Nominate) sent.body()).entries())
                    .extracting(LapEntry::node)
                    .containsExactly(NodeId.of(2));
        });
    }

    @Test
    void deadSuccessorIsSkippedAtOnceAndSilentOneAfterHalfATimeout() {
        two.disconnect(3);
        two.begin();
        assertThat(two.effects.sent()).singleElement().satisfies(sent -> assertThat(sent.to())
                .isEqualTo(1));

        three.begin();
        assertThat(three.effects.sent()).singleElement().satisfies(sent -> assertThat(sent.to())
                .isEqualTo(1));
        String hop = three.effects.timers().keySet().stream()
                .filter(timer -> timer.startsWith("HOP"))
                .findFirst()
                .orElseThrow();
        assertThat(three.effects.timers()).containsEntry(hop, 250L);
        three.fire(hop);
        assertThat(three.effects.sent()).singleElement().satisfies(sent -> assertThat(sent.to())
                .isEqualTo(2));
    }

    @Test
    void nodeAddsItsStateAcknowledgesAndForwards() {
        two.receive(1, lap(1, 1, 6, entry(1)));
        List<Sent> sent = two.effects.sent();
        assertThat(sent.get(0)).isEqualTo(new Sent(1, new HopAck(1, 5)));
        assertThat(sent.get(1).to()).isEqualTo(3);
        Nominate forwarded = (Nominate) sent.get(1).body();
        assertThat(forwarded.entries()).extracting(LapEntry::node).containsExactly(NodeId.of(1), NodeId.of(2));
        assertThat(forwarded.hopsLeft()).isEqualTo(5);
    }

    @Test
    void lapIsHandledOnceAndEndsAtItsHopLimit() {
        two.receive(1, lap(1, 1, 6, entry(1)));
        two.effects.sent();
        two.receive(1, lap(1, 1, 6, entry(1)));
        assertThat(two.effects.sent()).containsExactly(new Sent(1, new HopAck(1, 5)));
        two.receive(1, lap(1, 2, 0, entry(1)));
        assertThat(two.effects.sent()).containsExactly(new Sent(1, new HopAck(1, 5)));
    }

    @Test
    void bestNodeOfReturnedLapIsNominated() {
        one.begin();
        Nominate own = sentLap(one);
        one.receive(3, new Nominate(own.id(), 9, 3, SECOND, List.of(entry(1), entry(2, 1, 3), entry(3, 1, 2))));
        assertThat(one.effects.sent()).anySatisfy(sent -> assertThat(sent.body())
                .isInstanceOfSatisfying(
                        Nominated.class, it -> assertThat(it.nominee()).isEqualTo(NodeId.of(3))));
        assertThat(one.decisions).isEmpty();
    }

    @Test
    void nodeWithoutProvenLinksIsNotNominated() {
        one.begin();
        Nominate own = sentLap(one);
        one.receive(3, new Nominate(own.id(), 9, 3, SECOND, List.of(entry(1), entry(2, 1, 3), entry(3))));
        assertThat(one.effects.sent()).anySatisfy(sent -> assertThat(sent.body())
                .isInstanceOfSatisfying(
                        Nominated.class, it -> assertThat(it.nominee()).isEqualTo(NodeId.of(2))));
    }

    @Test
    void bestConnectedNodeCampaignsAfterDirectAnswersOfMajority() {
        three.begin();
        three.agree(1);
        assertThat(three.decisions).containsExactly("campaign");
    }

    @Test
    void lostLapWithoutMajorityBacksOff() {
        one.begin();
        one.fire("LAP");
        assertThat(one.decisions).containsExactly("back off");
    }

    @Test
    void higherNodeDropsLapOfLowerWhileItsOwnIsOut() {
        three.begin();
        three.effects.sent();
        three.receive(1, lap(1, 1, 6, entry(1)));
        assertThat(three.effects.sent()).containsExactly(new Sent(1, new HopAck(1, 5)));
    }

    @Test
    void nominatedNodeThatFollowsLeaderDeclines() {
        three.leaderless = false;
        LapId id = new LapId(NodeId.of(1), 1, 4);
        three.receive(2, new Nominated(id, 8, 5, SECOND, NodeId.of(3), 0, SECOND));
        assertThat(three.effects.sent()).contains(new Sent(1, new Cannot(1, 4, "leader-alive")));
        assertThat(three.decisions).isEmpty();
    }
}
