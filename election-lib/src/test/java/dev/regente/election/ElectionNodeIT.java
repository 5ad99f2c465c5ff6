package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.election.AwaitElection.awaitState;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.support.ClusterTimes;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ElectionNodeIT {
    private static final long TIMEOUT_SECONDS = 300;

    @TempDir
    Path directory;

    @AutoClose
    private ElectionCluster cluster;

    /** The callbacks of each election on each node, with keys such as "n1 duty-1". */
    private final Map<String, List<String>> calls = new ConcurrentHashMap<>();
    /** The node that was elected with each token. Rule S1: a token of an election has one holder. */
    private final Map<String, Integer> holders = new ConcurrentHashMap<>();

    private final Set<String> twoHolders = ConcurrentHashMap.newKeySet();

    @BeforeEach
    void createCluster() throws Exception {
        cluster = new ElectionCluster("duties", directory, 3);
    }

    @AfterEach
    void closeAll() {
        cluster.stopAll();
        assertThat(twoHolders).as("tokens with two holders").isEmpty();
    }

    private ElectionNode start(int id) throws ElectionStartException {
        return cluster.startHost(cluster.builder(id));
    }

    /** A cluster of one node, which keeps nothing on a disk. */
    private ElectionNode startAlone() throws ElectionStartException {
        return cluster.startHost(SingleNode.builder("duties").volatileData());
    }

    private NamedElectionBuilder describe(int id, String name) {
        List<String> recorded = calls.computeIfAbsent("n" + id + " " + name, any -> new CopyOnWriteArrayList<>());
        return cluster.host(id)
                .election(name)
                .onElected(lead -> {
                    recorded.add("elected " + lead.token());
                    Integer other = holders.putIfAbsent(name + " " + lead.token(), id);
                    if (other != null && other != id) {
                        twoHolders.add(name + " " + lead.token());
                    }
                })
                .onRevoked((lead, reason) -> recorded.add("revoked " + lead.token() + " " + reason));
    }

    private void open(int id, List<String> names) {
        names.forEach(name -> describe(id, name).spread().open());
    }

    private static List<String> names(int count) {
        List<String> names = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            names.add("duty-" + i);
        }
        return names;
    }

    private Election on(int id, String name) {
        return cluster.host(id).find(name).orElseThrow();
    }

    /** Waits until these nodes vote for one of them in each election, and returns what each leader says of itself. */
    private Map<String, Leadership> awaitAgreement(List<String> names, int... ids) {
        Map<String, Leadership> leaders = new TreeMap<>();
        for (String name : names) {
            await(name, () -> {
                leaders.put(name, on(cluster.awaitLeader(name, ids), name).leadership());
                return leaders.get(name).self();
            });
        }
        return leaders;
    }

    private static int number(Leadership leadership) {
        return leadership.leader().orElseThrow().number();
    }

    @Test
    void manyElectionsAreSpreadAndSurviveNodeFailureAndRestart() throws Exception {
        // The failover waits for the end of the lease.
        cluster.useTimes(ClusterTimes.SHORT.withLease(Duration.ofSeconds(3)));
        List<String> names = names(200);
        for (int id = 1; id <= 3; id++) {
            start(id);
        }
        for (int id = 1; id <= 3; id++) {
            open(id, names);
        }
        Map<String, Leadership> before = awaitAgreement(names, 1, 2, 3);
        assertThat(before.values().stream().map(ElectionNodeIT::number).distinct())
                .as("the duties are spread")
                .containsExactlyInAnyOrder(1, 2, 3);

        // for the others this is like a kill: connections close, and no more messages arrive
        cluster.host(3).isolate(true);
        awaitAgreement(names, 1, 2).forEach((name, now) -> {
            if (number(before.get(name)) == 3) {
                assertThat(now.term()).as(name).isGreaterThan(before.get(name).term());
            } else {
                assertThat(now.leader()).as(name).isEqualTo(before.get(name).leader());
            }
        });

        cluster.host(3).isolate(false);
        Map<String, Leadership> highest = awaitAgreement(names, 1, 2, 3);

        cluster.stopAll();
        for (int id = 1; id <= 3; id++) {
            start(id);
            open(id, names);
        }
        awaitAgreement(names, 1, 2, 3)
                .forEach((name, now) -> assertThat(now.term())
                        .as(name)
                        .isGreaterThan(highest.get(name).term()));
    }

    @Test
    void handOffMovesOnlyOneElection() throws Exception {
        List<String> names = names(8);
        for (int id = 1; id <= 3; id++) {
            start(id);
            open(id, names);
        }
        Map<String, Leadership> leaders = awaitAgreement(names, 1, 2, 3);
        String moved = names.get(0);
        int old = number(leaders.get(moved));
        int target = old % 3 + 1;
        // the other nodes may know a leader before its own callback runs
        await(
                () -> names.stream()
                        .allMatch(name -> calls.get("n" + number(leaders.get(name)) + " " + name)
                                .contains("elected " + leaders.get(name).term())),
                () -> "not all leaders were told: " + calls);
        Map<String, List<String>> before = new TreeMap<>();
        calls.forEach((name, all) -> before.put(name, List.copyOf(all)));
        AwaitElection.awaitSuccessor(on(old, moved), target);
        assertThat(on(old, moved).handOff(target).join().done()).isTrue();
        assertThat(cluster.awaitLeader(moved, 1, 2, 3)).isEqualTo(target);
        calls.forEach((name, all) -> {
            if (!name.endsWith(" " + moved)) {
                assertThat(all).as(name).isEqualTo(before.get(name));
            }
        });
        List<String> left = calls.get("n" + old + " " + moved);
        await(() -> left.get(left.size() - 1).endsWith("HANDED_OFF"), () -> "the old leader was told " + left);
    }

    @Test
    void electionsCanBeOpenedAndClosedInAnyOrder() throws Exception {
        // An election that is not open on all nodes listens for a leader for one timeout.
        cluster.useTimes(ClusterTimes.LONG.withTimeout(ClusterTimes.SHORT.timeout()));
        for (int id = 1; id <= 3; id++) {
            start(id);
        }
        open(1, List.of("early"));
        open(2, List.of("late"));
        open(2, List.of("early"));
        awaitAgreement(List.of("early"), 1, 2);
        assertThat(on(2, "late").leadership().leader())
                .as("one of three has no majority")
                .isEmpty();
        assertThat(on(2, "late").explain().toString()).contains("n1=connected, but the election is not open there");
        open(3, List.of("late", "early"));
        int late = cluster.awaitLeader("late", 2, 3);
        int leader = cluster.awaitLeader("early", 1, 2, 3);
        Election old = on(leader, "early");
        long token = old.lead().orElseThrow().token();

        old.close();
        assertThat(calls.get("n" + leader + " early")).last().asString().isEqualTo("revoked " + token + " CLOSED");
        assertThat(old.isLeader()).isFalse();
        assertThat(old.handOff(0).get(5, TimeUnit.MINUTES).reason()).isEqualTo("closed");
        assertThat(cluster.host(leader).find("early")).isEmpty();
        cluster.awaitLeader(
                "early", IntStream.of(1, 2, 3).filter(id -> id != leader).toArray());
        assertThat(cluster.awaitLeader("late", 2, 3)).isEqualTo(late);
        // when it is opened again, it remembers its promises and follows
        open(leader, List.of("early"));
        assertThat(awaitAgreement(List.of("early"), 1, 2, 3).get("early").term())
                .isGreaterThan(token);
    }

    /** The event loop is busy while an election is closed and opened again, and a thread still uses the closed one. */
    @Test
    void requestToClosedElectionDoesNotReachNextOneOfSameName() throws Exception {
        ElectionNode node = startAlone();
        CountDownLatch busy = new CountDownLatch(1);
        CountDownLatch free = new CountDownLatch(1);
        Election before = node.election("duty").open();
        awaitState(before, Election::isLeader);
        node.election("other")
                .metrics(new ElectionMetrics() {
                    @Override
                    public void elected(long token) {
                        busy.countDown();
                        try {
                            free.await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
                        } catch (InterruptedException e) {
                            Thread.currentThread().interrupt();
                        }
                    }
                })
                .open();
        assertThat(busy.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
        Thread closer = new Thread(before::close);
        closer.start();
        await(() -> node.find("duty").isEmpty(), () -> "it is still open");
        Election after = node.election("duty").open();
        before.control().request(new ElectionRequest.Eligible(false, "the old one is ill"));
        free.countDown();
        closer.join();
        awaitState(after, Election::isLeader);
    }

    /** Hundreds of elections depend on one database: one thread checks it for all of them. */
    @Test
    void eligibilityCheckOfNodeRunsOnOneThreadForAllElections() throws Exception {
        AtomicReference<Eligibility> database = new AtomicReference<>(Eligibility.eligible());
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        ElectionNode node = cluster.startHost(SingleNode.builder("duties")
                .volatileData()
                .eligibleWhen(
                        () -> {
                            threads.add(Thread.currentThread());
                            return database.get();
                        },
                        Duration.ofMillis(20),
                        Duration.ofSeconds(5)));
        List<String> names = names(300);
        names.forEach(name -> node.election(name).open());
        await(() -> node.elections().stream().allMatch(Election::isLeader), () -> "not all lead");
        database.set(Eligibility.mustNotLead("no database"));
        await(() -> node.elections().stream().noneMatch(Election::isLeader), () -> "some lead");
        // until the timer of the step-down has fired, the explanation names the step-down
        awaitState(on(1, "duty-7"), duty -> duty.explain().toString().contains("no database"));
        database.set(Eligibility.eligible());
        await(() -> node.elections().stream().allMatch(Election::isLeader), () -> "not all lead again");
        assertThat(threads).hasSize(1);
    }

    /** The check of one election hangs forever: other checks still run, and closing does not wait for it. */
    @Test
    void hangingEligibilityCheckBlocksNeitherOtherElectionsNorClose() throws Exception {
        ElectionNode node = startAlone();
        CountDownLatch never = new CountDownLatch(1);
        Election hangs = node.election("hangs")
                .eligibleWhen(
                        () -> {
                            never.await();
                            return Eligibility.eligible();
                        },
                        Duration.ofMillis(20),
                        Duration.ofMillis(50))
                .open();
        Election other =
                node.election("other").eligibleWhen(Eligibility::eligible).open();
        awaitState(other, Election::isLeader);
        awaitExplanation(hangs, "has not answered within 50 ms");
        hangs.close();
        node.close();
        assertThat(node.isRunning()).isFalse();
        never.countDown();
    }

    /** A volatile node forgets its promises when its process ends, not when an election is closed. */
    @Test
    void reopenedElectionOfVolatileNodeGetsLargerToken() throws Exception {
        ElectionNode node = startAlone();
        long last = 0;
        for (int life = 1; life <= 3; life++) {
            Election election = node.election("duty").open();
            awaitState(election, Election::isLeader);
            assertThat(election.lead().orElseThrow().token())
                    .as("token of life %d", life)
                    .isGreaterThan(last);
            last = election.lead().orElseThrow().token();
            election.close();
        }
    }

    /** A node may open and close any number of elections, so closed ones must not stay in memory. */
    @Test
    void closedElectionIsGarbageCollected() throws Exception {
        start(1);
        WeakReference<Election> closed = openAndClose();
        await(
                () -> {
                    System.gc();
                    return closed.get() == null;
                },
                () -> "something still knows it");
    }

    private WeakReference<Election> openAndClose() {
        Election election = cluster.host(1).election("once").open();
        election.handOff(0).join();
        election.close();
        return new WeakReference<>(election);
    }

    @Test
    void invalidOpenIsRejected() throws Exception {
        ElectionNode unstarted = cluster.builder(1).buildNode();
        assertThatThrownBy(() -> unstarted.election("a").open())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("not started");
        start(1);
        open(1, List.of("a"));
        assertThatThrownBy(() -> cluster.host(1).election("a").open())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("open on this node already");
        assertThatThrownBy(() -> cluster.host(1).election("")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> cluster.builder(2).onElected(lead -> {}).buildNode())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("onElected");
        cluster.host(1).close();
        assertThatThrownBy(() -> cluster.host(1).election("b").open())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("stopped");
    }

    /** A name that {@code find} reports as free can be opened at once, even while another thread still closes it. */
    @Test
    void electionCanBeReopenedWhilePreviousOneIsClosing() throws Exception {
        ElectionNode node = start(1);
        for (int round = 1; round <= 100; round++) {
            Election before = node.election("duty").open();
            Thread closer = new Thread(before::close);
            closer.start();
            while (node.find("duty").isPresent()) {
                assertThat(Thread.interrupted()).as("timed out").isFalse();
                Thread.onSpinWait();
            }
            Election after = node.election("duty").open();
            closer.join();
            after.close();
            assertThat(node.isRunning()).as("after %d rounds", round).isTrue();
        }
    }
}
