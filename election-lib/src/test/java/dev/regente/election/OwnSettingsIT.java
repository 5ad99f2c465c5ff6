package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.election.AwaitElection.awaitState;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.support.ClusterTimes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A setting that only one node knows keeps its effect. Without such a setting, the voter with the highest number leads. */
class OwnSettingsIT {
    @TempDir
    Path directory;

    @AutoClose
    private ElectionCluster cluster;

    private final Set<Integer> elected = ConcurrentHashMap.newKeySet();
    private Algorithm algorithm = Algorithm.BULLY;
    private int special;
    private String setting = "";

    /** Each step waits for the hold-down of the preferred leader, so the times are short. */
    @BeforeEach
    void createCluster() throws Exception {
        cluster = new ElectionCluster("own", directory, 5);
        cluster.useTimes(ClusterTimes.SHORT);
    }

    private ElectionBuilder node(int id, String peers) {
        ElectionBuilder builder = cluster.builder(id, peers)
                .algorithm(algorithm)
                .preemption(Preemption.afterStable(cluster.times().holdDown()))
                .onElected(lead -> elected.add(id));
        return switch (id == special ? setting : "") {
            case "" -> builder;
            case "witness" -> builder.role(Role.WITNESS);
            case "never" -> builder.priority(ElectionBuilder.NEVER);
            default -> builder.priority(Integer.parseInt(setting));
        };
    }

    /** Waits until all nodes vote, know the setting, and follow this leader. */
    private void awaitLeader(int id, String event) {
        await(
                () -> cluster.nodes().values().stream()
                        .allMatch(node -> node.votingState().kind() == VotingState.Kind.VOTING
                                && node.control().reachableVoters().orElseThrow()
                                        == cluster.nodes().size()
                                && knowsSetting(node)
                                && node.leadership().leader().equals(Optional.of(NodeId.of(id)))),
                () -> "after " + event + ": "
                        + cluster.nodes().values().stream()
                                .map(Election::explain)
                                .toList());
    }

    private boolean knowsSetting(Election node) {
        return node.control().members().keySet().stream()
                .allMatch(each -> (each.id().number() == special)
                        == (each.role() == Roster.Role.WITNESS || each.priority() != 0));
    }

    /** Nodes 2 to 4 found the cluster. Node 1 joins, node 5 is promoted, and node 3 is removed. */
    @ParameterizedTest
    @CsvSource({
        // the node and its setting; the leader at first, after the join, and from the promotion on
        "BULLY, 4, never, 3, 3, 5",
        "RING, 4, witness, 3, 3, 5",
        "BULLY, 2, 9, 2, 2, 2",
        "RING, 1, 9, 4, 1, 1",
        "BULLY, 5, never, 4, 4, 4",
        "RING, 5, -1, 4, 4, 4"
    })
    void settingDecidesWhoLeadsAfterEachEvent(Algorithm chosen, int id, String own, int first, int afterJoin, int last)
            throws Exception {
        algorithm = chosen;
        special = id;
        setting = own;
        for (int founder = 2; founder <= 4; founder++) {
            cluster.start(node(founder, cluster.peers(2, 3, 4)));
        }
        awaitLeader(first, "the start");

        cluster.start(node(1, cluster.peers(1, 2, 3, 4)).joinIfRunning());
        awaitLeader(afterJoin, "a join");

        Members members = cluster.node(1).members();
        cluster.start(node(5, cluster.peers(1, 2, 3, 4, 5) + "/observer"));
        members.add(5, cluster.address(5), step -> {});
        awaitLeader(last, "a promotion");

        members.remove(3, step -> {});
        cluster.stop(3);
        awaitLeader(last, "a removal");

        cluster.node(id).stop();
        cluster.node(id).start();
        awaitLeader(last, "a restart");

        cluster.stop(id);
        cluster.start(node(id, cluster.peers(1, 2, 4, 5))
                .data(directory.resolve("new"))
                .replacesLostDisk());
        awaitLeader(last, "a replaced disk");

        if (own.equals("never") || own.equals("witness")) {
            assertThat(elected).doesNotContain(id);
            assertThat(members.list()).anyMatch(each -> each.id() == id && each.role() == Role.WITNESS);
        }
        cluster.stopAll();
        assertThat(Members.stored(directory.resolve("new")).orElseThrow().peers())
                .doesNotContain("witness");
    }

