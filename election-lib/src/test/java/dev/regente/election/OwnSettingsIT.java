package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitExplanation;
import static dev.regente.election.AwaitElection.awaitState;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.net.LoopbackPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A setting that only one node knows keeps its effect. Without such a setting, the voter with the highest number leads. */
class OwnSettingsIT {
    @TempDir
    Path directory;

    private final Map<Integer, Election> nodes = new TreeMap<>();
    private final Set<Integer> elected = ConcurrentHashMap.newKeySet();
    private List<Integer> ports;
    private Algorithm algorithm = Algorithm.BULLY;
    private int special;
    private String setting = "";

    @BeforeEach
    void findPorts() throws Exception {
        ports = LoopbackPorts.find(5);
    }

    @AfterEach
    void stopAll() {
        nodes.values().forEach(Election::close);
    }

    private String address(int id) {
        return "127.0.0.1:" + ports.get(id - 1);
    }

    private String peers(int... ids) {
        return IntStream.of(ids).mapToObj(id -> id + "=" + address(id)).collect(Collectors.joining(","));
    }

    private ElectionBuilder node(int id, String peers) {
        ElectionBuilder builder = Election.builder("own")
                .node(id)
                .peers(peers)
                .data(directory.resolve("n" + id))
                .algorithm(algorithm)
                .heartbeat(Duration.ofMillis(40))
                .timeout(Duration.ofMillis(250))
                .lease(Duration.ofMillis(250))
                .preemption(Preemption.afterStable(Duration.ofMillis(300)))
                .withoutWarmUp()
                .onElected(lead -> elected.add(id));
        return switch (id == special ? setting : "") {
            case "" -> builder;
            case "witness" -> builder.role(Role.WITNESS);
            case "never" -> builder.priority(ElectionBuilder.NEVER);
            default -> builder.priority(Integer.parseInt(setting));
        };
    }

    private Election start(ElectionBuilder builder) throws ElectionStartException {
        Election election = builder.build();
        nodes.put(election.config().self().number(), election);
        return election.start();
    }

    /** Waits until all nodes vote, know the setting, and follow this leader. */
    private void awaitLeader(int id, String event) {
        await(
                () -> nodes.values().stream()
                        .allMatch(node -> node.votingState().kind() == VotingState.Kind.VOTING
                                && node.control().reachableVoters().orElseThrow() == nodes.size()
                                && knowsSetting(node)
                                && node.leadership().leader().equals(Optional.of(NodeId.of(id)))),
                () -> "after " + event + ": "
                        + nodes.values().stream().map(Election::explain).toList());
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
            start(node(founder, peers(2, 3, 4)));
        }
        awaitLeader(first, "the start");

        start(node(1, peers(1, 2, 3, 4)).joinIfRunning());
        awaitLeader(afterJoin, "a join");

        Members members = nodes.get(1).members();
        start(node(5, peers(1, 2, 3, 4, 5) + "/observer"));
        members.add(5, address(5), step -> {});
        awaitLeader(last, "a promotion");

        members.remove(3, step -> {});
        nodes.remove(3).close();
        awaitLeader(last, "a removal");

        nodes.get(id).stop();
        nodes.get(id).start();
        awaitLeader(last, "a restart");

        nodes.remove(id).close();
        start(node(id, peers(1, 2, 4, 5)).data(directory.resolve("new")).replacesLostDisk());
        awaitLeader(last, "a replaced disk");

        if (own.equals("never") || own.equals("witness")) {
            assertThat(elected).doesNotContain(id);
            assertThat(members.list()).anyMatch(each -> each.id() == id && each.role() == Role.WITNESS);
        }
        stopAll();
        assertThat(Members.stored(directory.resolve("new")).orElseThrow().peers())
                .doesNotContain("witness");
    }

    @Test
    void lastWitnessLeadsIfItsCheckAllowsItUntilAVoterIsAdded() throws Exception {
        Members members = start(node(2, peers(2))).members();
        members.add(1, address(1) + "/observer", step -> {});
        stopAll();
        special = 2;
        setting = "never";
        AtomicBoolean isFit = new AtomicBoolean();
        Election witness = start(node(2, peers(1, 2))
                .eligibleWhen(
                        () -> isFit.get() ? Eligibility.eligible() : Eligibility.notEligible("unfit"),
                        Duration.ofMillis(10),
                        Duration.ofMinutes(5)));
        awaitExplanation(witness, "unfit");
        isFit.set(true);
        awaitState(witness, Election::isLeader);

        start(node(1, peers(2, 1) + "/observer"));
        members.add(1, address(1), step -> {});
        awaitLeader(1, "a voter was added");
        assertThatThrownBy(() -> members.remove(1, step -> {})).hasMessageContaining("the only node that may lead");
    }

    @Test
    void failedCheckDoesNotCancelThePauseOfAStepDown() throws Exception {
        AtomicBoolean isFit = new AtomicBoolean(true);
        Election election = start(node(1, peers(1))
                .preemption(Preemption.sticky())
                .lease(Duration.ofMinutes(5))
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
        Election election = start(node(1, peers(1))
                .timeout(Duration.ofMinutes(1))
                .lease(Duration.ofMinutes(1))
                .preemption(Preemption.sticky()));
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
