package dev.regente.election.nomination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionMessage.HopAck;
import dev.regente.election.protocol.ElectionMessage.RingMessage;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.RecordedEffects;
import dev.regente.election.protocol.SafetyLevel;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Node 2 of the ring that a real cluster runs at the level {@code classic}. Node 4 is an observer, and the timeout 500 ms. */
class ListRingTest {
    private static final Heartbeat BEAT = new Heartbeat(0, 0, true, null);

    private final RecordedEffects effects = new RecordedEffects();
    private ListRing kernel;

    private void start(NodeId leader) {
        Roster roster = Roster.of(4).with(new Roster.Member(NodeId.of(4), Roster.Role.OBSERVER, 0));
        kernel = new ListRing(
                ClassicRingSettings.of(ElectionSettings.of(NodeId.of(2), roster, SafetyLevel.CLASSIC)), leader);
        kernel.on(new Event.Started<>(Restored.NOTHING, 2), effects);
    }

    private void receive(int from, Body body) {
        kernel.on(new Event.Received<>(NodeId.of(from), new ElectionMessage(from, 1, body)), effects);
    }

    private void receiveElection(int starter, int hopsLeft) {
        receive(1, new RingMessage(RingMessage.Kind.ELECTION, 0, hopsLeft, null, List.of(NodeId.of(starter))));
    }

    private void fire(String timer) {
        assertThat(effects.timers()).containsKey(timer);
        effects.stopTimer(timer);
        kernel.on(new Event.TimerFired<>(timer), effects);
    }

    private List<String> sent() {
        return effects.sent().stream()
                .map(each -> each.body().type() + " to " + each.to())
                .toList();
    }

    @Test
    void electionBeginsAfterAWaitAndIsRepeatedUntilThereIsALeader() {
        start(null);
        assertThat(effects.timers()).containsExactly(entry("LEADER-SILENT", 250L));

        fire("LEADER-SILENT");
        assertThat(effects.timers()).containsExactly(entry("HOP-1", 125L), entry("LEADER-SILENT", 1_000L));
        assertThat(((RingMessage) effects.sent().get(0).body()).hopsLeft()).isEqualTo(24);

        receive(3, new HopAck(1, 1));
        receive(3, BEAT);
        assertThat(effects.timers()).containsExactly(entry("LEADER-SILENT", 500L));
    }

    @Test
    void leaderSendsHeartbeatsToAllAndGivesWayOnlyToAHigherOne() {
        start(NodeId.of(2));
        fire("HEARTBEAT");
        assertThat(sent()).hasSize(6).containsOnly("HEARTBEAT to 1", "HEARTBEAT to 3", "HEARTBEAT to 4");
        kernel.on(new Event.LinkUp<>(NodeId.of(1)), effects);
        receive(1, BEAT);
        assertThat(sent()).containsExactly("HEARTBEAT to 1");
        assertThat(kernel.isLeader()).isTrue();

        receive(3, BEAT);

        assertThat(effects.published()).contains(new ElectionNotice.Revoked(0, ElectionNotice.Reason.SUPERSEDED));
        assertThat(effects.timers()).containsOnlyKeys("LEADER-SILENT");
    }

    @Test
    void heartbeatOfTheLeaderRenewsTheTimeout() {
        start(NodeId.of(3));
        effects.pass(400);
        receive(3, BEAT);
        assertThat(effects.timers()).containsExactly(entry("LEADER-SILENT", 500L));
    }

    @Test
    void nodeThatLosesAllConnectionsLeadsAloneUntilItIsClosed() {
        start(NodeId.of(3));
        kernel.on(new Event.LinkDown<>(NodeId.of(1)), effects);
        assertThat(sent()).isEmpty();

        kernel.on(new Event.LinkDown<>(NodeId.of(3)), effects);
        assertThat(kernel.isLeader()).isTrue();
        assertThat(effects.timers()).containsOnlyKeys("HEARTBEAT");

        kernel.on(new Event.Asked<>(new ElectionAsk.Close()), effects);
        assertThat(kernel.isLeader()).isFalse();
    }

    @Test
    void messageWithoutAHopLimitDoesNotCircleALoneNodeForEver() {
        start(null);
        kernel.on(new Event.LinkDown<>(NodeId.of(1)), effects);
        kernel.on(new Event.LinkDown<>(NodeId.of(3)), effects);

        receive(4, new RingMessage(RingMessage.Kind.ELECTION, 0, 0, null, List.of(NodeId.of(3))));

        assertThat(effects.reasons()).contains("ring-broken");
        assertThat(kernel.isLeader()).isTrue();
    }

    @Test
    void onlyThreeCopiesOfOneElectionWaitForAcknowledgements() {
        start(NodeId.of(3));
        for (int i = 0; i < 10; i++) {
            receiveElection(1, 20);
        }
        assertThat(sent()).hasSize(3);

        receiveElection(3, 20);
        receive(1, new RingMessage(RingMessage.Kind.COORDINATOR, 0, 20, NodeId.of(3), List.of(NodeId.of(1))));
        receive(3, new HopAck(1, 1));
        receiveElection(1, 20);
        assertThat(sent()).containsExactly("ELECTION to 3", "COORDINATOR to 3", "ELECTION to 3");
    }
}
