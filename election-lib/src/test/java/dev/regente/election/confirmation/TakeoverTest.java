package dev.regente.election.confirmation;

import static dev.regente.election.confirmation.ScriptedKernel.MILLI;
import static dev.regente.election.confirmation.ScriptedKernel.N1;
import static dev.regente.election.confirmation.ScriptedKernel.N3;
import static dev.regente.election.confirmation.ScriptedKernel.admitted;
import static dev.regente.election.confirmation.ScriptedKernel.receivers;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage.HandOff;
import dev.regente.election.protocol.ElectionMessage.HandOffDeclined;
import dev.regente.election.protocol.ElectionMessage.HandOffRequest;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.PreVote;
import dev.regente.election.protocol.ElectionMessage.PreVoteAnswer;
import dev.regente.election.protocol.ElectionMessage.Resigned;
import dev.regente.election.protocol.ElectionMessage.VoteGranted;
import dev.regente.election.protocol.LocalNode;
import dev.regente.election.protocol.PreemptionPolicy;
import dev.regente.election.protocol.RecordedEffects.Sent;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A preferred leader asks for the leadership after a hold-down of 4 s, and the leader makes a flapping one wait longer. */
class TakeoverTest {
    private final ScriptedKernel node = new ScriptedKernel();

    @BeforeEach
    void start() {
        node.settings =
                node.settings.withPreemption(new PreemptionPolicy(PreemptionPolicy.Kind.AFTER_STABLE, 4_000 * MILLI));
        node.start(admitted());
    }

    private List<Sent> answer(int from, List<Sent> probes) {
        long round = ((PreVote) probes.get(probes.size() - 1).body()).round();
        return node.receive(from, new PreVoteAnswer(1, round, false, N1, 1, 0, 1));
    }

    @Test
    void requestFollowsTheHoldDownAndAnAnswerOfTheLeaderToTheLastProbe() {
        node.heartbeat(1, 1);
        List<Sent> early = node.fire(PreferredLeaderTakeover.PROBE);
        assertThat(answer(1, early)).isEmpty();
        List<Sent> last = node.fire(PreferredLeaderTakeover.HOLD_DOWN);
        assertThat(answer(1, early)).isEmpty();
        assertThat(answer(2, last)).isEmpty();
        assertThat(answer(1, last)).containsExactly(new Sent(1, new HandOffRequest(1)));
        assertThat(node.effects.timers()).containsEntry(PreferredLeaderTakeover.HOLD_DOWN, 2_000L);
        node.effects.pass(100);
        node.receive(1, new HandOffDeclined(1, 1, "busy"));
        assertThat(node.effects.timers()).containsEntry(PreferredLeaderTakeover.HOLD_DOWN, 2_000L);
    }

    @Test
    void unansweredProbeRestartsTheHoldDownAndALostLeaderEndsIt() {
        node.heartbeat(1, 1);
        List<Sent> probes = node.fire(PreferredLeaderTakeover.PROBE);
        assertThat(node.effects.timers()).containsEntry(PreferredLeaderTakeover.HOLD_DOWN, 4_000L);
        answer(1, probes);
        node.fire(PreferredLeaderTakeover.PROBE);
        assertThat(node.effects.timers()).containsEntry(PreferredLeaderTakeover.HOLD_DOWN, 3_500L);
        node.on(new Event.LinkDown<>(N1));
        assertThat(node.effects.timers())
                .doesNotContainKeys(PreferredLeaderTakeover.HOLD_DOWN, PreferredLeaderTakeover.PROBE);
    }

    @Test
    void ineligibleNodeDoesNotAsk() {
        node.heartbeat(1, 1);
        node.ask(new ElectionAsk.Eligible(false, "busy"));
        assertThat(node.fire(PreferredLeaderTakeover.HOLD_DOWN)).isEmpty();
        node.ask(new ElectionAsk.Eligible(true, ""));
        assertThat(receivers(node.fire(PreferredLeaderTakeover.HOLD_DOWN), PreVote.class))
                .containsExactly(1, 2);
    }

    @Test
    void leaderTransfersToANodeThatHasFollowedWithoutAGap() {
        node.lead();
        node.ask(new ElectionAsk.Learn(new Roster.Member(NodeId.of(2), Roster.Role.VOTER, 9)));
        node.acknowledge(2, 1);
        for (int beat = 1; beat <= 42; beat++) {
            node.fire(Leader.HEARTBEAT);
            node.acknowledge(1, 1);
            if (beat >= 6) {
                node.acknowledge(2, 1);
            }
            if (beat == 41) {
                assertThat(node.receive(2, new HandOffRequest(1)))
                        .containsExactly(new Sent(2, new HandOffDeclined(1, 1, "held-down for 100 ms more")));
            }
        }
        assertThat(node.receive(2, new HandOffRequest(1))).contains(new Sent(2, new HandOff(1, 2)));
    }

