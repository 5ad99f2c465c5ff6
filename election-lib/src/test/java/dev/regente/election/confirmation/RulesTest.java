package dev.regente.election.confirmation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Roster;
import dev.regente.election.nomination.BullyNominator;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionMessage.HandOff;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.HeartbeatNack;
import dev.regente.election.protocol.ElectionMessage.PreVote;
import dev.regente.election.protocol.ElectionMessage.PreVoteAnswer;
import dev.regente.election.protocol.ElectionMessage.Release;
import dev.regente.election.protocol.ElectionMessage.Vote;
import dev.regente.election.protocol.ElectionMessage.VoteGranted;
import dev.regente.election.protocol.ElectionMessage.VoteRefused;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.ElectionNotice.AtRisk;
import dev.regente.election.protocol.ElectionNotice.Elected;
import dev.regente.election.protocol.ElectionNotice.LeadUntil;
import dev.regente.election.protocol.ElectionNotice.Reason;
import dev.regente.election.protocol.ElectionNotice.Revoked;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.RecordedEffects;
import dev.regente.election.protocol.RecordedEffects.Sent;
import dev.regente.election.protocol.RoundTimes;
import dev.regente.election.protocol.SafetyLevel;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The rules of {@code docs/internals/protocol/confirmation.md} on the kernel of node 3, which outranks nodes 1 and 2. The lease is 500 ms, and the
 * leader's own part of it 489 ms.
 */
class RulesTest {
    private static final long MILLI = 1_000_000;
    private static final NodeId N1 = NodeId.of(1);
    private static final NodeId N2 = NodeId.of(2);
    private static final NodeId N3 = NodeId.of(3);
    private static final ElectionSettings SETTINGS = RoundTimes.settings(N3, Roster.of(3), SafetyLevel.LEASED);

    private final RecordedEffects effects = new RecordedEffects();
    private ElectionKernel kernel = started(record());

    /** The record of a disk that may vote, knows the others and has promised nothing. */
    private static TermRecord record() {
        TermRecord empty = TermRecord.createEmpty(N3, 3);
        return empty.with(empty.disk().asAdmitted().withPeer(N1, 1, 0).withPeer(N2, 2, 0));
    }

    private ElectionKernel started(TermRecord record) {
        ElectionKernel started = new ElectionKernel(SETTINGS, BullyNominator::new);
        Restored restored = new Restored(Map.of(TermRecord.STORE, List.of(record.toValue())), 0);
        started.on(new Event.Started<>(restored, 3), effects);
        started.on(new Event.Durable<>(effects.lastTicket()), effects);
        clear();
        return started;
    }

    private void clear() {
        effects.sent();
        effects.written();
        effects.published();
        effects.reasons();
    }

    private void receive(int from, Body body) {
        kernel.on(new Event.Received<>(NodeId.of(from), new ElectionMessage(from, 1, body)), effects);
    }

    private void fire(String timer) {
        kernel.on(new Event.TimerFired<>(timer), effects);
    }

    private void writesAreDurable() {
        kernel.on(new Event.Durable<>(effects.lastTicket()), effects);
    }

    /** Nodes 1 and 2 agree to the pre-check, and the write of the own promise ends: this node asks for votes. */
    private void campaign() {
        fire(Follower.START_GRACE);
        long round = ((PreVote) effects.sent().get(0).body()).round();
        receive(1, new PreVoteAnswer(1, round, true, null, 0, 0, 0));
        writesAreDurable();
    }

    private void winTerm1() {
        campaign();
        receive(1, new VoteGranted(1, 1));
    }

    private void lead() {
        winTerm1();
        writesAreDurable();
        receive(1, new HeartbeatAck(1, 1, effects.now(), true));
        clear();
    }

    @Test
    void r1PromiseIsDurableBeforeItIsSent() {
        receive(1, new Vote(7, null));
        assertThat(effects.written()).singleElement().satisfies(record -> {
            assertThat(record.num("promisedTerm")).isEqualTo(7);
            assertThat(record.node("promisedTo")).isEqualTo(N1);
        });
        assertThat(effects.sent()).isEmpty();
        writesAreDurable();
        assertThat(effects.sent()).containsExactly(new Sent(1, new VoteGranted(1, 7)));
    }

