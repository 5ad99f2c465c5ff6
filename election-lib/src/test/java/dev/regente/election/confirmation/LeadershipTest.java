package dev.regente.election.confirmation;

import static dev.regente.election.confirmation.ScriptedKernel.MILLI;
import static dev.regente.election.confirmation.ScriptedKernel.N1;
import static dev.regente.election.confirmation.ScriptedKernel.N2;
import static dev.regente.election.confirmation.ScriptedKernel.admitted;
import static dev.regente.election.confirmation.ScriptedKernel.receivers;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.HandOff;
import dev.regente.election.protocol.ElectionMessage.HandOffDeclined;
import dev.regente.election.protocol.ElectionMessage.HandOffRequest;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.HeartbeatNack;
import dev.regente.election.protocol.ElectionMessage.PreVote;
import dev.regente.election.protocol.ElectionMessage.PreVoteAnswer;
import dev.regente.election.protocol.ElectionMessage.ReplaceRequest;
import dev.regente.election.protocol.ElectionMessage.Resigned;
import dev.regente.election.protocol.ElectionMessage.Successor;
import dev.regente.election.protocol.ElectionMessage.Vote;
import dev.regente.election.protocol.ElectionMessage.VoteGranted;
import dev.regente.election.protocol.ElectionMessage.VoteRefused;
import dev.regente.election.protocol.ElectionNotice.Elected;
import dev.regente.election.protocol.ElectionNotice.HandOffEnded;
import dev.regente.election.protocol.ElectionNotice.LeadUntil;
import dev.regente.election.protocol.ElectionNotice.LeaderChanged;
import dev.regente.election.protocol.ElectionNotice.Reason;
import dev.regente.election.protocol.ElectionNotice.Revoked;
import dev.regente.election.protocol.RecordedEffects.Sent;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The lease of a leader, the renewal of its term, and the end of its leadership. */
class LeadershipTest {
    private final ScriptedKernel node = new ScriptedKernel();

    @BeforeEach
    void start() {
        node.start(admitted());
    }

    private void renew() {
        node.lead();
        node.receive(2, new HeartbeatNack(1, 1, 2, 0));
        assertThat(node.fire(Leader.HEARTBEAT)).contains(new Sent(1, new Vote(3, null)));
        assertThat(node.reasons).contains("renews");
    }

    @Test
    void leaderRunsOnlyTheTimersOfItsLeadership() {
        node.heartbeat(1, 1);
        node.receive(1, new HandOff(1, 2));
        node.receive(1, new Heartbeat(1, 0, false, null));
        node.receive(1, new VoteGranted(1, 2));
        node.on(new Event.LinkUp<>(N2));
        node.acknowledge(1, 2);
        assertThat(node.effects.timers())
                .containsOnlyKeys(Leader.HEARTBEAT, Leader.AT_RISK, Leader.LEAD_END, RoleChanges.STABLE)
                .containsEntry(RoleChanges.STABLE, 1_000L);
    }

    @Test
    void acknowledgementsOfTheOldTermDoNotActivateTheNewOne() {
        renew();
        node.receive(2, new VoteGranted(1, 3));
        assertThat(node.kernel.token()).isEqualTo(1);
        node.acknowledge(2, 3);
        assertThat(node.notices).containsSubsequence(new Revoked(1, Reason.RENEWED), new Elected(3));
        assertThat(receivers(node.fire(Leader.HEARTBEAT), Vote.class)).isEmpty();
    }

