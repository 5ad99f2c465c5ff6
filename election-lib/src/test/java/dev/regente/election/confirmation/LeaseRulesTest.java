package dev.regente.election.confirmation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Roster;
import dev.regente.election.nomination.BullyNominator;
import dev.regente.election.nomination.RingNominator;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionMessage.ChangeRow;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.HoldsRow;
import dev.regente.election.protocol.ElectionMessage.HopAck;
import dev.regente.election.protocol.ElectionMessage.Introduction;
import dev.regente.election.protocol.ElectionMessage.LapId;
import dev.regente.election.protocol.ElectionMessage.Nominate;
import dev.regente.election.protocol.ElectionMessage.ReleasesRow;
import dev.regente.election.protocol.ElectionMessage.RowAnswer;
import dev.regente.election.protocol.ElectionNotice.Elected;
import dev.regente.election.protocol.ElectionNotice.HandOffEnded;
import dev.regente.election.protocol.ElectionNotice.LeadUntil;
import dev.regente.election.protocol.ElectionNotice.LeaderChanged;
import dev.regente.election.protocol.ElectionNotice.Reason;
import dev.regente.election.protocol.ElectionNotice.Revoked;
import dev.regente.election.protocol.ElectionNotice.Suspected;
import dev.regente.election.protocol.LeaseRow;
import dev.regente.election.protocol.Nominator;
import dev.regente.election.protocol.RecordedEffects;
import dev.regente.election.protocol.RecordedEffects.Sent;
import dev.regente.election.protocol.RoundTimes;
import dev.regente.election.protocol.SafetyLevel;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The rules of {@code docs/internals/protocol/register.md} on the kernel of node 3. The lease is 500 ms, and the leader's own part of it 489 ms.
 * The process of node n has the identity n.
 */
class LeaseRulesTest {
    private static final NodeId N1 = NodeId.of(1);
    private static final NodeId N3 = NodeId.of(3);
    private static final int REGISTER = 64;
    private static final long OWN_LEASE_NANOS =
            RoundTimes.settings(N3, Roster.of(3), SafetyLevel.LEASED).leadershipValidityNanos();

    private final RecordedEffects effects = new RecordedEffects();
    private LeaseKernel kernel = started(SafetyLevel.LEASED);
    private long request = 1;

    private LeaseKernel started(SafetyLevel level) {
        return started(level, BullyNominator::new);
    }

    private LeaseKernel started(SafetyLevel level, Function<Nominator.Confirmation, Nominator> algorithm) {
        Roster alone = new Roster(List.of(new Roster.Member(N3, Roster.Role.VOTER, 0)));
        LeaseKernel started =
                new LeaseKernel(RoundTimes.settings(N3, alone, level), NodeId.of(REGISTER), algorithm, Set.of());
        started.on(new Event.Started<>(Restored.NOTHING, 3), effects);
        return started;
    }

    private static LeaseRow held(int node, long term, long version) {
        return new LeaseRow(term, NodeId.of(node), node, version);
    }

    private static LeaseRow free(long term, long version) {
        return new LeaseRow(term, null, 0, version);
    }

    private static Sent change(long request, LeaseRow expected, LeaseRow next) {
        return new Sent(REGISTER, new ChangeRow(request, expected, next));
    }

    private void receive(int from, Body body) {
        kernel.on(new Event.Received<>(NodeId.of(from), new ElectionMessage(from, 1, body)), effects);
    }

    private void fire(String timer) {
        kernel.on(new Event.TimerFired<>(timer), effects);
    }

    /** Returns the messages that were sent since the last call. */
    private List<Sent> sent() {
        List<Sent> all = effects.sent();
        for (Sent each : all) {
            request = each.body() instanceof ChangeRow change ? change.request() : request;
        }
        return all;
    }

    /** The register answers the last request, and this node does what follows. */
    private void answer(LeaseRow row) {
        sent();
        receive(REGISTER, new RowAnswer(request, row));
    }

    /** This node leads in term 1, with version 1 of the row. */
    private void lead() {
        answer(LeaseRow.FIRST);
        answer(held(3, 1, 1));
        clear();
    }

