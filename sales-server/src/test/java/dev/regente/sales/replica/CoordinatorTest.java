package dev.regente.sales.replica;

import static dev.regente.sales.replica.TestReplica.N1;
import static dev.regente.sales.replica.TestReplica.N2;
import static dev.regente.sales.replica.TestReplica.N3;
import static dev.regente.sales.replica.TestReplica.entries;
import static dev.regente.sales.replica.TestReplica.payload;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Roster;
import dev.regente.sales.replica.ReplicaMessage.Ack;
import dev.regente.sales.replica.ReplicaMessage.Append;
import dev.regente.sales.replica.ReplicaMessage.Fetched;
import dev.regente.sales.replica.ReplicaMessage.Mismatch;
import dev.regente.sales.replica.ReplicaMessage.Promise;
import dev.regente.sales.replica.ReplicaMessage.Promised;
import dev.regente.sales.replica.ReplicaRequest.ConfirmRead;
import dev.regente.sales.replica.ReplicaRequest.Lead;
import dev.regente.sales.replica.ReplicaRequest.Propose;
import dev.regente.sales.replica.ReplicaRequest.ProposeAll;
import java.util.List;
import org.junit.jupiter.api.Test;

class CoordinatorTest {
    @Test
    void threeVotersBecomeTwoOnlyIfBothHaveTheLog() {
        TestReplica node = TestReplica.serving();
        ReplicaKernel kernel = node.kernel().besideElection();
        Roster withoutSecond = new Roster(
                List.of(Roster.of(3).member(TestReplica.N1), Roster.of(3).member(N3)));
        assertThat(kernel.findMembershipChangeBlocker(Roster.of(2)))
                .as("the removal of a dead node")
                .isEmpty();
        assertThat(kernel.findMembershipChangeBlocker(withoutSecond)).startsWith("n3 must first store the whole log");
        node.receive(N3, new ReplicaMessage.Ack(1, 1, 1, 0, 0));
        assertThat(kernel.findMembershipChangeBlocker(withoutSecond)).isEmpty();
    }

    /** The opening entry for node 3 was lost, and is compacted before that node answers. */
    @Test
    void followerWhoseProbeWasCompactedGetsASnapshot() {
        TestReplica node = TestReplica.serving();
        for (int i = 0; i < TestReplica.SMALL.limits().keptEntries(); i++) {
            node.ask(new Propose(i, payload("a")));
            node.makeDurable();
            node.receive(N2, new Ack(1, i + 2, i + 2, 0, 0));
        }
        node.ask(new ReplicaRequest.Compact(1));
        assertThat(node.fire("beat")).anyMatch(effect -> effect.startsWith("to n3 Append[term=1, previous=1.1,"));

        node.receive(N3, new Mismatch(1, at(1, 1), Position.START, 1));

        assertThat(node.fire("beat")).anyMatch(effect -> effect.startsWith("to n3 Install["));
    }

    private static Position at(long term, long index) {
        return new Position(term, index);
    }

    @Test
    void promisesOfOthersCountOnlyAfterOwnPromiseIsDurable() {
        TestReplica node = TestReplica.fresh();
        assertThat(node.ask(new Lead(4)))
                .containsExactly(
                        "persist journal promise{term=4}",
                        "explain lead-begins, term=4, own=0.0",
                        "start open 5000ms",
                        "to n2 Promise[term=4]",
                        "to n3 Promise[term=4]",
                        "start ask 50ms",
                        "start write 3000ms");
        node.receive(N2, new Promised(4, Position.START));
        assertThat(node.output()).isEmpty();
        node.makeDurable();
        assertThat(node.output())
                .containsExactly(
                        "to n2 Append[term=4, previous=0.0, entries=[4:opening], commit=0, round=0]",
                        "to n3 Append[term=4, previous=0.0, entries=[4:opening], commit=0, round=0]");
    }

