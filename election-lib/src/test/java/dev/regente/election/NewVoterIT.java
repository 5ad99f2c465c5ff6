package dev.regente.election;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.runtime.CapturedLog;
import dev.regente.support.ClusterTimes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests over real sockets and disks that the cluster never depends on the vote of an observer that could not give it. */
class NewVoterIT {
    @TempDir
    Path directory;

    @AutoClose
    private ElectionCluster cluster;

    private int firstVoters;
    private boolean protectsWrites;

    /** A moved disk waits for the end of a lease before it votes, so the times are short. */
    @BeforeEach
    void createCluster() throws Exception {
        cluster = new ElectionCluster("new-voter", directory, 0);
        cluster.useTimes(ClusterTimes.SHORT);
    }

    @ParameterizedTest
    @CsvSource({"1, false, 0", "2, true, 0", "3, true, 0", "4, false, 1"})
    void movedObserverGetsItsVoteIfALeaderRemains(int voters, boolean protectsWrites, int stopped) throws Exception {
        this.protectsWrites = protectsWrites;
        int observer = startVotersAndObserver(voters);
        IntStream.rangeClosed(1, stopped).forEach(cluster::stop);
        restartOnCopy(observer);

        add(observer);

        assertThat(listVoters()).contains(observer);
        awaitLeader();
        for (int id = 1; id <= stopped; id++) {
            start(id);
        }
        awaitVoteOf(observer);
    }

    @Test
    void ordinaryObserverCompletesTheMajorityWhileAVoterIsDown() throws Exception {
        startVotersAndObserver(3);
        cluster.stop(1);

        add(4);

        awaitVoteOf(4);
        awaitLeader();
    }

    @ParameterizedTest
    @ValueSource(strings = {"start", "remove"})
    void movedObserverGetsNoVoteThatIsNeededWhileAVoterIsDown(String remedy) throws Exception {
        startVotersAndObserver(3);
        cluster.stop(1);
        restartOnCopy(4);

        assertRefused(4, "n4 was once moved or restored", "Start or remove [n1] first");

        if (remedy.equals("start")) {
            start(1);
        } else {
            members().remove(1, _ -> {});
        }
        add(4);
        awaitVoteOf(4);
        awaitLeader();
    }

    /** It has regained its vote before its removal, which the leader cannot tell. */
    @Test
    void formerVoterThatWasOnceMovedReturnsOnceAllVotersRun() throws Exception {
        startVotersAndObserver(3);
        add(4);
        awaitVoteOf(4);
        restartOnCopy(4);
        awaitVoteOf(4);
        members().remove(4, _ -> {});
        cluster.stop(1);

        assertRefused(4, "n4 was once moved or restored", "Start or remove [n1] first");

        start(1);
        add(4);
        awaitVoteOf(4);
        awaitLeader();
    }

    @Test
    void movedObserverDoesNotBecomeTheSecondVoterIfWritesAreProtected() throws Exception {
        protectsWrites = true;
        startVotersAndObserver(1);
        restartOnCopy(2);

        assertRefused(2, "n2 was once moved or restored", "remove it, and add its machine with a new number");

        cluster.stop(2);
        members().remove(2, _ -> {});
        start(3);
        add(3);
        awaitVoteOf(3);
        awaitLeader();
    }

    @Test
    void observerWhoseDirectoryIsGoneGetsNoVoteUntilItIsBack() throws Exception {
        startVotersAndObserver(1);
        try (CapturedLog log =
                new CapturedLog(Class.forName("dev.regente.election.runtime.DiskHealthMonitor"), "LOG")) {
            Files.move(directory.resolve("n2"), directory.resolve("gone"));
            await("the node notices", () -> log.has("cannot vote"));
        }

        assertRefused(2, "its data directory was deleted", "Stop it, then put the directory back");

        cluster.stop(2);
        Files.move(directory.resolve("gone"), directory.resolve("n2"));
        start(2);
        add(2);
        awaitVoteOf(2);
        awaitLeader();
    }

    /** Returns the number of the observer. */
    private int startVotersAndObserver(int voters) throws Exception {
        firstVoters = voters;
        int observer = voters + 1;
        for (int id = 1; id <= observer; id++) {
            start(id);
        }
        cluster.awaitLeader(IntStream.rangeClosed(1, voters).toArray());
        members().add(observer, cluster.address(observer) + "/observer", _ -> {});
        await(() -> cluster.node(observer).leadership().leader().isPresent());
        return observer;
    }

    private void start(int id) throws Exception {
        int[] peers = IntStream.concat(IntStream.rangeClosed(1, firstVoters), IntStream.of(id))
                .distinct()
                .map(each -> each > firstVoters ? -each : each)
                .toArray();
        ElectionBuilder node = cluster.builder(id, cluster.peers(peers));
        if (protectsWrites) {
            Attachment<?> store = new AttachedStore().attachment;
            node.attach(store).protectsWritesOf(store.name());
        }
        cluster.start(node);
    }

    private void restartOnCopy(int id) throws Exception {
        cluster.stop(id);
        Path original = Files.move(directory.resolve("n" + id), directory.resolve("original"));
        ElectionCluster.copy(original, cluster.data(id));
        start(id);
    }

    private Members members() {
        return cluster.node(firstVoters).members();
    }

    private void add(int id) throws Exception {
        members().add(id, cluster.address(id), _ -> {});
    }

    /** A command that gives the vote is cancelled, because it would wait for a leader for ever. */
    private void assertRefused(int id, String... reason) throws Exception {
        assertThatThrownBy(() -> members().add(id, cluster.address(id), step -> {
                    if (step.endsWith("gets its vote")) {
                        throw new CancellationException(step);
                    }
                }))
                .isInstanceOf(Members.RefusedException.class)
                .hasMessageContainingAll(reason);
        assertThat(listVoters()).doesNotContain(id);
        awaitLeader();
    }

    private List<Integer> listVoters() throws Exception {
        return members().list().stream()
                .filter(each -> each.role() == Role.VOTER)
                .map(Members.Member::id)
                .toList();
    }

    private void awaitVoteOf(int id) throws Exception {
        await(() -> cluster.node(id).votingState().kind() == VotingState.Kind.VOTING, cluster.node(id)::explain);
    }

    private void awaitLeader() throws Exception {
        await("a leader", () -> cluster.nodes().values().stream().anyMatch(Election::isLeader));
    }
}
