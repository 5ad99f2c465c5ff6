package dev.regente.sales.replica;

import static dev.regente.sales.replica.TestReplica.N2;
import static dev.regente.sales.replica.TestReplica.N3;
import static dev.regente.sales.replica.TestReplica.entries;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.InvariantBroken;
import dev.regente.sales.replica.ReplicaMessage.Append;
import dev.regente.sales.replica.ReplicaMessage.Fetch;
import dev.regente.sales.replica.ReplicaMessage.Promise;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicaVoterTest {
    private static Position at(long term, long index) {
        return new Position(term, index);
    }

    @Test
    void promiseIsAnsweredOnlyWhenDurable() {
        TestReplica node = TestReplica.with(1, 1, 1);
        assertThat(node.receive(N2, new Promise(3)))
                .containsExactly("persist journal promise{term=3}", "start write 3000ms");
        assertThat(node.makeDurable()).containsExactly("to n2 Promised[term=3, position=1.2]", "stop write");
    }

    @Test
    void promisedPositionIncludesEntriesWrittenBefore() {
        TestReplica node = TestReplica.with(1, 1);
        node.receive(N3, new Append(1, at(1, 1), entries(2, 1, 1), 0, 0));
        node.receive(N2, new Promise(3));
        node.makeDurable(2);
        assertThat(node.output()).isEmpty();
        node.makeDurable(3);
        assertThat(node.output()).containsExactly("to n2 Promised[term=3, position=1.3]");
    }

    @Test
    void repeatedPromiseRequestIsAnsweredAgain() {
        TestReplica node = TestReplica.with(3, 1, 1);
        assertThat(node.receive(N2, new Promise(3))).containsExactly("to n2 Promised[term=3, position=1.2]");
    }

    @Test
    void smallerTermIsRefusedAndExplained() {
        TestReplica node = TestReplica.with(3, 1, 1);
        assertThat(node.receive(N2, new Promise(2)))
                .containsExactly(
                        "explain refused-term, from=n2, term=2, promised=3", "to n2 Refused[term=2, promised=3]");
        assertThat(node.receive(N2, new Append(2, at(1, 2), entries(3, 2), 0, 0)))
                .containsExactly(
                        "explain refused-term, from=n2, term=2, promised=3", "to n2 Refused[term=2, promised=3]");
    }

    @Test
    void entriesAreAcknowledgedWhenTheyAndPromiseAreDurable() {
        TestReplica node = TestReplica.with(1, 1);
        assertThat(node.receive(N2, new Append(2, at(1, 1), entries(2, 2, 2), 2, 0)))
                .containsExactly(
                        "persist journal promise{term=2}",
                        "persist journal " + TestReplica.appended(2, 2),
                        "persist journal " + TestReplica.appended(3, 2),
                        "notice Committed[index=1, term=1, payload="
                                + TestReplica.entry(1, 1).payload() + ", ownRequest=0]",
                        "notice LeaderHeard[leader=n2, term=2, commit=2, last=3, atNanos=0]",
                        "start write 3000ms");
        node.makeDurable(2);
        assertThat(node.output()).noneMatch(effect -> effect.startsWith("to "));
        node.makeDurable(3);
        assertThat(node.output()).containsExactly("to n2 Ack[term=2, durable=3, compared=3, commit=2, round=0]");
    }

    @Test
    void roundIsAnsweredAtOnceWithDurableIndex() {
        TestReplica node = TestReplica.with(2, 2);
        node.receive(N2, new Append(2, at(2, 1), entries(2, 2), 0, 0));
        node.receive(N2, new Append(2, at(2, 1), List.of(), 0, 1));
        assertThat(node.output()).contains("to n2 Ack[term=2, durable=1, compared=2, commit=0, round=1]");
    }

    @Test
    void committedEntriesArePublishedOnceAndOnlyWhenDurable() {
        TestReplica node = TestReplica.with(2, 2);
        node.receive(N2, new Append(2, at(2, 1), entries(2, 2), 2, 0));
        assertThat(node.output()).anyMatch(effect -> effect.startsWith("notice Committed[index=1"));
        assertThat(node.output()).noneMatch(effect -> effect.startsWith("notice Committed[index=2"));
        node.makeDurable();
        assertThat(node.output()).anyMatch(effect -> effect.startsWith("notice Committed[index=2"));
    }

    @Test
    void commitIndexAppliesOnlyToComparedEntries() {
        TestReplica node = TestReplica.with(1, 1, 1, 1);
        node.receive(N2, new Append(2, at(1, 1), List.of(), 3, 0));
        assertThat(node.output())
                .filteredOn(effect -> effect.startsWith("notice Committed"))
                .containsExactly("notice Committed[index=1, term=1, payload="
                        + TestReplica.entry(1, 1).payload() + ", ownRequest=0]");
    }

    @Test
    void missingPredecessorIsRefusedWithLastPossibleCommonEntry() {
        TestReplica node = TestReplica.with(3, 1, 1, 2, 2);
        node.receive(N2, new Append(3, at(3, 9), List.of(), 0, 4));
        assertThat(node.output()).contains("to n2 Mismatch[term=3, previous=3.9, hint=2.4, round=4]");
        node.receive(N2, new Append(3, at(1, 4), List.of(), 0, 4));
        assertThat(node.output()).contains("to n2 Mismatch[term=3, previous=1.4, hint=1.2, round=4]");
    }

    @Test
    void logIsTruncatedFromFirstDifferingTerm() {
        TestReplica node = TestReplica.with(3, 1, 1, 2, 2);
        node.receive(N2, new Append(3, at(1, 1), entries(2, 1, 3), 0, 0));
        assertThat(node.written().stream().map(Object::toString))
                .containsExactly(
                        "truncate{from=3}",
                        "append{index=3, payload=" + TestReplica.entry(3, 3).payload() + ", term=3}");
    }

    @Test
    void equalEntriesAreNotWrittenAgain() {
        TestReplica node = TestReplica.with(3, 1, 1, 2);
        node.receive(N2, new Append(3, at(1, 1), entries(2, 1), 0, 0));
        assertThat(node.written()).isEmpty();
        assertThat(node.output()).contains("to n2 Ack[term=3, durable=2, compared=2, commit=0, round=0]");
    }

    /** {@link VotingEligibilityTest#committedEntriesAreNeverOverwritten} tests the same with all rules: then the node keeps running. */
    @Test
    void truncatingCommittedEntriesStopsNodeWithoutRule() {
        TestReplica node = new TestReplica(
                3, 0, List.of(TestReplica.appended(1, 1), TestReplica.appended(2, 1)), ReplicaRule.RESTART_ENDS_TERM);
        node.receive(N2, new Append(2, at(1, 2), List.of(), 2, 0));
        assertThatThrownBy(() -> node.receive(N3, new Append(3, at(1, 1), entries(2, 3), 0, 0)))
                .isInstanceOf(InvariantBroken.class)
                .hasMessageStartingWith("not-truncated");
    }

    @Test
    void twoCoordinatorsOfOneTermStopNode() {
        TestReplica node = TestReplica.with(2, 2);
        node.receive(N2, new Append(2, at(2, 1), List.of(), 0, 0));
        assertThatThrownBy(() -> node.receive(N3, new Append(2, at(2, 1), List.of(), 0, 0)))
                .isInstanceOf(InvariantBroken.class)
                .hasMessageStartingWith("one-holder-per-term");
    }

    @Test
    void fetchedEntriesAreLimitedPerMessageAndToPromisedPosition() {
        TestReplica node = TestReplica.with(5, 1, 1, 2, 2);
        assertThat(node.receive(N2, new Fetch(5, Position.START, at(2, 3))))
                .containsExactly("to n2 Fetched[term=5, after=0.0, entries=" + entries(1, 1, 1) + "]");
        assertThat(node.receive(N2, new Fetch(5, at(1, 2), at(2, 3))))
                .containsExactly("to n2 Fetched[term=5, after=1.2, entries=" + entries(3, 2) + "]");
    }

    @Test
    void fetchIsRefusedForOtherTermOrUnknownPosition() {
        TestReplica node = TestReplica.with(5, 1, 1);
        assertThat(node.receive(N2, new Fetch(4, Position.START, at(1, 2))))
                .containsExactly(
                        "explain fetch-refused, from=n2, term=4, promised=5, upTo=1.2",
                        "to n2 FetchRefused[term=4, promised=5]");
        node.receive(N2, new Fetch(5, Position.START, at(2, 2)));
        assertThat(node.output()).containsExactly("to n2 FetchRefused[term=5, promised=5]");
    }

    @Test
    void fetchMismatchNamesLastPossibleCommonEntry() {
        TestReplica node = TestReplica.with(5, 1, 2, 2);
        node.receive(N2, new Fetch(5, at(1, 3), at(2, 3)));
        assertThat(node.output()).containsExactly("to n2 FetchMismatch[term=5, after=1.3, hint=1.1]");
    }

    @Test
    void nodeFarBehindIsNotEligibleUntilCaughtUpOrWithoutCoordinator() {
        TestReplica node = TestReplica.with(2, 2);
        node.receive(N2, new Append(2, at(2, 9), List.of(), 9, 0));
        assertThat(node.output()).contains("notice Eligible[eligible=false, reason=behind-by-8]");
        assertThat(node.fire("silence")).contains("notice Eligible[eligible=true, reason=no-coordinator-heard]");
        node.receive(N2, new Append(2, at(2, 9), List.of(), 9, 0));
        node.receive(N2, new Append(2, at(2, 1), entries(2, 2, 2, 2, 2, 2, 2, 2), 9, 0));
        node.receive(N2, new Append(2, at(2, 8), List.of(), 9, 0));
        assertThat(node.output()).contains("notice Eligible[eligible=true, reason=caught-up]");
    }
}