    @Test
    void tokenNotAbovePromiseIsRefused() {
        TestReplica node = TestReplica.with(4, 1);
        assertThat(node.ask(new Lead(4)))
                .containsExactly(
                        "explain lead-refused, term=4, promised=4, reason=term-too-small",
                        "notice NotServing[token=4, reason=term-too-small]");
    }

    @Test
    void restartedNodePublishesCommittedEntriesNotYetApplied() {
        TestReplica node = new TestReplica(3, 1, List.of(TestReplica.appended(1, 1), TestReplica.appended(2, 1)));
        node.receive(N2, new Append(2, at(1, 2), List.of(), 2, 0));
        assertThat(node.output())
                .contains("notice Committed[index=2, term=1, payload="
                        + TestReplica.entry(1, 2).payload() + ", ownRequest=0]");
    }

    @Test
    void newCoordinatorAdoptsLogWithHigherLastTermNotLongerOne() {
        TestReplica node = TestReplica.with(1, 1, 1, 1);
        node.ask(new Lead(4));
        node.makeDurable();
        node.receive(N2, new Promised(4, at(2, 2)));
        assertThat(node.output()).containsExactly("to n2 Fetch[term=4, after=1.2, upTo=2.2]");
        node.receive(N2, new ReplicaMessage.FetchMismatch(4, at(1, 2), at(1, 1)));
        assertThat(node.output()).containsExactly("to n2 Fetch[term=4, after=1.1, upTo=2.2]");
        node.receive(N2, new Fetched(4, at(1, 1), entries(2, 2)));
        assertThat(node.output())
                .containsExactly(
                        "to n2 Append[term=4, previous=2.2, entries=[4:opening], commit=0, round=0]",
                        "to n3 Append[term=4, previous=2.2, entries=[4:opening], commit=0, round=0]");
        assertThat(node.written().stream().map(Object::toString))
                .containsExactly(
                        "promise{term=4}",
                        "truncate{from=2}",
                        "append{index=2, payload=" + TestReplica.entry(2, 2).payload() + ", term=2}",
                        "append{index=3, payload=bytes:0:1, term=4}");
    }

    @Test
    void promiseOfFailedLogSourceNoLongerCounts() {
        TestReplica node = TestReplica.with(1, 1);
        node.ask(new Lead(4));
        node.makeDurable();
        node.receive(N2, new Promised(4, at(2, 2)));
        node.fire("fetch");
        assertThat(node.output()).isEmpty();
        node.receive(N3, new Promised(4, at(1, 1)));
        assertThat(node.output())
                .containsExactly(
                        "to n2 Append[term=4, previous=1.1, entries=[4:opening], commit=0, round=0]",
                        "to n3 Append[term=4, previous=1.1, entries=[4:opening], commit=0, round=0]");
    }

    @Test
    void coordinatorServesWhenMajorityHasOpeningEntry() {
        TestReplica node = TestReplica.fresh();
        node.ask(new Lead(1));
        node.makeDurable();
        node.receive(N2, new Promised(1, Position.START));
        node.receive(N3, new Ack(1, 1, 1, 0, 0));
        assertThat(node.output()).isEmpty();
        assertThat(node.makeDurable())
                .containsExactly(
                        "notice Committed[index=1, term=1, payload=bytes:0:1, ownRequest=0]",
                        "stop open",
                        "notice Serving[token=1]",
                        "stop write");
    }

    @Test
    void olderEntriesCommitOnlyWithEntryOfOwnTerm() {
        TestReplica node = TestReplica.with(1, 1, 1);
        node.ask(new Lead(4));
        node.makeDurable();
        node.receive(N2, new Promised(4, Position.START));
        node.makeDurable();
        node.receive(N2, new Mismatch(4, at(1, 2), Position.START, 0));
        assertThat(node.output())
                .containsExactly(
                        "to n2 Append[term=4, previous=0.0, entries=" + entries(1, 1, 1) + ", commit=0, round=0]");
        node.receive(N2, new Ack(4, 2, 2, 0, 0));
        assertThat(node.output())
                .containsExactly("to n2 Append[term=4, previous=1.2, entries=[4:opening], commit=0, round=0]");
        node.receive(N2, new Ack(4, 3, 3, 0, 0));
        assertThat(node.output()).contains("notice Serving[token=4]").hasSize(4);
    }

