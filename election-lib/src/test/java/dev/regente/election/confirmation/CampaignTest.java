package dev.regente.election.confirmation;

import static dev.regente.election.confirmation.ScriptedKernel.MILLI;
import static dev.regente.election.confirmation.ScriptedKernel.N1;
import static dev.regente.election.confirmation.ScriptedKernel.N2;
import static dev.regente.election.confirmation.ScriptedKernel.N3;
import static dev.regente.election.confirmation.ScriptedKernel.admitted;
import static dev.regente.election.confirmation.ScriptedKernel.receivers;
import static dev.regente.election.confirmation.ScriptedKernel.voters;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage.Greeting;
import dev.regente.election.protocol.ElectionMessage.HandOff;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.HeartbeatNack;
import dev.regente.election.protocol.ElectionMessage.NewMembers;
import dev.regente.election.protocol.ElectionMessage.PreVote;
import dev.regente.election.protocol.ElectionMessage.PreVoteAnswer;
import dev.regente.election.protocol.ElectionMessage.Release;
import dev.regente.election.protocol.ElectionMessage.ReplaceRefused;
import dev.regente.election.protocol.ElectionMessage.ReplaceRequest;
import dev.regente.election.protocol.ElectionMessage.Resigned;
import dev.regente.election.protocol.ElectionMessage.Successor;
import dev.regente.election.protocol.ElectionMessage.Vote;
import dev.regente.election.protocol.ElectionMessage.VoteGranted;
import dev.regente.election.protocol.ElectionMessage.VoteRefused;
import dev.regente.election.protocol.ElectionNotice.LeaderChanged;
import dev.regente.election.protocol.ElectionNotice.Suspected;
import dev.regente.election.protocol.ElectionNotice.Trusted;
import dev.regente.election.protocol.MemberList;
import dev.regente.election.protocol.RecordedEffects.Sent;
import dev.regente.election.protocol.RoundTimes;
import dev.regente.election.protocol.Rule;
import dev.regente.election.protocol.SafetyLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Campaigns that meet refusals, barriers and rivals. After each setback a timer runs that leads to the next attempt. */
class CampaignTest {
    private final ScriptedKernel node = new ScriptedKernel();

    @BeforeEach
    void start() {
        node.start(admitted());
    }

    private long preVoteAgain(List<Sent> preVotes) {
        node.receive(1, new PreVoteAnswer(1, ((PreVote) preVotes.get(0).body()).round(), true, null, 0, 0, 0));
        return node.kernel.termRecord().promisedTerm();
    }

    @Test
    void requestIsRepeatedOnlyToVotersThatMayStillAgree() {
        node.campaign(1);
        assertThat(receivers(node.fire(Candidate.VOTE_AGAIN), Vote.class)).containsExactly(1, 2);
        node.receive(2, new VoteRefused(1, 1, 6, null, 0));
        assertThat(receivers(node.fire(Candidate.VOTE_AGAIN), Vote.class)).containsExactly(1);
        node.receive(1, new VoteRefused(1, 1, 1, null, 0));
        assertThat(node.effects.timers()).containsExactly(entry(BackOff.RETRY, 125L));
        assertThat(preVoteAgain(node.fire(BackOff.RETRY))).isEqualTo(7);
    }

    @Test
    void disconnectedVoterIsNotWaitedFor() {
        node.campaign(1);
        node.on(new Event.LinkDown<>(N2));
        node.receive(1, new VoteRefused(1, 1, 1, null, 0));
        assertThat(node.effects.timers()).containsOnlyKeys(BackOff.RETRY);
    }

    @Test
    void barredVoterIsAskedWhenItsBarrierEndsButNotForEver() {
        node.campaign(1);
        node.receive(1, new VoteRefused(1, 1, 0, N2, 130 * MILLI));
        assertThat(node.effects.timers()).containsEntry(Candidate.DEADLINE, 630L);
        assertThat(receivers(node.fire(Candidate.VOTE_AGAIN), Vote.class)).containsExactly(2);
        assertThat(node.effects.timers()).containsEntry(Candidate.VOTE_AGAIN, 30L);
        assertThat(receivers(node.fire(Candidate.VOTE_AGAIN), Vote.class)).contains(1);
        node.receive(1, new VoteRefused(1, 1, 0, N2, 60_000 * MILLI));
        assertThat(node.effects.timers().get(Candidate.DEADLINE)).isBetween(500L, 1_500L);
        node.fire(Candidate.DEADLINE);
        assertThat(node.effects.timers()).containsOnlyKeys(BackOff.RETRY);
    }

