package dev.regente.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.NanoClock;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.runtime.CallbackThread;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class ElectionStateTest {
    private static final NodeId TARGET = NodeId.of(2);

    private final ElectionState state = new ElectionState("", new Callbacks(), (lead, failure) -> {}, () -> {});

    ElectionStateTest() {
        state.resetForStart(NodeId.of(1), new CallbackThread());
    }

    private void publishHandOffEnded(NodeId target, boolean done) {
        state.onNotice(new ElectionNotice.HandOffEnded(target, done, "because"), 1);
    }

    @Test
    void handOffThatEndsDuringRequestCompletesIt() {
        assertThat(state.handOff(TARGET, () -> publishHandOffEnded(TARGET, false)))
                .isEqualTo(new HandOffResult(false, TARGET, "because"));
    }

    @Test
    void handOffRequestedByPeerDoesNotCompleteOwnRequest() {
        publishHandOffEnded(NodeId.of(3), true);
        assertThat(state.handOff(TARGET, () -> {})).isEqualTo(new HandOffResult(false, TARGET, "not-answered"));
    }

    @Test
    void handOffAfterCloseReturnsReason() {
        state.leaveElection("closed");
        assertThat(state.handOff(TARGET, () -> {})).isEqualTo(new HandOffResult(false, TARGET, "closed"));
    }

    /** The loop was paused between the kernel's decision and its notice. */
    @Test
    void leadThatWasSeenToBeOverIsNotExtended() {
        long far = NanoClock.nanos() + 600_000_000_000L;
        state.beginOrExtendLeadership(7, far);
        Lead lead = state.findValidLead();
        state.beginOrExtendLeadership(7, NanoClock.nanos());
        assertThat(state.beginOrExtendLeadership(7, far))
                .as("nobody has seen the end")
                .isTrue();
        state.beginOrExtendLeadership(7, NanoClock.nanos());
        assertThat(lead.remaining()).isZero();
        assertThat(state.beginOrExtendLeadership(7, far)).isFalse();
        assertThat(lead.isValid()).isFalse();
    }

    /** This test is the event loop, and does nothing while it waits. */
    @Test
    void endOfTheLeaseIsReportedOnceWithoutTheLoopAndStands() throws InterruptedException {
        BlockingQueue<String> calls = new LinkedBlockingQueue<>();
        Callbacks callbacks = new Callbacks();
        callbacks.elected = lead -> calls.add("elected " + lead.token());
        callbacks.revoked = (lead, reason) -> calls.add(reason + " " + lead.token() + " " + lead.isValid());
        CallbackThread thread = new CallbackThread();
        ElectionState told = new ElectionState("", callbacks, (lead, failure) -> {}, () -> {});
        told.resetForStart(NodeId.of(1), thread);
        thread.start(NodeId.of(1));
        long far = NanoClock.nanos() + 6_000_000_000_000L;

        told.beginOrExtendLeadership(7, NanoClock.nanos() + 20_000_000L);
        told.onNotice(new ElectionNotice.Elected(7), 1);
        told.beginOrExtendLeadership(7, NanoClock.nanos() + 60_000_000L);
        assertThat(List.of(calls.take(), calls.take())).containsExactly("elected 7", "QUORUM_LOST 7 false");
        assertThat(told.beginOrExtendLeadership(7, far)).as("a late renewal").isFalse();
        assertThat(told.findValidLead()).isNull();
        told.onNotice(new ElectionNotice.Revoked(7, ElectionNotice.Reason.SUPERSEDED), 2);

        // an early end has the reason that the kernel publishes after it
        told.beginOrExtendLeadership(8, far);
        told.onNotice(new ElectionNotice.Elected(8), 3);
        told.beginOrExtendLeadership(8, NanoClock.nanos());
        assertThat(calls.take()).isEqualTo("elected 8");
        thread.awaitQueued();
        told.onNotice(new ElectionNotice.Revoked(8, ElectionNotice.Reason.HANDED_OFF), 4);
        assertThat(calls.take()).isEqualTo("HANDED_OFF 8 false");

        told.beginOrExtendLeadership(9, far);
        told.onNotice(new ElectionNotice.Elected(9), 5);
        told.leaveElection("closed");
        assertThat(List.of(calls.take(), calls.take())).containsExactly("elected 9", "CLOSED 9 false");
        told.onNotice(new ElectionNotice.Revoked(9, ElectionNotice.Reason.CLOSED), 6);
        thread.awaitQueued();
        thread.stop();
        assertThat(calls).isEmpty();
    }

    @Test
    void leadThatBeginsAfterCloseIsNeverValid() {
        state.leaveElection("closed");
        state.beginOrExtendLeadership(7, NanoClock.nanos() + 600_000_000_000L);
        assertThat(state.findValidLead()).isNull();
    }

    @Test
    void extremeTimeoutsDoNotOverflow() throws InterruptedException {
        assertThat(state.awaitLeader(Duration.ofSeconds(Long.MIN_VALUE)).leader())
                .isEmpty();
        state.onNotice(new ElectionNotice.LeaderChanged(TARGET, 7, false, "heard"), 1);
        assertThat(state.awaitLeader(ChronoUnit.FOREVER.getDuration()).leader()).contains(TARGET);
    }

    /** It learns of no later leader, so a readiness probe would report ready forever. */
    @Test
    void closedFollowerReportsNoLeader() {
        state.onNotice(new ElectionNotice.LeaderChanged(TARGET, 7, false, "heard"), 1);
        assertThat(state.leadership().leader()).contains(TARGET);
        state.leaveElection("closed");
        assertThat(state.leadership().leader()).isEmpty();
    }

    /** As after a pause of the whole process, before the event loop runs again. */
    @Test
    void expiredLeadIsNotReportedAsLeader() {
        NodeId self = NodeId.of(1);
        state.beginOrExtendLeadership(7, NanoClock.nanos() + 60_000_000_000L);
        state.onNotice(new ElectionNotice.LeaderChanged(self, 7, false, "heard"), 1);
        assertThat(state.leadership().self()).isTrue();
        state.beginOrExtendLeadership(7, NanoClock.nanos() - 1);
        assertThat(state.leadership().self()).isFalse();
        assertThat(state.leadership().leader()).isEmpty();
    }

    /** For notices in any order, both methods give the same answer. */
    @Test
    void validLeadAndLeadershipAlwaysAgree() {
        NodeId self = NodeId.of(1);
        SplittableRandom random = new SplittableRandom(1);
        long term = 1;
        int leads = 0;
        for (int i = 0; i < 20_000; i++) {
            long far = NanoClock.nanos() + 60_000_000_000L;
            term += random.nextInt(2);
            switch (random.nextInt(7)) {
                case 0 -> state.beginOrExtendLeadership(term, far);
                case 1 -> state.beginOrExtendLeadership(term, NanoClock.nanos());
                case 2 -> state.onNotice(new ElectionNotice.Elected(term), i);
                case 3 -> state.onNotice(new ElectionNotice.Revoked(term, ElectionNotice.Reason.QUORUM_LOST), i);
                case 4 -> state.onNotice(new ElectionNotice.LeaderChanged(self, term, false, "heard"), i);
                case 5 -> state.onNotice(new ElectionNotice.LeaderChanged(TARGET, term, false, "heard"), i);
                default -> state.onNotice(new ElectionNotice.LeaderChanged(null, 0, false, "silent"), i);
            }
            Lead lead = state.findValidLead();
            Leadership known = state.leadership();
            assertThat(known.self()).isEqualTo(lead != null);
            assertThat(known.leader().filter(self::equals).isPresent()).isEqualTo(lead != null);
            if (lead != null) {
                assertThat(known.term()).isEqualTo(lead.token());
                leads++;
            }
        }
        assertThat(leads).isGreaterThan(1000);
    }
}