    @Test
    void proposalsAboveWindowAreBatched() {
        TestReplica node = TestReplica.serving();
        node.ask(new Propose(11, payload("a")));
        node.ask(new Propose(12, payload("b")));
        node.ask(new Propose(13, payload("c")));
        node.ask(new Propose(14, payload("d")));
        assertThat(node.output()).isEmpty();
        node.receive(N2, new Ack(1, 2, 2, 1, 0));
        assertThat(node.output()).hasSize(1);
        assertThat(node.output().get(0)).startsWith("to n2 Append[term=1, previous=1.3, entries=[1:bytes:1:");
        node.makeDurable();
        assertThat(node.output())
                .containsExactly("notice Committed[index=2, term=1, payload=" + payload("a") + ", ownRequest=11]");
    }

    @Test
    void proposalsSubmittedTogetherShareMessageAndAreAnsweredSeparately() {
        TestReplica node = TestReplica.serving();
        node.ask(new ProposeAll(
                List.of(new Propose(11, payload("a")), new Propose(12, payload("")), new Propose(13, payload("c")))));
        List<String> output = node.output();
        assertThat(output).contains("notice RequestRefused[request=12, surelyNotDone=true, reason=empty]");
        assertThat(output.stream().filter(line -> line.startsWith("to n2 Append[")))
                .singleElement()
                .asString()
                .contains("entries=[" + new Entry(1, payload("a")) + ", " + new Entry(1, payload("c")) + "]");
        node.makeDurable();
        node.receive(N2, new Ack(1, 3, 3, 1, 0));
        assertThat(node.output())
                .contains(
                        "notice Committed[index=2, term=1, payload=" + payload("a") + ", ownRequest=11]",
                        "notice Committed[index=3, term=1, payload=" + payload("c") + ", ownRequest=13]");
    }

    @Test
    void refusedProposalsAreSurelyNotDone() {
        TestReplica node = TestReplica.fresh();
        assertThat(node.ask(new Propose(1, payload("a"))))
                .contains("notice RequestRefused[request=1, surelyNotDone=true, reason=not-serving]");
        node = TestReplica.serving();
        assertThat(node.ask(new Propose(2, payload(""))))
                .contains("notice RequestRefused[request=2, surelyNotDone=true, reason=empty]");
        assertThat(node.ask(new Propose(3, payload("x".repeat(65)))))
                .contains("notice RequestRefused[request=3, surelyNotDone=true, reason=too-large]");
        for (int i = 4; i < 8; i++) {
            node.ask(new Propose(i, payload("a")));
        }
        assertThat(node.ask(new Propose(8, payload("a"))))
                .contains("notice RequestRefused[request=8, surelyNotDone=true, reason=too-many-pending]");
    }

    @Test
    void higherPromiseEndsLeadAndLeavesPendingProposalsUnknown() {
        TestReplica node = TestReplica.serving();
        node.ask(new Propose(5, payload("a")));
        node.ask(new ConfirmRead(6));
        node.receive(N3, new Promise(2));
        assertThat(node.output())
                .containsExactly(
                        "notice NotServing[token=1, reason=promised-higher]",
                        "notice RequestRefused[request=5, surelyNotDone=false, reason=lead-ended]",
                        "notice RequestRefused[request=6, surelyNotDone=true, reason=lead-ended]",
                        "notice TermFloor[term=2]");
        node.receive(N2, new Ack(1, 2, 2, 1, 0));
        assertThat(node.output()).isEmpty();
    }

    @Test
    void endLeadAppliesOnlyToItsTerm() {
        TestReplica node = TestReplica.serving();
        assertThat(node.ask(new ReplicaRequest.EndLead(9)))
                .containsExactly("explain ignored-end-lead, term=9, leads=1");
        assertThat(node.ask(new ReplicaRequest.EndLead(1)))
                .contains("notice NotServing[token=1, reason=token-taken-back]");
    }

