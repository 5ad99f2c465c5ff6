package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.net.Address;
import dev.regente.election.platform.RecordStore;
import dev.regente.support.ClusterTimes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests rule R15 over real sockets and disks: after a change of the members, an old or empty disk comes back. */
class StaleDiskIT {
    @TempDir
    Path directory;

    @AutoClose
    private ElectionCluster cluster;

    /** Such as {@code 2 ignores n1}. */
    private final ConcurrentSkipListSet<String> ignoring = new ConcurrentSkipListSet<>();

    /** The disk with which the first node comes back. */
    enum Disk {
        EMPTY,
        /** From before the first change. */
        FIRST,
        /** It lists the second node as an observer: with a new term its members look newer, and it sends heartbeats there. */
        WITH_OBSERVER,
        /** The same, and an operator makes more changes on it than the others have made. */
        CHANGED_AGAIN
    }

    /** Nodes start while others are down, and replace disks. Both wait for a timeout, so the times are short. */
    @BeforeEach
    void createCluster() throws Exception {
        cluster = new ElectionCluster("stale", directory, 0);
        cluster.useTimes(ClusterTimes.SHORT);
        cluster.configure((id, node) -> node.listener(event -> {
            if (event.kind() == ElectionEvent.Kind.EXPLAIN
                    && event.explanation().key().equals("other-history")) {
                ignoring.add(
                        id + " ignores " + event.explanation().details().get(0).value());
            }
        }));
    }

    private void move(String from, String to) throws IOException {
        Files.move(directory.resolve(from), directory.resolve(to));
    }

    private void saveCopy(int id) throws IOException {
        ElectionCluster.copy(cluster.data(id), directory.resolve("copy"));
    }

    /** Waits until one of these nodes leads, and all others of them vote for it. */
    private void awaitLeaderAmong(int... ids) throws Exception {
        List<Election> nodes = IntStream.of(ids).mapToObj(cluster::node).toList();
        await(
                () -> {
                    Election leader =
                            nodes.stream().filter(Election::isLeader).findAny().orElse(null);
                    // the leader still counts the last acknowledgement of a node that has just restarted
                    return leader != null
                            && nodes.stream()
                                    .allMatch(each -> each.leadership().leader().isPresent()
                                            && each.whyMute().isEmpty())
                            && voting(leader)
                                    .containsAll(IntStream.of(ids).boxed().toList());
                },
                () -> nodes.stream().map(Election::explain).toList());
    }

    private List<Integer> voting(Election leader) throws Exception {
        int id = leader.config().self().number();
        try {
            return Election.builder("stale").peers(cluster.peers(id)).members().list().stream()
                    .filter(each -> each.role() == Role.VOTER
                            && each.state().equals(each.id() == id ? "leads, answers" : "connected"))
                    .map(Members.Member::id)
                    .toList();
        } catch (Members.RefusedException e) {
            return List.of();
        }
    }

    private List<Integer> membersOf(int id) {
        return cluster.node(id).control().members().keySet().stream()
                .map(each -> each.id().number())
                .sorted()
                .toList();
    }

    private Stream<TermRecord> readTermRecords(int id) throws IOException {
        return RecordStore.readWithoutLocking(directory.resolve("n" + id).resolve("election-term.record")).stream()
                .map(TermRecord::fromValue);
    }

    private int earlierDisksOf(int id) throws IOException {
        return readTermRecords(id)
                .mapToInt(stored -> stored.conflicts().earlierDisks().size())
                .max()
                .orElse(0);
    }

    /**
     * Makes a node that does not run an observer: the command is interrupted when it waits for the connection. Returns its advice.
     */
    private String addObserver(int leader, int id) throws Exception {
        StringBuilder advice = new StringBuilder();
        try {
            cluster.node(leader).members().add(id, cluster.address(id), step -> {
                if (step.contains("must connect")) {
                    advice.append(step);
                    Thread.currentThread().interrupt();
                }
            });
        } catch (InterruptedException e) {
            assertThat(membersOf(leader)).contains(id);
        }
        return advice.toString();
    }