    @Test
    void r1EachTermIsPromisedToOneCandidate() {
        receive(1, new Vote(7, null));
        writesAreDurable();
        clear();
        receive(2, new Vote(7, null));
        receive(2, new Vote(6, null));
        receive(1, new Vote(7, null));
        assertThat(effects.sent())
                .containsExactly(
                        new Sent(2, new VoteRefused(1, 7, 7, null, 0)),
                        new Sent(2, new VoteRefused(1, 6, 7, null, 0)),
                        new Sent(1, new VoteGranted(1, 7)));
        assertThat(effects.written()).isEmpty();
    }

    @Test
    void r1NothingIsPromisedAfterFailedWrite() {
        receive(1, new Vote(7, null));
        kernel.on(new Event.PersistFailed<>(effects.lastTicket(), "disk full"), effects);
        clear();
        receive(1, new Vote(8, null));
        assertThat(effects.written()).isEmpty();
        assertThat(effects.sent()).containsExactly(new Sent(1, new VoteRefused(1, 8, 7, null, 0)));
    }

    @Test
    void r1CandidateAsksForVotesOnceItsOwnPromiseIsDurable() {
        fire(Follower.START_GRACE);
        long round = ((PreVote) effects.sent().get(0).body()).round();
        receive(1, new PreVoteAnswer(1, round, true, null, 0, 0, 4));
        assertThat(effects.written())
                .singleElement()
                .satisfies(record -> assertThat(record.num("promisedTerm")).isEqualTo(5));
        assertThat(effects.sent()).isEmpty();
        writesAreDurable();
        assertThat(effects.sent()).containsExactly(new Sent(1, new Vote(5, null)), new Sent(2, new Vote(5, null)));
    }

    @Test
    void r2BarrierOfFollowedLeaderRefusesOthersUntilItEnds() {
        receive(2, new Heartbeat(4, 11, true, null));
        writesAreDurable();
        effects.pass(200);
        clear();
        receive(1, new Vote(5, null));
        assertThat(effects.sent()).containsExactly(new Sent(1, new VoteRefused(1, 5, 4, N2, 300_000_000)));
        effects.pass(300);
        receive(1, new Vote(5, null));
        writesAreDurable();
        assertThat(effects.sent()).containsExactly(new Sent(1, new VoteGranted(1, 5)));
    }

    @Test
    void r3HeartbeatIsAcknowledgedOnceItsTermIsDurable() {
        receive(2, new Heartbeat(4, 11, true, null));
        assertThat(effects.sent()).isEmpty();
        writesAreDurable();
        assertThat(effects.sent()).containsExactly(new Sent(2, new HeartbeatAck(1, 4, 11, true)));
        // the next one of the same leader and term needs no write
        clear();
        receive(2, new Heartbeat(4, 12, true, null));
        assertThat(effects.sent()).containsExactly(new Sent(2, new HeartbeatAck(1, 4, 12, true)));
        assertThat(effects.written()).isEmpty();
    }

    @Test
    void r3HeartbeatOfLowerTermIsRefused() {
        receive(1, new Vote(7, null));
        writesAreDurable();
        clear();
        receive(2, new Heartbeat(4, 11, true, null));
        assertThat(effects.sent()).containsExactly(new Sent(2, new HeartbeatNack(1, 4, 7, 0)));
    }

    @Test
    void r3WinnerLeadsOnlyAfterMajorityAcknowledges() {
        winTerm1();
        assertThat(kernel.isLeader(effects.now())).isFalse();
        assertThat(effects.published()).noneMatch(Elected.class::isInstance);
        writesAreDurable();
        receive(1, new HeartbeatAck(1, 1, effects.now(), true));
        assertThat(kernel.isLeader(effects.now())).isTrue();
        assertThat(effects.published()).contains(new Elected(1));
    }