    @Test
    void readIsConfirmedByRoundThatStartsAfterIt() {
        TestReplica node = TestReplica.serving();
        node.ask(new ConfirmRead(5));
        assertThat(node.output())
                .containsExactly(
                        "to n2 Append[term=1, previous=1.1, entries=[], commit=1, round=1]",
                        "to n3 Append[term=1, previous=0.0, entries=[], commit=1, round=1]");
        node.ask(new ConfirmRead(6));
        assertThat(node.output()).isEmpty();
        node.receive(N2, new Ack(1, 1, 1, 1, 1));
        assertThat(node.output())
                .startsWith("notice ReadConfirmed[request=5, index=1]")
                .contains("to n2 Append[term=1, previous=1.1, entries=[], commit=1, round=2]")
                .noneMatch(effect -> effect.contains("request=6"));
        node.receive(N3, new Ack(1, 0, 0, 0, 2));
        assertThat(node.output()).contains("notice ReadConfirmed[request=6, index=1]");
    }

    @Test
    void lostEntriesAreSentAgainAfterHeartbeat() {
        TestReplica node = TestReplica.serving();
        node.ask(new Propose(5, payload("a")));
        assertThat(node.output()).hasSize(1);
        node.fire("beat");
        node.fire("beat");
        assertThat(node.output()).contains("to n2 Append[term=1, previous=1.1, entries=[], commit=1, round=2]");
        node.receive(N2, new Ack(1, 1, 1, 1, 2));
        assertThat(node.output())
                .containsExactly(
                        "to n2 Append[term=1, previous=1.1, entries=[1:" + payload("a") + "], commit=1, round=2]");
    }

    @Test
    void entriesOnSlowLinkAreNotSentAgain() {
        TestReplica node = TestReplica.serving();
        node.fire("beat");
        node.ask(new Propose(5, payload("a")));
        node.ask(new Propose(6, payload("b")));
        for (int i = 0; i < 40; i++) {
            node.fire("beat");
        }
        // the answers to the heartbeat before the entries, to the first entry, and to the second
        for (int compared = 1; compared <= 3; compared++) {
            node.receive(N2, new Ack(1, 1, compared, 1, 1));
            assertThat(node.output()).isEmpty();
        }
        node.receive(N2, new Ack(1, 1, 3, 1, 41));
        assertThat(node.output()).isEmpty();
    }

    @Test
    void waitForSourceDoublesWhileItsAnswersAreLate() {
        TestReplica node = TestReplica.with(1, 1);
        node.ask(new Lead(4));
        node.makeDurable();
        for (int millis : List.of(500, 1000, 2000, 4000, 4000)) {
            assertThat(node.receive(N2, new Promised(4, at(2, 2)))).contains("start fetch " + millis + "ms");
            node.fire("fetch");
        }
    }

    @Test
    void handOffIsReadyWhenTargetKnowsThatAllEntriesAreCommitted() {
        TestReplica node = TestReplica.serving();
        node.ask(new Propose(5, payload("a")));
        node.makeDurable();
        node.ask(new ReplicaRequest.PrepareHandOff(N2));
        assertThat(node.ask(new Propose(6, payload("b"))))
                .contains("notice RequestRefused[request=6, surelyNotDone=true, reason=handing-off]");
        node.receive(N2, new Ack(1, 2, 2, 1, 0));
        assertThat(node.output()).contains("to n2 Append[term=1, previous=1.2, entries=[], commit=2, round=1]");
        node.receive(N2, new Ack(1, 2, 2, 2, 1));
        assertThat(node.output()).containsExactly("notice HandOffReady[target=n2]");
        assertThat(node.fire("hand-off")).contains("notice HandOffAbandoned[target=n2, reason=not-used-in-time]");
        node.ask(new Propose(7, payload("c")));
        assertThat(node.output()).noneMatch(effect -> effect.contains("Refused"));
    }

