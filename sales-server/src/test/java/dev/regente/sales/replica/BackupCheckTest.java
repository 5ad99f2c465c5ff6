package dev.regente.sales.replica;

import static dev.regente.sales.replica.TestReplica.N2;
import static dev.regente.sales.replica.TestReplica.N3;
import static dev.regente.sales.replica.TestReplica.entries;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupCheckTest {
    private static final Position BACKUP = new Position(2, 20);
    private static final ReplicaMessage FIRST_ENTRY = new ReplicaMessage.Append(3, BACKUP, entries(21, 3), 20, 1);

    private TestReplica node = new TestReplica(3, BACKUP, List.of());

    private void confirm(NodeId peer) {
        node.receive(peer, new ReplicaMessage.FetchCompacted(2, BACKUP));
    }

    private boolean waits() {
        return node.kernel().isBackupUnconfirmed();
    }

    private void restart() {
        node = new TestReplica(3, BACKUP, node.disk());
    }

    @ParameterizedTest
    @CsvSource({"2.20, false", "2.19, true", "2.21, true", "1.20, true"})
    void onlyTheSamePositionConfirms(String base, boolean waits) {
        node.receive(N2, new ReplicaMessage.FetchCompacted(2, Position.parse(base)));
        assertThat(waits()).isEqualTo(waits);
    }

    @Test
    void unconfirmedPeerGetsNoPromiseAndNoAcknowledgement() {
        confirm(N2);
        for (ReplicaMessage message : List.of(
                new ReplicaMessage.Promise(3),
                new ReplicaMessage.Append(3, Position.START, entries(1, 3), 0, 1),
                new ReplicaMessage.Install(3, new Position(1, 5), 5, 1))) {
            assertThat(node.receive(N3, message)).noneMatch(effect -> effect.matches("(to|persist) .*"));
        }
    }

    @Test
    void promiseOfUnconfirmedPeerDoesNotCount() {
        confirm(N2);
        node.ask(new ReplicaRequest.Lead(3));
        node.makeDurable();
        node.receive(N3, new ReplicaMessage.Promised(3, Position.START));
        assertThat(node.kernel().log().lastIndex()).isEqualTo(20);
        node.receive(N2, new ReplicaMessage.Promised(3, BACKUP));
        assertThat(node.kernel().log().lastIndex()).isEqualTo(21);
    }

    @Test
    void leadsOnlyWithAMajority() {
        node = new TestReplica(5, BACKUP, List.of());
        assertThat(node.output()).contains("notice Eligible[eligible=false, reason=backup-unconfirmed]");
        confirm(N2);
        assertThat(node.ask(new ReplicaRequest.Lead(3)))
                .contains("notice NotServing[token=3, reason=backup-unconfirmed]")
                .anyMatch(effect -> effect.startsWith("notice StepDown"));
        assertThat(node.fire("backup-overdue")).contains("notice " + new ReplicaNotice.BackupUnconfirmed(BACKUP, true));
        confirm(N3);
        assertThat(node.output()).contains("notice Eligible[eligible=true, reason=backup-confirmed]");
    }

    @Test
    void waitIsOverdueOnlyBesideAPeerThatDoesNotConfirm() {
        node = new TestReplica(5, BACKUP, List.of());
        assertThat(node.output()).noneMatch(effect -> effect.contains("backup-overdue"));
        confirm(N2);
        assertThat(node.output()).noneMatch(effect -> effect.contains("backup-overdue"));

        ReplicaMessage otherBackup = new ReplicaMessage.FetchCompacted(2, new Position(2, 19));
        assertThat(node.receive(N3, otherBackup)).anyMatch(effect -> effect.startsWith("start backup-overdue"));
        assertThat(node.receive(N3, otherBackup)).noneMatch(effect -> effect.contains("backup-overdue"));
        assertThat(node.on(new Event.LinkDown<>(N3))).contains("stop backup-overdue");
    }

    @Test
    void asksAgainInTheTermOfThePeerButNotForEver() {
        node.receive(N2, new ReplicaMessage.FetchRefused(2, 7));
        assertThat(node.output()).singleElement().asString().startsWith("to n2 Fetch[term=7");
        node.receive(N2, new ReplicaMessage.FetchRefused(7, 7));
        assertThat(node.output()).isEmpty();
    }

    @Test
    void unconfirmedCoordinatorIsReportedDespiteAMajorityUntilItIsGone() {
        confirm(N2);
        node.receive(N3, FIRST_ENTRY);
        assertThat(waits()).isTrue();
        node.on(new Event.LinkDown<>(N3));
        assertThat(waits()).isFalse();
    }

    @Test
    void namesItsBackupBeforeItMayVote() {
        node.ask(new ReplicaRequest.RestoredFromCopy(5));
        node.makeDurable();
        node.receive(N2, new ReplicaMessage.Fetch(2, new Position(3, 20), BACKUP));
        assertThat(node.output()).containsExactly("to n2 " + new ReplicaMessage.FetchCompacted(2, BACKUP));
    }

    @Test
    void confirmationEndsWithTheConnection() {
        confirm(N2);
        node.on(new Event.LinkDown<>(N2));
        assertThat(waits()).isTrue();
    }

    @Test
    void checkOutlastsRestartsUntilTheFirstEntry() {
        confirm(N2);
        node.receive(N2, new ReplicaMessage.Promise(3));
        restart();
        assertThat(waits()).isTrue();
        confirm(N2);
        node.receive(N2, FIRST_ENTRY);
        restart();
        assertThat(waits()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"WAITS, false", "LEARNS, false", "LEARNS, true"})
    void promisesAfterARestartOnlyIfItWasAdmitted(VotingStatus onNewDisk, boolean wasAdmitted) {
        node = new TestReplica(3, BACKUP, List.of(), VotingStatus.WAITS);
        if (wasAdmitted) {
            node.ask(new ReplicaRequest.Admitted());
        }
        node = new TestReplica(3, BACKUP, node.disk(), onNewDisk);
        confirm(N2);
        node.receive(N2, new ReplicaMessage.Promise(3));
        assertThat(node.kernel().log().promisedTerm()).isEqualTo(wasAdmitted ? 3 : BACKUP.term());
    }

    @Test
    void snapshotFromAPeerIsNoBackup() {
        node = new TestReplica(3, BACKUP, List.of(Value.rec("promise").with("term", 2)));
        assertThat(waits()).isFalse();
        restart();
        assertThat(waits()).isFalse();
    }

    @Test
    void savedStateKeepsTheCheck() {
        confirm(N2);
        node.receive(N3, FIRST_ENTRY);
        Value saved = node.kernel().save();
        node = TestReplica.fresh();
        node.kernel().restore(saved);
        assertThat(waits()).isTrue();
        node.fire("backup-ask");
        assertThat(node.output()).singleElement().asString().startsWith("to n3 Fetch");
    }
}