    @Test
    void r4LeaseCountsFromSendingOfAcknowledgedHeartbeat() {
        winTerm1();
        writesAreDurable();
        long sent = effects.now();
        effects.pass(100);
        clear();
        receive(1, new HeartbeatAck(1, 1, sent, true));
        long lease = SETTINGS.leadershipValidityNanos();
        assertThat(lease).isLessThan(500_000_000L * 99 / 101);
        assertThat(effects.published()).contains(new LeadUntil(1, sent + lease));
    }

    /** The own lease is 500 ms with a drift of 1 %, which leaves 489 ms. */
    @ParameterizedTest
    @CsvSource({
        "400, 10000, 391",
        "900, 10000, 489",
        "500, 100000, 407",
        "500, 0, 489",
        "400, 100000, 325",
        "900, 100000, 407"
    })
    void r4AcknowledgementCountsWithShorterLeaseAndLargerDrift(long leaseMillis, long driftPpm, long countedMillis) {
        winTerm1();
        writesAreDurable();
        long sent = effects.now();
        receiveAck(sent, leaseMillis, driftPpm);

        assertThat(kernel.isLeader(sent + countedMillis * MILLI)).isTrue();
        assertThat(kernel.isLeader(sent + (countedMillis + 1) * MILLI)).isFalse();
        assertThat(effects.timers().get(Leader.AT_RISK))
                .as("the warning comes after two thirds of the counted lease")
                .isCloseTo(countedMillis * 2 / 3, within(1L));
    }

    @Test
    void r4LateAcknowledgementDoesNotLendItsLeaseToANewerOne() {
        winTerm1();
        writesAreDurable();
        long first = effects.now();
        effects.pass(200);
        fire(Leader.HEARTBEAT);
        receiveAck(effects.now(), 400, 10_000);
        receiveAck(first, 500, 10_000);

        assertThat(kernel.isLeader(effects.now() + 391 * MILLI)).isTrue();
        assertThat(kernel.isLeader(effects.now() + 392 * MILLI)).isFalse();
    }

    private void receiveAck(long stampNanos, long leaseMillis, long driftPpm) {
        ElectionMessage ack = new ElectionMessage(1, 1, new HeartbeatAck(1, 1, stampNanos, true));
        kernel.on(new Event.Received<>(N1, ack.withSenderLease(leaseMillis * MILLI, driftPpm)), effects);
    }

    @Test
    void r5HeartbeatDoesNotShortenTheQuarantineOfALongerLeaseButAReleaseEndsIt() {
        kernel = started(record().withAck(4, N2, 3_000 * MILLI));
        receive(2, new Heartbeat(4, 11, true, null));
        effects.pass(1_000);
        clear();
        receive(1, new Vote(5, null));
        assertThat(effects.sent()).containsExactly(new Sent(1, new VoteRefused(1, 5, 4, N2, 2_000 * MILLI)));

        receive(1, new Vote(5, new Release(N2, 4)));
        writesAreDurable();
        assertThat(effects.sent()).contains(new Sent(1, new VoteGranted(1, 5)));
    }

    @Test
    void r8LateAcknowledgementDoesNotExtendLeaseThatHasRunOut() {
        winTerm1();
        writesAreDurable();
        receive(1, new HeartbeatAck(1, 1, effects.now(), true));
        effects.pass(400);
        kernel.on(new Event.TimerFired<>(Leader.HEARTBEAT), effects);
        long sent = effects.now();
        effects.pass(100);
        assertThat(kernel.isLeader(effects.now())).isFalse();
        clear();
        receive(1, new HeartbeatAck(1, 1, sent, true));
        assertThat(kernel.isLeader(effects.now())).isFalse();
        assertThat(effects.published()).isEmpty();
    }

    @Test
    void r8LeadThatTheApplicationSawExpireEnds() {
        winTerm1();
        writesAreDurable();
        receive(1, new HeartbeatAck(1, 1, effects.now(), true));
        kernel.on(new Event.Asked<>(new ElectionAsk.Expired(7)), effects);
        assertThat(kernel.token()).as("another token").isOne();
        kernel.on(new Event.Asked<>(new ElectionAsk.Expired(1)), effects);
        assertThat(effects.published()).contains(new ElectionNotice.Revoked(1, ElectionNotice.Reason.QUORUM_LOST));
    }

