package dev.regente.election.confirmation;

import static dev.regente.election.confirmation.ScriptedKernel.MILLI;
import static dev.regente.election.confirmation.ScriptedKernel.N1;
import static dev.regente.election.confirmation.ScriptedKernel.N2;
import static dev.regente.election.confirmation.ScriptedKernel.N3;
import static dev.regente.election.confirmation.ScriptedKernel.admitted;
import static dev.regente.election.confirmation.ScriptedKernel.receivers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.regente.election.confirmation.NonVoting.Cause;
import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage.HandOff;
import dev.regente.election.protocol.ElectionMessage.HandOffDeclined;
import dev.regente.election.protocol.ElectionMessage.HandOffRequest;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.PreVote;
import dev.regente.election.protocol.ElectionMessage.Resigned;
import dev.regente.election.protocol.ElectionMessage.Vote;
import dev.regente.election.protocol.ElectionMessage.VoteGranted;
import dev.regente.election.protocol.ElectionNotice.Halted;
import dev.regente.election.protocol.ElectionNotice.HandOffWanted;
import dev.regente.election.protocol.ElectionNotice.Reason;
import dev.regente.election.protocol.ElectionNotice.Revoked;
import dev.regente.election.protocol.RecordedEffects.Sent;
import dev.regente.election.protocol.RoundTimes;
import dev.regente.election.protocol.SafetyLevel;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the application may ask of the kernel, and what it learns from it. */
class RequestsTest {
    private final ScriptedKernel node = new ScriptedKernel();

    private static ElectionAsk hold(String reason) {
        return new ElectionAsk.Participate(Roster.of(3).members(), reason, true);
    }

    static Stream<Arguments> obstacles() {
        return Stream.of(
                arguments(new ElectionAsk.DiskProblem("hangs"), new ElectionAsk.DiskProblem(""), Cause.DISK_PROBLEM),
                arguments(hold("another cluster runs"), hold(""), Cause.HELD));
    }

    @ParameterizedTest
    @MethodSource("obstacles")
    void nodeNeitherLeadsNorVotesWhileAnObstacleLasts(Ask begin, Ask end, Cause cause) {
        node.start(admitted());
        node.lead();
        assertThat(receivers(node.ask(begin), Resigned.class)).containsExactly(1, 2);
        assertThat(node.isLeader()).isFalse();
        assertThat(node.kernel.findObstacle().cause()).isEqualTo(cause);
        assertThat(node.kernel.findExplainedObstacle(0)).isEqualTo(node.kernel.findObstacle());
        assertThat(node.kernel.whyIneligible()).isNotNull().isEqualTo(node.kernel.findNonVotingReason());
        assertThat(node.votes(2)).isFalse();
        assertThat(receivers(node.ask(end), PreVote.class)).containsExactly(1, 2);
        assertThat(node.votes(2)).isTrue();
    }

    @Test
    void nodeDoesNotVoteBeforeItsFirstWriteOrAfterAFailedOne() {
        node.holdsWrites = true;
        node.start(admitted());
        assertThat(node.kernel.findObstacle().cause()).isEqualTo(Cause.STARTING);
        assertThat(node.votes(1)).isFalse();
        node.holdsWrites = false;
        node.on(new Event.Durable<>(node.effects.lastTicket()));
        node.lead();
        assertThat(node.kernel.hasStorageFailed()).isFalse();
        node.on(new Event.PersistFailed<>(node.effects.lastTicket(), "no space"));
        assertThat(node.notices)
                .contains(new Revoked(1, Reason.STORAGE_FAILED))
                .last()
                .isInstanceOf(Halted.class);
        assertThat(node.kernel.hasStorageFailed()).isTrue();
        assertThat(node.kernel.findObstacle().cause()).isEqualTo(Cause.WRITE_FAILED);
        assertThat(node.kernel.whyIneligible()).isEqualTo("storage-failed");
        assertThat(node.heartbeat(1, 2)).isEmpty();
        assertThat(node.kernel.leader()).isEqualTo(N1);
    }

    @Test
    void otherVotersEndACampaignAndRestartTheWaitForALeader() {
        node.start(admitted());
        long term = node.campaign(1);
        node.ask(new ElectionAsk.Participate(Roster.of(4).members(), "", true));
        node.receive(1, new VoteGranted(1, term));
        assertThat(node.receive(2, new VoteGranted(1, term))).isEmpty();
        assertThat(receivers(node.fire(Follower.START_GRACE), PreVote.class)).containsExactly(1, 2, 4);
    }

    @Test
    void restartedVoterSaysHowLongItCannotSupportTheLeader() {
        node.start(admitted().withAck(4, N2, 2_000 * MILLI), hold("held"));
        assertThat(node.kernel.acknowledgedTerm()).isEqualTo(4);
        assertThat(node.kernel.remainingWaitAfterRestartNanos(node.effects.now()))
                .isZero();
        node.heartbeat(1, 5);
        node.effects.pass(300);
        assertThat(node.kernel.remainingWaitAfterRestartNanos(node.effects.now()))
                .isEqualTo(1_700 * MILLI);
    }

