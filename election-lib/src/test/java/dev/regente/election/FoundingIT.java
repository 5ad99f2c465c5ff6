package dev.regente.election;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.net.Address;
import dev.regente.election.net.SharedKeyFile;
import dev.regente.election.observe.Health;
import dev.regente.election.runtime.CapturedLog;
import dev.regente.election.runtime.FoundingHost;
import dev.regente.election.runtime.StoppedNode;
import dev.regente.support.ClusterTimes;
import dev.regente.support.ReleasedLibraries;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rules for founding a cluster over real sockets and disks, also beside nodes of the previous release. */
class FoundingIT {
    @TempDir
    Path directory;

    private ElectionCluster cluster;
    /** The running nodes of earlier releases. */
    private final Map<Integer, AutoCloseable> released = new TreeMap<>();

    private final List<Long> tokens = new CopyOnWriteArrayList<>();

    /** A node looks for absent voters for two timeouts, so the times are short. */
    @BeforeEach
    void createCluster() throws Exception {
        cluster = new ElectionCluster("mixed", directory, 0);
        cluster.useTimes(ClusterTimes.SHORT);
    }

    @AfterEach
    void closeAll() throws Exception {
        stopAll();
        cluster.close();
    }

    private Election start(int id, String peers, UnaryOperator<ElectionBuilder> more) throws Exception {
        return cluster.start(more.apply(cluster.builder(id, peers)).onElected(lead -> tokens.add(lead.token())));
    }

    private Election start(int id, String peers) throws Exception {
        return start(id, peers, UnaryOperator.identity());
    }

    private void startReleased(int id, String peers) throws Exception {
        startReleased(ReleasedLibraries.OF_CHECKOUT.findPreviousVersion(), id, peers);
    }

    private void startReleased(String version, int id, String peers) throws Exception {
        released.put(id, (AutoCloseable) ReleasedLibraries.OF_CHECKOUT
                .load(version, ReleasedMember.class)
                .getConstructor(int.class, String.class, Path.class)
                .newInstance(id, peers, cluster.data(id)));
    }

    private void awaitReleasedVoters() {
        released.values().stream().filter(Supplier.class::isInstance).forEach(node -> {
            Supplier<?> state = (Supplier<?>) node;
            await(() -> state.get().toString().matches("\\[.*] (leads|follows, leader).*"), state);
        });
    }

    private void stop(int id) throws Exception {
        if (released.containsKey(id)) {
            released.remove(id).close();
        } else {
            cluster.stop(id);
        }
    }

    private void stopAll() throws Exception {
        cluster.stopAll();
        for (int id : List.copyOf(released.keySet())) {
            stop(id);
        }
    }

    /** Waits until all nodes of this build are ready, and have these voters. */
    private void awaitReady(Integer... voters) {
        await(
                () -> cluster.nodes().values().stream()
                        .allMatch(node -> Health.whyNotReady(node).isEmpty()
                                && listVoters(node).equals(List.of(voters))),
                () -> cluster.nodes().values().stream()
                        .map(node -> listVoters(node) + " " + node.explain())
                        .toList());
    }

    private static List<Integer> listVoters(Election node) {
        return node.control().members().keySet().stream()
                .filter(member -> !member.role().name().equals("OBSERVER"))
                .map(member -> member.id().number())
                .sorted()
                .toList();
    }

    private static void awaitNotReady(Election node, String reason) {
        await(() -> Health.whyNotReady(node).orElse("").contains(reason), node::explain);
    }

    @Test
    void newNodesRememberTheClusterUntilTheirDirectoriesAreMoved() throws Exception {
        start(1, cluster.peers(1));
        awaitReady(1);
        for (int id = 2; id <= 3; id++) {
            awaitNotReady(
                    start(id, cluster.peers(1, 2, 3)),
                    "'regente node add " + cluster.peers(id) + " --cluster mixed --peers " + cluster.peers(1) + "'");
        }
        stopAll();
        for (int id = 2; id <= 3; id++) {
            Election waiting = start(id, cluster.peers(1, 2, 3));
            awaitNotReady(waiting, "stop this node, and move " + cluster.data(id) + " away");
            assertThat(waiting.whyMute().orElseThrow()).doesNotContain("last copy", "force-alone");
            assertThat(listVoters(waiting)).containsExactly(1);
        }
        assertThat(tokens).containsExactly(1L);

        stopAll();
        for (int id = 2; id <= 3; id++) {
            Files.move(cluster.data(id), directory.resolve("away" + id));
            start(id, cluster.peers(1, 2, 3));
        }
        cluster.nodes().values().forEach(node -> awaitNotReady(node, "It is waiting for node 1 to start"));
        Files.move(cluster.data(1), directory.resolve("away1"));
        start(1, cluster.peers(1, 2, 3));
        awaitReady(1, 2, 3);
    }

