package dev.regente.election.nomination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionMessage.Cannot;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionMessage.HopAck;
import dev.regente.election.protocol.ElectionMessage.LapEntry;
import dev.regente.election.protocol.ElectionMessage.LapId;
import dev.regente.election.protocol.ElectionMessage.Nominate;
import dev.regente.election.protocol.ElectionMessage.Nominated;
import dev.regente.election.protocol.NominatingNode;
import dev.regente.election.protocol.Nominator;
import dev.regente.election.protocol.RecordedEffects.Sent;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
        assertThat(two.effects.sent())
                .singleElement()
                .satisfies(sent -> assertThat(sent.to()).isEqualTo(1));

        three.begin();
        assertThat(three.effects.sent())
                .singleElement()
                .satisfies(sent -> assertThat(sent.to()).isEqualTo(1));
        String hop = three.effects.timers().keySet().stream()
                .filter(timer -> timer.startsWith("HOP"))
                .findFirst()
                .orElseThrow();
        assertThat(three.effects.timers()).containsEntry(hop, 250L);
        three.fire(hop);
        assertThat(three.effects.sent())
                .singleElement()
                .satisfies(sent -> assertThat(sent.to()).isEqualTo(2));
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
        assertThat(one.effects.sent())
                .anySatisfy(sent -> assertThat(sent.body())
                        .isInstanceOfSatisfying(
                                Nominated.class, it -> assertThat(it.nominee()).isEqualTo(NodeId.of(3))));
        assertThat(one.decisions).isEmpty();
    }

    @Test
    void nodeWithoutProvenLinksIsNotNominated() {
        one.begin();
        Nominate own = sentLap(one);
        one.receive(3, new Nominate(own.id(), 9, 3, SECOND, List.of(entry(1), entry(2, 1, 3), entry(3))));
        assertThat(one.effects.sent())
                .anySatisfy(sent -> assertThat(sent.body())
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

    private static Nominated nomination(int initiator, int nominee, long aboveTerm, long withinNanos) {
        return new Nominated(
                new LapId(NodeId.of(initiator), 1, 4), 8, 5, SECOND, NodeId.of(nominee), aboveTerm, withinNanos);
    }

    private static List<String> sentTypes(NominatingNode node) {
        return node.effects.sent().stream()
                .map(sent -> sent.body().type() + " to " + sent.to())
                .toList();
    }

    /** Node 1 gets its lap back, and nominates node 3, which must wait 300 ms for a lease. Node 2 has voted in term 6. */
    private Nominated nominateThree() {
        one.begin();
        LapEntry barred = new LapEntry(NodeId.of(3), 0, true, true, null, 0, 300_000_000, 0, List.of(NodeId.of(2)));
        LapEntry voted = new LapEntry(NodeId.of(2), 0, true, true, null, 0, 0, 6, List.of(NodeId.of(3)));
        one.receive(3, new Nominate(sentLap(one).id(), 9, 3, SECOND, List.of(entry(1), voted, barred)));
        return (Nominated) one.effects.sent().get(1).body();
    }

    @Test
    void lapHasTwoRoundsOfHopsAndTimeForEachNode() {
        one.begin();
        Nominate lap = sentLap(one);
        assertThat(lap.hopsLeft()).isEqualTo(5);
        assertThat(lap.leftNanos()).isEqualTo(875_000_000);
        assertThat(one.effects.timers()).containsEntry("LAP", 875L);
    }

    @Test
    void nominationCarriesTheHighestTermAndTheLongestWait() {
        Nominated sent = nominateThree();
        assertThat(List.of(sent.aboveTerm(), one.observedTerm)).containsOnly(6L);
        assertThat(sent.withinNanos()).isEqualTo(1_300_000_000);
        assertThat(sent.hopsLeft()).isEqualTo(5);
        assertThat(one.effects.timers()).containsEntry("COORDINATOR", 1_300L).doesNotContainKey("LAP");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nomineeThatDeclinesOrIsLateIsPassedOverInTheNextLap(boolean declines) {
        nominateThree();
        one.receive(2, new Cannot(1, one.round(), "not the nominee"));
        one.receive(3, new Cannot(1, one.round() - 1, "an earlier lap"));
        one.receive(3, new Cannot(2, one.round(), "another process"));
        assertThat(one.effects.sent()).isEmpty();
        if (declines) {
            one.receive(3, new Cannot(1, one.round(), "cold cache"));
        } else {
            one.fire("COORDINATOR");
        }
        assertThat(one.effects.timers()).doesNotContainKey("COORDINATOR");

        one.receive(3, new Nominate(sentLap(one).id(), 9, 3, SECOND, List.of(entry(1), entry(2, 3), entry(3, 2))));

        assertThat(((Nominated) one.effects.sent().get(1).body()).nominee()).isEqualTo(NodeId.of(2));
    }

    @Test
    void lostNomineeEndsTheWait() {
        nominateThree();
        one.whyIneligible = "cold cache";
        one.disconnect(2);
        assertThat(one.decisions).isEmpty();
        one.disconnect(3);
        assertThat(one.decisions).containsExactly("back off");
    }

    @Test
    void acknowledgementOfThisProcessEndsTheWaitForAHop() {
        one.begin();
        long hop = sentLap(one).hop();
        one.receive(2, new HopAck(2, hop));
        assertThat(one.effects.timers()).containsKey("HOP-" + hop);
        one.receive(2, new HopAck(1, hop));
        one.disconnect(2);
        assertThat(one.effects.timers()).containsOnlyKeys("LAP");
        assertThat(one.effects.sent()).isEmpty();
    }

    @Test
    void lapWithNobodyLeftToVisitHasReturned() {
        one.begin();
        one.disconnect(2);
        one.disconnect(3);
        assertThat(sentTypes(one)).containsExactly("NOMINATE to 2", "NOMINATE to 3");
        assertThat(one.effects.timers()).containsExactly(Map.entry("LAP", 250L));
    }

    @Test
    void lapIsSentToItsInitiatorAgainUntilItsTimeIsUp() {
        three.receive(1, lap(1, 1, 6, entry(1)));
        for (int i = 0; i < 4; i++) {
            three.fire("HOP-1");
        }
        assertThat(sentTypes(three))
                .hasSize(5)
                .startsWith("HOP-ACK to 1")
                .containsOnly("HOP-ACK to 1", "NOMINATE to 1");
        assertThat(three.effects.timers()).isEmpty();
    }

    @Test
    void lapSkipsNodesThatItHasPassed() {
        two.receive(3, lap(1, 1, 6, entry(1), entry(3)));
        assertThat(sentTypes(two)).containsExactly("HOP-ACK to 3", "NOMINATE to 1");
    }

    @Test
    void lapOfAReplacedDiskIsNewAgain() {
        two.receive(1, lap(1, 9, 6, entry(1)));
        two.effects.sent();
        two.call(it -> it.onDiskReplaced(NodeId.of(1)));
        two.receive(1, lap(1, 1, 6, entry(1)));
        assertThat(sentTypes(two)).contains("NOMINATE to 3");
    }

    @Test
    void nodePassesANominationOnAndWaitsALimitedTime() {
        two.receive(1, nomination(1, 3, 0, 3_600 * SECOND));
        assertThat(sentTypes(two)).containsExactly("HOP-ACK to 1", "NOMINATED to 3");
        assertThat(two.decisions).containsExactly("withdraw");
        assertThat(two.effects.timers()).containsEntry("COORDINATOR", 2_000L);
    }

    @ParameterizedTest
    @CsvSource({"5, true", "6, false"})
    void nominationOfALowerNodeIsOutdatedByALaterVote(long promisedTerm, boolean waits) {
        three.promisedTerm = promisedTerm;
        three.receive(2, nomination(2, 1, 5, SECOND));
        assertThat(three.effects.timers().containsKey("COORDINATOR")).isEqualTo(waits);
    }

    @Test
    void nomineeProvesItsLinksBeforeItCampaigns() {
        two.receive(1, nomination(1, 2, 6, SECOND));
        assertThat(sentTypes(two)).containsExactly("HOP-ACK to 1", "NOMINATED to 3", "NOMINATE to 3");
        assertThat(two.observedTerm).isEqualTo(6);
        two.agree(1);
        assertThat(two.decisions).isEmpty();

        two.receive(1, nomination(3, 2, 6, SECOND));

        assertThat(two.decisions).containsExactly("campaign");
        assertThat(two.effects.timers()).doesNotContainKey("LAP");
    }

    @Test
    void candidateWithdrawsOnlyForAHigherNominee() {
        two.begin();
        two.agree(1);
        two.fire("LAP");
        two.receive(1, nomination(1, 1, 0, SECOND));
        assertThat(two.decisions).containsExactly("campaign");
        two.receive(1, nomination(3, 3, 0, SECOND));
        assertThat(two.decisions).containsExactly("campaign", "withdraw");
    }

    @Test
    void nominationWaitsForAHigherNodeThatMissedTheLapButAnswers() {
        one.begin();
        one.agree(3);
        one.receive(2, new Nominate(sentLap(one).id(), 9, 3, SECOND, List.of(entry(1), entry(2, 1))));
        assertThat(sentTypes(one)).containsExactly("HOP-ACK to 2");
        one.fire("LAP");
        assertThat(sentTypes(one)).containsExactly("NOMINATED to 2");
    }

    @Test
    void nextLapForgetsTheNodesAndAnswersOfTheLastOne() {
        one.begin();
        one.agree(3);
        one.receive(2, new Nominate(sentLap(one).id(), 9, 3, SECOND, List.of(entry(1), entry(2, 1))));
        one.call(it -> assertThat(it.explain().toString()).contains("visited=[n1, n2]", "links=[n3]"));

        one.fire("LAP");
        one.fire("COORDINATOR");

        one.call(it -> assertThat(it.explain().toString()).contains("visited=[]", "links=[]"));
    }

    @Test
    void messagesAndTimersOfTheElectionAreLeftToIt() {
        one.call(it -> assertThat(it.onMessage(NodeId.of(2), 1, new Heartbeat(0, 0, true, null)))
                .isFalse());
        one.call(it -> assertThat(it.onTimer("HEARTBEAT")).isFalse());
    }

    /** Node 2 of five has direct answers from these nodes, which have all sent a pre-vote too. Its lap does not return. */
    private static NominatingNode withLateLap(String answering) {
        NominatingNode node = new NominatingNode(2, 5, RingNominator::new);
        node.begin();
        for (String other : answering.split(" ")) {
            node.call(it -> it.onPreVote(NodeId.of(Integer.parseInt(other))));
            node.agree(Integer.parseInt(other));
        }
        return node;
    }

    private static int countTurnsUntilADecision(NominatingNode node) {
        int turns = 0;
        for (node.decisions.clear(); node.decisions.isEmpty(); turns++) {
            node.fire("LAP-LATE");
        }
        assertThat(node.effects.timers()).doesNotContainKey("LAP-LATE");
        return turns;
    }

    @ParameterizedTest
    @CsvSource({"1 3, 2, campaign", "3 4, 3, campaign", "3 4 5, 3, campaign", "1, 3, back off"})
    void nodesWithLateLapsTakeTurnsByRank(String answering, int turns, String decision) {
        NominatingNode node = withLateLap(answering);
        assertThat(countTurnsUntilADecision(node)).isEqualTo(turns);
        assertThat(node.decisions).containsExactly(decision);
    }

    @ParameterizedTest
    @CsvSource({"pre-vote, 1", "vote, 2", "leader and pre-vote, 2", "leader, 1"})
    void afterItsTurnANodeWaitsOnlyForRivalsThatCampaign(String heard, int turns) {
        NominatingNode node = withLateLap("1 3");
        countTurnsUntilADecision(node);
        node.failCampaign();
        if (heard.startsWith("leader")) {
            node.leaderless = false;
            node.call(Nominator::stop);
            node.leaderless = true;
        }
        node.call(heard.endsWith("pre-vote") ? it -> it.onPreVote(NodeId.of(3)) : it -> it.onVoteRequest(NodeId.of(3)));

        node.begin();
        node.agree(1);
        node.agree(3);

        assertThat(countTurnsUntilADecision(node)).isEqualTo(turns);
    }

    @ParameterizedTest
    @ValueSource(strings = {"LAP", "LAP-LATE"})
    void nodeThatHasVotedMeanwhileWaitsForThatCandidate(String timer) {
        NominatingNode node = withLateLap("1 3");
        node.promisedTerm = 1;
        node.fire(timer);
        assertThat(node.decisions).isEmpty();
        assertThat(node.effects.timers()).containsKey("COORDINATOR").doesNotContainKeys("LAP", "LAP-LATE");
    }
}