    @Test
    void handOffIsAbandonedIfInvalidLateOrCancelled() {
        TestReplica node = TestReplica.serving();
        assertThat(node.ask(new ReplicaRequest.PrepareHandOff(N1)))
                .containsExactly("notice HandOffAbandoned[target=n1, reason=not-another-voter]");
        node.ask(new ReplicaRequest.PrepareHandOff(N3));
        assertThat(node.fire("hand-off")).contains("notice HandOffAbandoned[target=n3, reason=not-ready-in-time]");
        node.ask(new ReplicaRequest.PrepareHandOff(N3));
        assertThat(node.ask(new ReplicaRequest.CancelHandOff()))
                .contains("notice HandOffAbandoned[target=n3, reason=cancelled]");
    }

    @Test
    void slowOrFailedDiskEndsLead() {
        TestReplica node = TestReplica.serving();
        node.ask(new Propose(5, payload("a")));
        node.fire("write");
        assertThat(node.output())
                .contains(
                        "notice Eligible[eligible=false, reason=disk-slow]",
                        "notice NotServing[token=1, reason=disk-slow]",
                        "notice StepDown[durationNanos=5000000000, reason=disk-slow]");
        node.makeDurable();
        assertThat(node.output()).contains("notice Eligible[eligible=true, reason=disk-in-time]");
        node.on(new Event.PersistFailed<>(9, "no space left"));
        assertThat(node.output())
                .containsExactly(
                        "notice Eligible[eligible=false, reason=cannot-write]",
                        "notice StepDown[durationNanos=5000000000, reason=cannot-write]");
        assertThat(node.receive(N2, new Promise(9)))
                .containsExactly("explain ignored-message, from=n2, term=9, reason=journal-broken");
    }

    @Test
    void coordinatorStepsDownIfItCannotOpenInTime() {
        TestReplica node = TestReplica.fresh();
        node.ask(new Lead(1));
        node.fire("open");
        assertThat(node.output())
                .containsExactly(
                        "notice NotServing[token=1, reason=cannot-open]",
                        "notice StepDown[durationNanos=5000000000, reason=cannot-open]");
    }

    @Test
    void refusedTermIsReportedToElectionOnce() {
        TestReplica node = TestReplica.serving();
        node.receive(N3, new ReplicaMessage.Refused(1, 8));
        assertThat(node.output()).containsExactly("notice TermFloor[term=8]");
        node.receive(N3, new ReplicaMessage.Refused(1, 8));
        assertThat(node.output()).isEmpty();
    }

    @Test
    void singleNodeIsItsOwnMajority() {
        TestReplica node = new TestReplica(1, 0, List.of());
        node.ask(new Lead(1));
        node.makeDurable();
        node.makeDurable();
        assertThat(node.output()).contains("notice Serving[token=1]");
        node.ask(new ConfirmRead(3));
        assertThat(node.output()).containsExactly("notice ReadConfirmed[request=3, index=1]");
        node.ask(new Propose(4, payload("a")));
        node.makeDurable();
        assertThat(node.output())
                .contains("notice Committed[index=2, term=1, payload=" + payload("a") + ", ownRequest=4]");
    }

    @Test
    void restoredKernelBehavesLikeOriginal() {
        TestReplica original = TestReplica.serving();
        original.ask(new Propose(5, payload("a")));
        original.ask(new ConfirmRead(6));
        original.ask(new ReplicaRequest.PrepareHandOff(N2));
        TestReplica copy = TestReplica.fresh();
        copy.kernel().restore(original.kernel().save());
        assertThat(copy.kernel().save()).isEqualTo(original.kernel().save());
        Ack ack = new Ack(1, 2, 2, 1, 1);
        assertThat(copy.receive(N2, ack)).isEqualTo(original.receive(N2, ack));
        assertThat(copy.makeDurable(3)).isEqualTo(original.makeDurable(3));
        assertThat(copy.kernel().save()).isEqualTo(original.kernel().save());
    }
}