    @Test
    void nodesThatAreStartedAsAddAdvisesFoundNoSecondCluster() throws Exception {
        cluster.start(1, cluster.peers(1));
        awaitLeaderAmong(1);
        addObserver(1, 2);
        assertThat(addObserver(1, 3)).contains("the members and itself as its peers");
        cluster.stop(1);

        for (int id : new int[] {2, 3}) {
            cluster.start(id, cluster.peers(1, 2, 3));
        }
        for (int id : new int[] {2, 3}) {
            Election added = cluster.node(id);
            await(() -> added.leadership().leader().isPresent()
                    || added.whyMute().orElse("").contains("only when all voters have answered"));
            assertThat(added.leadership().leader()).isEmpty();
        }

        cluster.start(1, cluster.peers(1));
        cluster.node(1).members().add(2, cluster.address(2), step -> {});
        cluster.node(1).members().add(3, cluster.address(3), step -> {});
        awaitLeaderAmong(1, 2, 3);
    }

    /** Without its term record, the first node of a cluster that has grown takes itself for the only voter. */
    @Test
    void founderWithADamagedDiskIsLedToItsReplacement() throws Exception {
        cluster.start(1, cluster.peers(1));
        for (int id : new int[] {2, 3}) {
            cluster.start(id, cluster.peers(1, -id));
            cluster.node(1).members().add(id, cluster.address(id), step -> {});
        }
        awaitLeaderAmong(1, 2, 3);
        cluster.stop(1);
        Files.delete(directory.resolve("n1").resolve("election-term.record"));

        assertThatThrownBy(() -> cluster.start(1, cluster.peers(1)))
                .hasMessageContaining("If the cluster has other voters, add them to this node's peers");
        assertThatThrownBy(() -> cluster.start(1, cluster.peers(1, 2, 3)))
                .hasMessageContaining("Move the directory away, keep it, and run 'regente node replace");
        move("n1", "damaged");
        cluster.start(cluster.builder(1, cluster.peers(1, 2, 3)).replacesLostDisk());
        awaitLeaderAmong(1, 2, 3);
    }

    /** With the lower number the stale node is called as always; with the higher one, only because the others miss it. */
    @ParameterizedTest
    @CsvSource({"EMPTY, 1", "EMPTY, 9", "FIRST, 1", "FIRST, 9", "WITH_OBSERVER, 1", "CHANGED_AGAIN, 9"})
    void staleNodeStopsWhenItMeetsTheOthersUntilItIsReplaced(Disk disk, int first) throws Exception {
        cluster.start(first, cluster.peers(first));
        awaitLeaderAmong(first);
        if (disk != Disk.FIRST) {
            addObserver(first, 2);
        }
        cluster.stop(first);
        saveCopy(first);
        cluster.start(first, cluster.peers(first));
        for (int id : new int[] {2, 3}) {
            cluster.start(id, cluster.peers(first, -id));
            cluster.node(first).members().add(id, cluster.address(id), step -> {});
        }
        awaitLeaderAmong(first, 2, 3);
        cluster.stop(first, 2, 3);

        move("n" + first, "lost");
        if (disk != Disk.EMPTY) {
            move("copy", "n" + first);
        }
        Election stale = cluster.start(first, cluster.peers(first));
        awaitLeaderAmong(first);
        for (int id = 4; disk == Disk.CHANGED_AGAIN && id <= 8; id++) {
            addObserver(first, id);
        }
        cluster.start(2, cluster.peers(first, -2));
        awaitExplanation(stale, "its disk is stale");
        assertThat(stale.isLeader()).isFalse();
        cluster.start(3, cluster.peers(first, -3));
        awaitLeaderAmong(2, 3);
        assertThat(membersOf(2)).containsExactlyInAnyOrder(first, 2, 3).isEqualTo(membersOf(3));

        // it remembers that while nobody can tell it again
        cluster.stop(first, 2, 3);
        awaitExplanation(cluster.start(first, cluster.peers(first)), "its disk is stale");
        cluster.stop(first);

        // its settings still name it as the only voter
        cluster.start(2, cluster.peers(first, -2));
        cluster.start(3, cluster.peers(first, -3));
        move("n" + first, "stale");
        cluster.start(cluster.builder(first, cluster.peers(first)).replacesLostDisk());
        awaitLeaderAmong(first, 2, 3);
        cluster.stop(2);
        awaitLeaderAmong(first, 3);
    }

