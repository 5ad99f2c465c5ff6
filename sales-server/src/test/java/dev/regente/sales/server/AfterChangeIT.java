package dev.regente.sales.server;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.Election;
import dev.regente.election.Members;
import dev.regente.election.VotingState;
import dev.regente.sales.replica.ReplicaConfig;
import dev.regente.support.ClusterTimes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Tests recovery after a membership change: old disks, restored backups and outdated options. */
class AfterChangeIT {
    /** The sales of the demonstration. */
    private static final int SAMPLES = 9;

    @TempDir
    Path directory;

    private TestCluster cluster;

    @BeforeEach
    void choosePorts() throws Exception {
        cluster = new TestCluster(directory, 3);
        // A node that starts beside a stopped voter, or on an old disk, waits for a timeout.
        cluster.useTimes(ClusterTimes.SHORT);
    }

    @AfterEach
    void stopAll() {
        cluster.close();
    }

    /** A negative number stands for an observer. */
    private String peers(int... ids) {
        String[] all = cluster.peers.split(",", -1);
        return IntStream.of(ids)
                .mapToObj(id -> all[Math.abs(id) - 1] + (id < 0 ? "/observer" : ""))
                .collect(Collectors.joining(","));
    }

    private void add(int asked, int id) throws Exception {
        cluster.node(asked).election().members().add(id, peers(id).substring(2), step -> {});
    }

    /** Begins to add a node that does not run, and so stays an observer. */
    private void addAbsentObserver(int asked, int id) {
        Members members = cluster.node(asked).election().members();
        assertThatThrownBy(() -> members.add(id, peers(id).substring(2), step -> {
                    if (step.contains("must connect")) {
                        Thread.currentThread().interrupt();
                    }
                }))
                .isInstanceOf(InterruptedException.class);
    }

    /** Copies the data directory of a stopped node. */
    private Path copyData(int id) throws IOException {
        Path copy = Files.createTempDirectory(directory, "copy");
        try (Stream<Path> files = Files.list(cluster.data(id))) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        return copy;
    }

    private void replaceData(int id, Path other) throws IOException {
        Files.move(
                cluster.data(id), Files.createTempDirectory(directory, "lost").resolve("data"));
        Files.move(other, cluster.data(id));
    }

    /** Makes a node look as if it had been down since the copy. It notices no restore, because its marker file stays. */
    private void rewindData(int id, Path copy) throws IOException {
        try (Stream<Path> files = Files.list(copy)) {
            for (Path file : files.toList()) {
                if (!file.getFileName().toString().startsWith("marks")) {
                    Files.write(cluster.data(id).resolve(file.getFileName()), Files.readAllBytes(file));
                }
            }
        }
    }

    private static void assertWaitsAmongTwo(Election election, String forWhom) throws Exception {
        await(
                "it votes, or waits for a third voter",
                () -> !election.votingState().isImpaired()
                        || election.votingState().description().contains("only two voters"));
        assertThat(election.votingState().description()).contains(forWhom, " replace --force --cluster test ");
    }

    private void awaitSales(int count, int... ids) throws Exception {
        for (int id : ids) {
            await(
                    "node " + id + " has " + count + " sales",
                    () -> cluster.node(id).database().read(view -> view.queryLastSequenceNumber()) == SAMPLES + count);
        }
    }

    private static void run(Object... words) {
        String[] arguments = Stream.of(words).map(Object::toString).toArray(String[]::new);
        assertThat(new CommandLine(new ServerCommand()).execute(arguments)).isZero();
    }

