package dev.regente.election.confirmation;

import static dev.regente.election.confirmation.ScriptedKernel.MILLI;
import static dev.regente.election.confirmation.ScriptedKernel.N1;
import static dev.regente.election.confirmation.ScriptedKernel.N2;
import static dev.regente.election.confirmation.ScriptedKernel.N3;
import static dev.regente.election.confirmation.ScriptedKernel.admitted;
import static dev.regente.election.confirmation.ScriptedKernel.receivers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.nomination.BullyNominator;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionMessage.Greeting;
import dev.regente.election.protocol.ElectionMessage.HandOff;
import dev.regente.election.protocol.ElectionMessage.HandOffDeclined;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.HeartbeatNack;
import dev.regente.election.protocol.ElectionMessage.HopAck;
import dev.regente.election.protocol.ElectionMessage.NewMembers;
import dev.regente.election.protocol.ElectionMessage.PreVote;
import dev.regente.election.protocol.ElectionMessage.PreVoteAnswer;
import dev.regente.election.protocol.ElectionMessage.Release;
import dev.regente.election.protocol.ElectionMessage.ReplaceRequest;
import dev.regente.election.protocol.ElectionMessage.Vote;
import dev.regente.election.protocol.ElectionMessage.VoteRefused;
import dev.regente.election.protocol.ElectionNotice.LeaderChanged;
import dev.regente.election.protocol.MemberList;
import dev.regente.election.protocol.Nominator;
import dev.regente.election.protocol.RecordedEffects.Sent;
import dev.regente.election.protocol.RoundTimes;
import dev.regente.election.protocol.SafetyLevel;
import dev.regente.election.protocol.Stagger;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a follower reports and answers, and when it looks for another leader. */
class FollowerTest {
    private final ScriptedKernel node = new ScriptedKernel();

    private List<Sent> greetWithoutLeader(int from) {
        return node.receive(from, new Greeting(null, 0, 0, 3, false, false));
    }

    @Test
    void eachChangeOfTheLeaderOrItsTermIsReportedOnce() {
        node.start(admitted());
        node.heartbeat(1, 1);
        assertThat(node.effects.timers()).containsOnlyKeys(Follower.LEADER_SILENT, RoleChanges.STABLE);
        node.heartbeat(1, 1);
        assertThat(node.notices).isEmpty();
        node.heartbeat(1, 2);
        assertThat(node.notices).containsExactly(new LeaderChanged(N1, 2, false, "heard"));
        node.on(new Event.LinkDown<>(N2));
        assertThat(node.notices).isEmpty();
        node.on(new Event.LinkDown<>(N1));
        assertThat(node.effects.timers()).containsOnlyKeys("PRECHECK");
    }

    @ParameterizedTest
    @CsvSource({"1, 4, true", "1, 3, false", "3, 4, false"})
    void leaderThatOnlyPeersHearIsReportedAsHearsay(int leader, long term, boolean isReported) {
        node.start(admitted());
        node.heartbeat(1, 4);
        node.fire(Follower.LEADER_SILENT);
        node.receive(2, new PreVoteAnswer(1, 1, false, NodeId.of(leader), term, 0, term));
        node.fire("PRECHECK");
        assertThat(node.notices).isEqualTo(isReported ? List.of(new LeaderChanged(N1, 4, true, "hearsay")) : List.of());
        assertThat(node.kernel.leader()).isEqualTo(isReported ? N1 : null);
        node.heartbeat(1, 4);
        assertThat(node.notices).contains(new LeaderChanged(N1, 4, false, "heard"));
        assertThat(node.effects.timers()).containsOnlyKeys(Follower.LEADER_SILENT, RoleChanges.STABLE);
    }