    @Test
    void wonRenewalWithoutAcknowledgementsKeepsTheOldTokenAndIsNotRepeated() {
        renew();
        node.receive(2, new VoteGranted(1, 3));
        node.fire(Candidate.DEADLINE);
        assertThat(node.reasons).containsExactly("campaign-failed", "renewal-failed");
        assertThat(node.kernel.token()).isEqualTo(1);
        node.acknowledge(2, 1);
        assertThat(receivers(node.fire(Leader.HEARTBEAT), Vote.class)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unansweredRenewalTakesAHigherTermOnlyAfterARefusal(boolean isRefused) {
        renew();
        if (isRefused) {
            node.receive(1, new VoteRefused(1, 3, 3, null, 0));
        }
        node.fire(Candidate.DEADLINE);
        assertThat(node.kernel.token()).isEqualTo(1);
        node.acknowledge(2, 1);
        assertThat(node.fire(Leader.HEARTBEAT).contains(new Sent(1, new Vote(4, null))))
                .isEqualTo(isRefused);
    }

    @Test
    void endOfTheLeaseEndsTheRenewalAndAnswersWaitingCandidates() {
        renew();
        node.receive(2, new PreVote(5, null));
        node.effects.pass(500);
        assertThat(receivers(node.fire(Leader.LEAD_END), PreVoteAnswer.class)).containsExactly(2);
        assertThat(node.effects.timers()).containsOnlyKeys(Follower.LEADER_SILENT);
        assertThat(node.notices).contains(new LeaderChanged(null, 0, false, "quorum-lost"));
    }

    @Test
    void acknowledgementThatIsOlderThanTheLeaseActivatesNothing() {
        node.receive(1, new VoteGranted(1, node.campaign(1)));
        node.receive(
                1,
                new HeartbeatAck(
                        1, 1, node.effects.now() - node.settings.times().ownLeaseNanos(), true));
        assertThat(node.notices).isEmpty();
        node.acknowledge(1, 1);
        assertThat(node.notices).contains(new Elected(1));
        node.acknowledge(1, 1);
        assertThat(node.notices).as("the same lease").isEmpty();
    }

    @Test
    void leaseEndsAtTheAnnouncedNanosecond() {
        node.lead();
        long end = node.effects.now() + node.settings.times().ownLeaseNanos();
        assertThat(node.notices).contains(new LeadUntil(1, end));
        assertThat(node.kernel.isLeader(end - 1)).isTrue();
        assertThat(node.kernel.isLeader(end)).isFalse();
        assertThat(node.kernel.isAcknowledgedBy(N1, node.effects.now() + 500 * MILLI - 1))
                .isTrue();
        assertThat(node.kernel.isAcknowledgedBy(N1, node.effects.now() + 500 * MILLI))
                .isFalse();
    }

    @Test
    void leaderWhoseBarrierHasEndedFollowsALeaderOfAHigherTerm() {
        node.lead();
        node.receive(2, new PreVote(5, null));
        node.effects.pass(500);
        assertThat(receivers(node.heartbeat(1, 2), PreVoteAnswer.class)).isEmpty();
        assertThat(node.notices)
                .containsSubsequence(new Revoked(1, Reason.SUPERSEDED), new LeaderChanged(N1, 2, false, "heard"));
        assertThat(node.effects.timers()).containsOnlyKeys(Follower.LEADER_SILENT, RoleChanges.STABLE);
        assertThat(receivers(node.fire(Follower.LEADER_SILENT), PreVoteAnswer.class))
                .isEmpty();
    }

    @Test
    void leaderThatHasVotedForAnotherNodeRenewsOrGivesUp() {
        node.lead();
        node.effects.pass(500);
        assertThat(node.votes(2)).isTrue();
        assertThat(node.kernel.token()).isEqualTo(1);
        node.receive(2, new HeartbeatNack(1, 1, 2, 0));
        assertThat(node.notices).contains(new Revoked(1, Reason.SUPERSEDED));
    }

    @Test
    void winnerThatCannotReachAMajorityOfItsTermCampaignsAboveIt() {
        node.receive(1, new VoteGranted(1, node.campaign(1)));
        node.on(new Event.LinkDown<>(N2));
        assertThat(node.receive(1, new HeartbeatNack(1, 9, 6, 0)))
                .as("another term")
                .isEmpty();
        assertThat(node.receive(1, new HeartbeatNack(1, 1, 6, 0))).contains(new Sent(1, new Vote(7, null)));
        assertThat(node.reasons).contains("campaigns-above");
        assertThat(node.effects.timers()).containsOnlyKeys(Candidate.DEADLINE, Candidate.VOTE_AGAIN);
    }

    @Test
    void winnerThatIsOutbidASecondTimeBacksOff() {
        node.receive(1, new VoteGranted(1, node.campaign(1)));
        node.on(new Event.LinkDown<>(N2));
        node.receive(1, new HeartbeatNack(1, 1, 6, 0));
        node.receive(1, new VoteGranted(1, 7));
        assertThat(node.receive(1, new HeartbeatNack(1, 7, 8, 0))).isEmpty();
        assertThat(node.reasons).containsExactly("campaign-failed", "backs-off");
    }

    @Test
    void acknowledgementOfAReplacedDiskIsForgotten() {
        node.lead();
        node.effects.pass(500);
        node.receive(1, new HeartbeatAck(1, 1, node.effects.now() + 400 * MILLI, true));
        node.effects.pass(500);
        assertThat(node.kernel.isAcknowledgedBy(N1, node.effects.now())).isTrue();
        node.receive(1, 11, 1, new ReplaceRequest());
        assertThat(node.reasons).containsExactly("replaced");
        assertThat(node.kernel.isAcknowledgedBy(N1, node.effects.now())).isFalse();
    }

    static Stream<Event<ElectionMessage>> interruptions() {
        return Stream.of(
                new Event.Asked<>(new ElectionAsk.StepDown(MILLI, "asked")),
                new Event.Asked<>(new ElectionAsk.DiskProblem("hangs")),
                new Event.Asked<>(new ElectionAsk.Participate(Roster.of(3).members(), "held", true)),
                new Event.Asked<>(new ElectionAsk.Participate(Roster.of(4).members(), "", true)),
                new Event.Asked<>(new ElectionAsk.CloneIsRunning(N1)),
                new Event.Asked<>(new ElectionAsk.Close()),
                new Event.PersistFailed<>(9, "no space"));
    }

    @ParameterizedTest
    @MethodSource("interruptions")
    void interruptionEndsAPreVoteACampaignAndALeadership(Event<ElectionMessage> interruption) {
        List<Runnable> stages = List.of(() -> node.fire(Follower.START_GRACE), () -> node.campaign(1), node::lead);
        for (Runnable stage : stages) {
            node.start(admitted());
            stage.run();
            Set<String> running = node.effects.timers().keySet();
            node.on(interruption);
            assertThat(node.effects.timers().keySet()).doesNotContainAnyElementsOf(running);
            assertThat(node.kernel.token()).isZero();
        }
    }

    @Test
    void nodeThatSteppedDownSeeksTheLeadershipAfterItsPause() {
        node.lead();
        node.ask(new ElectionAsk.StepDown(2_000 * MILLI, "asked"));
        assertThat(node.kernel.whyIneligible()).isEqualTo("stepped-down");
        assertThat(node.fire(Follower.LEADER_SILENT)).isEmpty();
        assertThat(node.reasons).containsExactly("cannot-stand");
        assertThat(receivers(node.fire("STAND-AGAIN"), PreVote.class)).containsExactly(1, 2);
    }

    @ParameterizedTest
    @CsvSource({
        "1, true, 0, ''",
        "1, false, 0, says-that-it-cannot-lead",
        "1, true, 500, not-heard-lately",
        "2, true, 0, not-heard-lately",
        "3, true, 0, not-another-node",
        "4, true, 0, not-another-node",
        ", true, 0, ''",
        ", false, 0, nobody-to-hand-over-to"
    })
    void transferNeedsAnEligibleFollower(Integer target, boolean mayLead, long millis, String refusal) {
        node.lead();
        node.receive(1, new HeartbeatAck(1, 1, node.effects.now(), mayLead));
        node.effects.pass(millis);
        NodeId named = target == null ? null : NodeId.of(target);
        List<Sent> sent = node.ask(new ElectionAsk.HandOff(named));
        if (refusal.isEmpty()) {
            assertThat(sent)
                    .containsExactly(
                            new Sent(1, new HandOff(1, 2)),
                            new Sent(2, new Resigned(1, new Successor(N1, 1, 2))),
                            new Sent(1, new VoteGranted(1, 2)));
            assertThat(node.notices).contains(new HandOffEnded(N1, true, "handed-off"));
            assertThat(node.effects.timers()).containsOnlyKeys(Follower.LEADER_SILENT);
        } else {
            assertThat(node.notices).containsExactly(new HandOffEnded(named, false, refusal));
            assertThat(node.reasons).containsExactly("keeps-the-lead");
        }
    }

    private String refusalOfRequest(long term) {
        return ((HandOffDeclined)
                        node.receive(1, new HandOffRequest(term)).get(0).body())
                .reason();
    }

    @Test
    void transferNeedsASettledTerm() {
        assertThat(refusalOfRequest(1)).isEqualTo("does-not-lead");
        assertThat(node.reasons).containsExactly("keeps-the-lead");
        node.ask(new ElectionAsk.HandOff(null));
        assertThat(node.notices).containsExactly(new HandOffEnded(null, false, "does-not-lead"));
        renew();
        assertThat(refusalOfRequest(2)).isEqualTo("does-not-lead-that-term");
        assertThat(refusalOfRequest(1)).isEqualTo("renews-its-term");
        node.receive(2, new VoteGranted(1, 3));
        assertThat(refusalOfRequest(1)).isEqualTo("does-not-lead-that-term");
    }

    @Test
    void witnessGetsNeitherTheLeadershipNorAVote() {
        node.ask(new ElectionAsk.Learn(new Roster.Member(N1, Roster.Role.WITNESS, 0)));
        assertThat(node.receive(1, new Vote(1, null))).isEmpty();
        assertThat(node.reasons).containsExactly("refused-vote");
        node.lead();
        assertThat(refusalOfRequest(1)).isEqualTo("may-not-lead: witness");
    }
}
