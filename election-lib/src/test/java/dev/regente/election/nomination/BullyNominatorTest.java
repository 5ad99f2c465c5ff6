package dev.regente.election.nomination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionMessage.Alive;
import dev.regente.election.protocol.ElectionMessage.Cannot;
import dev.regente.election.protocol.ElectionMessage.Election;
import dev.regente.election.protocol.ElectionMessage.HopAck;
import dev.regente.election.protocol.NominatingNode;
import dev.regente.election.protocol.Nominator;
import dev.regente.election.protocol.RecordedEffects.Sent;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The rules of {@code docs/internals/protocol/bully.md}. The timeout is 500 ms. */
class BullyNominatorTest {
    private static final long MILLI = 1_000_000;
    private final NominatingNode one = new NominatingNode(1, BullyNominator::new);
    private final NominatingNode two = new NominatingNode(2, BullyNominator::new);
    private final NominatingNode three = new NominatingNode(3, BullyNominator::new);

    @Test
    void higherNodesAreAskedOnceMajorityAgrees() {
        two.begin();
        assertThat(two.effects.sent()).isEmpty();
        two.agree(1);
        assertThat(two.effects.sent()).containsExactly(new Sent(3, new Election(two.round())));
        assertThat(two.decisions).isEmpty();
    }

    @Test
    void highestNodeCampaignsWithoutAsking() {
        three.begin();
        three.agree(1);
        assertThat(three.effects.sent()).isEmpty();
        assertThat(three.decisions).containsExactly("campaign");
    }

    @Test
    void nodeCampaignsIfNoHigherOneAnswers() {
        two.begin();
        two.agree(1);
        assertThat(two.effects.timers()).containsEntry("ANSWER", 250L);
        two.fire("ANSWER");
        assertThat(two.decisions).containsExactly("campaign");
    }

    /** The nominator leaves the deadlines alone, because with a lease store nothing would shorten them again. */
    @Test
    void secondLateAnswerIsReported() {
        for (int attempt = 0; attempt < 2; attempt++) {
            two.begin();
            two.agree(1);
            two.fire("ANSWER");
            two.receive(3, new Alive(1, two.round(), 800 * MILLI));
            two.failCampaign();
            two.effects.pass(500);
        }
        assertThat(two.decisions).containsExactly("campaign", "campaign", "late");
        assertThat(two.node().deadlines().isSlow()).isFalse();
    }

    @Test
    void nodeWaitsForHigherOneThatAnswersForAsLongAsThatSays() {
        two.begin();
        two.agree(1);
        two.receive(3, new Alive(1, two.round(), 800 * MILLI));
        assertThat(two.effects.timers()).containsEntry("COORDINATOR", 800L).doesNotContainKey("ANSWER");
        assertThat(two.decisions).isEmpty();
    }

    @Test
    void nodeThatSaidOkAndDoesNotLeadIsSkippedAtNextAttempt() {
        two.begin();
        two.agree(1);
        two.receive(3, new Alive(1, two.round(), 800 * MILLI));
        two.effects.pass(800);
        two.effects.sent();
        two.fire("COORDINATOR");
        two.agree(1);
        assertThat(two.effects.sent()).isEmpty();
        assertThat(two.decisions).containsExactly("campaign");
    }

    @Test
    void higherNodeThatCannotLeadDelaysNobody() {
        two.begin();
        two.agree(1);
        two.receive(3, new Cannot(1, two.round(), "no-quorum"));
        assertThat(two.decisions).containsExactly("campaign");
    }

    @Test
    void answerOfEarlierRoundIsIgnored() {
        two.begin();
        two.agree(1);
        two.receive(3, new Cannot(1, two.round() - 1, "no-quorum"));
        assertThat(two.decisions).isEmpty();
    }

    @Test
    void closedConnectionCountsAsAnswer() {
        two.begin();
        two.agree(1);
        two.disconnect(3);
        assertThat(two.decisions).containsExactly("campaign");
    }

    @Test
    void okIsSaidOnlyAfterOwnPreVote() {
        three.receive(1, new Election(7));
        assertThat(three.effects.sent()).isEmpty();
        three.agree(2);
        assertThat(three.effects.sent()).containsExactly(new Sent(1, new Alive(1, 7, 1_000 * MILLI)));
        assertThat(three.decisions).containsExactly("campaign");
    }

    @Test
    void nodeWithoutMajoritySaysThatItCannotLeadAndBacksOff() {
        three.receive(1, new Election(7));
        three.fire("PRECHECK");
        assertThat(three.effects.sent()).containsExactly(new Sent(1, new Cannot(1, 7, "no-quorum")));
        assertThat(three.decisions).containsExactly("back off");
    }

