package dev.regente.election.confirmation;

import static dev.regente.election.confirmation.ScriptedKernel.MILLI;
import static dev.regente.election.confirmation.ScriptedKernel.N1;
import static dev.regente.election.confirmation.ScriptedKernel.N2;
import static dev.regente.election.confirmation.ScriptedKernel.N3;
import static dev.regente.election.confirmation.ScriptedKernel.admitted;
import static dev.regente.election.confirmation.ScriptedKernel.receivers;
import static dev.regente.election.confirmation.ScriptedKernel.voters;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Event;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage.HandOff;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.HeartbeatNack;
import dev.regente.election.protocol.ElectionMessage.Marked;
import dev.regente.election.protocol.ElectionMessage.Resigned;
import dev.regente.election.protocol.ElectionMessage.Vote;
import dev.regente.election.protocol.ElectionMessage.VoteGranted;
import dev.regente.election.protocol.ElectionMessage.VoteRefused;
import dev.regente.election.protocol.ElectionNotice.Reason;
import dev.regente.election.protocol.ElectionNotice.Revoked;
import dev.regente.election.protocol.MemberList;
import dev.regente.election.protocol.RecordedEffects.Sent;
import dev.regente.election.protocol.Rule;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The labs show what each rule is for by removing it. The kernel must then make exactly that mistake. */
class RemovedRulesTest {
    private final ScriptedKernel node = new ScriptedKernel();

    private void startWithout(Rule rule) {
        node.removed = Set.of(rule);
        node.start(admitted());
    }

    @ParameterizedTest
    @CsvSource({"0, true", "400, true", "500, false"})
    void acknowledgementsOfAnAbandonedTermActivateIt(long ageMillis, boolean leads) {
        startWithout(Rule.ONE_LEAD_TERM);
        node.receive(1, new VoteGranted(1, node.campaign(1)));
        node.on(new Event.LinkDown<>(N2));
        node.receive(1, new HeartbeatNack(1, 1, 1, 0));
        node.receive(1, new VoteGranted(1, 2));
        assertThat(node.acknowledge(1, 0)).isEmpty();
        assertThat(node.acknowledge(3, 1)).isEmpty();
        node.receive(1, new HeartbeatAck(1, 1, node.effects.now() - ageMillis * MILLI, true));
        assertThat(node.isLeader()).isEqualTo(leads);
        assertThat(node.kernel.token()).isEqualTo(leads ? 1 : 0);
        assertThat(node.kernel.leader()).isEqualTo(leads ? N3 : null);
    }

    @Test
    void winnerLeadsWithoutAcknowledgements() {
        startWithout(Rule.ACKS_BEFORE_ACTIVE);
        node.receive(1, new VoteGranted(1, node.campaign(1)));
        assertThat(node.isLeader()).isTrue();
        assertThat(node.kernel.leader()).isEqualTo(N3);
    }

    @Test
    void voteIsSentThoughItsWriteFailed() {
        startWithout(Rule.SILENT_AFTER_WRITE_ERROR);
        node.holdsWrites = true;
        node.votes(1);
        assertThat(node.on(new Event.PersistFailed<>(node.effects.lastTicket(), "no space")))
                .containsExactly(new Sent(1, new VoteGranted(1, 1)));
    }

    @Test
    void voteIsSentBeforeItIsDurable() {
        startWithout(Rule.PROMISE_DURABLE);
        node.holdsWrites = true;
        assertThat(node.votes(1)).isTrue();
        assertThat(node.kernel.termRecord().promisedTerm()).isEqualTo(1);
    }

    @Test
    void candidateWinsBeforeItsOwnVoteIsDurable() {
        startWithout(Rule.OWN_PROMISE_FIRST);
        node.holdsWrites = true;
        assertThat(receivers(node.receive(1, new VoteGranted(1, node.campaign(1))), Heartbeat.class))
                .containsExactly(1, 2);
    }

    @Test
    void nodeCampaignsWithoutAPreVote() {
        startWithout(Rule.PRE_CHECK);
        assertThat(receivers(node.fire(Follower.START_GRACE), Vote.class)).containsExactly(1, 2);
    }

    @Test
    void nodeRefusesACandidateOfLowerRank() {
        startWithout(Rule.PRIORITY_IS_NO_VETO);
        assertThat(node.receive(1, new Vote(1, null))).containsExactly(new Sent(1, new VoteRefused(1, 1, 0, null, 0)));
    }

    @Test
    void heartbeatsOutlastTheLease() {
        startWithout(Rule.HEARTBEATS_STOP);
        node.lead();
        node.effects.pass(500);
        node.fire(Leader.LEAD_END);
        assertThat(node.notices).contains(new Revoked(1, Reason.QUORUM_LOST));
        assertThat(receivers(node.fire(Leader.HEARTBEAT), Heartbeat.class)).containsExactly(1, 2);
    }

    @Test
    void leaderGoesOnAfterATransfer() {
        startWithout(Rule.END_LEASE_BEFORE_HANDOFF);
        node.lead();
        assertThat(node.ask(new ElectionAsk.HandOff(N1))).containsExactly(new Sent(1, new HandOff(1, 0)));
        assertThat(node.isLeader()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"3, true", "4, true", "5, false"})
    void releaseOfAnEarlierTermEndsTheBarrier(long released, boolean votes) {
        startWithout(Rule.RELEASE_EXACT_TERM);
        node.heartbeat(2, 4);
        node.receive(2, new Resigned(released, null));
        assertThat(node.votes(6)).isEqualTo(votes);
    }

    @Test
    void acknowledgementIsNoVote() {
        startWithout(Rule.ACK_RAISES_PROMISE);
        assertThat(receivers(node.heartbeat(2, 4), HeartbeatAck.class)).containsExactly(2);
        node.effects.pass(500);
        assertThat(node.votes(1)).isTrue();
    }

    @Test
    void candidateWithOlderMembersGetsAVote() {
        node.removed = Set.of(Rule.NO_VOTE_FOR_OLDER_MEMBERS);
        node.start(admitted().with(new MemberList(1, 1, voters("1 2 3"))));
        assertThat(node.receive(1, new Marked(new MemberList.Id(1, 0), new Vote(2, null))))
                .contains(new Sent(1, new VoteGranted(1, 2)));
    }
}