    @Test
    void lastWitnessLeadsIfItsCheckAllowsItUntilAVoterIsAdded() throws Exception {
        Members members = cluster.start(node(2, cluster.peers(2))).members();
        members.add(1, cluster.address(1) + "/observer", step -> {});
        cluster.stopAll();
        special = 2;
        setting = "never";
        AtomicBoolean isFit = new AtomicBoolean();
        Election witness = cluster.start(node(2, cluster.peers(1, 2))
                .eligibleWhen(
                        () -> isFit.get() ? Eligibility.eligible() : Eligibility.notEligible("unfit"),
                        Duration.ofMillis(10),
                        Duration.ofMinutes(5)));
        awaitExplanation(witness, "unfit");
        isFit.set(true);
        awaitState(witness, Election::isLeader);

        cluster.start(node(1, cluster.peers(2, 1) + "/observer"));
        members.add(1, cluster.address(1), step -> {});
        awaitLeader(1, "a voter was added");
        assertThatThrownBy(() -> members.remove(1, step -> {})).hasMessageContaining("the only node that may lead");
    }

    @Test
    void failedCheckDoesNotCancelThePauseOfAStepDown() throws Exception {
        cluster.useTimes(ClusterTimes.ENDLESS);
        AtomicBoolean isFit = new AtomicBoolean(true);
        Election election = cluster.start(node(1, cluster.peers(1))
                .preemption(Preemption.sticky())
                .eligibleWhen(
                        () -> isFit.get() ? Eligibility.eligible() : Eligibility.mustNotLead("unfit"),
                        Duration.ofMillis(10),
                        Duration.ofMinutes(5)));
        awaitState(election, Election::isLeader);
        Thread test = Thread.currentThread();
        Semaphore checkMayGoOn = new Semaphore(0);
        Semaphore resumed = new Semaphore(0);
        holdRequests(election, requester -> !requester.equals(test), checkMayGoOn, resumed);

        isFit.set(false);
        await(checkMayGoOn::hasQueuedThreads);
        election.stepDown(Duration.ofHours(1));
        resumed.acquire();
        checkMayGoOn.release();
        resumed.acquire();
        // The first answer may precede a timer that is due.
        election.explain();
        assertThat(election.explain().detail("because").orElseThrow()).contains("stepped-down");
    }

    @Test
    void laterStepDownCancelsThePauseOfOneThatStillWaitsForTheWork() throws Exception {
        cluster.useTimes(ClusterTimes.ENDLESS);
        Election election = cluster.start(node(1, cluster.peers(1)).preemption(Preemption.sticky()));
        await(election::isLeader);
        Semaphore firstMayGoOn = new Semaphore(0);
        Semaphore resumed = new Semaphore(0);
        AtomicBoolean isFirst = new AtomicBoolean(true);
        holdRequests(election, requester -> isFirst.getAndSet(false), firstMayGoOn, resumed);

        election.stepDown(Duration.ofHours(1));
        await(firstMayGoOn::hasQueuedThreads);
        election.stepDown(Duration.ZERO);
        resumed.acquire();
        firstMayGoOn.release();
        resumed.acquire();
        await(election::isLeader);
    }

    private static void holdRequests(
            Election election, Predicate<Thread> isHeld, Semaphore mayGoOn, Semaphore resumed) {
        election.control().waitFor(new PausableWork() {
            @Override
            public void pause() {}

            @Override
            public Optional<String> awaitEnd(Thread requester, BooleanSupplier leads) {
                if (isHeld.test(requester)) {
                    mayGoOn.acquireUninterruptibly();
                }
                return Optional.empty();
            }

            @Override
            public void resume() {
                resumed.release();
            }
        });
    }
}