    @Test
    void winnerWithoutAcknowledgementsStopsItsHeartbeatsAndTriesAgain() {
        node.receive(1, new VoteGranted(1, node.campaign(1)));
        node.receive(1, new HeartbeatNack(1, 1, 0, 30 * MILLI));
        assertThat(node.effects.timers()).containsOnly(entry(Leader.HEARTBEAT, 30L), entry(Candidate.DEADLINE, 1_000L));
        node.fire(Candidate.DEADLINE);
        assertThat(node.effects.timers()).containsOnlyKeys(BackOff.RETRY);
        node.acknowledge(1, 1);
        assertThat(node.isLeader()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void termThatAMajorityHasLeftIsGivenUp(boolean isActive) {
        node.receive(1, new VoteGranted(1, node.campaign(1)));
        if (isActive) {
            node.acknowledge(1, 1);
        }
        node.receive(1, new HeartbeatNack(1, 1, 2, 0));
        assertThat(node.effects.timers()).containsKey(Leader.HEARTBEAT);
        node.receive(2, new HeartbeatNack(1, 1, 1, 0));
        assertThat(node.isLeader()).isFalse();
        assertThat(node.effects.timers()).containsOnlyKeys(isActive ? Follower.LEADER_SILENT : BackOff.RETRY);
    }

    @Test
    void candidateThatVotesForARivalBacksOff() {
        node.campaign(1);
        assertThat(node.votes(2)).isTrue();
        assertThat(node.effects.timers()).containsOnlyKeys(BackOff.RETRY);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void heartbeatOfAnotherWinnerEndsTheCampaign(boolean isActive) {
        node.campaign(1);
        node.receive(2, new Heartbeat(2, 0, isActive, null));
        assertThat(node.effects.timers())
                .containsKey(Follower.LEADER_SILENT)
                .doesNotContainKeys(Candidate.DEADLINE, Candidate.VOTE_AGAIN);
        assertThat(receivers(node.fire(Follower.LEADER_SILENT), PreVote.class)).containsExactly(1, 2);
    }

    @Test
    void refusedPreVoteGetsAYesWhenTheLeaderIsLost() {
        node.heartbeat(1, 1);
        assertThat(node.receive(2, new PreVote(5, null)))
                .containsExactly(new Sent(2, new PreVoteAnswer(1, 5, false, N1, 1, 500 * MILLI, 1)));
        assertThat(node.fire(Follower.LEADER_SILENT))
                .contains(new Sent(2, new PreVoteAnswer(1, 5, true, null, 0, 0, 1)));
        assertThat(node.notices)
                .containsExactly(new Suspected(N1, "silent"), new LeaderChanged(null, 0, false, "silent"));
        node.heartbeat(1, 1);
        assertThat(node.notices).containsExactly(new Trusted(N1), new LeaderChanged(N1, 1, false, "heard"));
    }

    @Test
    void newConnectionGetsAGreetingAndBringsTheNextAttemptForward() {
        node.campaign(1);
        node.fire(Candidate.DEADLINE);
        assertThat(node.on(new Event.LinkUp<>(N2)))
                .containsExactly(new Sent(2, new Greeting(null, 0, 1, 2, false, false)));
        assertThat(node.effects.timers()).containsEntry(BackOff.RETRY, 0L);
    }

    @Test
    void leaderGreetsWithAHeartbeat() {
        node.lead();
        assertThat(node.on(new Event.LinkUp<>(N2)))
                .containsExactly(
                        new Sent(2, new Greeting(N3, 1, 1, 2, false, false)),
                        new Sent(2, new Heartbeat(1, node.effects.now(), true, null)));
    }

    @Test
    void successorCampaignsAtOnceButOnlyForItsOwnLeader() {
        node.heartbeat(1, 4);
        assertThat(node.receive(2, new HandOff(4, 9))).isEmpty();
        assertThat(node.receive(1, new HandOff(3, 9))).isEmpty();
        assertThat(node.receive(1, new HandOff(4, 9))).contains(new Sent(2, new Vote(9, new Release(N1, 4))));
        assertThat(node.kernel.leader()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"1, true", "2, false"})
    void voterSupportsTheNamedSuccessorIfItKnowsThatProcess(int boot, boolean votes) {
        node.receive(2, new Greeting(N1, 4, 4, 3, false, false));
        node.heartbeat(1, 4);
        List<Sent> sent = node.receive(1, new Resigned(4, new Successor(N2, boot, 5)));
        assertThat(sent.contains(new Sent(2, new VoteGranted(boot, 5)))).isEqualTo(votes);
        assertThat(receivers(sent, PreVote.class).isEmpty()).isEqualTo(votes);
        assertThat(node.kernel.leader()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"false, 125", "true, 1500"})
    void candidateThatHasSeenALateAnswerGivesARivalTimeToWin(boolean isAnswerLate, long pauseMillis) {
        node.campaign(1);
        node.fire(Candidate.DEADLINE);
        if (isAnswerLate) {
            node.receive(2, new VoteGranted(1, 1));
        }
        assertThat(node.votes(preVoteAgain(node.fire(BackOff.RETRY)) + 1)).isTrue();
        assertThat(node.effects.timers()).containsExactly(entry(BackOff.RETRY, pauseMillis));
    }

    @Test
    void lastingLeadershipBringsBackTheShortDeadlines() {
        node.campaign(1);
        node.fire(Candidate.DEADLINE);
        node.receive(2, new VoteGranted(1, 1));
        preVoteAgain(node.fire(BackOff.RETRY));
        assertThat(node.effects.timers()).containsEntry(Candidate.DEADLINE, 1_500L);
        node.heartbeat(2, 3);
        node.fire(RoleChanges.STABLE);
        preVoteAgain(node.fire(Follower.LEADER_SILENT));
        assertThat(node.effects.timers()).containsEntry(Candidate.DEADLINE, 500L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void supportOfANewPeerCountsOnceItsDiskIsStored(boolean isVote) {
        TermRecord empty = TermRecord.createEmpty(N3, 3);
        node.start(empty.with(empty.disk().asAdmitted()));
        node.campaign(1);
        if (!isVote) {
            node.receive(1, new VoteGranted(1, 1));
        }
        node.holdsWrites = true;
        assertThat(isVote ? node.receive(2, new VoteGranted(1, 1)) : node.acknowledge(2, 1))
                .isEmpty();
        assertThat(receivers(node.on(new Event.Durable<>(node.effects.lastTicket())), Heartbeat.class))
                .containsExactly(1, 2);
        assertThat(node.isLeader()).isEqualTo(!isVote);
    }

    @Test
    void onlyVoterLeadsAsSoonAsItsVoteIsDurable() {
        node.start(admitted().with(new MemberList(1, 1, voters("3"))));
        assertThat(node.isLeader()).isTrue();
    }

    @Test
    void newMembersRestartTheCampaign() {
        long term = node.campaign(1);
        assertThat(receivers(node.receive(1, new NewMembers(new MemberList(1, 1, voters("1 3")), 3)), PreVote.class))
                .containsExactly(1);
        assertThat(node.receive(1, new VoteGranted(1, term))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void answersWaitForAllEarlierWritesAndAreDroppedIfOneFails(boolean fails) {
        node.holdsWrites = true;
        assertThat(node.votes(1)).isFalse();
        assertThat(node.heartbeat(1, 1)).isEmpty();
        if (fails) {
            node.on(new Event.PersistFailed<>(node.effects.lastTicket(), "no space"));
        }
        List<Sent> answers = List.of(
                new Sent(1, new VoteGranted(1, 1)), new Sent(1, new HeartbeatAck(1, 1, node.effects.now(), true)));
        assertThat(node.on(new Event.Durable<>(node.effects.lastTicket()))).isEqualTo(fails ? List.of() : answers);
    }

    @Test
    void voterWhoseBarrierHasEndedIsAskedAlone() {
        node.start(admitted());
        node.campaign(1);
        node.receive(1, new VoteRefused(1, 1, 0, N2, 30 * MILLI));
        assertThat(receivers(node.fire(Candidate.VOTE_AGAIN), Vote.class)).containsExactly(1);
        assertThat(node.effects.timers()).containsEntry(Candidate.VOTE_AGAIN, 100L);
    }

    @Test
    void candidateWaitsForTheBarrierOfItsOldLeader() {
        node.heartbeat(2, 1);
        node.effects.pass(200);
        assertThat(preVoteAgain(node.on(new Event.LinkDown<>(N2)))).isEqualTo(1);
        assertThat(node.reasons).containsExactly("waits-for-barrier");
        assertThat(node.effects.timers())
                .containsOnly(entry(Candidate.VOTE_AGAIN, 300L), entry(Candidate.DEADLINE, 800L));
        assertThat(node.fire(Candidate.VOTE_AGAIN)).contains(new Sent(1, new Vote(2, null)));
    }

    @Test
    void answersOfAFailedCampaignDoNotCountInTheNext() {
        node.campaign(1);
        node.receive(1, new VoteRefused(1, 1, 1, null, 0));
        node.receive(2, new VoteRefused(1, 1, 0, N1, 9_000 * MILLI));
        node.fire(Candidate.DEADLINE);
        assertThat(node.reasons).containsExactly("campaign-failed", "backs-off");
        preVoteAgain(node.fire(BackOff.RETRY));
        assertThat(receivers(node.fire(Candidate.VOTE_AGAIN), Vote.class)).containsExactly(1, 2);
    }

    /** The third rival in a row shows that campaigns are slow. Node 3 outranks node 1 and is outranked by node 4. */
    @ParameterizedTest
    @CsvSource({"1, 0, false", "4, 0, true", "1, 1, true"})
    void candidateGivesWayAfterLosingThreeTiesOrTerms(int rival, long lead, boolean givesWay) {
        node.settings = RoundTimes.settings(N3, Roster.of(4), SafetyLevel.LEASED);
        node.removed = Set.of(Rule.PRE_CHECK);
        node.start(admitted());
        node.fire(Follower.START_GRACE);
        for (int i = 0; i < 2; i++) {
            node.receive(rival, new Vote(node.kernel.termRecord().promisedTerm() + lead, null));
            if (lead == 0) {
                node.fire(Candidate.DEADLINE);
            }
            node.fire(BackOff.RETRY);
        }
        node.receive(rival, new Vote(node.kernel.termRecord().promisedTerm() + lead, null));
        assertThat(node.reasons.contains("gives-way")).isEqualTo(givesWay);
        assertThat(node.effects.timers().get(BackOff.RETRY)).isEqualTo(givesWay ? 2_000L : null);
    }

    @Test
    void voteOfAPeerThatHasForgottenItIsDiscarded() {
        node.settings = RoundTimes.settings(N3, Roster.of(5), SafetyLevel.LEASED);
        node.start(admitted());
        node.receive(1, new VoteGranted(1, node.campaign(1, 2)));
        node.receive(1, 1, 2, new Greeting(null, 0, 0, 3, false, false));
        assertThat(node.reasons).contains("returned-disk");
        assertThat(receivers(node.fire(Candidate.VOTE_AGAIN), Vote.class)).contains(1);
    }

    @Test
    void diskThatReplacesAForgetfulOneCounts() {
        node.settings = RoundTimes.settings(N3, Roster.of(5), SafetyLevel.LEASED);
        node.start(admitted());
        long term = node.campaign(1, 2);
        node.receive(1, new VoteGranted(1, term));
        node.receive(1, 1, 2, new Greeting(null, 0, 0, 3, false, false));
        node.effects.pass(500);
        node.receive(1, 11, 1, new ReplaceRequest());

        node.receive(1, 11, 1, new VoteGranted(1, term));

        assertThat(receivers(node.receive(2, new VoteGranted(1, term)), Heartbeat.class))
                .isNotEmpty();
    }

    /** A former leader accepts the new disk of node 1 because it is no voter any more, or because a list names that disk. */
    @ParameterizedTest
    @CsvSource({"1 2, 1", "1 2 3, 11"})
    void newDiskIsNotBlamedForTheVoteOfTheOldOne(String votersMeanwhile, long listedDisk) {
        node.lead();
        node.effects.pass(500);
        node.fire(Leader.LEAD_END);
        List<MemberList.Member> members = new ArrayList<>(voters(votersMeanwhile));
        members.set(0, new MemberList.Member(N1, Roster.Role.VOTER, 0, "host1", listedDisk));
        node.receive(2, new NewMembers(new MemberList(2, 1, members), 3));

        node.receive(1, 11, 2, new Greeting(null, 0, 0, 3, true, false));

        assertThat(node.kernel.termRecord().listPeerDisks(N1::equals)).containsExactly(11L);
        assertThat(node.reasons).doesNotContain("returned-disk");
    }

    /** A restored peer asks only the voters for readmission, so a removed node would never count it again. */
    @Test
    void removedLeaderBlamesNoPeerForAForgottenVote() {
        node.lead();
        node.effects.pass(500);
        node.fire(Leader.LEAD_END);
        node.receive(2, new NewMembers(new MemberList(2, 1, voters("1 2")), 3));

        node.receive(1, 1, 2, new Greeting(null, 0, 0, 3, false, false));

        assertThat(node.reasons).doesNotContain("returned-disk");
    }

    @Test
    void listThatUndoesAChangeBringsNoLostDiskBack() {
        MemberList complete = new MemberList(1, 0, voters("1 2 3"));
        node.receive(2, new NewMembers(complete, 3));
        node.effects.pass(500);
        node.receive(1, 11, 1, new ReplaceRequest());
        List<MemberList.Member> unfinished = new ArrayList<>(voters("1 3"));
        unfinished.set(0, new MemberList.Member(N1, Roster.Role.VOTER, 0, "host1", 11));
        node.receive(2, new NewMembers(complete.createNextVersion(1, unfinished, List.of()), 3));

        node.receive(2, new NewMembers(complete.withTerm(2), 3));

        assertThat(node.kernel.memberList().id()).isEqualTo(new MemberList.Id(2, 0));
        assertThat(node.kernel.termRecord().listPeerDisks(N1::equals)).containsExactly(11L);
    }

    @Test
    void restartedPeerThatRemembersItsVoteStillCounts() {
        node.lead();
        assertThat(receivers(node.receive(1, 1, 2, new Greeting(null, 0, 1, 3, false, false)), ReplaceRefused.class))
                .isEmpty();
        assertThat(node.receive(1, 1, 2, new Greeting(null, 0, 0, 3, false, true)))
                .as("an overtaken greeting")
                .containsExactly(new Sent(1, new Greeting(N3, 1, 1, 1, false, false)));
    }

    @Test
    void successorCountsNoVoteBeforeItsOwnIsDurable() {
        node.heartbeat(1, 1);
        node.holdsWrites = true;
        node.receive(1, new HandOff(1, 2));
        node.receive(1, new VoteGranted(1, 2));
        assertThat(node.receive(2, new VoteGranted(1, 2))).isEmpty();
        assertThat(receivers(node.on(new Event.Durable<>(node.effects.lastTicket())), Heartbeat.class))
                .containsExactly(1, 2);
    }

    @Test
    void transferEndsThePreVoteOfTheSuccessor() {
        node.heartbeat(1, 1);
        node.fire(Follower.LEADER_SILENT);
        node.receive(1, new HandOff(1, 2));
        assertThat(node.effects.timers()).containsOnlyKeys(Candidate.DEADLINE, Candidate.VOTE_AGAIN);
    }

    @Test
    void otherVotersEndTheBackOff() {
        node.campaign(1);
        node.fire(Candidate.DEADLINE);
        node.ask(new ElectionAsk.Participate(Roster.of(4).members(), "", true));
        assertThat(node.effects.timers()).containsOnlyKeys(Follower.START_GRACE);
    }
}
