package dev.regente.sales.replica;

import static dev.regente.sales.replica.TestReplica.N2;
import static dev.regente.sales.replica.TestReplica.N3;
import static dev.regente.sales.replica.TestReplica.entries;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Value;
import dev.regente.sales.replica.ReplicaMessage.Ack;
import dev.regente.sales.replica.ReplicaMessage.Append;
import dev.regente.sales.replica.ReplicaMessage.Fetch;
import dev.regente.sales.replica.ReplicaMessage.Install;
import dev.regente.sales.replica.ReplicaMessage.LogEndReply;
import dev.regente.sales.replica.ReplicaMessage.LogEndRequest;
import dev.regente.sales.replica.ReplicaMessage.Mismatch;
import dev.regente.sales.replica.ReplicaMessage.Promise;
import dev.regente.sales.replica.ReplicaMessage.Promised;
import java.util.List;
import org.junit.jupiter.api.Test;

class VotingEligibilityTest {

    @Test
    void newDiskIsSilentUntilAdmittedAndThenUsesItsToken() {
        TestReplica node = TestReplica.newDisk(VotingStatus.WAITS);
        node.receive(N2, new Promise(1));
        assertThat(node.output()).isEmpty();
        node.receive(N2, new Append(1, Position.START, entries(1, 1), 0, 0));
        assertThat(node.output()).isEmpty();
        node.ask(new ReplicaRequest.Lead(3));
        assertThat(node.output()).isEmpty();
        node.ask(new ReplicaRequest.Admitted());
        assertThat(node.output())
                .containsExactly(
                        "notice Eligible[eligible=true, reason=admitted]",
                        "to n2 Promise[term=3]",
                        "to n3 Promise[term=3]");
    }

    @Test
    void learnerAsksTheVotersOnlyAfterEachAdmission() {
        TestReplica node = TestReplica.fresh();
        node.kernel().besideElection();
        for (long copy = 1; copy <= 2; copy++) {
            assertThat(node.kernel().awaitsAdmission()).isFalse();
            node.ask(new ReplicaRequest.RestoredFromCopy(copy));
            assertThat(node.output()).noneMatch(effect -> effect.startsWith("to "));
            node.ask(new ReplicaRequest.Members(Roster.of(1), false));
            assertThat(node.kernel().canVote()).as("alone in an outdated list").isFalse();
            node.ask(new ReplicaRequest.Members(Roster.of(3), false));
            assertThat(node.kernel().awaitsAdmission()).isTrue();
            node.ask(new ReplicaRequest.Admitted());
            assertThat(node.output()).hasSize(2).allMatch(effect -> effect.contains("LogEndRequest"));
        }
    }

    /** A learner; the other nodes hold at most three entries, and promised at most term 4. */
    private static TestReplica learner() {
        TestReplica node = TestReplica.newDisk(VotingStatus.LEARNS);
        node.receive(N2, new LogEndReply(node.nonce(), 3, 2, true));
        node.receive(N3, new LogEndReply(node.nonce(), 2, 4, true));
        node.makeDurable();
        return node;
    }

    @Test
    void learnerCopiesNothingUntilAllOthersAnswered() {
        TestReplica node = TestReplica.newDisk(VotingStatus.LEARNS);
        assertThat(node.kernel().log().votingStatus()).isEqualTo(VotingStatus.LEARNS);
        node.receive(N2, new LogEndReply(node.nonce(), 3, 2, true));
        node.receive(N2, new Append(2, Position.START, entries(1, 1, 2), 2, 0));
        assertThat(node.output()).as("n3 has not answered").isEmpty();
        node.receive(N3, new LogEndReply(6, 2, 4, true));
        node.receive(N2, new Append(2, Position.START, entries(1, 1, 2), 2, 0));
        assertThat(node.output()).as("that answer was to another process").isEmpty();
    }