    /** Node 2 was removed with a sale that node 1 has lost by a restore. */
    @Test
    void addEndsWithTheReasonOfANodeThatTakesNoPart() throws Exception {
        cluster.start(1, peers(1));
        cluster.record("before");
        cluster.start(2, peers(1, -2));
        add(1, 2);
        awaitSales(1, 2);
        cluster.stop(1);
        Path copy = copyData(1);
        cluster.start(1, peers(1));
        cluster.record("only-on-node-2");
        awaitSales(2, 2);
        cluster.node(1).election().members().remove(2, step -> {});
        await("node 2 knows", () -> cluster.node(2).log().status().trouble().isPresent());
        cluster.stop(1);
        replaceData(1, copy);
        try (Election forced = cluster.startReplacement(1, peers(1), true)) {
            await("forced", () -> forced.votingState().kind() == VotingState.Kind.VOTING);
        }
        cluster.start(1, peers(1));
        // So many that node 2 must catch up before it gets a vote.
        for (int i = 0; i <= ReplicaConfig.DEFAULTS.limits().entries() + 5; i++) {
            cluster.record("later-" + i);
        }

        assertThatThrownBy(() -> add(1, 2))
                .hasMessageContainingAll("n2", "has acknowledged log entries that the other nodes lack");
        cluster.record("the-shop-goes-on");
        awaitSales(2, 2);
    }

    /** The old copy lists node 2, so its coordinator sends its own entries there, under a higher term. */
    @Test
    void staleCoordinatorStopsAndNeitherSideLosesSales() throws Exception {
        cluster.start(1, peers(1));
        cluster.record("before");
        addAbsentObserver(1, 2);
        cluster.stop(1);
        Path copy = copyData(1);
        cluster.start(1, peers(1));
        for (int id = 2; id <= 3; id++) {
            cluster.start(id, peers(1, -id));
            add(1, id);
        }
        cluster.record("of-the-cluster");
        awaitSales(2, 2, 3);
        await(
                "node 3 has its vote",
                () -> cluster.node(3).log().status().nodes().stream()
                        .allMatch(node -> node.role().equals("voter")));
        cluster.stop(1, 2, 3);

        replaceData(1, copy);
        cluster.start(1, peers(1));
        for (String sale : List.of("alone-1", "alone-2", "alone-3")) {
            cluster.record(sale);
        }
        cluster.start(2, peers(1, -2));
        cluster.start(3, peers(1, -3));
        await(
                "node 1 has stopped",
                () -> cluster.node(1).log().unhealthyReason().isPresent());
        assertThat(cluster.node(1).log().unhealthyReason().orElseThrow()).contains("stale", "up to entry");
        assertThat(cluster.serves(1)).isFalse();
        cluster.record("afterwards");
        awaitSales(3, 2, 3);
        awaitSales(4, 1);
    }

    @Test
    void restoredOneOfTwoVotersWaitsForTheThirdThatHasTheSales() throws Exception {
        cluster.start(1, peers(1, 2));
        cluster.start(2, peers(1, 2));
        cluster.record("before");
        addAbsentObserver(2, 3);
        cluster.stop(1, 2);
        Path firstBeforeGrowth = copyData(1);
        Path secondBeforeGrowth = copyData(2);
        cluster.start(1, peers(1, 2));
        cluster.start(2, peers(1, 2));
        cluster.start(3, peers(1, 2, -3));
        add(2, 3);
        cluster.stop(1);
        cluster.record("of-the-second-and-third");
        cluster.stop(2, 3);

        rewindData(1, firstBeforeGrowth);
        replaceData(2, secondBeforeGrowth);
        cluster.start(1, peers(1, 2));
        cluster.start(2, peers(1, 2));
        assertWaitsAmongTwo(cluster.node(2).election(), "node 3");
        assertThat(cluster.node(1).election().votingState().kind()).isEqualTo(VotingState.Kind.VOTING);
        cluster.start(3, peers(1, 2, -3));
        cluster.record("afterwards");
        awaitSales(3, 1, 2, 3);
    }

    @Test
    void nodeThatIsRemovedRestoredAndAddedAgainVotesWithoutARestart() throws Exception {
        cluster.startAll();
        cluster.stop(1);
        cluster.node(3).election().members().remove(1, step -> {});
        cluster.record("of-two");

        replaceData(1, copyData(1));
        cluster.start(1);
        await(
                "node 1 knows of its removal",
                () -> cluster.node(1).election().explain().key().equals("no-member-any-more"));
        // Let the node's last request time out, so that only the new list can make it ask again.
        Thread.sleep(2 * cluster.node(1).election().config().timeout().toMillis());
        add(3, 1);
        await("node 1 votes", () -> cluster.node(1).election().votingState().kind() == VotingState.Kind.VOTING);
        cluster.awaitReady(1);
        cluster.stop(3);
        cluster.record("of-the-first-and-second");
        awaitSales(2, 1, 2);
    }