    /** Node 1 leads for each of the given times. The leader asks for nine tenths of the wait. */
    @ParameterizedTest
    @CsvSource({
        "2000, 0, 3600",
        "1999, 0, 7200",
        "0 0, 0, 14400",
        "0 0 0 0 0, 0, 57600",
        "0 0 2000, 0, 7200",
        "0 0, 255999, 14400",
        "0 0, 256000, 7200",
        "0 0, 383999, 7200",
        "0 0, 384000, 3600"
    })
    void shortLeadershipsDoubleTheWaitAndCalmHalvesIt(String ledMillis, long calmMillis, long waitMillis) {
        LocalNode local = new LocalNode(node.settings, Set.of(), false);
        FlapDamping damping = new FlapDamping(local);
        BiConsumer<Long, NodeId> leadsAfter = (millis, leader) -> {
            node.effects.pass(millis);
            local.beginEvent(node.effects);
            damping.recordLeader(leader);
        };
        for (String millis : ledMillis.split(" ", -1)) {
            leadsAfter.accept(0L, N1);
            leadsAfter.accept(Long.valueOf(millis), N1);
            leadsAfter.accept(0L, N3);
        }
        leadsAfter.accept(calmMillis, N3);
        assertThat(damping.remainingWaitNanos(N1, 0, 0)).isEqualTo(waitMillis * MILLI);
        assertThat(damping.remainingWaitNanos(N1, waitMillis * MILLI, 1_500 * MILLI))
                .isEqualTo(500 * MILLI);
    }

    @Test
    void learnedPriorityOfTheLeaderEndsTheHoldDown() {
        node.heartbeat(1, 1);
        node.ask(new ElectionAsk.Learn(new Roster.Member(N1, Roster.Role.VOTER, 9)));
        assertThat(node.effects.timers())
                .doesNotContainKeys(PreferredLeaderTakeover.HOLD_DOWN, PreferredLeaderTakeover.PROBE);
    }

    @Test
    void transferEndsTheHoldDown() {
        node.heartbeat(1, 1);
        node.receive(1, new HandOff(1, 2));
        assertThat(node.effects.timers())
                .doesNotContainKeys(PreferredLeaderTakeover.HOLD_DOWN, PreferredLeaderTakeover.PROBE);
    }

    @Test
    void leaderMakesANodeWaitLongerWhoseLeadershipWasShort() {
        node.ask(new ElectionAsk.Learn(new Roster.Member(NodeId.of(1), Roster.Role.VOTER, 9)));
        node.heartbeat(1, 1);
        node.receive(1, new HandOff(1, 2));
        node.receive(1, new VoteGranted(1, 2));
        node.acknowledge(1, 2);
        assertThat(node.receive(1, new HandOffRequest(2)))
                .containsExactly(new Sent(1, new HandOffDeclined(1, 2, "held-down for 7200 ms more")));
    }

    /** Lets the write for the first heartbeat of node 1 take this long. */
    private void followAfterWriteOf(long millis) {
        node.holdsWrites = true;
        node.heartbeat(1, 1);
        endWriteAfter(millis);
    }

    private void endWriteAfter(long millis) {
        assertThat(node.effects.written()).hasSize(1);
        node.effects.pass(millis);
        node.on(new Event.Durable<>(node.effects.lastTicket()));
    }

    @ParameterizedTest
    @CsvSource({"375, true", "376, false"})
    void nodeAsksOnlyIfItsDiskIsFastEnoughToWin(long writeMillis, boolean asks) {
        followAfterWriteOf(writeMillis);
        assertThat(node.kernel.waitsForFasterDisk(node.effects.now())).isEqualTo(!asks);
        assertThat(receivers(node.fire(PreferredLeaderTakeover.HOLD_DOWN), PreVote.class))
                .hasSize(asks ? 2 : 0);
    }