    @Test
    void learnerPromisesNothingAndRefusesSmallerTerms() {
        TestReplica node = learner();
        node.receive(N2, new Promise(5));
        assertThat(node.output()).isEmpty();
        node.receive(N2, new Append(2, Position.START, entries(1, 1, 2), 2, 0));
        assertThat(node.output()).containsExactly("to n2 Refused[term=2, promised=4]");
        assertThat(node.ask(new ReplicaRequest.Lead(9)))
                .contains("notice NotServing[token=9, reason=learner]")
                .contains("notice StepDown[durationNanos=5000000000, reason=learner]");
    }

    @Test
    void learnerVotesOnceItHasCommittedEntryAfterEndsOfOthers() {
        TestReplica node = learner();
        node.receive(N3, new Append(4, Position.START, entries(1, 1, 2, 2), 3, 0));
        node.makeDurable();
        assertThat(node.kernel().log().votingStatus())
                .as("all up to the mark is not enough")
                .isEqualTo(VotingStatus.LEARNS);
        node.receive(N3, new Append(4, new Position(2, 3), entries(4, 4), 3, 0));
        node.makeDurable();
        assertThat(node.kernel().log().votingStatus())
                .as("nor an entry above it that is not known to be committed")
                .isEqualTo(VotingStatus.LEARNS);
        node.receive(N3, new Append(4, new Position(4, 4), List.of(), 4, 0));
        assertThat(node.kernel().log().votingStatus()).isEqualTo(VotingStatus.VOTES);
        node.makeDurable();
        node.receive(N2, new Promise(5));
        node.makeDurable();
        assertThat(node.output()).containsExactly("to n2 Promised[term=5, position=4.4]");
    }

    @Test
    void allNodesVoteIfAllDisksAreNew() {
        TestReplica node = TestReplica.newDisk(VotingStatus.LEARNS);
        node.receive(N2, new LogEndReply(node.nonce(), 0, 0, false));
        node.receive(N3, new LogEndReply(node.nonce(), 0, 0, false));
        assertThat(node.kernel().log().votingStatus()).isEqualTo(VotingStatus.VOTES);
    }

    @Test
    void coordinatorDropsAcksOfOldDiskAndAddsEntryForLearner() {
        TestReplica node = TestReplica.serving();
        node.ask(new ReplicaRequest.Propose(1, TestReplica.payload("a")));
        node.makeDurable();
        node.receive(N3, new LogEndRequest(9, false));
        assertThat(node.output()).containsExactly("to n3 LogEndReply[nonce=9, last=2, promised=1, votes=true]");
        node.receive(N2, new Ack(1, 2, 2, 1, 0));
        assertThat(node.kernel().commitIndex())
                .as("by its own and node 2's copy")
                .isEqualTo(2);
        node.receive(N3, new LogEndRequest(9, true));
        assertThat(node.kernel().log().lastIndex())
                .as("an entry to learn up to")
                .isEqualTo(3);
    }

    // ---- a disk that returned from an older copy

    private static final long COPY = 5;

    /**
     * Node 1 of three with entries of these terms, whose disk returned from a copy. The others hold these positions.
     */
    private static TestReplica returned(Position second, Position third, long... terms) {
        TestReplica node = TestReplica.copied(COPY, 3, terms);
        answer(node, N2, second);
        answer(node, N3, third);
        node.makeDurable();
        return node;
    }

    private static void answer(TestReplica node, NodeId from, Position end) {
        node.receive(from, new LogEndReply(node.nonce(), end.index(), 3, true));
        node.receive(from, new Promised(node.nonce(), end));
    }

    @Test
    void returnedDiskVotesAtOnceIfNobodyHasMore() {
        TestReplica node = returned(new Position(2, 3), new Position(1, 2), 1, 1, 2);
        assertThat(node.kernel().log().votingStatus()).isEqualTo(VotingStatus.VOTES);
        List<Value> disk = node.disk();
        assertThat(TestReplica.restarted(COPY, disk).kernel().log().votingStatus())
                .as("the same copy is known")
                .isEqualTo(VotingStatus.VOTES);
        assertThat(TestReplica.restarted(COPY + 1, disk).kernel().log().votingStatus())
                .as("another copy")
                .isEqualTo(VotingStatus.LEARNS);
    }