    @Test
    void r5RestartedVoterSupportsOnlyTheLeaderThatItAcknowledged() {
        kernel = started(record().withAck(4, N2, 500_000_000));
        receive(1, new Vote(5, null));
        assertThat(effects.sent()).containsExactly(new Sent(1, new VoteRefused(1, 5, 4, N2, 500_000_000)));
        receive(2, new Heartbeat(4, 11, true, null));
        writesAreDurable();
        assertThat(effects.sent()).containsExactly(new Sent(2, new HeartbeatAck(1, 4, 11, true)));
    }

    @Test
    void r6LeadEndsWithoutAnEvent() {
        lead();
        long end = effects.now() + SETTINGS.leadershipValidityNanos();
        assertThat(kernel.isLeader(end - 1)).isTrue();
        assertThat(kernel.isLeader(end)).isFalse();
    }

    @Test
    void r7LeaderWithoutMajorityWarnsThenStopsItsHeartbeats() {
        lead();
        long end = effects.now() + SETTINGS.leadershipValidityNanos();
        fire(Leader.AT_RISK);
        assertThat(effects.published()).containsExactly(new AtRisk(1, end));
        effects.pass(500);
        fire(Leader.LEAD_END);
        assertThat(effects.published()).contains(new Revoked(1, Reason.QUORUM_LOST));
        assertThat(effects.timers()).doesNotContainKey(Leader.HEARTBEAT);
    }

    @Test
    void r8LeadEndsBeforeItIsHandedOver() {
        lead();
        kernel.on(new Event.Asked<>(new ElectionAsk.HandOff(N1)), effects);
        assertThat(effects.published()).contains(new Revoked(1, Reason.HANDED_OFF));
        assertThat(kernel.isLeader(effects.now())).isFalse();
        assertThat(effects.sent()).anySatisfy(each -> assertThat(each.body()).isInstanceOf(HandOff.class));
    }

    @Test
    void r8ReleaseEndsExactlyTheBarrierOfItsTerm() {
        receive(2, new Heartbeat(4, 11, true, null));
        writesAreDurable();
        clear();
        receive(1, new Vote(5, new Release(N2, 3)));
        assertThat(effects.sent()).containsExactly(new Sent(1, new VoteRefused(1, 5, 4, N2, 500_000_000)));
        receive(1, new Vote(5, new Release(N2, 4)));
        writesAreDurable();
        assertThat(effects.sent()).containsExactly(new Sent(1, new VoteGranted(1, 5)));
    }

    @Test
    void r9PreVoteChangesNothingAndNamesTheLeader() {
        receive(2, new Heartbeat(4, 11, true, null));
        writesAreDurable();
        clear();
        receive(1, new PreVote(9, null));
        assertThat(effects.sent()).containsExactly(new Sent(1, new PreVoteAnswer(1, 9, false, N2, 4, 500_000_000, 4)));
        assertThat(effects.written()).isEmpty();
    }

    @Test
    void r10NodeOfHigherRankVotesForLowerOne() {
        receive(1, new Vote(1, null));
        writesAreDurable();
        assertThat(effects.sent()).containsExactly(new Sent(1, new VoteGranted(1, 1)));
    }

    @Test
    void r12LeaderRenewsAboveTermThatAVoterHasPromised() {
        lead();
        receive(2, new HeartbeatNack(1, 1, 6, 0));
        fire(Leader.HEARTBEAT);
        assertThat(kernel.isLeader(effects.now())).isTrue();
        assertThat(effects.written())
                .singleElement()
                .satisfies(record -> assertThat(record.num("promisedTerm")).isEqualTo(7));
    }

    @Test
    void r13MessageOfAnotherDiskIsIgnored() {
        kernel.on(new Event.Received<>(N1, new ElectionMessage(99, 1, new Vote(7, null))), effects);
        assertThat(effects.sent()).isEmpty();
        assertThat(effects.written()).isEmpty();
    }
}