    @Test
    void nodeThatFollowsLeaderRefusesNomination() {
        three.leaderless = false;
        three.receive(1, new Election(7));
        assertThat(three.effects.sent()).containsExactly(new Sent(1, new Cannot(1, 7, "leader-alive")));
    }

    @Test
    void ineligibleNodeHoldsNoElection() {
        one.whyIneligible = "cold cache";
        one.begin();
        one.agree(2);
        assertThat(one.effects.sent()).isEmpty();
        assertThat(one.decisions).isEmpty();
    }

    private void waitForThree(long withinMillis) {
        two.begin();
        two.agree(1);
        two.receive(3, new Alive(1, two.round(), withinMillis * MILLI));
        two.effects.sent();
    }

    @Test
    void waitAfterOkIsLimitedWhateverTheHigherNodeSays() {
        waitForThree(3_600_000);
        assertThat(two.effects.timers()).containsExactly(Map.entry("COORDINATOR", 2_000L));
    }

    @Test
    void onlyTheAwaitedNodeEndsTheWait() {
        waitForThree(800);
        long round = two.round();
        two.receive(1, new Cannot(1, round, "no-quorum"));
        two.receive(3, new Cannot(2, round, "to another process"));
        two.call(it -> it.onLinkDown(NodeId.of(1)));
        assertThat(two.effects.timers()).containsOnlyKeys("COORDINATOR");

        two.receive(3, new Cannot(1, round, "campaign-failed"));
        assertThat(two.effects.timers()).containsOnlyKeys("PRECHECK");
        two.agree(1);
        assertThat(two.decisions).containsExactly("campaign");
    }

    @Test
    void nodeThatHasBecomeIneligibleBacksOffWhenTheAwaitedOneIsLost() {
        waitForThree(800);
        two.whyIneligible = "cold cache";
        two.disconnect(3);
        assertThat(two.decisions).containsExactly("back off");
        assertThat(two.effects.timers()).isEmpty();
    }

    @Test
    void lowerNodeIsToldToWaitWhileTheElectionIsUnderWay() {
        two.receive(1, new Election(7));
        two.receive(1, new Election(8));
        two.agree(1);
        assertThat(two.effects.sent())
                .containsExactly(new Sent(1, new Alive(1, 8, 1_000 * MILLI)), new Sent(3, new Election(two.round())));

        two.receive(1, new Election(9));
        two.fire("ANSWER");
        two.receive(1, new Election(10));
        assertThat(two.effects.sent())
                .containsExactly(
                        new Sent(1, new Alive(1, 9, 1_000 * MILLI)), new Sent(1, new Alive(1, 10, 1_000 * MILLI)));
    }

    @Test
    void silentNodeIsSkippedUntilThereIsALeader() {
        two.begin();
        two.agree(1);
        two.fire("ANSWER");
        two.effects.sent();
        two.failCampaign();
        two.begin();
        two.agree(1);
        assertThat(two.effects.sent()).isEmpty();
        assertThat(two.decisions).containsExactly("campaign", "campaign");

        two.call(Nominator::stop);
        two.begin();
        two.agree(1);
        assertThat(two.effects.sent()).containsExactly(new Sent(3, new Election(two.round())));
    }

    @Test
    void waitingNodeIsReleasedWhenTheElectionEnds() {
        three.receive(1, new Election(7));
        three.call(Nominator::stop);
        three.receive(1, new Election(8));
        three.failCampaign();
        assertThat(three.effects.sent())
                .containsExactly(
                        new Sent(1, new Cannot(1, 7, "leader-active")),
                        new Sent(1, new Cannot(1, 8, "campaign-failed")));
        assertThat(three.effects.timers()).isEmpty();
    }

    @Test
    void answersOfAnEarlierElectionAreNotAwaited() {
        one.begin();
        one.agree(2);
        one.receive(3, new Alive(1, one.round(), 800 * MILLI));
        one.fire("COORDINATOR");
        one.agree(2);
        one.receive(2, new Cannot(1, one.round(), "no-quorum"));
        assertThat(one.decisions).containsExactly("campaign");
    }

    @Test
    void eventsOfOtherAlgorithmsAreLeftToTheKernel() {
        one.call(it -> {
            assertThat(it.onMessage(NodeId.of(2), 1, new HopAck(1, 1))).isFalse();
            assertThat(it.onTimer("LAP")).isFalse();
        });
    }
}
