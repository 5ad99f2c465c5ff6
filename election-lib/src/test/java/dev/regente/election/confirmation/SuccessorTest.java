package dev.regente.election.confirmation;

import static dev.regente.election.confirmation.ScriptedKernel.N1;
import static dev.regente.election.confirmation.ScriptedKernel.N2;
import static dev.regente.election.confirmation.ScriptedKernel.admitted;
import static dev.regente.election.confirmation.ScriptedKernel.receivers;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage.HandOff;
import dev.regente.election.protocol.ElectionMessage.PreVote;
import dev.regente.election.protocol.ElectionMessage.PreVoteAnswer;
import dev.regente.election.protocol.ElectionMessage.Resigned;
import dev.regente.election.protocol.ElectionMessage.Successor;
import dev.regente.election.protocol.ElectionMessage.VoteGranted;
import dev.regente.election.protocol.ElectionNotice.HandOffEnded;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which follower a leader chooses as its successor. The hold-down is 2 s. */
class SuccessorTest {
    private final ScriptedKernel node = new ScriptedKernel();

    @BeforeEach
    void start() {
        node.start(admitted());
    }

    private List<Integer> transfer(Ask request) {
        return receivers(node.ask(request), HandOff.class);
    }

    /** Lets the successor stay silent, and elects this node. */
    private void winAfterSilence() {
        long round = ((PreVote) node.fire(Follower.LEADER_SILENT).get(0).body()).round();
        node.receive(1, new PreVoteAnswer(1, round, true, null, 0, 0, 0));
        node.receive(1, new VoteGranted(1, node.kernel.termRecord().promisedTerm()));
        leadFor(1);
        assertThat(node.isLeader()).isTrue();
    }

    private void leadFor(int heartbeats) {
        for (int i = 0; i < heartbeats; i++) {
            node.fire(Leader.HEARTBEAT);
            node.acknowledge(1, node.kernel.termRecord().promisedTerm());
            node.acknowledge(2, node.kernel.termRecord().promisedTerm());
        }
    }

    @Test
    void followerWhoseConnectionHasClosedIsPassedOver() {
        node.acknowledge(2, node.lead());
        node.on(new Event.LinkDown<>(N2));
        assertThat(transfer(new ElectionAsk.HandOff(N2))).isEmpty();
        assertThat(node.notices).containsExactly(new HandOffEnded(N2, false, "not-heard-lately"));
        assertThat(transfer(new ElectionAsk.Close())).containsExactly(1);
    }

    @Test
    void offerGoesToEachFollowerAtOnceAndThenWaits() {
        node.acknowledge(2, node.lead());
        assertThat(transfer(new ElectionAsk.OfferHandOff())).containsExactly(2);
        winAfterSilence();
        leadFor(5);
        assertThat(node.kernel.findFailedSuccessors(node.effects.now())).isEmpty();
        assertThat(transfer(new ElectionAsk.OfferHandOff())).containsExactly(1);
        winAfterSilence();
        assertThat(node.kernel.findFailedSuccessors(node.effects.now())).isEmpty();
        leadFor(35);
        assertThat(node.kernel.findFailedSuccessors(node.effects.now())).containsOnlyKeys(N1, N2);
        assertThat(transfer(new ElectionAsk.OfferHandOff())).isEmpty();
        leadFor(1);
        assertThat(transfer(new ElectionAsk.OfferHandOff())).containsExactly(2);
    }

    @Test
    void namedFollowerIsTriedAtOnceAfterItsFailure() {
        node.acknowledge(2, node.lead());
        transfer(new ElectionAsk.HandOff(N2));
        winAfterSilence();
        assertThat(transfer(new ElectionAsk.HandOff(N2))).containsExactly(2);
    }

    @Test
    void followerRemembersTheFailedTransferOfAnotherLeader() {
        node.heartbeat(1, 1);
        node.receive(1, new Resigned(1, new Successor(N2, 0, 2)));
        winAfterSilence();
        assertThat(transfer(new ElectionAsk.HandOff(null))).containsExactly(1);
    }
}
