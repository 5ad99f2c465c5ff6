package dev.regente.election.confirmation;

import static dev.regente.election.confirmation.ScriptedKernel.N1;
import static dev.regente.election.confirmation.ScriptedKernel.N2;
import static dev.regente.election.confirmation.ScriptedKernel.N3;
import static dev.regente.election.confirmation.ScriptedKernel.admitted;
import static dev.regente.election.confirmation.ScriptedKernel.receivers;
import static dev.regente.election.confirmation.ScriptedKernel.voters;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.confirmation.NonVoting.Cause;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionMessage.Greeting;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.Marked;
import dev.regente.election.protocol.ElectionMessage.NewMembers;
import dev.regente.election.protocol.ElectionMessage.PreVote;
import dev.regente.election.protocol.ElectionMessage.PreVoteAnswer;
import dev.regente.election.protocol.ElectionMessage.ReplaceRequest;
import dev.regente.election.protocol.ElectionMessage.Resigned;
import dev.regente.election.protocol.ElectionMessage.Successor;
import dev.regente.election.protocol.ElectionMessage.Vote;
import dev.regente.election.protocol.ElectionMessage.VoteGranted;
import dev.regente.election.protocol.ElectionMessage.VoteRefused;
import dev.regente.election.protocol.ElectionNotice.ChangeEnded;
import dev.regente.election.protocol.ElectionNotice.HandOffEnded;
import dev.regente.election.protocol.ElectionNotice.MembersChanged;
import dev.regente.election.protocol.ElectionNotice.Reason;
import dev.regente.election.protocol.ElectionNotice.Revoked;
import dev.regente.election.protocol.History;
import dev.regente.election.protocol.MemberList;
import dev.regente.election.protocol.RecordedEffects.Sent;
import dev.regente.election.protocol.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes of the members (rule R14), and peers whose history of changes conflicts with this node's (rule R15). */
class ReconfigurationTest {
    private final ScriptedKernel node = new ScriptedKernel();

    private static MemberList members(long term, long version, String voters) {
        return new MemberList(term, version, voters(voters));
    }

    /** Returns the reason for the refusal; empty if the change has begun. */
    private String change(List<MemberList.Member> members) {
        node.ask(new ElectionAsk.ChangeMembers(members));
        return ((ChangeEnded) node.notices.get(node.notices.size() - 1)).refused();
    }

    private void leadWithStoredMembers() {
        node.start(admitted().with(members(1, 0, "1 2 3")).withAck(1, N3, 0));
        node.lead();
    }

    @Test
    void firstChangeOnlyStoresTheVotersOfTheSettings() {
        node.start(admitted());
        assertThat(change(voters("1 2 3"))).isEqualTo("does-not-lead");
        node.lead();
        assertThat(change(voters("1 2 3 4"))).isEqualTo("the-first-change-keeps-the-voters");
        assertThat(change(voters("1 2 3"))).isEmpty();
        assertThat(node.notices).contains(new MembersChanged(members(1, 0, "1 2 3"), true));
    }

    @ParameterizedTest
    @CsvSource({
        "1 2 3 4, ''",
        "1 3, ''",
        "1 2 3 4 5, more-than-one-voter",
        "1 3 4, more-than-one-voter",
        "1 2, leads-itself"
    })
    void leaderChangesOneOtherVoterAtATime(String voters, String refusal) {
        leadWithStoredMembers();
        assertThat(change(voters(voters))).isEqualTo(refusal);
        assertThat(node.kernel.memberList().members()).isEqualTo(voters(refusal.isEmpty() ? voters : "1 2 3"));
    }

    private boolean hasAnnounced(String voters) {
        return node.notices.stream()
                .anyMatch(notice -> notice instanceof MembersChanged it
                        && it.memberList().members().equals(voters(voters)));
    }