    @Test
    void voterWithoutADiskSupportsNobodyForOneLease() {
        node.keepNothing();
        node.start(admitted());
        node.effects.pass(499);
        assertThat(node.kernel.findExplainedObstacle(node.effects.now()))
                .isEqualTo(NonVoting.of(Cause.NO_DISK, List.of(), 1));
        assertThat(node.heartbeat(1, 1)).isEmpty();
        node.effects.pass(1);
        assertThat(node.kernel.findExplainedObstacle(node.effects.now())).isNull();
        assertThat(receivers(node.heartbeat(1, 1), HeartbeatAck.class)).containsExactly(1);
    }

    @ParameterizedTest
    @CsvSource({"LEASED, false", "TOKENS, true"})
    void stoppedClockEndsOnlyALease(SafetyLevel safety, boolean leads) {
        node.settings = RoundTimes.settings(N3, Roster.of(3), safety);
        node.start(admitted());
        node.lead();
        node.ask(new ElectionAsk.ClockGap(MILLI));
        assertThat(node.isLeader()).isEqualTo(leads);
    }

    @Test
    void leaderMovesAboveTheTermThatTheApplicationHasStored() {
        node.start(admitted());
        node.ask(new ElectionAsk.TermFloor(4));
        assertThat(node.lead()).isEqualTo(5);
        assertThat(node.ask(new ElectionAsk.TermFloor(4))).isEmpty();
        assertThat(node.ask(new ElectionAsk.TermFloor(5))).contains(new Sent(1, new Vote(6, null)));
        node.fire(Candidate.DEADLINE);
        assertThat(node.fire(Candidate.VOTE_AGAIN)).contains(new Sent(1, new Vote(6, null)));
    }

    @Test
    void ineligibleNodeEndsItsCampaignAndBeginsAgainWhenItMay() {
        node.start(admitted());
        long term = node.campaign(1);
        node.ask(new ElectionAsk.Eligible(false, "busy"));
        assertThat(node.kernel.whyIneligible()).isEqualTo("not-eligible: busy");
        assertThat(node.receive(1, new VoteGranted(1, term))).isEmpty();
        assertThat(node.fire(Follower.LEADER_SILENT)).isEmpty();
        assertThat(receivers(node.ask(new ElectionAsk.Eligible(true, "")), PreVote.class))
                .containsExactly(1, 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"consents", "declines", "stays silent"})
    void transferWaitsForTheApplication(String application) {
        node.settings = node.settings.withTransferConsent(true);
        node.start(admitted());
        node.lead();
        node.acknowledge(2, 1);
        assertThat(node.ask(new ElectionAsk.OfferHandOff())).isEmpty();
        assertThat(node.notices).containsExactly(new HandOffWanted(N2, 1));
        assertThat(node.effects.timers()).containsEntry(LeadershipTransfers.DRAIN, 2_000L);
        assertThat(node.ask(new ElectionAsk.DeclineHandOff(N1, "busy"))).isEmpty();
        assertThat(node.receive(1, new HandOffRequest(1)))
                .containsExactly(new Sent(1, new HandOffDeclined(1, 1, "another-hand-off-runs")));
        switch (application) {
            case "consents" ->
                assertThat(node.ask(new ElectionAsk.HandOff(N2))).contains(new Sent(2, new HandOff(1, 2)));
            case "declines" ->
                assertThat(node.ask(new ElectionAsk.DeclineHandOff(N2, "busy")))
                        .containsExactly(new Sent(2, new HandOffDeclined(1, 1, "busy")));
            default ->
                assertThat(node.fire(LeadershipTransfers.DRAIN))
                        .containsExactly(new Sent(2, new HandOffDeclined(1, 1, "the-application-did-not-answer")));
        }
        assertThat(node.kernel.token()).isEqualTo(application.equals("consents") ? 0 : 1);
    }

    @Test
    void learnedPriorityDecidesWhoGetsTheLeadershipButNoVoteIsLearned() {
        node.start(admitted());
        node.lead();
        node.acknowledge(2, 1);
        node.ask(new ElectionAsk.Learn(new Roster.Member(N1, Roster.Role.VOTER, 9)));
        node.ask(new ElectionAsk.Learn(new Roster.Member(N1, Roster.Role.OBSERVER, 0)));
        assertThat(receivers(node.ask(new ElectionAsk.Close()), HandOff.class)).containsExactly(1);
        assertThat(node.heartbeat(1, 2)).as("after the close").isEmpty();
    }

    @Test
    void winnerMovesAboveAFloorThatWasRaisedDuringItsCampaign() {
        node.start(admitted());
        long term = node.campaign(1);
        node.ask(new ElectionAsk.TermFloor(term));
        node.receive(1, new VoteGranted(1, term));
        node.acknowledge(1, term);
        assertThat(node.fire(Leader.HEARTBEAT)).contains(new Sent(1, new Vote(term + 1, null)));
    }

    @ParameterizedTest
    @CsvSource({"WITNESS, witness, true", "OBSERVER, observer, false"})
    void roleDecidesWhetherTheNodeVotes(Roster.Role role, String whyIneligible, boolean votes) {
        node.settings = RoundTimes.settings(N3, Roster.of(3).with(new Roster.Member(N3, role, 0)), SafetyLevel.LEASED);
        node.start(admitted());
        assertThat(node.fire(Follower.START_GRACE)).isEmpty();
        assertThat(node.kernel.whyIneligible()).isEqualTo(whyIneligible);
        assertThat(node.kernel.hasVote()).isEqualTo(votes);
        assertThat(node.votes(1)).isEqualTo(votes);
    }
}