    @Test
    void replacedOrRestoredOneOfTwoVotersWaitsUntilItIsForced() throws Exception {
        cluster.start(1, peers(1));
        cluster.start(2, peers(1, -2));
        add(1, 2);
        cluster.record("before");
        cluster.stop(2);

        replaceData(2, Files.createDirectory(directory.resolve("empty")));
        try (Election replacing = cluster.startReplacement(2, peers(1, 2), false)) {
            assertWaitsAmongTwo(replacing, "any other node");
        }
        startSecondAndForceIt();
        cluster.record("after-the-replacement");
        cluster.stop(2);

        replaceData(2, copyData(2));
        startSecondAndForceIt();
        cluster.record("after-the-restore");
        awaitSales(3, 1, 2);
    }

    private void startSecondAndForceIt() throws Exception {
        cluster.start(2, peers(1, 2));
        assertWaitsAmongTwo(cluster.node(2).election(), "any other node");
        cluster.stop(2);
        try (Election forced = cluster.startReplacement(2, peers(1, 2), true)) {
            await("replaced", () -> forced.votingState().kind() == VotingState.Kind.VOTING);
        }
        cluster.start(2, peers(1, 2));
    }

    @Test
    void restoreTakesTheMembersOfTheBackupOnlyIfTheOptionsNameARemovedVoter() throws Exception {
        cluster.start(1, peers(1, 2));
        cluster.start(2, peers(1, 2));
        cluster.start(3, peers(1, 2, -3));
        add(2, 3);
        cluster.node(2).election().members().remove(1, step -> {});
        cluster.record("saved");
        awaitSales(1, 2);
        cluster.stop(1, 2, 3);
        Path backup = directory.resolve("backup.db");
        run("backup", "--data", cluster.data(2), "--to", backup);

        // the removed machine still runs, and calls the members that it knows
        cluster.start(1, peers(1, 2));
        for (int id = 2; id <= 3; id++) {
            Files.move(cluster.data(id), directory.resolve("old" + id));
            run("restore", "--from", backup, "--data", cluster.data(id), "--id", id);
        }
        cluster.start(2, peers(1, 2));
        cluster.start(3, peers(1, 2, -3));
        cluster.record("of-two");
        awaitSales(2, 2, 3);
        cluster.stop(2, 3);

        // node 3 comes back from before the restore, and node 2 is meant to be alone
        Files.move(cluster.data(2), directory.resolve("restored2"));
        Files.move(cluster.data(3), directory.resolve("restored3"));
        Files.move(directory.resolve("old3"), cluster.data(3));
        run("restore", "--from", backup, "--data", cluster.data(2), "--id", 2);
        cluster.start(3, peers(1, 2, -3));
        cluster.start(2, peers(2));
        await(
                "they have met",
                () -> cluster.node(3).election().explain().toString().contains("unknown disk"));
        cluster.record("of-one-1");
        cluster.record("of-one-2");
        awaitSales(3, 2);
        awaitSales(1, 3);
    }

    @Test
    void voterThatWasOnceStartedAsAnObserverVotesWithCorrectedOptions() throws Exception {
        cluster.start(3, peers(1, 2, -3));
        cluster.start(1, peers(1, 2, 3));
        cluster.start(2, peers(1, 2, 3));
        await(
                "node 1 asks for the same peers on node 3",
                () -> cluster.node(1)
                        .election()
                        .explain()
                        .toString()
                        .contains("waiting for node 3 to start with the same"));
        cluster.stop(3);
        cluster.start(3, peers(1, 2, 3));
        cluster.record("first");
        await("the principal coordinates", () -> cluster.serves(3));
        cluster.awaitReady(2);
        cluster.stop(1);
        cluster.record("second");
        awaitSales(2, 2, 3);
    }
}