    /** Leads in term 2 with the support of all these voters, and then begins a change. */
    private void beginChange(String before, String after, boolean protectsWrites) {
        node.start(admitted().with(members(1, 0, before)).withAck(1, N3, 0));
        if (protectsWrites) {
            node.ask(new ElectionAsk.ProtectWrites());
        }
        int[] others = node.kernel.memberList().voters().stream()
                .mapToInt(NodeId::number)
                .filter(id -> id != 3)
                .toArray();
        long term = node.campaign(others);
        IntStream.of(others).forEach(id -> node.receive(id, new VoteGranted(node.boot(), term)));
        IntStream.of(others).forEach(id -> node.acknowledge(id, term));
        assertThat(change(voters(after))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # before  | after     | protects writes | acknowledgements until it is announced
            1 3       | 1 2 3     | true  | 1
            1 2 3 4   | 1 2 3 4 5 | true  | 2
            1 3       | 1 2 3     | false | 0
            1 2 3     | 1 2 3 4   | true  | 0
            1 2 3 4   | 1 2 3     | true  | 0
            1 2 3     | 1 3       | true  | 0
            """)
    void thirdOrFifthVoterIsAnnouncedOnceAMajorityHasStoredIt(
            String before, String after, boolean protectsWrites, int needed) {
        beginChange(before, after, protectsWrites);
        for (int acknowledged = 0; acknowledged <= 2; acknowledged++) {
            assertThat(hasAnnounced(after)).as("after %d", acknowledged).isEqualTo(acknowledged == needed);
            node.acknowledge(acknowledged % 2 + 1, 2);
        }
    }

    @Test
    void leaderThatWinsAgainAnnouncesItsUnfinishedChange() {
        beginChange("1 3", "1 2 3", true);
        node.ask(new ElectionAsk.TermFloor(5));
        node.receive(1, new Marked(new MemberList.Id(2, 0), new VoteGranted(node.boot(), 6)));
        assertThat(hasAnnounced("1 2 3")).isFalse();
        node.receive(1, new VoteGranted(node.boot(), 6));
        assertThat(hasAnnounced("1 2 3")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"true, 0, false", "true, 1, true", "true, 2, false", "false, 0, true"})
    void voteCountsOnlyWithTheSameListWhereWritesAreProtected(boolean protectsWrites, long version, boolean counts) {
        node.start(admitted().with(members(1, 1, "1 2 3")).withAck(1, N3, 0));
        if (protectsWrites) {
            node.ask(new ElectionAsk.ProtectWrites());
        }
        VoteGranted vote = new VoteGranted(node.boot(), node.campaign(1));

        List<Sent> sent = node.receive(1, new Marked(new MemberList.Id(1, version), vote));
        assertThat(receivers(sent, Heartbeat.class).isEmpty()).isEqualTo(!counts);
        if (!counts) {
            assertThat(receivers(node.fire(Candidate.VOTE_AGAIN), Vote.class)).contains(1);
        }
    }

    @Test
    void changeIsSentWhenItIsDurableAndTheNextWaitsForAMajorityOfTheNewVoters() {
        leadWithStoredMembers();
        node.holdsWrites = true;
        change(voters("1 2 3 4"));
        assertThat(node.ask(new ElectionAsk.TellMembers(N1))).isEmpty();
        assertThat(node.kernel.findVotersAwaitedForChange()).contains(N3);
        node.holdsWrites = false;
        assertThat(receivers(node.on(new Event.Durable<>(node.effects.lastTicket())), NewMembers.class))
                .containsExactly(1, 2, 4);
        assertThat(node.ask(new ElectionAsk.TellMembers(N1)))
                .containsExactly(new Sent(1, new NewMembers(node.kernel.memberList(), 1)));

        node.receive(1, new Marked(new MemberList.Id(2, 0), new HeartbeatAck(1, 2, node.effects.now(), true)));
        node.acknowledge(2, 1);
        node.acknowledge(4, 2);
        assertThat(change(voters("1 2 3"))).isEqualTo("not-stored-by [n1, n2]");
        node.ask(new ElectionAsk.HandOff(N1));
        assertThat(node.notices).containsExactly(new HandOffEnded(N1, false, "has-older-members"));
        node.acknowledge(2, 2);
        assertThat(change(voters("1 2 3"))).isEmpty();
        assertThat(node.kernel.termRecord().collectRemovedMembers()).containsExactly(NodeId.of(4));
    }

    /** A new or restored disk has no barrier, so a lease that rested on an earlier acknowledgement would protect nothing. */
    @ParameterizedTest
    @CsvSource({"true, 11, false", "true, 1, false", "false, 1, true"})
    void nodeThatIsAddedAgainHasAcknowledgedNothing(boolean hasRule, long disk, boolean counts) {
        node.removed = hasRule ? Set.of() : Set.of(Rule.LEASE_GRANTED_BEFORE_CHANGE);
        leadWithStoredMembers();
        assertThat(change(voters("2 3"))).isEmpty();
        node.acknowledge(2, 2);
        List<MemberList.Member> addedAgain = new ArrayList<>(voters("2 3"));
        addedAgain.add(new MemberList.Member(N1, Roster.Role.VOTER, 0, "host1", disk));

        assertThat(change(addedAgain)).isEmpty();

        assertThat(node.kernel.isAcknowledgedBy(N1, node.effects.now())).isEqualTo(counts);
    }

    @Test
    void newVoterIsAddedWithTheDiskThatTheLeaderHasHeard() {
        leadWithStoredMembers();
        List<MemberList.Member> next = new ArrayList<>(voters("1 2 3"));
        next.add(new MemberList.Member(NodeId.of(4), Roster.Role.VOTER, 0, "host4", 0));
        assertThat(change(next)).isEqualTo("not-heard n4");

        List<MemberList.Member> withObserver = new ArrayList<>(voters("1 2 3"));
        withObserver.add(new MemberList.Member(NodeId.of(4), Roster.Role.OBSERVER, 0, "host4", 0));
        assertThat(change(withObserver)).isEmpty();
        node.acknowledge(1, 2);
        node.receive(4, new Greeting(null, 0, 0, 0, true, false));
        assertThat(node.kernel.findKnownDiskIdentity(NodeId.of(4))).isEqualTo(4);
        assertThat(node.kernel.findAcceptedDiskIdentity(NodeId.of(4))).isZero();
        assertThat(change(next)).isEmpty();
        assertThat(node.kernel.memberList().members()).isEqualTo(voters("1 2 3 4"));
        assertThat(node.kernel.findAcceptedDiskIdentity(NodeId.of(4))).isEqualTo(4);
    }

    @Test
    void winnerStampsTheMembersWithItsTermAndAdoptsNoOthers() {
        leadWithStoredMembers();
        node.receive(1, new NewMembers(members(3, 1, "1 2"), 3));
        assertThat(node.kernel.memberList()).isEqualTo(members(2, 0, "1 2 3"));
    }

    @Test
    void followerAsksForNewerMembersAndKeepsThemOverARestart() {
        node.start(admitted());
        MemberList newer = members(1, 1, "1 2 3 4");
        node.on(new Event.LinkUp<>(NodeId.of(4)));
        assertThat(receivers(node.receive(1, new Marked(newer.id(), new PreVote(1, null))), Greeting.class))
                .containsExactly(1);
        assertThat(receivers(node.receive(1, new NewMembers(newer, 3)), Greeting.class))
                .containsExactly(4);
        node.receive(2, new NewMembers(members(1, 0, "1 2 3"), 3));
        node.start(node.kernel.termRecord());
        assertThat(node.notices).contains(new MembersChanged(newer, true));
        assertThat(node.campaign(1)).as("two of four are no majority").isZero();
    }

    @Test
    void removedNodeHasNoVote() {
        node.start(admitted());
        node.receive(1, new NewMembers(members(1, 1, "1 2"), 3));
        assertThat(node.notices).containsExactly(new MembersChanged(members(1, 1, "1 2"), false));
        assertThat(node.kernel.hasVote()).isFalse();
        assertThat(node.kernel.explainState(0).key()).isEqualTo("no-member-any-more");
        assertThat(node.votes(2)).isFalse();
    }

    @Test
    void candidateWithOlderMembersGetsThemInsteadOfSupport() {
        MemberList own = members(1, 1, "1 2 3");
        node.start(admitted().with(own));
        node.fire(Follower.START_GRACE);
        Sent news = new Sent(1, new NewMembers(own, 1));
        assertThat(node.receive(1, new Marked(new MemberList.Id(1, 0), new PreVote(5, null))))
                .containsExactly(news, new Sent(1, new PreVoteAnswer(1, 5, false, null, 0, 0, 0)));
        assertThat(node.receive(1, new Marked(new MemberList.Id(1, 0), new Vote(2, null))))
                .containsExactly(news, new Sent(1, new VoteRefused(1, 2, 0, null, 0)));
        assertThat(node.votes(2)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"3, 0, true", "33, 0, false", "3, 7, false"})
    void addedVoterVotesAtOnceOnlyWithTheDiskThatWasNamed(long disk, long copy, boolean votes) {
        node.start(TermRecord.createEmpty(N3, disk).with(members(1, 0, "1 2")), copy);
        node.receive(1, new NewMembers(members(1, 1, "1 2 3"), 0));
        assertThat(node.votes(2)).isEqualTo(votes);
    }

    @Test
    void voterThatCameBackWithAnotherDiskIsKnownByIt() {
        node.start(admitted().with(members(1, 1, "1 2 3")));
        List<MemberList.Member> next = new ArrayList<>(voters("1 3"));
        next.add(new MemberList.Member(N2, Roster.Role.VOTER, 0, "host2", 22));
        node.receive(1, new NewMembers(new MemberList(1, 3, next), 3));
        assertThat(node.kernel.findAcceptedDiskIdentity(N2)).isEqualTo(22);
    }

    /** This node has version 3 of term 5. A leader of a later term is at most one version behind. */
    @ParameterizedTest
    @CsvSource({"6, 2, false", "6, 1, true", "5, 1, false", "4, 4, false", "4, 5, true", "5, 5, false"})
    void peerIsIgnoredIfALaterTermHasLostChanges(long term, long version, boolean isIgnored) {
        node.start(admitted().with(members(5, 3, "1 2 3")));
        node.receive(1, new Marked(new MemberList.Id(term, version), new Heartbeat(term, 0, true, null)));
        assertThat(node.kernel.ignores(N1)).isEqualTo(isIgnored);
        assertThat(node.kernel.leader()).isEqualTo(isIgnored ? null : N1);
        assertThat(node.kernel.isStale()).isFalse();
        node.on(new Event.LinkDown<>(N1));
        assertThat(node.kernel.ignores(N1)).isFalse();
    }

    @Test
    void leaderOnEmptyDisksIsToldTheMembersUntilItHasThem() {
        MemberList own = members(5, 3, "1 2 3");
        node.start(admitted().with(own));
        Sent news = new Sent(1, new NewMembers(own, 1));
        assertThat(node.receive(1, 1, 1, new Greeting(N1, 6, 6, 0, false, false)))
                .containsExactly(news);
        assertThat(node.receive(1, 1, 1, new Heartbeat(6, 0, true, null))).containsExactly(news);
        assertThat(node.receive(1, new NewMembers(members(6, 0, "1 2 3"), 0))).isEmpty();
        assertThat(node.votes(7)).isTrue();
        assertThat(node.kernel.ignores(N1)).isFalse();
    }

    @Test
    void nodeThatHasLostChangesStopsForGoodOnceTheOtherSideHasALeader() {
        leadWithStoredMembers();
        MemberList real = members(1, 4, "1 2 4");
        node.receive(2, new NewMembers(real, 3));
        node.receive(2, new Marked(real.id(), new Greeting(null, 0, 1, 3, false, false)));
        assertThat(node.isLeader()).isTrue();
        node.receive(2, new Marked(real.id(), new Heartbeat(1, 0, true, null)));
        assertThat(node.notices).contains(new Revoked(2, Reason.SUPERSEDED));
        assertThat(node.start(node.kernel.termRecord())).isEmpty();
        assertThat(node.kernel.findObstacle()).isEqualTo(NonVoting.of(Cause.STALE, List.of(N2), 2));
        assertThat(node.kernel.ignores(N1)).isTrue();
        assertThat(node.votes(9)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1, 2, true", "4, 1, true", "4, 2, false"})
    void leaderResignsIfAStrangerIsTwoChangesAhead(int from, long version, boolean leads) {
        leadWithStoredMembers();
        node.receive(from, new NewMembers(members(3, version, "1 2 4"), 0));
        assertThat(node.isLeader()).isEqualTo(leads);
    }

    @Test
    void onlyVoterIsStaleIfAPeerKnowsALaterChange() {
        node.start(admitted().with(members(1, 1, "3")));
        node.receive(1, new NewMembers(members(1, 0, "1 3"), 3));
        assertThat(node.kernel.isStale()).isFalse();
        node.receive(1, new NewMembers(members(1, 2, "1 3"), 3));
        assertThat(node.kernel.isStale()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"3, true", "1, false"})
    void forkIsBlamedOnTheNodeThatMadeBothChanges(String soleVoter, boolean isStale) {
        MemberList common = members(1, 1, soleVoter);
        MemberList own = common.createNextVersion(2, voters("1 3"), List.of());
        node.start(admitted().with(own));
        Body news = new NewMembers(common.createNextVersion(1, voters(soleVoter + " 2"), List.of()), 3);
        assertThat(receivers(node.receive(2, news), NewMembers.class)).hasSize(isStale ? 0 : 1);
        assertThat(node.receive(2, news)).isEmpty();
        assertThat(node.kernel.ignores(N2)).isTrue();
        assertThat(node.kernel.isStale()).isEqualTo(isStale);
        assertThat(node.kernel.memberList()).isEqualTo(own);
    }

    @ParameterizedTest
    @CsvSource({"1, 3, true", "11, 3, false", "1, 33, false"})
    void membersAreAdoptedOnlyIfBothKnowEachOthersDisk(long theirDisk, long knownDisk, boolean adopts) {
        node.start(admitted());
        node.receive(1, theirDisk, 1, new NewMembers(members(1, 0, "1 2 3"), knownDisk));
        assertThat(node.kernel.memberList() != null).isEqualTo(adopts);
    }

    @Test
    void restoredClusterRemembersAndIgnoresTheNodesOfTheEarlierOne() {
        node.start(admitted(), new ElectionAsk.NewCluster());
        node.receive(1, new Greeting(N1, 4, 4, 33, false, false));
        node.start(node.kernel.termRecord(), new ElectionAsk.NewCluster());
        assertThat(node.heartbeat(1, 4)).isEmpty();
        assertThat(receivers(node.heartbeat(2, 1), HeartbeatAck.class)).containsExactly(2);
    }

    @Test
    void successorThatALeaderWithOlderMembersNamesGetsNoVote() {
        node.start(admitted().with(members(1, 1, "1 2 3")));
        node.receive(2, new Greeting(N1, 1, 1, 3, false, false));
        node.heartbeat(1, 1);
        List<Sent> sent =
                node.receive(1, new Marked(new MemberList.Id(1, 0), new Resigned(1, new Successor(N2, 1, 2))));
        assertThat(receivers(sent, VoteGranted.class)).isEmpty();
        assertThat(receivers(sent, PreVote.class)).containsExactly(1, 2);
    }

    @Test
    void followerWithOlderMembersStillCountsAndIsSentTheNewOnes() {
        leadWithStoredMembers();
        List<Sent> sent =
                node.receive(2, new Marked(new MemberList.Id(1, 0), new HeartbeatAck(1, 2, node.effects.now(), true)));
        assertThat(receivers(sent, NewMembers.class)).containsExactly(2);
        assertThat(node.kernel.isAcknowledgedBy(N2, node.effects.now())).isTrue();
    }

    @Test
    void sameMembersAreNotAdoptedAgain() {
        node.start(admitted().with(members(1, 1, "1 2 3")));
        node.receive(1, new NewMembers(members(1, 1, "1 2 3"), 3));
        assertThat(node.notices).isEmpty();
    }

    /** A directory of release 0.3 has the members without their history. */
    @ParameterizedTest
    @CsvSource({"2, 1 2 3, true", "3, 1 2 3, false", "2, 1 3, false"})
    void historyIsKeptIfOnlyTheTermIsNew(long version, String voters, boolean isKept) {
        MemberList own = members(1, 1, "1 2 3 4").createNextVersion(1, voters("1 2 3"), List.of());
        node.start(admitted().with(own));
        node.receive(1, new NewMembers(members(2, version, voters), 3));
        assertThat(node.reasons).contains("members");
        assertThat(node.kernel.memberList())
                .isEqualTo(members(2, version, voters).with(isKept ? own.history() : History.NONE));
    }

    @Test
    void changeNamesThePresentDiskOfEachVoterAndIsCheckedFirst() {
        leadWithStoredMembers();
        node.receive(2, 22, 1, new Marked(node.kernel.memberList().id(), new ReplaceRequest()));
        assertThat(change(voters("1 1 3"))).isNotEmpty();
        assertThat(change(voters("1 2 3"))).isEmpty();
        assertThat(node.kernel.memberList().members())
                .extracting(MemberList.Member::identity)
                .containsExactly(1L, 22L, 3L);
    }

    @Test
    void nodeWithoutADiskChangesNoMembers() {
        node.keepNothing();
        node.start(admitted());
        node.lead();
        assertThat(change(voters("1 2 3"))).isEqualTo("keeps-nothing");
    }

    @Test
    void onlyVoterGoesOnIfAPeerKnowsTheSameChange() {
        node.start(admitted().with(members(1, 1, "3")));
        node.receive(1, new NewMembers(node.kernel.memberList(), 3));
        assertThat(node.isLeader()).isTrue();
    }

    @Test
    void conflictIsExplainedOnceForEachConnectionAndStalenessAtEachStart() {
        node.start(admitted().with(members(5, 3, "1 2 3")));
        Body behind = new Marked(new MemberList.Id(6, 1), new Vote(7, null));
        node.receive(1, behind);
        assertThat(node.reasons).containsExactly(Explanation.OTHER_HISTORY);
        node.receive(1, behind);
        assertThat(node.reasons).isEmpty();
        node.on(new Event.LinkUp<>(N1));
        assertThat(node.kernel.ignores(N1)).isFalse();
        node.heartbeat(1, 5);
        MemberList real = members(4, 5, "1 2 4");
        node.receive(2, new NewMembers(real, 3));
        node.receive(2, new Marked(real.id(), new Greeting(N2, 4, 4, 3, false, false)));
        assertThat(node.reasons).contains(Explanation.STALE_DISK);
        assertThat(node.kernel.leader()).isNull();
        node.start(node.kernel.termRecord());
        assertThat(node.reasons).contains(Explanation.STALE_DISK);
    }

    @ParameterizedTest
    @CsvSource({"3, true", "0, true", "33, false"})
    void laterGreetingDecidesWhetherAPeerKnowsAnotherDisk(long known, boolean adopts) {
        node.start(admitted().with(members(1, 0, "1 2 3")));
        node.receive(1, new Greeting(null, 0, 0, 33, false, false));
        node.receive(1, new NewMembers(members(1, 1, "1 3"), 0));
        assertThat(node.kernel.memberList().version()).isZero();
        node.receive(1, new Greeting(null, 0, 0, known, false, false));
        node.receive(1, new NewMembers(members(1, 1, "1 3"), 0));
        assertThat(node.kernel.memberList().version()).isEqualTo(adopts ? 1 : 0);
    }
}