    @Test
    void waitAtTheStartEndsWhenAllPresentVotersHaveGreeted() {
        node.start(admitted());
        greetWithoutLeader(1);
        node.ask(new ElectionAsk.Participate(Roster.of(4).members(), "", true));
        greetWithoutLeader(2);
        assertThat(receivers(greetWithoutLeader(4), PreVote.class)).isEmpty();
        assertThat(receivers(greetWithoutLeader(1), PreVote.class)).containsExactly(1, 2, 4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void candidateGetsItsYesWhenThisNodeMayVote(boolean isNew) {
        node.start(
                isNew ? TermRecord.createEmpty(N3, 3) : admitted(),
                new ElectionAsk.Participate(Roster.of(3).members(), isNew ? "" : "held", true));
        node.fire(Follower.START_GRACE);
        assertThat(node.receive(1, new PreVote(5, null)))
                .containsExactly(new Sent(1, new PreVoteAnswer(1, 5, false, null, 0, 0, 0)));
        assertThat(node.reasons).containsExactly("pre-check-no");
        List<Sent> sent = isNew
                ? node.receive(2, new Greeting(null, 0, 0, 3, true, false))
                : node.ask(new ElectionAsk.Participate(Roster.of(3).members(), "", true));
        assertThat(sent)
                .contains(new Sent(1, new PreVoteAnswer(1, 5, true, null, 0, 0, 0)), new Sent(2, new PreVote(1, null)));
    }

    @Test
    void heldNodeThatAllHaveGreetedSeeksALeaderWhenItIsReleased() {
        node.start(admitted(), new ElectionAsk.Participate(Roster.of(3).members(), "held", true));
        greetWithoutLeader(1);
        greetWithoutLeader(2);
        assertThat(receivers(node.ask(new ElectionAsk.Participate(Roster.of(3).members(), "", true)), PreVote.class))
                .containsExactly(1, 2);
    }

    @Test
    void onlyRealPreVotesGetAYesAndOnlyOnce() {
        node.start(admitted());
        node.heartbeat(1, 1);
        node.receive(2, new PreVote(5, null));
        node.receive(2, new PreVote(-1, null));
        assertThat(node.fire(Follower.LEADER_SILENT))
                .contains(new Sent(2, new PreVoteAnswer(1, 5, true, null, 0, 0, 1)));
        assertThat(node.receive(2, new PreVote(-2, null)))
                .containsExactly(new Sent(2, new PreVoteAnswer(1, -2, false, null, 0, 0, 1)));
        node.receive(1, new Heartbeat(1, 0, false, null));
        assertThat(receivers(node.fire(Follower.LEADER_SILENT), PreVoteAnswer.class))
                .isEmpty();
    }

    @Test
    void releaseThatACandidatePassesOnEndsTheBarrierButStartsNoElection() {
        node.start(admitted());
        node.heartbeat(1, 4);
        assertThat(node.receive(2, new PreVote(5, new Release(N1, 4))))
                .containsExactly(new Sent(2, new PreVoteAnswer(1, 5, true, null, 0, 0, 4)));
        assertThat(node.fire(Follower.LEADER_SILENT)).contains(new Sent(2, new PreVote(1, new Release(N1, 4))));
        node.heartbeat(2, 5);
        assertThat(node.fire(Follower.LEADER_SILENT)).contains(new Sent(1, new PreVote(2, null)));
    }

    @Test
    void heartbeatThatCarriesAReleaseEndsTheBarrier() {
        node.start(admitted());
        node.heartbeat(1, 4);
        assertThat(node.heartbeat(2, 5)).containsExactly(new Sent(2, new HeartbeatNack(1, 5, 4, 500 * MILLI)));
        assertThat(node.reasons).containsExactly("refused-heartbeat");
        assertThat(receivers(node.receive(2, new Heartbeat(5, 0, true, new Release(N1, 4))), HeartbeatAck.class))
                .containsExactly(2);
    }

    @ParameterizedTest
    @CsvSource({"499, true", "500, false"})
    void refusalNamesTheLeaderWhileItsBarrierLasts(long millis, boolean isNamed) {
        node.start(admitted());
        node.heartbeat(2, 4);
        node.effects.pass(millis);
        assertThat(node.receive(1, new Vote(3, null)))
                .containsExactly(new Sent(1, new VoteRefused(1, 3, 4, isNamed ? N2 : null, 0)));
        assertThat(node.reasons).containsExactly("refused-vote");
    }

    @Test
    void nonVotingNodeRefusesVotesAndFollowsOnlyTheNewestLeader() {
        node.start(TermRecord.createEmpty(N3, 3));
        assertThat(node.receive(1, new Vote(3, null))).containsExactly(new Sent(1, new VoteRefused(1, 3, 0, null, 0)));
        assertThat(node.reasons).containsExactly(Explanation.NON_VOTING, "refused-vote");
        node.heartbeat(2, 4);
        node.heartbeat(1, 3);
        assertThat(node.reasons).containsExactly("ignored-older-leader");
        assertThat(node.kernel.leader()).isEqualTo(N2);
        node.heartbeat(1, 4);
        assertThat(node.kernel.leader()).isEqualTo(N1);
    }

    static Stream<Body> messagesThatNameTermEight() {
        return Stream.of(
                new Greeting(N1, 8, 8, 3, false, false),
                new Heartbeat(8, 0, true, null),
                new Vote(8, null),
                new VoteRefused(1, 1, 8, null, 0),
                new PreVoteAnswer(1, 9, false, null, 0, 0, 8));
    }

    /** The quarantine keeps the node from voting in that term. */
    @ParameterizedTest
    @MethodSource("messagesThatNameTermEight")
    void campaignBeginsAboveEveryTermThatWasSeen(Body message) {
        node.start(admitted().withAck(1, N2, 0));
        node.receive(1, message);
        assertThat(node.campaign(1)).isEqualTo(9);
    }

    @Test
    void nodeOfALargeClusterWaitsForItsTurn() {
        node.settings =
                RoundTimes.settings(N3, Roster.of(5), SafetyLevel.LEASED).withStagger(true);
        node.start(admitted());
        node.on(new Event.LinkUp<>(NodeId.of(4)));
        node.heartbeat(5, 1);
        assertThat(node.fire(Follower.LEADER_SILENT)).isEmpty();
        assertThat(node.kernel.explainState(0).toString()).contains("better nodes");
        long turn = node.effects.timers().get(Stagger.TURN);
        node.receive(4, new PreVote(1, null));
        assertThat(node.effects.timers().get(Stagger.TURN)).isGreaterThan(turn);
        assertThat(receivers(node.fire(Stagger.TURN), PreVote.class)).containsExactly(1, 2, 4, 5);
        node.heartbeat(5, 1);
        node.fire(Follower.LEADER_SILENT);
        node.receive(4, new Heartbeat(2, 0, false, null));
        assertThat(node.effects.timers()).containsOnlyKeys(Follower.LEADER_SILENT);
    }

    /** Bully ignores some of these calls, but Ring needs them. */
    @Test
    void nominatorHearsOfRivalsAndOfLostPeers() {
        List<String> calls = new ArrayList<>();
        node.algorithm = confirmation -> {
            Nominator bully = new BullyNominator(confirmation);
            return (Nominator) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {Nominator.class}, (proxy, method, arguments) -> {
                        calls.add(method.getName());
                        return method.invoke(bully, arguments);
                    });
        };
        node.start(admitted());
        node.receive(1, new PreVote(-1, null));
        node.receive(1, new Vote(1, null));
        node.receive(1, new PreVote(0, null));
        node.on(new Event.LinkDown<>(N2));
        node.receive(2, 22, 1, new ReplaceRequest());
        assertThat(calls)
                .filteredOn(name -> name.startsWith("on"))
                .containsExactly("onVoteRequest", "onPreVote", "onLinkDown", "onDiskReplaced");

        calls.clear();
        MemberList.Member addedAgain = new MemberList.Member(N2, Roster.Role.VOTER, 0, "host2", 222);
        List<MemberList.Member> members = new ArrayList<>(ScriptedKernel.voters("1 3"));
        members.add(addedAgain);
        node.receive(1, new NewMembers(new MemberList(1, 1, members), 3));
        assertThat(calls).as("a disk that a list names").contains("onDiskReplaced");
    }

    static Stream<Arguments> ignoredEvents() {
        return Stream.of(
                arguments(received(4, 4, new Vote(1, null)), "ignored-unknown-node"),
                arguments(received(3, 3, new Vote(1, null)), "ignored-unknown-node"),
                arguments(received(1, 11, new Vote(1, null)), "ignored-stranger"),
                arguments(received(1, 1, new HopAck(1, 1)), "ignored-message"),
                arguments(received(1, 1, new HandOff(1, 2)), "ignored-hand-off"),
                arguments(received(1, 1, new HandOffDeclined(1, 1, "busy")), "lead-not-given"),
                arguments(new Event.Asked<>(new ElectionAsk.ClockGap(1)), "clock-gap"),
                arguments(learned(4, Roster.Role.VOTER), "ignored-member"),
                arguments(learned(1, Roster.Role.OBSERVER), "ignored-member"));
    }

    private static Event<ElectionMessage> received(int from, long disk, Body body) {
        return new Event.Received<>(NodeId.of(from), new ElectionMessage(disk, 1, body));
    }

    private static Event<ElectionMessage> learned(int id, Roster.Role role) {
        return new Event.Asked<>(new ElectionAsk.Learn(new Roster.Member(NodeId.of(id), role, 0)));
    }

    @ParameterizedTest
    @MethodSource("ignoredEvents")
    void eventWithoutAnEffectIsExplained(Event<ElectionMessage> event, String reason) {
        node.start(admitted());
        assertThat(node.on(event)).isEmpty();
        assertThat(node.reasons).containsExactly(reason);
    }
}