    /** Node 1 leads in term 5, and its heartbeats arrive. */
    private void followNode1() {
        answer(held(1, 5, 7));
        kernel.on(new Event.LinkUp<>(N1), effects);
        receive(1, new HoldsRow(held(1, 5, 7), 0));
        clear();
    }

    private void clear() {
        sent();
        effects.published();
        effects.reasons();
    }

    /** Passes a lap of node 5 to this node, and returns the number of the hop with which it goes on to node 4. */
    private long forwardLap(long number) {
        LapId id = new LapId(NodeId.of(5), 1, number);
        sent();
        receive(5, new Nominate(id, number, 3, 1_000_000_000, List.of()));
        return sent().stream()
                .filter(each -> each.body() instanceof Nominate lap && lap.id().equals(id))
                .mapToLong(each -> ((Nominate) each.body()).hop())
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest(name = "node {0} leads")
    @ValueSource(ints = {3, 5})
    void ringReturnsToItsShortDeadlinesOnceThereIsALeader(int leader) {
        kernel = started(SafetyLevel.LEASED, RingNominator::new);
        answer(LeaseRow.FIRST);
        for (int peer : List.of(4, 5)) {
            kernel.on(new Event.LinkUp<>(NodeId.of(peer)), effects);
            receive(peer, new Introduction(0, true, 0));
        }
        long missed = forwardLap(1);
        long shortDeadline = effects.timers().get("HOP-" + missed);
        fire("HOP-" + missed);
        receive(4, new HopAck(1, missed));
        long next = forwardLap(2);
        assertThat(effects.timers()).containsEntry("HOP-" + next, 2 * shortDeadline);

        if (leader == 3) {
            answer(held(3, 1, 1));
            assertThat(effects.published()).contains(new Elected(1));
        } else {
            receive(5, new HoldsRow(held(5, 1, 1), 0));
        }

        long later = forwardLap(3);
        assertThat(effects.timers()).containsEntry("HOP-" + later, shortDeadline);
    }

    @Test
    void freeRowIsReadAndTakenAtOnce() {
        assertThat(sent()).containsExactly(change(1, LeaseRow.FIRST, null));
        answer(free(4, 9));
        assertThat(sent()).containsExactly(change(2, free(4, 9), held(3, 5, 10)));
        assertThat(effects.published()).isEmpty();
        long sent = effects.now();
        answer(held(3, 5, 10));
        assertThat(effects.published())
                .containsExactly(
                        new LeadUntil(5, sent + OWN_LEASE_NANOS),
                        new Elected(5),
                        new LeaderChanged(N3, 5, false, "heard"));
    }

    @Test
    void leaseCountsFromSendingOfTheWriteAlsoIfOnlyALaterReadShowsIt() {
        answer(LeaseRow.FIRST);
        long sent = effects.now();
        effects.pass(125);
        fire("REGISTER-ANSWER"); // the answer was lost
        effects.pass(100);
        answer(held(3, 1, 1));
        assertThat(effects.published()).startsWith(new LeadUntil(1, sent + OWN_LEASE_NANOS), new Elected(1));
    }

    @Test
    void leaseThatIsOverBeforeTheAnswerGivesNoLead() {
        answer(LeaseRow.FIRST);
        effects.pass(500);
        answer(held(3, 1, 1));
        assertThat(effects.published()).isEmpty();
        assertThat(sent()).containsExactly(change(3, held(3, 1, 1), held(3, 2, 2)));
    }

    @Test
    void eachRenewalWritesANewVersion() {
        lead();
        fire("RENEWAL");
        assertThat(sent()).containsExactly(change(3, held(3, 1, 1), held(3, 1, 2)));
        answer(held(3, 1, 2));
        assertThat(effects.published()).containsExactly(new LeadUntil(1, effects.now() + OWN_LEASE_NANOS));
    }

    /** On a busy machine, an answer may be handled before the timer of the lead's end. The application may have seen the end. */
    @Test
    void leadThatIsOverIsNotExtended() {
        lead();
        effects.pass(400);
        fire("RENEWAL");
        effects.pass(90);
        answer(held(3, 1, 2));
        assertThat(effects.published()).isEmpty();
        fire("LEAD-END");
        assertThat(effects.published()).contains(new Revoked(1, Reason.QUORUM_LOST));
        fire("REGISTER-ANSWER");
        answer(held(3, 1, 2));
        assertThat(effects.published()).noneMatch(notice -> notice instanceof Elected);
        assertThat(sent()).containsExactly(change(5, held(3, 1, 2), free(1, 3)));
    }

    /** Request 3 is the write, 4 and 5 are the reads after it. */
    @ParameterizedTest
    @CsvSource({"3", "4", "5"})
    void lateAnswerRenewsTheLeaseFromTheSendingOfTheWrite(long answered) {
        lead();
        fire("RENEWAL");
        long sent = effects.now();
        for (int i = 0; i < 2; i++) {
            effects.pass(125);
            fire("REGISTER-ANSWER");
        }
        receive(REGISTER, new RowAnswer(answered, held(3, 1, 2)));
        assertThat(effects.published()).containsExactly(new LeadUntil(1, sent + OWN_LEASE_NANOS));
    }

    @Test
    void answerFromBeforeAWriteLeavesItUndecided() {
        fire("REGISTER-ANSWER");
        receive(REGISTER, new RowAnswer(1, LeaseRow.FIRST));
        clear();
        receive(REGISTER, new RowAnswer(2, LeaseRow.FIRST));
        assertThat(sent()).isEmpty();
        kernel.on(new Event.Asked<>(new ElectionAsk.Close()), effects);
        assertThat(sent()).containsExactly(change(4, held(3, 1, 1), free(1, 2)));
    }

    @Test
    void answerOlderThanOneAlreadySeenChangesNothing() {
        lead();
        fire("RENEWAL");
        fire("REGISTER-ANSWER");
        answer(held(1, 2, 5));
        fire("REGISTER-LOOK");
        clear();
        receive(REGISTER, new RowAnswer(3, held(3, 1, 2)));
        assertThat(effects.published()).isEmpty();
        assertThat(sent()).isEmpty();
        assertThat(kernel.leader()).isEqualTo(N1);
    }

    /** Request 1 was sent before the heartbeat. If request 2 shows the older row, the store was restored from a backup. */
    @ParameterizedTest
    @CsvSource({"1, true", "2, false"})
    void lateAnswerOlderThanAHeartbeatChangesNothingUnlessItWasAskedForLater(long answered, boolean follows) {
        kernel.on(new Event.LinkUp<>(N1), effects);
        receive(1, new HoldsRow(held(1, 5, 7), 0));
        fire("REGISTER-ANSWER");
        fire("REGISTER-ANSWER");
        clear();
        receive(REGISTER, new RowAnswer(answered, free(4, 6)));
        assertThat(kernel.leader()).isEqualTo(follows ? N1 : null);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void readThatAHeartbeatHasOvertakenIsNotRepeated(boolean isLate) {
        kernel.on(new Event.LinkUp<>(N1), effects);
        receive(1, new HoldsRow(held(1, 5, 7), 0));
        if (isLate) {
            fire("REGISTER-ANSWER");
        }
        clear();
        receive(REGISTER, new RowAnswer(1, free(4, 6)));
        assertThat(effects.published()).isEmpty();
        assertThat(sent()).isEmpty();
        assertThat(effects.timers()).doesNotContainKey("REGISTER-ANSWER");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void candidateWhoseWriteIsRefusedFollowsTheHolderHoweverLateTheAnswer(int repeatedReads) {
        answer(free(4, 9));
        for (int i = 0; i < repeatedReads; i++) {
            fire("REGISTER-ANSWER");
        }
        receive(REGISTER, new RowAnswer(2, held(1, 5, 10)));
        assertThat(effects.published()).containsExactly(new LeaderChanged(N1, 5, true, "hearsay"));
        assertThat(effects.timers()).doesNotContainKey("REGISTER-TAKE");
    }

    @ParameterizedTest
    @CsvSource({"2, 6", "1, 5"})
    void candidateThatWaitsForALeasePollsAndFollowsAnActiveHolder(int holder, long term) {
        followNode1();
        kernel.on(new Event.LinkDown<>(N1), effects);
        answer(held(1, 5, 8));
        assertThat(kernel.leader()).isNull();
        fire("REGISTER-LOOK");
        assertThat(sent()).containsExactly(change(3, held(1, 5, 8), null));
        answer(held(holder, term, 9));
        assertThat(kernel.leader()).isEqualTo(NodeId.of(holder));
        assertThat(effects.timers()).doesNotContainKey("REGISTER-TAKE");
    }

    @Test
    void candidateThatWaitsForALeaseTakesAReleasedRowAtItsNextPoll() {
        answer(new LeaseRow(4, null, 99, 0));
        fire("REGISTER-LOOK");
        answer(free(5, 2));
        assertThat(sent()).containsExactly(change(3, free(5, 2), held(3, 6, 3)));
    }

    /** The poll is sent 250 ms before the lease ends, and the next one is due 166 ms later. */
    @ParameterizedTest
    @CsvSource({"80, 86", "100, 150"})
    void candidateSkipsAPollThatWouldDelayItsWrite(long answerMillis, long millisToPoll) {
        followNode1();
        kernel.on(new Event.LinkDown<>(N1), effects);
        answer(held(1, 5, 8));
        effects.pass(250);
        fire("REGISTER-LOOK");
        effects.pass(answerMillis);
        answer(held(1, 5, 8));
        assertThat(effects.timers()).containsEntry("REGISTER-LOOK", millisToPoll);
    }

    /** Version 8 may be the last renewal of a dead leader, which had no time to report it. */
    @ParameterizedTest
    @EnumSource(names = {"TOKENS", "LEASED"})
    void leaderThatWasGivenUpIsFollowedAgainOnlyIfItGoesOnRenewing(SafetyLevel level) {
        clear();
        kernel = started(level);
        followNode1();
        kernel.on(new Event.Asked<>(new ElectionAsk.Eligible(false, "drained")), effects);
        kernel.on(new Event.LinkDown<>(N1), effects);
        clear();
        for (int version : List.of(8, 8, 9, 9, 10)) {
            fire("REGISTER-LOOK");
            answer(held(1, 5, version));
            assertThat(kernel.leader()).isEqualTo(version > 8 ? N1 : null);
        }
        assertThat(effects.published()).containsExactly(new LeaderChanged(N1, 5, true, "hearsay"));
    }

    @ParameterizedTest
    @CsvSource({"90, 30", "30000, 166", "0, 166"})
    void followerPollsByTheShorterLease(long holdersMillis, long pollMillis) {
        startBesideHolderWithLease(holdersMillis);
        answer(held(1, 5, 7));
        assertThat(effects.timers()).containsEntry("REGISTER-LOOK", pollMillis);
        fire("REGISTER-LOOK");
        assertThat(effects.timers()).containsEntry("REGISTER-LOOK", pollMillis);
    }

    @ParameterizedTest
    @CsvSource({"50, 50", "400, 163"})
    void storeMayAskForEarlierRenewals(long intervalMillis, long renewalMillis) {
        clear();
        Roster alone = new Roster(List.of(new Roster.Member(N3, Roster.Role.VOTER, 0)));
        kernel = new LeaseKernel(
                RoundTimes.settings(N3, alone, SafetyLevel.LEASED),
                "API server",
                intervalMillis * 1_000_000,
                BullyNominator::new);
        kernel.on(new Event.Started<>(Restored.NOTHING, 3), effects);
        receive(REGISTER, new RowAnswer(1, LeaseRow.FIRST));
        receive(REGISTER, new RowAnswer(2, held(3, 1, 1)));
        assertThat(effects.timers()).containsEntry("RENEWAL", renewalMillis);
    }

    @Test
    void heldRowIsTakenAfterAWholeLeaseWithoutChange() {
        answer(held(1, 5, 7));
        effects.pass(400);
        fire("REGISTER-LOOK");
        answer(held(1, 5, 8)); // renewed: the wait begins anew
        clear();
        effects.pass(499);
        fire("REGISTER-LOOK");
        assertThat(sent()).containsExactly(change(3, held(1, 5, 8), null));
        answer(held(1, 5, 8));
        effects.pass(1);
        fire("REGISTER-LOOK");
        assertThat(sent()).containsExactly(change(4, held(1, 5, 8), held(3, 6, 9)));
    }

    @Test
    void closedConnectionOfLeaderStartsTheWaitForTheRestOfItsLease() {
        followNode1();
        effects.pass(200);
        kernel.on(new Event.LinkDown<>(N1), effects);
        assertThat(effects.published()).startsWith(new Suspected(N1, "connection-closed"));
        assertThat(effects.timers()).containsEntry("REGISTER-TAKE", 300L);
        assertThat(sent()).containsExactly(change(2, held(1, 5, 7), null));
        answer(held(1, 5, 8)); // the leader had renewed it before it died, and told nobody
        assertThat(effects.timers()).containsEntry("REGISTER-TAKE", 500L);
    }

    @ParameterizedTest
    @CsvSource({"30000, 30000", "200, 200", "0, 500"})
    void waitIsTheLeaseOfTheHolderIfTheRowTellsIt(long holdersMillis, long waitMillis) {
        startBesideHolderWithLease(holdersMillis);
        followNode1();
        kernel.on(new Event.LinkDown<>(N1), effects);
        assertThat(effects.timers()).containsEntry("REGISTER-TAKE", waitMillis);
    }

    private void startBesideHolderWithLease(long holdersMillis) {
        clear();
        Roster alone = new Roster(List.of(new Roster.Member(N3, Roster.Role.VOTER, 0)));
        kernel = new LeaseKernel(
                "database",
                new LeaseStateMachine(
                        RoundTimes.settings(N3, alone, SafetyLevel.LEASED),
                        NodeId.of(REGISTER),
                        BullyNominator::new,
                        identity -> holdersMillis * 1_000_000,
                        Long.MAX_VALUE,
                        Set.of()));
        kernel.on(new Event.Started<>(Restored.NOTHING, 3), effects);
    }

    @Test
    void rowWithUnknownHolderIsTakenAfterAWholeLeaseFromItsFirstSight() {
        followNode1();
        kernel.on(new Event.LinkDown<>(N1), effects);
        effects.pass(400);
        LeaseRow unknown = new LeaseRow(7, null, 99, 0);
        answer(unknown);
        assertThat(sent()).isEmpty();
        assertThat(effects.timers()).containsEntry("REGISTER-TAKE", 500L);
        assertThat(kernel.explainState(effects.now()).toString()).contains("unknown");
        effects.pass(500);
        fire("REGISTER-TAKE");
        assertThat(sent()).containsExactly(change(3, unknown, held(3, 8, 8)));
    }

    @Test
    void atLevelTokensRowWithUnknownHolderIsTakenAtOnce() {
        clear();
        kernel = started(SafetyLevel.TOKENS);
        LeaseRow unknown = new LeaseRow(7, null, 99, 0);
        answer(unknown);
        assertThat(sent()).containsExactly(change(2, unknown, held(3, 8, 1)));
    }

    @Test
    void atLevelTokensADeadLeaderIsReplacedInTwoRoundTrips() {
        clear();
        kernel = started(SafetyLevel.TOKENS);
        followNode1();
        kernel.on(new Event.LinkDown<>(N1), effects);
        assertThat(sent()).containsExactly(change(2, held(1, 5, 7), held(3, 6, 8)));
        answer(held(1, 5, 8)); // the leader had renewed it before it died, and told nobody
        assertThat(sent()).containsExactly(change(3, held(1, 5, 8), held(3, 6, 9)));
    }

    @Test
    void atLevelTokensACandidateGivesWayToALeaderThatGoesOnRenewing() {
        clear();
        kernel = started(SafetyLevel.TOKENS);
        followNode1();
        kernel.on(new Event.LinkDown<>(N1), effects);
        answer(held(1, 5, 8));
        answer(held(1, 5, 9));
        assertThat(sent()).isEmpty();
        assertThat(kernel.leader()).isEqualTo(N1);
    }

    @Test
    void renewalThatIsStoredAfterTheAnnouncedReleaseDoesNotStopTheSuccessor() {
        followNode1();
        receive(1, new ReleasesRow(free(5, 9), N3));
        answer(held(1, 5, 7));
        answer(held(1, 5, 8));
        assertThat(kernel.leader()).isNull();
        assertThat(sent()).containsExactly(change(4, held(1, 5, 8), held(3, 6, 12)));
    }

    @Test
    void releaseEndsTheWaitForItsOwnLeadsOnly() {
        followNode1();
        receive(1, new ReleasesRow(free(5, 8), null));
        assertThat(sent()).containsExactly(change(2, free(5, 8), held(3, 6, 9)));
        answer(held(1, 7, 12)); // it leads again, in a later term
        assertThat(sent()).isEmpty();
        assertThat(kernel.leader()).isEqualTo(N1);
    }

    @Test
    void rowOfAnEarlierProcessOfThisNodeIsNotItsOwn() {
        LeaseRow ofEarlierProcess = new LeaseRow(5, N3, 77, 7);
        answer(ofEarlierProcess);
        assertThat(sent()).isEmpty();
        effects.pass(500);
        fire("REGISTER-LOOK");
        assertThat(sent()).containsExactly(change(2, ofEarlierProcess, held(3, 6, 8)));
    }

    @Test
    void termIsAboveAllThatWereSeenEvenIfTheRegisterForgetsThem() {
        receive(1, new Introduction(0, true, 41));
        answer(free(4, 9));
        assertThat(sent()).containsExactly(change(2, free(4, 9), held(3, 42, 10)));
    }

    @Test
    void leaderBelowATermFloorGoesOnWithANewToken() {
        lead();
        kernel.on(new Event.Asked<>(new ElectionAsk.TermFloor(8)), effects);
        assertThat(sent()).containsExactly(change(3, held(3, 1, 1), held(3, 9, 2)));
        answer(held(3, 9, 2));
        assertThat(effects.published()).contains(new Revoked(1, Reason.RENEWED), new Elected(9));
    }

    @Test
    void leaderThatFindsAnotherHolderStops() {
        lead();
        fire("RENEWAL");
        answer(held(1, 2, 5));
        assertThat(effects.published()).contains(new Revoked(1, Reason.SUPERSEDED));
        assertThat(kernel.leader()).isEqualTo(N1);
    }

    @Test
    void leadIsOverBeforeTheRowIsReleased() {
        lead();
        kernel.on(new Event.LinkUp<>(N1), effects);
        receive(1, new Introduction(0, true, 1));
        clear();
        kernel.on(new Event.Asked<>(new ElectionAsk.HandOff(N1)), effects);
        assertThat(kernel.isLeader(effects.now())).isFalse();
        assertThat(sent())
                .containsExactly(change(3, held(3, 1, 1), free(1, 2)), new Sent(1, new ReleasesRow(free(1, 2), N1)));
    }

    /** What may let a node seek the leadership while the row is free. */
    enum Prompt {
        BECOMES_ELIGIBLE,
        STEP_DOWN_ENDS,
        READS_THE_FREE_ROW,
        ASKED_BY_LOWER_NODE
    }

    @ParameterizedTest
    @EnumSource
    void thirdNodeLeavesTheRowToTheSuccessorForOneTimeout(Prompt prompt) {
        followNode1();
        fire("REGISTER-ANSWER"); // a read is under way
        receive(1, new ReleasesRow(free(5, 8), NodeId.of(2)));
        checkWaitsForSuccessor(prompt, free(5, 8));
    }

    @ParameterizedTest
    @EnumSource
    void formerLeaderLeavesTheRowToItsSuccessorForOneTimeout(Prompt prompt) {
        lead();
        kernel.on(new Event.LinkUp<>(N1), effects);
        receive(1, new Introduction(0, true, 1));
        kernel.on(new Event.Asked<>(new ElectionAsk.HandOff(N1)), effects);
        answer(free(1, 2));
        fire("REGISTER-ANSWER");
        checkWaitsForSuccessor(prompt, free(1, 2));
    }

    private void checkWaitsForSuccessor(Prompt prompt, LeaseRow released) {
        clear();
        switch (prompt) {
            case BECOMES_ELIGIBLE -> kernel.on(new Event.Asked<>(new ElectionAsk.Eligible(true, "")), effects);
            case STEP_DOWN_ENDS -> fire("STAND-AGAIN");
            case READS_THE_FREE_ROW -> answer(released);
            case ASKED_BY_LOWER_NODE -> receive(1, new ElectionMessage.Election(1));
        }
        answer(released);
        assertThat(sent()).noneMatch(each -> each.body() instanceof ChangeRow);

        fire("REGISTER-LOOK"); // the successor has not taken the row
        assertThat(sent())
                .containsExactly(change(request, released, held(3, released.term() + 1, released.version() + 1)));
    }

    /** Only its introduction says whether a new candidate can lead. */
    @Test
    void leadershipIsNotTransferredToNodeThatHasOnlyConnected() {
        lead();
        kernel.on(new Event.LinkUp<>(N1), effects);
        kernel.on(new Event.Asked<>(new ElectionAsk.HandOff(N1)), effects);
        assertThat(effects.published()).containsExactly(new HandOffEnded(N1, false, "not-heard-lately"));
    }

    /** The last write may have changed the row or not. Nobody reads the answers any more. */
    @Test
    void closingReleasesTheRowAsItIsOrAsItMayBe() {
        lead();
        fire("RENEWAL");
        clear();
        kernel.on(new Event.Asked<>(new ElectionAsk.Close()), effects);
        assertThat(sent()).containsExactly(change(4, held(3, 1, 1), free(1, 3)), change(5, held(3, 1, 2), free(1, 3)));
    }

    @Test
    void releasedTermIsNotUsedAlthoughItsWriteHasFailed() {
        lead();
        kernel.on(new Event.LinkUp<>(N1), effects);
        receive(1, new Introduction(0, true, 12));
        kernel.on(new Event.Asked<>(new ElectionAsk.HandOff(N1)), effects);
        assertThat(sent()).endsWith(new Sent(1, new ReleasesRow(free(13, 3), N1)));

        fire("REGISTER-ANSWER");
        fire("REGISTER-LOOK"); // the successor has not taken the row
        answer(held(3, 1, 1));

        assertThat(sent()).containsExactly(change(request, held(3, 1, 1), held(3, 14, 4)));
    }

    @Test
    void rowThatIsNotWantedAnyMoreIsReleased() {
        answer(LeaseRow.FIRST);
        kernel.on(new Event.Asked<>(new ElectionAsk.Eligible(false, "drained")), effects);
        answer(held(3, 1, 1));
        assertThat(effects.published()).isEmpty();
        assertThat(sent()).containsExactly(change(3, held(3, 1, 1), free(1, 2)));
    }

    @Test
    void clockGapEndsTheLeadAndTheCampaign() {
        answer(LeaseRow.FIRST);
        clear();
        kernel.on(new Event.Asked<>(new ElectionAsk.ClockGap(1)), effects);
        assertThat(sent()).containsExactly(change(3, held(3, 1, 1), free(1, 2)));
    }

    /** A database that reads from a replica: without a pause, this node would ask it without end. */
    @Test
    void refusalThatContradictsItselfCountsAsFailure() {
        answer(free(4, 9));
        answer(free(4, 9));
        assertThat(effects.reasons()).contains("register-failed");
        assertThat(sent()).isEmpty();
        assertThat(effects.timers()).containsKey("REGISTER-ANSWER");
    }

    @Test
    void heartbeatIsAcknowledgedAndThatOfAnOlderLeaderRefused() {
        followNode1();
        kernel.on(new Event.LinkUp<>(NodeId.of(2)), effects);
        clear();
        receive(1, new HoldsRow(held(1, 5, 7), 11));
        receive(2, new HoldsRow(held(2, 4, 6), 12));
        assertThat(sent())
                .containsExactly(
                        new Sent(1, new HeartbeatAck(1, 5, 11, true)), new Sent(2, new Introduction(0, true, 5)));
    }
}