    /** The disk may have had entries and promises after it was copied. */
    @Test
    void copyOfAnEmptyDiskCatchesUpBeforeItVotes() {
        TestReplica node = TestReplica.restarted(COPY, List.of());
        assertThat(node.kernel().canVote()).isFalse();
        node.ask(new ReplicaRequest.Admitted());
        answer(node, N2, new Position(1, 2));
        answer(node, N3, Position.START);
        node.makeDurable();
        assertThat(node.kernel().canVote()).isFalse();
        node.receive(N2, new Append(3, Position.START, entries(1, 1, 1), 0, 1));
        node.makeDurable();
        assertThat(node.kernel().canVote()).isTrue();
    }

    @Test
    void returnedDiskIsSilentWhileOneNodeHasNotAnswered() {
        TestReplica node = TestReplica.copied(COPY, 3, 1, 1);
        assertThat(node.output())
                .as("it says why it cannot lead, and asks")
                .containsExactly(
                        "notice Eligible[eligible=false, reason=returned-from-copy]",
                        "to n2 " + new LogEndRequest(node.nonce(), false),
                        "to n3 " + new LogEndRequest(node.nonce(), false),
                        "notice TermFloor[term=3]");
        answer(node, N2, new Position(1, 2));
        for (ReplicaMessage message : List.of(
                new Promise(4),
                new Append(4, Position.START, entries(1, 1), 0, 1),
                new Fetch(3, Position.START, new Position(1, 2)))) {
            node.receive(N2, message);
            assertThat(node.output()).as("%s", message).isEmpty();
        }
        assertThat(node.ask(new ReplicaRequest.Lead(9))).contains("notice NotServing[token=9, reason=learner]");
    }

    @Test
    void returnedDiskHelpsOnlyTheNewestLogUntilItHasCaughtUp() {
        TestReplica node = returned(new Position(1, 5), new Position(2, 3), 1, 1);
        assertThat(node.kernel().log().votingStatus()).isEqualTo(VotingStatus.LEARNS);
        node.receive(N2, new Promise(4));
        node.makeDurable();
        assertThat(node.output())
                .as("n2 has more entries, but of an older term")
                .isEmpty();
        node.receive(N3, new Promise(4));
        node.makeDurable();
        assertThat(node.output()).containsExactly("to n3 Promised[term=4, position=1.2]");
        node.receive(N3, new Append(4, new Position(1, 2), entries(3, 2), 0, 1));
        node.makeDurable();
        assertThat(node.kernel().log().votingStatus()).isEqualTo(VotingStatus.VOTES);
    }

    /** A copy with the same marks as the original: only the coordinator notices. */
    @Test
    void reminderOfLostEntryEndsVote() {
        TestReplica node = TestReplica.with(3, 1, 1);
        node.receive(N2, LogEndReply.createReminder(2));
        assertThat(node.output()).as("it has that entry").isEmpty();
        node.receive(N2, LogEndReply.createReminder(3));
        assertThat(node.output()).contains("notice Eligible[eligible=false, reason=returned-from-copy]");
        assertThat(node.kernel().log().votingStatus()).isEqualTo(VotingStatus.LEARNS);
    }

    /** The clone may have acknowledged entries that this log lacks. */
    @Test
    void cloneEndsVoteAndThePromiseThatWaitsForTheDisk() {
        TestReplica node = TestReplica.with(3, 1, 1);
        node.receive(N2, new Promise(4));
        assertThat(node.ask(new ReplicaRequest.RestoredFromCopy(17)))
                .contains("notice Eligible[eligible=false, reason=returned-from-copy]");
        node.makeDurable();
        assertThat(node.output()).noneMatch(each -> each.contains("Promised"));
        assertThat(node.kernel().log().votingStatus()).isEqualTo(VotingStatus.LEARNS);

        long first = node.nonce();
        answer(node, N2, new Position(1, 2));
        node.ask(new ReplicaRequest.RestoredFromCopy(18));
        assertThat(node.nonce()).isNotEqualTo(first);
        answer(node, N3, new Position(1, 2));
        assertThat(node.kernel().canVote()).as("n2 has not answered again").isFalse();
        answer(node, N2, new Position(1, 2));
        assertThat(node.kernel().canVote()).isTrue();
    }