    @Test
    void nodesJoinTogetherAndARemovedOneDoesNotReturn() throws Exception {
        Members members =
                start(1, cluster.peers(1), ElectionBuilder::joinIfRunning).members();
        awaitReady(1);
        for (int id = 2; id <= 5; id++) {
            start(id, cluster.peers(1, 2, 3, 4, 5), ElectionBuilder::joinIfRunning);
        }
        awaitReady(1, 2, 3, 4, 5);
        assertThat(tokens).doesNotHaveDuplicates();

        members.remove(5, step -> {});
        stop(5);
        Files.move(cluster.data(5), directory.resolve("removed"));
        Election removed = start(5, cluster.peers(1, 2, 3, 4, 5), ElectionBuilder::joinIfRunning);
        awaitNotReady(removed, "was removed");
        assertThat(members.list()).extracting(Members.Member::id).containsExactlyInAnyOrder(1, 2, 3, 4);
        members.forced().add(5, cluster.address(5), step -> {});
        awaitReady(1, 2, 3, 4, 5);
    }

    @Test
    void eachOfSeveralEditsAtAFullStopApplies() throws Exception {
        for (Integer[] voters : new Integer[][] {{1, 2, 3}, {1, 2, 3, 4, 5}, {1, 2, 3}}) {
            stopAll();
            for (int id : voters) {
                start(
                        id,
                        cluster.peers(List.of(voters).stream().mapToInt(n -> n).toArray()));
            }
            awaitReady(voters);
        }
        assertThat(tokens).doesNotHaveDuplicates();
    }

    private void restartAll(int... ids) throws Exception {
        stopAll();
        for (int id : ids) {
            start(id, cluster.peers(ids));
        }
    }

    @ParameterizedTest
    @CsvSource({"3, 1, 2", "5, 2, 3"})
    void minorityWaitsUntilTheOthersReturn(int all, int remaining, int last) throws Exception {
        restartAll(IntStream.rangeClosed(1, all).toArray());
        awaitReady(IntStream.rangeClosed(1, all).boxed().toArray(Integer[]::new));
        try (CapturedLog log = new CapturedLog(FoundingDriver.class, "LOG")) {
            restartAll(IntStream.rangeClosed(1, remaining).toArray());
            await(() -> log.has("'regente node force-alone --data "), () -> log.lines);
            assertThat(cluster.nodes().values()).noneMatch(Election::isLeader);
        }
        restartAll(IntStream.rangeClosed(1, last).toArray());
        awaitReady(IntStream.rangeClosed(1, last).boxed().toArray(Integer[]::new));
        assertThat(tokens).doesNotHaveDuplicates();
        assertThat(cluster.nodes().values())
                .allMatch(node -> node.control().foreignNodes().isEmpty());
    }

    @Test
    void logNamesAStoppedVoterThatTheListsNeverHad() throws Exception {
        restartAll(1, 2);
        awaitReady(1, 2);
        start(3, cluster.peers(1, 2, 3), ElectionBuilder::joinIfRunning);
        awaitReady(1, 2, 3);
        try (CapturedLog log = new CapturedLog(FoundingDriver.class, "LOG")) {
            stop(3);
            await(() -> log.has("If it is gone for good, run 'regente node remove 3 "), () -> log.lines);
        }
        awaitReady(1, 2, 3);
    }

    @Test
    void newNodesWaitForAllVotersAndSayWhatToDoIfOneIsGone() throws Exception {
        String advice =
                "It is waiting for node 3 to start with the same peers. If a machine is gone for good, take it out"
                        + " of the peers of all nodes, and restart them";
        try (CapturedLog log = new CapturedLog(FoundingDriver.class, "LOG")) {
            start(1, cluster.peers(1, 2, 3));
            start(2, cluster.peers(1, 2, 3));
            cluster.nodes().values().forEach(node -> awaitNotReady(node, advice));
            await(() -> log.has(advice), () -> log.lines);
        }
        assertThat(tokens).isEmpty();

        restartAll(1, 2);
        awaitReady(1, 2);
    }

