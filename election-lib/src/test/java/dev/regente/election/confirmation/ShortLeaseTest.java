package dev.regente.election.confirmation;

import static dev.regente.election.confirmation.ScriptedKernel.MILLI;
import static dev.regente.election.confirmation.ScriptedKernel.N1;
import static dev.regente.election.confirmation.ScriptedKernel.admitted;
import static dev.regente.election.confirmation.ScriptedKernel.receivers;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Event;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage.Cannot;
import dev.regente.election.protocol.ElectionMessage.Election;
import dev.regente.election.protocol.ElectionMessage.HandOffRequest;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.PreCheck;
import dev.regente.election.protocol.ElectionMessage.PreCheckAnswer;
import dev.regente.election.protocol.ElectionMessage.Resigned;
import dev.regente.election.protocol.ElectionMessage.VoteGranted;
import dev.regente.election.protocol.LeaseExpired;
import dev.regente.election.protocol.PreemptionPolicy;
import dev.regente.election.protocol.RecordedEffects.Sent;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The timeout is 3 s, and the lease 500 ms. */
class ShortLeaseTest {
    private final ScriptedKernel node = new ScriptedKernel();

    private void start(long timeoutMillis) {
        node.settings = node.settings
                .withTimes(100 * MILLI, timeoutMillis * MILLI, 500 * MILLI)
                .withTransferConsent(true)
                .withPreemption(PreemptionPolicy.afterStable(4_000 * MILLI));
        node.start(admitted());
    }

    private List<Sent> expire() {
        node.effects.pass(500);
        return node.fire(Leader.LEAD_END);
    }

    private boolean declinesNomination() {
        return node.receive(1, new Election(7)).contains(new Sent(1, new Cannot(1, 7, "too-slow")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void followersAreToldOnceTheWorkHasStoppedAndGoFirstForOneTimeout(boolean isSeenByApplication) {
        start(3_000);
        long term = node.lead();
        assertThat(isSeenByApplication ? node.ask(new ElectionAsk.Expired(term)) : expire())
                .isEmpty();
        assertThat(node.notices).endsWith(new LeaseExpired(term));
        assertThat(node.ask(new ElectionAsk.WorkStopped(term)))
                .containsExactly(new Sent(1, new Resigned(term, null)), new Sent(2, new Resigned(term, null)));
        assertThat(declinesNomination()).isTrue();
        assertThat(node.kernel.explainState(node.effects.now()).toSentence())
                .contains("lets the other nodes try first");
        assertThat(node.effects.timers()).containsEntry(CandidacyPause.END, 3_000L);
        assertThat(receivers(node.fire(CandidacyPause.END), PreCheck.class)).containsExactly(1, 2);
    }

    @Test
    void leaseAsLongAsTheTimeoutEndsSilently() {
        start(500);
        node.lead();
        assertThat(expire()).isEmpty();
        assertThat(node.notices).noneMatch(LeaseExpired.class::isInstance);
    }

    @Test
    void nodeWhoseWorkOutlastsTheTimeoutIsElectedAgainAndReleasesNothing() {
        start(3_000);
        long term = node.lead();
        expire();
        long round = ((PreCheck) node.fire(Follower.LEADER_SILENT).get(0).body()).round();
        node.receive(1, new PreCheckAnswer(1, round, true, null, 0, 0, term));
        node.receive(1, new VoteGranted(1, term + 1));
        node.acknowledge(1, term + 1);
        assertThat(node.ask(new ElectionAsk.WorkStopped(term))).isEmpty();
        assertThat(node.ask(new ElectionAsk.WorkStopped(term + 1))).isEmpty();
        assertThat(node.isLeader()).isTrue();
        expire();
        assertThat(node.ask(new ElectionAsk.WorkStopped(term))).isEmpty();
    }

    @Test
    void onlyCandidateReturnsAtOnce() {
        start(3_000);
        long term = node.lead();
        node.receive(1, new HeartbeatAck(1, term, node.effects.now(), false));
        expire();
        assertThat(receivers(node.ask(new ElectionAsk.WorkStopped(term)), PreCheck.class))
                .containsExactly(1, 2);
    }

    @Test
    void unansweredAttemptsOfTheOnlyCandidateDelayNoLaterOne() {
        onlyCandidateReturnsAtOnce();
        node.on(new Event.LinkUp<>(N1));
        assertThat(receivers(node.fire(BackOff.RETRY), PreCheck.class)).containsExactly(1, 2);
        node.fire("PRECHECK");
        long firstBackOff = node.effects.timers().get(BackOff.RETRY);
        node.fire(BackOff.RETRY);
        assertThat(receivers(node.fire(Follower.LEADER_SILENT), PreCheck.class)).containsExactly(1, 2);

        // From now on, a link that flaps must not interrupt an attempt.
        node.on(new Event.LinkUp<>(N1));
        assertThat(node.fire(BackOff.RETRY)).isEmpty();
        node.fire("PRECHECK");
        assertThat(node.effects.timers()).containsEntry(BackOff.RETRY, firstBackOff);
    }

    @Test
    void deadlineOfAnUnansweredAttemptCannotPostponeTheRetryAfterAReconnection() {
        onlyCandidateReturnsAtOnce();
        assertThat(node.effects.timers()).containsKey("PRECHECK");
        node.on(new Event.LinkUp<>(N1));
        assertThat(node.effects.timers()).containsKey(BackOff.RETRY).doesNotContainKey("PRECHECK");
    }

    @Test
    void pauseEndsWhenAnotherNodeLeads() {
        start(3_000);
        long term = node.lead();
        expire();
        node.ask(new ElectionAsk.WorkStopped(term));
        node.heartbeat(1, term + 1);
        assertThat(receivers(node.on(new Event.LinkDown<>(N1)), PreCheck.class)).contains(2);
    }

    @Test
    void winnerWithLateAcknowledgementsStaysACandidate() {
        missAcknowledgements();
        assertThat(declinesNomination()).isFalse();
    }

    private void missAcknowledgements() {
        start(3_000);
        long term = node.campaign(1);
        node.receive(1, new VoteGranted(1, term));
        long sentNanos = node.effects.now();
        node.effects.pass(500);
        node.receive(1, new HeartbeatAck(1, term, sentNanos, true));
        node.fire(Candidate.DEADLINE);
    }

    /** The leader itself may be distant, if the preferred node has a close majority. */
    @ParameterizedTest
    @CsvSource({"3000, 389, 0, true", "3000, 390, 0, false", "3000, 10, 900, true", "500, 390, 0, true"})
    void preferredLeaderAsksOnlyIfAMajorityAnswersInTimeForALease(
            long timeoutMillis, long followerMillis, long moreForLeaderMillis, boolean asks) {
        start(timeoutMillis);
        node.heartbeat(1, 1);
        long round =
                ((PreCheck) node.fire(PreferredLeaderTakeover.HOLD_DOWN).get(0).body()).round();
        PreCheckAnswer answer = new PreCheckAnswer(1, round, false, N1, 1, 0, 1);
        node.effects.pass(followerMillis);
        node.receive(2, answer);
        node.effects.pass(moreForLeaderMillis);
        assertThat(node.receive(1, answer).contains(new Sent(1, new HandOffRequest(1))))
                .isEqualTo(asks);
    }
}