    @Test
    void coordinatorStopsServingAfterItsClone() {
        TestReplica node = TestReplica.serving();
        node.ask(new ReplicaRequest.RestoredFromCopy(17));
        assertThat(node.kernel().isServing()).isFalse();
    }

    @Test
    void eachReturnNeedsNewAnswers() {
        TestReplica node = returned(new Position(1, 2), new Position(1, 2), 1, 1);
        long first = node.nonce();
        assertThat(node.kernel().log().votingStatus()).isEqualTo(VotingStatus.VOTES);
        node.receive(N2, LogEndReply.createReminder(9));
        assertThat(node.nonce()).isNotEqualTo(first);
        node.makeDurable();
        answer(node, N2, new Position(3, 9));
        node.receive(N2, new Promise(5));
        assertThat(node.output()).as("n3 has not answered again").isEmpty();
    }

    @Test
    void coordinatorRemindsFollowerOfWhatItAcknowledged() {
        TestReplica node = TestReplica.serving();
        node.ask(new ReplicaRequest.Propose(1, TestReplica.payload("a")));
        node.makeDurable();
        node.receive(N2, new Ack(1, 2, 2, 1, 0));
        assertThat(node.kernel().commitIndex()).isEqualTo(2);
        node.receive(N2, new Mismatch(1, new Position(1, 2), Position.START, 0));
        assertThat(node.output()).as("a late answer").isEmpty();
        node.fire("beat");
        node.receive(N2, new Mismatch(1, new Position(1, 2), Position.START, 1));
        assertThat(node.output()).containsExactly("to n2 LogEndReply[nonce=0, last=2, promised=0, votes=true]");
    }

    @Test
    void restartedPeerIsRemindedOfItsLastCommittedEntry() {
        TestReplica node = TestReplica.with(2, 1, 1, 2);
        node.receive(N2, new Append(2, new Position(2, 3), List.of(), 2, 1));
        for (long reported : new long[] {2, 3, 9}) {
            node.ask(new ReplicaRequest.RemindRestartedPeer(N3, reported));
            assertThat(node.output())
                    .as("%s entries", reported)
                    .containsExactly("to n3 LogEndReply[nonce=0, last=2, promised=0, votes=true]");
        }
        node.ask(new ReplicaRequest.RemindRestartedPeer(N3, 0));
        assertThat(node.output()).isEmpty();
    }

    // ---- entries that only this node has

    @Test
    void committedEntriesAreNeverOverwritten() {
        List<ReplicaMessage> others = List.of(
                new Append(9, new Position(1, 2), entries(3, 8), 3, 1),
                new Append(9, new Position(8, 3), entries(4, 9), 4, 1),
                new Append(9, new Position(8, 3), List.of(), 4, 1),
                new Install(9, new Position(8, 3), 4, 1));
        for (ReplicaMessage message : others) {
            TestReplica node = TestReplica.with(2, 1, 1, 2);
            node.receive(N2, new Append(2, new Position(2, 3), List.of(), 3, 1));
            assertThat(node.kernel().commitIndex()).isEqualTo(3);
            node.receive(N3, message);
            assertThat(node.output())
                    .as("%s", message)
                    .contains(
                            "notice Contradicted[from=n3, first=3, last=3]",
                            "notice Eligible[eligible=false, reason=has-entries-that-others-lack]")
                    .noneMatch(each -> each.startsWith("to "));
            assertThat(node.kernel().log().lastPosition()).isEqualTo(new Position(2, 3));
            assertThat(node.receive(N3, message)).noneMatch(each -> each.startsWith("notice"));
            node.receive(N3, new Promise(10));
            assertThat(node.output()).as("it takes no part any more").isEmpty();
        }
    }
}
