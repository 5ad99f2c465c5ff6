package dev.regente.election.confirmation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.bully.BullyNominator;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.PreCheck;
import dev.regente.election.protocol.ElectionMessage.PreCheckAnswer;
import dev.regente.election.protocol.ElectionMessage.Vote;
import dev.regente.election.protocol.ElectionMessage.VoteGranted;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.RecordedEffects;
import dev.regente.election.protocol.RecordedEffects.Sent;
import dev.regente.election.protocol.SafetyLevel;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What node 3 owes to its earlier processes, and what it must not take from them. Its lease is now 500 ms. */
class RestartTest {
    private static final NodeId N3 = NodeId.of(3);

    private final RecordedEffects effects = new RecordedEffects();
    private ElectionKernel kernel;

    private static TermRecord admitted() {
        TermRecord empty = TermRecord.createEmpty(N3, 3);
        return empty.with(empty.disk().asAdmitted().withPeer(NodeId.of(1), 1, 0).withPeer(NodeId.of(2), 2, 0));
    }

    private void start(TermRecord record) {
        kernel = new ElectionKernel(ElectionSettings.of(N3, Roster.of(3), SafetyLevel.LEASED), BullyNominator::new);
        on(new Event.Started<>(new Restored(Map.of(TermRecord.STORE, List.of(record.toValue())), 0), 3));
    }

    /** Returns what the kernel sends for this event, and once its writes are durable. */
    private List<Body> on(Event<ElectionMessage> event) {
        kernel.on(event, effects);
        while (!effects.written().isEmpty()) {
            kernel.on(new Event.Durable<>(effects.lastTicket()), effects);
        }
        return effects.sent().stream().map(Sent::body).toList();
    }

    private List<Body> receive(Body body) {
        return on(new Event.Received<>(NodeId.of(1), new ElectionMessage(1, 1, body)));
    }

    private List<Body> endStartGrace() {
        effects.stopTimer(Follower.START_GRACE);
        return on(new Event.TimerFired<>(Follower.START_GRACE));
    }

    @ParameterizedTest
    @CsvSource({"1, 2999, false", "1, 3000, true", "2, 2999, false"})
    void longerLeaseOfAnEarlierProcessIsHonoured(int restarts, long millis, boolean votes) {
        start(admitted().withAck(4, NodeId.of(2), 3_000_000_000L));
        for (int i = 1; i < restarts; i++) {
            start(kernel.termRecord());
        }

        effects.pass(millis);

        assertThat(receive(new Vote(5, null)).contains(new VoteGranted(1, 5))).isEqualTo(votes);
    }

    @Test
    void answersToAnEarlierProcessDoNotCount() {
        start(admitted());
        start(kernel.termRecord());
        long round = ((PreCheck) endStartGrace().get(0)).round();

        assertThat(receive(new PreCheckAnswer(1, round, true, null, 0, 0, 0))).isEmpty();
        assertThat(receive(new PreCheckAnswer(2, round, true, null, 0, 0, 0)))
                .hasOnlyElementsOfType(Vote.class)
                .isNotEmpty();
        assertThat(receive(new VoteGranted(1, 1))).isEmpty();
        assertThat(receive(new VoteGranted(2, 1)))
                .hasOnlyElementsOfType(Heartbeat.class)
                .isNotEmpty();
        receive(new HeartbeatAck(1, 1, effects.now(), true));
        assertThat(kernel.isLeader(effects.now())).isFalse();
        receive(new HeartbeatAck(2, 1, effects.now(), true));
        assertThat(kernel.isLeader(effects.now())).isTrue();
    }

    @Test
    void winnerThatNeverBecomesActiveIsSuspected() {
        start(admitted());
        endStartGrace();

        receive(new Heartbeat(1, 0, false, null));

        assertThat(effects.timers()).containsKey(Follower.LEADER_SILENT);
    }
}