    @Test
    void restoreNeedsOnlyAMajority() throws Exception {
        start(1, cluster.peers(1, 2, 3), ElectionBuilder::restored);
        start(2, cluster.peers(1, 2, 3), ElectionBuilder::restored);
        await(() -> cluster.nodes().values().stream().anyMatch(Election::isLeader));
    }

    @Test
    void logSaysThatThePeersNoLongerOrderAChangedRing() throws Exception {
        UnaryOperator<ElectionBuilder> ring =
                node -> node.algorithm(Algorithm.RING).joinIfRunning();
        start(1, cluster.peers(1), ring);
        awaitReady(1);
        start(2, cluster.peers(1, 2), ring);
        awaitReady(1, 2);
        stop(2);
        start(2, cluster.peers(1, 2), ring);
        awaitReady(1, 2);
        stop(2);
        try (CapturedLog log = new CapturedLog(FoundingDriver.class, "LOG")) {
            start(2, cluster.peers(2, 1), ring);
            await(() -> log.has("the peers no longer order the ring"), () -> log.lines);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void copyAtAnotherAddressDialsOnlyItsPeers(boolean hasChangedMembers) throws Exception {
        if (hasChangedMembers) {
            restartAll(1);
            awaitReady(1);
        }
        restartAll(1, 2);
        awaitReady(1, 2);
        stopAll();
        Path copy = ElectionCluster.copy(cluster.data(2), directory.resolve("copy"));
        int port = Address.parse(cluster.address(1)).port();
        try (CapturedLog log = new CapturedLog(FoundingDriver.class, "LOG");
                ServerSocketChannel original = ServerSocketChannel.open()
                        .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
            start(2, "2=" + cluster.address(5), node -> node.data(copy));
            await(() -> log.has("a copy from another address"), () -> log.lines);
            original.configureBlocking(false);
            assertThat(original.accept()).isNull();
        }
    }

    @Test
    void logNamesTheNewVoterThatHasNotStarted() throws Exception {
        restartAll(1);
        awaitReady(1);
        stopAll();
        try (CapturedLog log = new CapturedLog(FoundingDriver.class, "LOG")) {
            start(1, cluster.peers(1, 2, 3));
            start(2, cluster.peers(1, 2, 3));
            await(
                    () -> log.has("the voters are 1, 2 so far. The edit of the peers is waiting for node 3"),
                    () -> log.lines);
        }
        start(3, cluster.peers(1, 2, 3));
        awaitReady(1, 2, 3);
    }

    @Test
    void logNamesTheCommandForAVoterThatTheLeaderDoesNotRemove() throws Exception {
        restartAll(1);
        awaitReady(1);
        restartAll(1, 2, 3);
        awaitReady(1, 2, 3);
        try (CapturedLog log = new CapturedLog(FoundingDriver.class, "LOG")) {
            for (int id = 1; id <= 2; id++) {
                stop(id);
                start(id, cluster.peers(1, 2));
            }
            await(() -> log.has("To do that now, run 'regente node remove 3 "), () -> log.lines);
        }
        awaitReady(1, 2, 3);
        stop(3);
        awaitReady(1, 2);
    }

    @Test
    void logExplainsAnEditThatDropsAMajorityOfChangedMembers() throws Exception {
        restartAll(1);
        awaitReady(1);
        restartAll(1, 2);
        awaitReady(1, 2);
        try (CapturedLog log = new CapturedLog(FoundingDriver.class, "LOG")) {
            restartAll(1);
            await(() -> log.has("no answer comes from node 2. Start the missing voters"), () -> log.lines);
        }
        start(2, cluster.peers(1, 2));
        awaitReady(1, 2);
        cluster.node(1).members().remove(2, step -> {});
        stop(2);
        awaitReady(1);
    }

    /** Both clusters have the same lineage, because the same node has founded them. */
    @Test
    void removedFounderThatStartsAfreshIsReportedAsASecondCluster() throws Exception {
        restartAll(1);
        awaitReady(1);
        restartAll(1, 2, 3);
        awaitReady(1, 2, 3);
        cluster.node(2).members().remove(1, step -> {});
        stop(1);
        awaitReady(2, 3);
        Files.move(cluster.data(1), directory.resolve("removed"));
        restartAll(1);
        awaitReady(1);
        restartAll(1, 2, 3);
        await(() -> cluster.nodes().values().stream()
                .noneMatch(node -> node.control().foreignNodes().isEmpty()));
    }

    /** Both have grown, so their members no longer come from the settings. */
    @Test
    void clustersThatGrewApartFindEachOtherThroughEqualPeers() throws Exception {
        for (int id : List.of(1, 3)) {
            start(id, cluster.peers(id));
            awaitReady(id);
            stopAll();
        }
        for (int[] pair : new int[][] {{1, 2}, {3, 4}}) {
            start(pair[0], cluster.peers(pair));
            start(pair[1], cluster.peers(pair));
            awaitReady(pair[0], pair[1]);
            stopAll();
        }
        for (int id = 1; id <= 4; id++) {
            start(id, cluster.peers(1, 2, 3, 4));
        }
        await(() -> cluster.nodes().values().stream()
                .allMatch(node -> node.control().foreignNodes().size() == 2));
    }

    @Test
    void votersThatHangAreNotDropped() throws Exception {
        for (int id = 1; id <= 3; id++) {
            start(id, cluster.peers(1, 2, 3));
        }
        awaitReady(1, 2, 3);
        stop(1);
        Semaphore goOn = new Semaphore(0);
        cluster.nodes()
                .values()
                .forEach(node -> node.local().requireDriver().loop().runOnLoop(goOn::acquireUninterruptibly));
        try {
            Election wrong = start(1, cluster.peers(1));
            await(() -> wrong.votingState().kind() == VotingState.Kind.VOTING, wrong::explain);
            assertThat(listVoters(wrong)).containsExactly(1, 2, 3);
        } finally {
            goOn.release(2);
        }
        awaitReady(1, 2, 3);
        assertThat(tokens).doesNotHaveDuplicates();
    }

    /** The nodes whose voters cannot change while they run. */
    enum Fixed {
        NAMED_ELECTIONS,
        NO_DATA_DIRECTORY,
        ATTACHED_KERNEL
    }

    private Election start(Fixed kind, int id, String peers) throws Exception {
        return switch (kind) {
            case NAMED_ELECTIONS ->
                cluster.add(
                        id,
                        cluster.startHost(cluster.builder(id, peers))
                                .election("duty")
                                .onElected(lead -> tokens.add(lead.token()))
                                .open());
            case ATTACHED_KERNEL ->
                start(id, peers, it -> it.attach(new AttachedStore().attachment.followsMembers(null)));
            case NO_DATA_DIRECTORY ->
                cluster.start(cluster.builder(id, peers).data(null).volatileData());
        };
    }

    @ParameterizedTest
    @EnumSource(Fixed.class)
    void fixedVotersChangeAtTheFullStopThatTheyAdvise(Fixed kind) throws Exception {
        start(kind, 1, cluster.peers(1));
        awaitReady(1);
        for (int id = 2; id <= 3; id++) {
            awaitNotReady(
                    start(kind, id, cluster.peers(1, 2, 3)), "stop all its nodes, and start them with the same peers");
        }
        for (Integer[] voters : new Integer[][] {{1, 2, 3}, {1, 2, 4, 5}}) {
            stopAll();
            for (int id : voters) {
                start(
                        kind,
                        id,
                        cluster.peers(List.of(voters).stream().mapToInt(n -> n).toArray()));
            }
            awaitReady(voters);
            await(() -> cluster.nodes().values().stream().anyMatch(Election::isLeader));
        }
        assertThat(tokens).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void volatileNodeVotesAgainAfterStopAndStart(int id) throws Exception {
        start(Fixed.NO_DATA_DIRECTORY, 1, cluster.peers(1, 2));
        start(Fixed.NO_DATA_DIRECTORY, 2, cluster.peers(1, 2));
        awaitReady(1, 2);
        await(() -> cluster.nodes().values().stream()
                .allMatch(node -> node.leadership().leader().isPresent()));
        cluster.node(id).stop();
        long term = cluster.node(3 - id).leadership().term();
        cluster.node(3 - id).stepDown(Duration.ofMillis(1));

        cluster.node(id).start();

        awaitReady(1, 2);
        await(() -> cluster.nodes().values().stream()
                .anyMatch(node -> node.isLeader() && node.leadership().term() > term));
    }

    /** After an edit the cluster has another lineage than the one that the same voters found anew. */
    @Test
    void stoppedVolatileNodeThatHasMissedARestartOfTheOthersAsksForItsOwn() throws Exception {
        start(Fixed.NO_DATA_DIRECTORY, 1, cluster.peers(1));
        awaitReady(1);
        for (int id = 2; id <= 3; id++) {
            awaitNotReady(start(Fixed.NO_DATA_DIRECTORY, id, cluster.peers(1, 2, 3)), "waits to be added");
        }
        stop(1);
        Election stopped = start(Fixed.NO_DATA_DIRECTORY, 1, cluster.peers(1, 2, 3));
        awaitReady(1, 2, 3);
        await(() -> stopped.leadership().leader().isPresent(), stopped::explain);
        stopped.stop();
        stop(2);
        stop(3);
        start(Fixed.NO_DATA_DIRECTORY, 2, cluster.peers(1, 2, 3));
        start(Fixed.NO_DATA_DIRECTORY, 3, cluster.peers(1, 2, 3));
        // With another safety level, a second process answers for node 1 that it is new, but gets no connection.
        try (Election other = cluster.builder(1, cluster.peers(1, 2, 3))
                .data(null)
                .volatileData()
                .safety(Safety.TOKENS)
                .build()
                .start()) {
            await(() -> cluster.nodes().values().stream().anyMatch(Election::isLeader), other::explain);
        }

        stopped.start();

        awaitNotReady(stopped, "Restart its process (stop() and start() are not enough)");
    }

    @Test
    void volatileNodeThatHasNeverVotedForgetsTheClusterAtStop() throws Exception {
        start(Fixed.NO_DATA_DIRECTORY, 1, cluster.peers(1));
        awaitReady(1);
        for (int id = 2; id <= 3; id++) {
            awaitNotReady(start(Fixed.NO_DATA_DIRECTORY, id, cluster.peers(1, 2, 3)), "waits to be added");
        }
        stop(1);
        cluster.nodes().values().forEach(Election::stop);

        for (Election newcomer : cluster.nodes().values()) {
            newcomer.start();
        }

        cluster.nodes().values().forEach(node -> awaitNotReady(node, "It is waiting for node 1 to start"));
        start(Fixed.NO_DATA_DIRECTORY, 1, cluster.peers(1, 2, 3));
        awaitReady(1, 2, 3);
    }

    /** Node 1 leaves the busy election closed after the edit, so only the term floor tells the new voters of its tokens. */
    @Test
    void newVotersElectAboveTheHighestTermOfAllNamedElections() throws Exception {
        start(Fixed.NAMED_ELECTIONS, 1, cluster.peers(1));
        awaitReady(1);
        for (int term = 1; term <= 3; term++) {
            try (Election busy = openBusyElection(1)) {
                await(busy::isLeader, busy::explain);
            }
        }
        stopAll();
        for (int id = 1; id <= 3; id++) {
            start(Fixed.NAMED_ELECTIONS, id, cluster.peers(1, 2, 3));
        }
        awaitReady(1, 2, 3);

        Election busy = openBusyElection(2);
        openBusyElection(3);
        await(() -> busy.leadership().leader().isPresent(), busy::explain);
        assertThat(busy.leadership().term()).isGreaterThan(3);
    }

    private Election openBusyElection(int id) {
        return cluster.host(id).election("busy").open();
    }

    @Test
    void peersInAnotherOrderSurviveAnUpgrade() throws Exception {
        for (int id = 1; id <= 3; id++) {
            startReleased(id, cluster.peers(3, 1, 2));
        }
        for (int id = 1; id <= 3; id++) {
            awaitReleasedVoters();
            stop(id);
            start(id, cluster.peers(3, 1, 2));
            awaitReady(1, 2, 3);
        }
        stop(2);
        start(2, cluster.peers(2, 3, 1));
        stop(3);
        awaitReady(1, 2, 3);
    }

    @Test
    void releasedNodeCountsAsARunningClusterThatNewNodesJoin() throws Exception {
        startReleased(3, cluster.peers(3));
        awaitReleasedVoters();
        awaitNotReady(start(1, cluster.peers(1, 2, 3)), "runs with the voters 3");
        awaitNotReady(start(2, cluster.peers(1, 2, 3)), "runs with the voters 3");
        for (int id = 1; id <= 2; id++) {
            stop(id);
            start(id, cluster.peers(1, 2, 3), ElectionBuilder::joinIfRunning);
        }
        awaitReady(1, 2, 3);
        assertThat(tokens).doesNotContain(1L);
    }

    @Test
    void releasedNodeWithNamedElectionsCountsAsARunningCluster() throws Exception {
        Path key = directory.resolve("key");
        new SharedKeyFile(key).create();
        Object old = ReleasedLibraries.OF_CHECKOUT
                .loadPrevious(ReleasedNode.class)
                .getConstructor(int.class, String.class, Path.class, Path.class)
                .newInstance(3, cluster.peers(3), cluster.data(3), key);
        released.put(3, (AutoCloseable) old);
        await(() -> ((IntSupplier) old).getAsInt() == 3);
        for (int id = 1; id <= 2; id++) {
            ElectionNode many = cluster.startHost(
                    cluster.builder(id, cluster.peers(1, 2, 3)).security(Security.key(key)));
            cluster.add(id, many.election("duty").open());
        }
        cluster.nodes().values().forEach(node -> awaitNotReady(node, "voters 3"));
    }

    @Test
    void releasedDirectoriesThatAreEditedGoOnWithTheRunningCluster() throws Exception {
        for (int id = 1; id <= 5; id++) {
            startReleased(id, cluster.peers(1, 2, 3, 4, 5));
        }
        awaitReleasedVoters();
        for (int id = 1; id <= 2; id++) {
            stop(id);
            start(id, cluster.peers(1, 2, 3));
            awaitReady(1, 2, 3, 4, 5);
        }
    }

    /** Nodes 1 and 2 cannot learn that node 3 leads alone, and are a majority of their own voters. */
    @Test
    void newNodesFoundNoClusterBesideANodeThatSendsNoReport() throws Exception {
        startReleased("0.6.0", 3, cluster.peers(3));
        awaitReleasedVoters();
        try (CapturedLog log = new CapturedLog(FoundingHost.class, "LOG")) {
            start(1, cluster.peers(1, 2, 3));
            start(2, cluster.peers(1, 2, 3));
            await(() -> log.has("n1: n3 runs release 0.6") && log.has("n2: n3 runs release 0.6"));
        }
        Thread.sleep(3_000); // longer than a node looks for a silent voter
        assertThat(tokens).isEmpty();

        stopAll();
        for (int id = 1; id <= 3; id++) {
            start(id, cluster.peers(1, 2, 3));
        }
        awaitReady(1, 2, 3);
        assertThat(tokens).isNotEmpty().doesNotContain(1L);
    }

    /** A restored cluster has no lineage, and the changed members of its other nodes would look newer. */
    @Test
    void forcedNodeOfARestoredClusterRefusesTheDroppedAndAcceptsAnObserver() throws Exception {
        start(1, cluster.peers(1), ElectionBuilder::restored);
        awaitReady(1);
        start(2, cluster.peers(1, 2), node -> node.restored().joinIfRunning());
        start(3, cluster.peers(1, 3), ElectionBuilder::joinIfRunning);
        awaitReady(1, 2, 3);
        stopAll();
        try (StoppedNode node = new StoppedNode(cluster.data(1))) {
            node.forceAlone(node.votes().listMembers().get(0));
        }
        Election forced = start(1, cluster.peers(1), ElectionBuilder::restored);
        awaitNotReady(start(2, cluster.peers(1, 2), ElectionBuilder::restored), "has dropped it");
        awaitNotReady(start(3, cluster.peers(1, 3)), "has dropped it");
        stop(2);
        stop(3);
        start(4, cluster.peers(1, 4) + "/observer");
        forced.members().add(4, cluster.address(4), step -> {});
        awaitReady(1, 4);
    }

    @Test
    void restoreBesideARunningNodeServesOnceThatIsRestoredToo() throws Exception {
        for (int id = 1; id <= 3; id++) {
            start(id, cluster.peers(1, 2, 3));
        }
        awaitReady(1, 2, 3);
        awaitNotReady(restore(1, UnaryOperator.identity()), "Restore the same backup there too");
        AwaitElection.awaitExplanation(restore(2, UnaryOperator.identity()), "n3=connected");
        restore(3, UnaryOperator.identity());
        awaitReady(1, 2, 3);

        // A single node that is restored again can still replace its earlier disk.
        restore(1, node -> node.replacesLostDisk());
        awaitReady(1, 2, 3);
    }

    private Election restore(int id, UnaryOperator<ElectionBuilder> more) throws Exception {
        stop(id);
        Files.move(
                cluster.data(id),
                Files.createTempDirectory(directory, "earlier").resolve("data"));
        return start(id, cluster.peers(1, 2, 3), node -> more.apply(node.restored()));
    }

    @Test
    void restoredNodesTakeCorrectedPeers() throws Exception {
        start(1, cluster.peers(1), ElectionBuilder::restored);
        awaitReady(1);
        stop(1);
        for (int id = 3; id >= 1; id--) {
            start(id, cluster.peers(1, 2, 3), ElectionBuilder::restored);
        }
        awaitReady(1, 2, 3);
    }
}
