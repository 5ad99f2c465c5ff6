package dev.regente.election.nomination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Value;
import dev.regente.election.nomination.ClassicBully.FirstElectionTiming;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Alive;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionMessage.Election;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.RecordedEffects;
import dev.regente.election.protocol.RecordedEffects.Sent;
import dev.regente.election.protocol.SafetyLevel;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The textbook's Bully on one of the nodes 1, 2 and 3. The timeout is 500 ms, and the heartbeat 100 ms. */
class ClassicBullyTest {
    private static final Heartbeat BEAT = new Heartbeat(0, 0, true, null);

    private final RecordedEffects effects = new RecordedEffects();
    private Supplier<ClassicBully> factory;
    private ClassicBully kernel;

    private void start(int self, Integer leader, FirstElectionTiming first) {
        ElectionSettings settings = ElectionSettings.of(NodeId.of(self), Roster.of(3), SafetyLevel.CLASSIC);
        factory = () -> new ClassicBully(settings, leader == null ? null : NodeId.of(leader), first);
        kernel = factory.get();
        on(new Event.Started<>(Restored.NOTHING, 77));
    }

    /** A restored copy replaces the kernel after each event, so that the saved state must be complete. */
    private void on(Event<ElectionMessage> event) {
        kernel.on(event, effects);
        Value saved = kernel.save();
        kernel = factory.get();
        kernel.restore(saved);
    }

    private void receive(int from, Body body) {
        on(new Event.Received<>(NodeId.of(from), new ElectionMessage(from, 1, body)));
    }

    private void fire(String timer) {
        assertThat(effects.timers()).containsKey(timer);
        effects.stopTimer(timer);
        on(new Event.TimerFired<>(timer));
    }

    private void learn(int node, Roster.Role role, int priority) {
        on(new Event.Asked<>(new ElectionAsk.Learn(new Roster.Member(NodeId.of(node), role, priority))));
    }

    private List<String> sent() {
        return effects.sent().stream()
                .map(each -> each.body().type() + " to " + each.to())
                .toList();
    }

    @Test
    void firstElectionWaitsForConnections() {
        start(1, null, FirstElectionTiming.WHEN_CONNECTED);
        assertThat(effects.timers()).containsExactly(entry("LEADER-SILENT", 250L));

        fire("LEADER-SILENT");

        assertThat(effects.sent()).containsExactly(new Sent(2, new Election(1)), new Sent(3, new Election(1)));
        assertThat(effects.timers()).containsExactly(entry("ANSWER", 250L));
    }

    @Test
    void nodeThatIsNoStarterLetsTheOthersFinishButJoinsWhenAsked() {
        start(2, null, FirstElectionTiming.AFTER_OTHERS);
        assertThat(effects.timers()).containsExactly(entry("LEADER-SILENT", 500L));

        receive(1, new Election(4));
        assertThat(effects.sent())
                .containsExactly(new Sent(1, new Alive(1, 4, 1_000_000_000)), new Sent(3, new Election(1)));

        receive(3, BEAT);
        assertThat(effects.timers()).containsExactly(entry("LEADER-SILENT", 500L));
        receive(1, new Election(5));
        assertThat(sent()).containsExactly("OK to 1");
    }

    @Test
    void nodeLeadsIfNoHigherOneAnswersAndTellsTheLowerOnes() {
        start(2, 3, FirstElectionTiming.AT_ONCE);
        assertThat(sent()).containsExactly("ELECTION to 3");

        fire("ANSWER");
        assertThat(kernel.isLeader()).isTrue();
        assertThat(sent()).containsExactly("COORDINATOR to 1");
        assertThat(effects.timers()).containsExactly(entry("HEARTBEAT", 100L));

        fire("HEARTBEAT");
        assertThat(sent()).containsExactly("HEARTBEAT to 1", "HEARTBEAT to 3");
        assertThat(effects.timers()).containsExactly(entry("HEARTBEAT", 100L));
    }

    @Test
    void nodeDoesNotWaitForEverAfterOk() {
        start(2, null, FirstElectionTiming.AT_ONCE);
        receive(3, new Alive(1, 1, 0));
        assertThat(effects.timers()).containsExactly(entry("COORDINATOR", 1_000L));
        effects.sent();

        fire("COORDINATOR");

        assertThat(effects.sent()).containsExactly(new Sent(3, new Election(2)));
    }

    @Test
    void coordinatorEndsTheWaitAndALateOkDoesNotRenewIt() {
        start(2, null, FirstElectionTiming.AT_ONCE);
        receive(3, new Alive(1, 1, 0));

        receive(3, BEAT);
        receive(3, new Alive(1, 1, 0));

        assertThat(kernel.leader()).isEqualTo(NodeId.of(3));
        assertThat(effects.timers()).containsExactly(entry("LEADER-SILENT", 500L));
    }

    @Test
    void lowerCoordinatorIsBulliedOnce() {
        start(2, null, FirstElectionTiming.WHEN_CONNECTED);

        receive(1, BEAT);
        receive(1, BEAT);

        assertThat(kernel.leader()).isNull();
        assertThat(sent()).containsExactly("ELECTION to 3");
    }

    @Test
    void leaderTellsNewcomersAndGivesWayToAHigherOne() {
        start(2, 2, FirstElectionTiming.WHEN_CONNECTED);
        assertThat(effects.timers()).containsOnlyKeys("HEARTBEAT");
        on(new Event.LinkUp<>(NodeId.of(3)));
        receive(1, new Election(1));
        assertThat(sent()).containsExactly("HEARTBEAT to 3", "OK to 1", "HEARTBEAT to 1");

        receive(3, BEAT);

        assertThat(effects.published()).contains(new ElectionNotice.Revoked(0, ElectionNotice.Reason.SUPERSEDED));
        assertThat(effects.timers()).containsOnlyKeys("LEADER-SILENT");
    }

    @Test
    void onlyTheClosedConnectionOfTheLeaderStartsAnElection() {
        start(2, 3, FirstElectionTiming.WHEN_CONNECTED);
        on(new Event.LinkUp<>(NodeId.of(1)));
        on(new Event.LinkDown<>(NodeId.of(1)));
        assertThat(sent()).isEmpty();

        on(new Event.LinkDown<>(NodeId.of(3)));

        assertThat(kernel.leader()).isNull();
        assertThat(sent()).containsExactly("ELECTION to 3");
    }

    @Test
    void prioritiesAndRolesDecideWhoIsAsked() {
        start(2, null, FirstElectionTiming.WHEN_CONNECTED);
        learn(1, Roster.Role.VOTER, 9);
        learn(3, Roster.Role.WITNESS, 0);
        learn(4, Roster.Role.VOTER, 9);

        fire("LEADER-SILENT");

        assertThat(sent()).containsExactly("ELECTION to 1");
    }

    @Test
    void witnessHoldsNoElectionAndFollowsALowerNode() {
        start(3, null, FirstElectionTiming.WHEN_CONNECTED);
        learn(3, Roster.Role.WITNESS, 0);

        fire("LEADER-SILENT");
        receive(1, BEAT);

        assertThat(sent()).isEmpty();
        assertThat(kernel.leader()).isEqualTo(NodeId.of(1));
    }

    @Test
    void highestNodeLeadsAtOnceUntilItIsClosed() {
        start(3, null, FirstElectionTiming.AT_ONCE);
        assertThat(sent()).containsExactly("COORDINATOR to 1", "COORDINATOR to 2");

        on(new Event.Asked<>(new ElectionAsk.Close()));

        assertThat(kernel.isLeader()).isFalse();
        assertThat(effects.timers()).isEmpty();
    }
}