    @Test
    void slowDiskIsTimedBesideTheAcknowledgementsUntilItIsFast() {
        followAfterWriteOf(600);
        assertThat(node.fire(PreferredLeaderTakeover.HOLD_DOWN)).isEmpty();
        assertThat(node.reasons).containsExactly("does-not-ask-for-the-lead");
        assertThat(receivers(node.heartbeat(1, 1), HeartbeatAck.class)).containsExactly(1);
        // A write that hangs gets no second one behind it.
        assertThat(node.fire(PreferredLeaderTakeover.HOLD_DOWN)).isEmpty();
        endWriteAfter(0);
        assertThat(node.fire(PreferredLeaderTakeover.HOLD_DOWN)).isEmpty();
        endWriteAfter(5);
        assertThat(answer(1, node.fire(PreferredLeaderTakeover.HOLD_DOWN)))
                .containsExactly(new Sent(1, new HandOffRequest(1)));
    }

    @Test
    void slowWriteAtTheStartDoesNotDelayTheRequest() {
        node.heartbeat(1, 1);
        node.holdsWrites = true;
        node.start(node.kernel.termRecord());
        endWriteAfter(600);
        node.heartbeat(1, 1);
        endWriteAfter(5);
        assertThat(receivers(node.fire(PreferredLeaderTakeover.HOLD_DOWN), PreVote.class))
                .containsExactly(1, 2);
    }

    @Test
    void nodeThatMayNotVoteAnswersNoProbe() {
        assertThat(receivers(node.receive(1, new PreVote(-1, null)), PreVoteAnswer.class))
                .containsExactly(1);
        node.ask(new ElectionAsk.DiskProblem("the disk hangs"));
        assertThat(node.receive(1, new PreVote(-2, null))).isEmpty();
    }

    /** Transfers to node 1 fail, and then it may lead for a while. */
    @ParameterizedTest
    @CsvSource({
        "4000, 1, false, 0, 7200",
        "4000, 5, false, 0, 115200",
        "4000, 20, false, 0, 921600",
        "4000, 1, false, 128000, 3600",
        "4000, 20, true, 0, 3600",
        "4000000000, 8, false, 0, 518814677073"
    })
    void failedTransfersDoubleTheWaitUntilTheNodeLeads(
            long holdDownMillis, int failures, boolean leads, long calmMillis, long waitMillis) {
        PreemptionPolicy policy = new PreemptionPolicy(PreemptionPolicy.Kind.AFTER_STABLE, holdDownMillis * MILLI);
        LocalNode local = new LocalNode(node.settings.withPreemption(policy), Set.of(), false);
        local.beginEvent(node.effects);
        FlapDamping damping = new FlapDamping(local);
        for (int i = 0; i < failures; i++) {
            damping.recordTransferTo(N1);
            damping.recordLeader(N3);
        }
        if (leads) {
            damping.recordTransferTo(N1);
            damping.recordLeader(N1);
        }
        node.effects.pass(calmMillis);
        local.beginEvent(node.effects);
        assertThat(damping.remainingWaitNanos(N1, 0, 0) / MILLI).isEqualTo(waitMillis);
    }

    /** Each entry says for how long node 1 leads, and for how long nobody leads after that. */
    @ParameterizedTest
    @CsvSource({
        "5000+500, 4000",
        "5000+10 5000+500, 4000",
        "5000+499 5000+499, 4000",
        "5000+500 24999+500, 8000",
        "5000+500 25000+500, 4000",
        "5000+500 5000+500 5000+500, 16000"
    })
    void repeatedSilencesDoubleTheWait(String leaderships, long waitMillis) {
        for (String each : leaderships.split(" ", -1)) {
            node.heartbeat(1, node.kernel.acknowledgedTerm() + 1);
            long term = node.kernel.acknowledgedTerm();
            node.effects.pass(Long.parseLong(each.split("\\+", -1)[0]));
            node.heartbeat(1, term);
            node.effects.pass(Long.parseLong(each.split("\\+", -1)[1]));
            node.receive(1, new Resigned(term, null));
            node.heartbeat(2, term + 1);
            node.receive(2, new Resigned(term + 1, null));
        }
        assertThat(node.kernel.takeoverWaitNanos(N1, node.effects.now())).isEqualTo(waitMillis * MILLI);
    }

    /** The leader itself may be distant, if the preferred node has a close majority. */
    @ParameterizedTest
    @CsvSource({"291, 0, true", "293, 0, false", "10, 400, true"})
    void preferredLeaderAsksOnlyIfAMajorityAnswersWellInTime(
            long followerMillis, long moreForLeaderMillis, boolean asks) {
        node.heartbeat(1, 1);
        List<Sent> probes = node.fire(PreferredLeaderTakeover.HOLD_DOWN);
        node.effects.pass(followerMillis);
        answer(2, probes);
        node.effects.pass(moreForLeaderMillis);
        assertThat(answer(1, probes).contains(new Sent(1, new HandOffRequest(1))))
                .isEqualTo(asks);
    }
}
