package dev.regente.election.confirmation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage.Greeting;
import dev.regente.election.protocol.ElectionMessage.PreVote;
import dev.regente.election.protocol.ElectionMessage.PreVoteAnswer;
import dev.regente.election.protocol.ElectionMessage.ReplaceAccepted;
import dev.regente.election.protocol.RecordedEffects.Sent;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node that may not vote grants no pre-vote, and sends the withheld yes once it may (rule R9). */
class WithheldPreVoteTest {
    private static final PreVote REQUEST = new PreVote(7, null);

    private final ScriptedKernel node = new ScriptedKernel();

    enum Obstacle {
        NEW_DISK,
        RESTORED_DISK,
        DISK_PROBLEM,
        HOLD
    }

    private static ElectionAsk hold(String reason) {
        return new ElectionAsk.Participate(Roster.of(3).members(), reason, true);
    }

    private static List<Long> grantedRounds(List<Sent> sent) {
        return sent.stream()
                .filter(each -> each.body() instanceof PreVoteAnswer answer && answer.yes())
                .map(each -> ((PreVoteAnswer) each.body()).round())
                .toList();
    }

    private void startWith(Obstacle obstacle) {
        switch (obstacle) {
            case NEW_DISK -> node.start(TermRecord.createEmpty(ScriptedKernel.N3, 3));
            case RESTORED_DISK -> node.start(ScriptedKernel.admitted(), 9);
            case DISK_PROBLEM -> node.start(ScriptedKernel.admitted(), new ElectionAsk.DiskProblem("it hangs"));
            case HOLD -> node.start(ScriptedKernel.admitted(), hold("it is held"));
        }
    }

    private List<Sent> remove(Obstacle obstacle) {
        return switch (obstacle) {
            case NEW_DISK -> {
                node.receive(1, new Greeting(null, 0, 0, 3, false, false));
                yield node.receive(2, new Greeting(null, 0, 0, 3, false, false));
            }
            case RESTORED_DISK -> {
                node.receive(1, new ReplaceAccepted(3, node.boot(), 0, 0));
                yield node.receive(2, new ReplaceAccepted(3, node.boot(), 0, 0));
            }
            case DISK_PROBLEM -> node.ask(new ElectionAsk.DiskProblem(""));
            case HOLD -> node.ask(hold(""));
        };
    }

    @ParameterizedTest
    @EnumSource
    void yesWaitsForTheRightToVote(Obstacle obstacle) {
        startWith(obstacle);
        assertThat(grantedRounds(node.receive(1, REQUEST))).isEmpty();
        assertThat(grantedRounds(node.fire(Follower.START_GRACE))).isEmpty();
        assertThat(grantedRounds(node.fire(Follower.LEADER_SILENT))).isEmpty();

        assertThat(grantedRounds(remove(obstacle))).containsExactly(REQUEST.round());
    }

    @ParameterizedTest
    @EnumSource
    void rightToVoteBringsNoYesBesideALeader(Obstacle obstacle) {
        startWith(obstacle);
        node.heartbeat(2, 1);
        node.receive(1, REQUEST);

        assertThat(grantedRounds(remove(obstacle))).isEmpty();
        assertThat(grantedRounds(node.fire(Follower.LEADER_SILENT))).containsExactly(REQUEST.round());
    }

    @Test
    void endOfAHoldBringsNoYesFromANewDisk() {
        node.start(TermRecord.createEmpty(ScriptedKernel.N3, 3), hold("it is held"));
        node.fire(Follower.START_GRACE);
        node.receive(1, REQUEST);

        assertThat(grantedRounds(node.ask(hold("")))).isEmpty();
    }

    @Test
    void leaderWhoseWriteHasFailedGrantsNothing() {
        node.start(ScriptedKernel.admitted());
        node.lead();
        node.receive(2, REQUEST);

        assertThat(grantedRounds(node.on(new Event.PersistFailed<>(1, "no space"))))
                .isEmpty();
        assertThat(grantedRounds(node.receive(2, REQUEST))).isEmpty();
    }
}
