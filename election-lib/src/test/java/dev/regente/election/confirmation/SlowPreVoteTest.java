package dev.regente.election.confirmation;

import static dev.regente.election.confirmation.ScriptedKernel.N1;
import static dev.regente.election.confirmation.ScriptedKernel.N2;
import static dev.regente.election.confirmation.ScriptedKernel.admitted;
import static dev.regente.election.confirmation.ScriptedKernel.receivers;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Roster;
import dev.regente.election.nomination.RingNominator;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage.AckWithLease;
import dev.regente.election.protocol.ElectionMessage.Alive;
import dev.regente.election.protocol.ElectionMessage.Election;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.PreVote;
import dev.regente.election.protocol.ElectionMessage.PreVoteAnswer;
import dev.regente.election.protocol.ElectionMessage.Vote;
import dev.regente.election.protocol.ElectionMessage.VoteGranted;
import dev.regente.election.protocol.RecordedEffects.Sent;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader trusts its lease for 489 ms and sends a heartbeat every 100 ms, so it can afford a round trip of 389 ms. */
class SlowPreVoteTest {
    private final ScriptedKernel node = new ScriptedKernel();
    private long round;

    private void beginPreVote(boolean isRing, ElectionAsk... first) {
        if (isRing) {
            node.algorithm = RingNominator::new;
        }
        node.start(admitted(), first);
        round = ((PreVote) node.fire(Follower.START_GRACE).get(0).body()).round();
    }

    private List<Sent> answerAfter(long millis, boolean yes) {
        node.effects.pass(millis);
        return node.receive(1, new PreVoteAnswer(1, round, yes, yes ? null : N2, yes ? 0 : 4, 0, 0));
    }

    private static boolean campaigns(List<Sent> sent) {
        return !receivers(sent, Vote.class).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"false, 389, true", "false, 390, false", "true, 389, true", "true, 390, false"})
    void yesCountsOnlyIfALeaderCouldWaitForIt(boolean isRing, long millis, boolean counts) {
        beginPreVote(isRing);
        List<Sent> sent = answerAfter(millis, true);
        assertThat(campaigns(sent)).isEqualTo(counts);
        assertThat(sent.contains(new Sent(1, new PreVote(round, null)))).isEqualTo(!counts);
        assertThat(node.reasons.contains("answer-too-slow")).isEqualTo(!counts);
    }

    @ParameterizedTest
    @CsvSource({"false, 291, true", "false, 292, false", "true, 291, true", "true, 292, false"})
    void secondAnswerMustBeClearlyQuickerAndIsTheLast(boolean isRing, long millis, boolean counts) {
        beginPreVote(isRing);
        answerAfter(450, true);
        List<Sent> sent = answerAfter(millis, true);
        assertThat(campaigns(sent)).isEqualTo(counts);
        assertThat(receivers(sent, PreVote.class)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void yesAfterAQuickNoCountsHoweverLateItIs(boolean isRing) {
        beginPreVote(isRing);
        answerAfter(10, false);
        assertThat(campaigns(answerAfter(450, true))).isTrue();
    }

    /** Node 2 has the higher priority, so the pre-vote of this ring goes on until its lap returns. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void distantVoterIsNotAskedAgainOnceACloseMajorityHasAgreed(boolean hasAgreed) {
        beginPreVote(true, new ElectionAsk.Learn(new Roster.Member(N2, Roster.Role.VOTER, 9)));
        answerAfter(10, hasAgreed);
        node.effects.pass(440);
        List<Sent> sent = node.receive(2, new PreVoteAnswer(1, round, true, null, 0, 0, 0));
        assertThat(receivers(sent, PreVote.class)).isEqualTo(hasAgreed ? List.of() : List.of(2));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void yesIsTimedByTheShorterLeaseOfItsVoterUntilThatRestarts(boolean restarts) {
        beginPreVote(false);
        answerAfter(300, true);
        node.receive(1, new VoteGranted(1, 1));
        HeartbeatAck ack = new HeartbeatAck(1, 1, node.effects.now(), true);
        node.effects.pass(350);
        node.receive(1, new AckWithLease(ack, 320 * ScriptedKernel.MILLI, 10_000));
        node.fire(Candidate.DEADLINE);
        round = ((PreVote) node.fire(BackOff.RETRY).get(0).body()).round();
        node.effects.pass(300);
        assertThat(campaigns(node.receive(1, 1, restarts ? 2 : 1, new PreVoteAnswer(1, round, true, null, 0, 0, 1))))
                .isEqualTo(restarts);
    }

    @Test
    void slowNoStillNamesTheLeaderAndIsNotAskedAgain() {
        beginPreVote(false);
        assertThat(answerAfter(450, false)).isEmpty();
        node.fire("PRECHECK");
        assertThat(node.kernel.leader()).isEqualTo(N2);
    }

    @Test
    void onlyCandidateCountsEveryYes() {
        beginPreVote(
                false,
                new ElectionAsk.Learn(new Roster.Member(N1, Roster.Role.WITNESS, 0)),
                new ElectionAsk.Learn(new Roster.Member(N2, Roster.Role.WITNESS, 0)));
        assertThat(campaigns(answerAfter(450, true))).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"125, 500", "126, 1500"})
    void farMajorityLengthensTheCampaignButNotTheWaitOfTheOthers(long millis, long deadlineMillis) {
        beginPreVote(false);
        answerAfter(millis, true);
        assertThat(node.effects.timers()).containsEntry(Candidate.DEADLINE, deadlineMillis);
        assertThat(node.receive(2, new Election(7)))
                .containsExactly(new Sent(2, new Alive(1, 7, 1_000 * ScriptedKernel.MILLI)));
    }
}