    /** With a vote, the new node would stop as stale, and take the majority with it. */
    @Test
    void nodeThatWasStartedAloneGetsNoVote() throws Exception {
        Members members = cluster.start(1, cluster.peers(1)).members();
        cluster.start(2, cluster.peers(2));
        awaitLeaderAmong(1);
        awaitLeaderAmong(2);
        assertThatThrownBy(() -> members.add(2, cluster.address(2), step -> {}))
                .isInstanceOf(Members.RefusedException.class)
                .hasMessageContaining("n2 runs as a cluster of its own");
        assertThat(membersOf(1)).containsExactly(1);
        members.add(1, cluster.address(1), step -> {});

        cluster.stop(2);
        move("n2", "alone");
        cluster.start(2, cluster.peers(1, -2));
        members.add(2, cluster.address(2), step -> {});
        awaitLeaderAmong(1, 2);
    }

    /** Node 3 is a voter of the earlier cluster, and node 4 was removed from it. Both have later members and terms. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void restoredClusterIgnoresTheMachinesFromBefore(boolean alone) throws Exception {
        for (int id : new int[] {1, 2, 4}) {
            cluster.start(id, cluster.peers(1, 2, 4));
        }
        awaitLeaderAmong(1, 2, 4);
        cluster.start(3, cluster.peers(1, 2, 4, -3));
        cluster.node(1).members().add(3, cluster.address(3), step -> {});
        cluster.node(1).members().remove(4, step -> {});
        awaitExplanation(cluster.node(4), "no-member-any-more");
        cluster.stop(1, 2, 3, 4);
        move("n1", "old1");
        move("n2", "old2");

        int[] restored = alone ? new int[] {1} : new int[] {1, 2};
        cluster.start(3, cluster.peers(1, 2, 4, -3));
        cluster.start(4, cluster.peers(1, 2, 4));
        // the second time node 4, which only observes, knows the new disks
        for (int start = 1; start <= 2; start++) {
            ignoring.clear();
            for (int id : restored) {
                cluster.start(cluster.builder(id, cluster.peers(restored)).restored());
            }
            awaitLeaderAmong(restored);
            // node 4 names the earlier disk only once, and a cut may lose that: RestoredNodeTest has those cases
            await(() -> earlierDisksOf(1) == 2);
            // a node that has just got its vote examines the next message
            cluster.node(1).control().isolate(true);
            cluster.node(1).control().isolate(false);
            await(() -> ignoring.containsAll(List.of("1 ignores n3", "1 ignores n4")), () -> ignoring);
            awaitLeaderAmong(restored);
            assertThat(membersOf(1)).hasSize(restored.length);
            cluster.stop(restored);
        }
    }

    /** Both voters are restored, and make other changes than those that the observer 3 has stored. */
    private void forkHistoryWhileObserverIsStopped() throws Exception {
        cluster.start(1, cluster.peers(1, 2));
        cluster.start(2, cluster.peers(1, 2));
        awaitLeaderAmong(1, 2);
        cluster.start(3, cluster.peers(1, 2, -3));
        addObservers(3);
        cluster.stop(1, 2);
        for (int id : new int[] {1, 2}) {
            saveCopy(id);
            move("copy", "copy" + id);
            cluster.start(id, cluster.peers(1, 2));
        }
        awaitLeaderAmong(1, 2);
        addObservers(5, 6, 9);
        await(() -> membersOf(3).contains(9));
        cluster.stop(1, 2, 3);
        for (int id : new int[] {1, 2}) {
            move("n" + id, "lost" + id);
            move("copy" + id, "n" + id);
            cluster.start(id, cluster.peers(1, 2));
        }
        awaitLeaderAmong(1, 2);
        addObservers(7, 8);
    }

    @Test
    void observerWithAnotherHistoryGetsNoVoteBeforeItsListArrives() throws Exception {
        forkHistoryWhileObserverIsStopped();
        Members members = cluster.node(1).members();
        long disk = readTermRecords(3).findFirst().orElseThrow().disk().identity();

        try (var _ = new SilentNode(Address.parse(cluster.address(3)), disk)) {
            assertThat(addUntil(members, 3, "must confirm|gets its vote")).contains("must confirm");
        }
        cluster.start(3, cluster.peers(1, 2, -3));
        assertThat(addUntil(members, 3, "would never vote|gets its vote")).contains("would never vote");
        assertThat(members.list()).anyMatch(each -> each.id() == 3 && each.role() == Role.OBSERVER);
    }

