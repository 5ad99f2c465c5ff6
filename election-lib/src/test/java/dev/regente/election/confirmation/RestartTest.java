package dev.regente.election.confirmation;

import static dev.regente.election.confirmation.ScriptedKernel.MILLI;
import static dev.regente.election.confirmation.ScriptedKernel.N2;
import static dev.regente.election.confirmation.ScriptedKernel.admitted;
import static dev.regente.election.confirmation.ScriptedKernel.receivers;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.PreVote;
import dev.regente.election.protocol.ElectionMessage.PreVoteAnswer;
import dev.regente.election.protocol.ElectionMessage.Vote;
import dev.regente.election.protocol.ElectionMessage.VoteGranted;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What node 3 owes to its earlier processes, and what it must not take from them. Its lease is now 500 ms. */
class RestartTest {
    private final ScriptedKernel node = new ScriptedKernel();

    @ParameterizedTest
    @CsvSource({"1, 2999, false", "1, 3000, true", "2, 2999, false"})
    void longerLeaseOfAnEarlierProcessIsHonoured(int restarts, long millis, boolean votes) {
        node.start(admitted().withAck(4, N2, 3_000 * MILLI));
        for (int i = 1; i < restarts; i++) {
            node.start(node.kernel.termRecord());
        }
        node.effects.pass(millis);
        assertThat(node.votes(5)).isEqualTo(votes);
    }

    @ParameterizedTest
    @CsvSource({"2999, 3000", "3000, 500"})
    void longerLeaseStaysOnDiskUntilItIsOver(long millis, long storedMillis) {
        node.start(admitted().withAck(4, N2, 3_000 * MILLI));
        node.effects.pass(millis);
        node.heartbeat(2, 5);
        assertThat(node.kernel.termRecord().leaseNanos()).isEqualTo(storedMillis * MILLI);
    }

    @Test
    void answersToAnEarlierProcessDoNotCount() {
        node.start(admitted());
        node.start(node.kernel.termRecord());
        long round = ((PreVote) node.fire(Follower.START_GRACE).get(0).body()).round();
        assertThat(node.receive(1, new PreVoteAnswer(1, round, true, null, 0, 0, 0)))
                .isEmpty();
        assertThat(receivers(node.receive(1, new PreVoteAnswer(2, round, true, null, 0, 0, 0)), Vote.class))
                .containsExactly(1, 2);
        assertThat(node.receive(1, new VoteGranted(1, 1))).isEmpty();
        assertThat(receivers(node.receive(1, new VoteGranted(2, 1)), Heartbeat.class))
                .containsExactly(1, 2);
        node.receive(1, new HeartbeatAck(1, 1, node.effects.now(), true));
        assertThat(node.isLeader()).isFalse();
        node.receive(1, new HeartbeatAck(2, 1, node.effects.now(), true));
        assertThat(node.isLeader()).isTrue();
    }

    @Test
    void winnerThatNeverBecomesActiveIsSuspected() {
        node.start(admitted());
        node.fire(Follower.START_GRACE);
        node.receive(1, new Heartbeat(1, 0, false, null));
        assertThat(node.effects.timers()).containsKey(Follower.LEADER_SILENT);
    }
}