    /** Cancels the command at the first step that contains the pattern, and returns that step. */
    private String addUntil(Members members, int id, String pattern) throws Exception {
        try {
            members.add(id, cluster.address(id), step -> {
                if (Pattern.compile(pattern).matcher(step).find()) {
                    throw new CancellationException(step);
                }
            });
            return "done";
        } catch (CancellationException e) {
            return e.getMessage();
        }
    }

    @Test
    void observerWithAnotherHistoryGetsNoVoteAndReturnsUnderANewNumber() throws Exception {
        forkHistoryWhileObserverIsStopped();
        cluster.start(3, cluster.peers(1, 2, -3));
        await(() -> ignoring.containsAll(List.of("1 ignores n3", "2 ignores n3")), () -> ignoring);
        Members members = cluster.node(1).members();

        assertThat(addUntil(members, 3, "would never vote"))
                .contains("remove it, and add its machine with a new number");
        assertThat(members.list()).anyMatch(each -> each.id() == 3 && each.role() == Role.OBSERVER);

        cluster.stop(3);
        members.remove(3, step -> {});
        cluster.start(4, cluster.peers(1, 2, -4));
        members.add(4, cluster.address(4), step -> {});
        awaitLeaderAmong(1, 2, 4);
    }

    private void addObservers(int... ids) throws Exception {
        for (int id : ids) {
            cluster.node(1).members().add(id, cluster.address(id) + "/observer", step -> {});
        }
    }

    /** The copy of 3 is from its time as an observer, and knows the disk that 2 has lost since. */
    @Test
    void oldCopyThatIsNoMajorityAsksAllVotersAndVotesAgain() throws Exception {
        cluster.start(1, cluster.peers(1, 2));
        cluster.start(2, cluster.peers(1, 2));
        awaitLeaderAmong(1, 2);
        cluster.start(3, cluster.peers(1, 2, -3));
        await(() -> cluster.node(3).explain().toString().contains("not among"));
        cluster.stop(3);
        saveCopy(3);
        cluster.start(3, cluster.peers(1, 2, -3));
        cluster.node(1).members().add(3, cluster.address(3), step -> {});
        awaitLeaderAmong(1, 2, 3);
        cluster.stop(2, 3);

        move("n3", "lost3");
        move("copy", "n3");
        awaitExplanation(cluster.start(3, cluster.peers(1, 2, -3)), "waits for the records of [n2]");
        cluster.start(2, cluster.peers(1, 2));
        awaitLeaderAmong(1, 2, 3);

        cluster.stop(3);
        saveCopy(3);
        cluster.start(3, cluster.peers(1, 2, -3));
        cluster.stop(2);
        move("n2", "lost2");
        cluster.start(cluster.builder(2, cluster.peers(1, 2)).replacesLostDisk());
        awaitLeaderAmong(1, 2, 3);
        cluster.stop(3);
        move("n3", "lost3-again");
        move("copy", "n3");
        cluster.start(3, cluster.peers(1, 2, -3));
        awaitLeaderAmong(1, 2, 3);
        cluster.stop(1);
        awaitLeaderAmong(2, 3);
    }

    /** The stored members still name the disk with which 3 was added when 2 is replaced. */
    @Test
    void addedVoterIsReplacedThoughItsSettingsListItAsAnObserver() throws Exception {
        cluster.start(1, cluster.peers(1, 2));
        cluster.start(2, cluster.peers(1, 2));
        cluster.start(3, cluster.peers(1, 2, -3));
        cluster.node(1).members().add(3, cluster.address(3), step -> {});
        awaitLeaderAmong(1, 2, 3);
        cluster.stop(3);
        move("n3", "lost");
        cluster.start(cluster.builder(3, cluster.peers(1, 2, -3)).replacesLostDisk());
        awaitLeaderAmong(1, 2, 3);
        cluster.stop(2);
        move("n2", "lost2");
        cluster.start(cluster.builder(2, cluster.peers(1, 2)).replacesLostDisk());
        awaitLeaderAmong(1, 2, 3);
        cluster.stop(1);
        awaitLeaderAmong(2, 3);
    }
}
