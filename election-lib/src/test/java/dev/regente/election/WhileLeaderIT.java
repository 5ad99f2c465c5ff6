package dev.regente.election;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.observe.Health;
import dev.regente.election.platform.NanoClock;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.support.ClusterTimes;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The promises of {@code whileLeader}, on real nodes. An interrupted task returns only when the test lets it. */
class WhileLeaderIT {

    private static final Duration NO_LIMIT = Duration.ofMinutes(10);

    enum Kind {
        SINGLE,
        NAMED,
        DATABASE
    }

    enum Ending {
        CLOSE,
        HAND_OFF,
        STEP_DOWN,
        PREEMPTION
    }

    @TempDir
    Path directory;

    /** Lines such as {@code 1 begins}, in their order. */
    private final List<String> work = new CopyOnWriteArrayList<>();

    private final Semaphore mayReturn = new Semaphore(0);
    private CountDownLatch mayBegin = new CountDownLatch(0);
    private ElectionCluster cluster;
    private final List<Process> processes = new ArrayList<>();

    @BeforeEach
    void createCluster() throws Exception {
        cluster = new ElectionCluster("work", directory, 3);
    }

    @AfterEach
    void closeAll() throws Exception {
        mayReturn.release(1000);
        cluster.close();
        processes.forEach(Process::destroyForcibly);
    }

    private LeaderTask createTask(int id) {
        return lead -> {
            mayBegin.await();
            work.add(id + " begins");
            try {
                new Semaphore(0).acquire();
            } finally {
                work.add(id + " is interrupted");
                mayReturn.acquire();
                work.add(id + " returns" + (lead.isValid() ? "" : " too late"));
            }
        };
    }

    private Election start(int id, ElectionBuilder node) throws Exception {
        // A task may use its node before start() has returned.
        return cluster.add(id, node.build()).start();
    }

    private Election startAlone(UnaryOperator<ElectionBuilder> more) throws Exception {
        return start(1, more.apply(cluster.builder(1, cluster.peers(1))));
    }

    private void start(Kind kind, int id, Preemption preemption) throws Exception {
        if (kind == Kind.NAMED) {
            ElectionNode many = cluster.startHost(cluster.builder(id).preemption(preemption));
            cluster.add(
                    id,
                    many.election("duty").whileLeader(createTask(id), NO_LIMIT).open());
        } else if (kind == Kind.SINGLE) {
            start(id, cluster.builder(id).preemption(preemption).whileLeader(createTask(id), NO_LIMIT));
        } else {
            start(id, nodeOfDatabase().whileLeader(createTask(id), NO_LIMIT));
        }
    }

    /** A cluster is founded only with all its voters, so node 3 takes part without being a candidate, and stops. */
    private void foundWithNode3(Kind kind, Preemption preemption) throws Exception {
        ElectionBuilder third = cluster.builder(3).preemption(preemption).priority(ElectionBuilder.NEVER);
        if (kind == Kind.NAMED) {
            try (ElectionNode many = third.buildNode().start()) {
                AwaitElection.awaitVoters(List.of(
                        cluster.node(1), cluster.node(2), many.election("duty").open()));
            }
        } else if (kind == Kind.SINGLE) {
            try (Election single = third.build().start()) {
                AwaitElection.awaitVoters(List.of(cluster.node(1), cluster.node(2), single));
            }
        }
    }

    /** Starts a leader with these settings, and a follower without a task to which it may transfer the leadership. */
    private Election startWithFollower(UnaryOperator<ElectionBuilder> more) throws Exception {
        Election leader = start(1, more.apply(nodeOfDatabase()));
        await(leader::isLeader);
        start(2, nodeOfDatabase());
        AwaitElection.awaitSuccessor(leader, 2);
        return leader;
    }

    private ElectionBuilder nodeOfDatabase() {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:" + directory.getFileName() + ";DB_CLOSE_DELAY=-1");
        return cluster.builder(JdbcRegister.of(database));
    }

    private int awaitWorker() {
        await(() -> work.size() == 1, () -> work);
        return Integer.parseInt(work.get(0).split(" ")[0]);
    }

    /** Opens {@link #mayBegin} once all nodes agree. A node that starts late can make the leader change its token. */
    private int awaitWorkerOfSettledCluster() {
        cluster.awaitLeader();
        mayBegin.countDown();
        return awaitWorker();
    }

    /** Waits until the leader has renewed its lease, which shows that it goes on leading. */
    private static void awaitRenewal(Election leader) {
        Lead lead = leader.lead().orElseThrow();
        long[] shortest = {Long.MAX_VALUE};
        await(() -> {
            long left = lead.remaining().toNanos();
            assertThat(left).isPositive();
            shortest[0] = Math.min(shortest[0], left);
            return left > shortest[0];
        });
    }

    @ParameterizedTest
    @CsvSource({
        "SINGLE, CLOSE",
        "SINGLE, HAND_OFF",
        "SINGLE, STEP_DOWN",
        "SINGLE, PREEMPTION",
        "NAMED, CLOSE",
        "NAMED, HAND_OFF",
        "NAMED, PREEMPTION",
        "DATABASE, CLOSE",
        "DATABASE, HAND_OFF",
        "DATABASE, STEP_DOWN"
    })
    void successorBeginsAfterTheTaskHasReturned(Kind kind, Ending ending) throws Exception {
        boolean preempts = ending == Ending.PREEMPTION;
        Preemption preemption = preempts ? Preemption.afterStable(Duration.ofSeconds(6)) : Preemption.sticky();
        if (preempts) {
            // Node 3 waits for its hold-down, which is longer than the lease.
            cluster.useTimes(ClusterTimes.of(Duration.ofSeconds(5)));
        }
        mayBegin = new CountDownLatch(1);
        for (int id = 1; id <= (preempts ? 2 : 3); id++) {
            start(kind, id, preemption);
        }
        if (preempts) {
            foundWithNode3(kind, preemption);
        }
        int first = awaitWorkerOfSettledCluster();
        Election leader = cluster.node(first);
        awaitRenewal(leader);
        AwaitElection.awaitSuccessor(leader, 0);
        CompletableFuture<?> call = switch (ending) {
            case CLOSE -> CompletableFuture.runAsync(leader::close, task -> new Thread(task).start());
            case HAND_OFF -> leader.handOff(0);
            case STEP_DOWN -> CompletableFuture.runAsync(() -> leader.stepDown(NO_LIMIT), Runnable::run);
            case PREEMPTION -> {
                start(kind, 3, preemption);
                yield CompletableFuture.completedFuture(null);
            }
        };
        await(() -> work.size() > 1, () -> work);
        awaitRenewal(leader);
        assertThat(work).containsExactly(first + " begins", first + " is interrupted");

        mayReturn.release();
        call.join();
        await(() -> work.size() > 3, () -> work);
        assertThat(work.get(2)).isEqualTo(first + " returns");
        assertThat(work.get(3)).endsWith(" begins").doesNotStartWith(first + " ");
    }

    @Test
    void atTheLimitATransferIsRefusedAndAShutdownProceeds() throws Exception {
        List<ElectionEvent> refusals = new CopyOnWriteArrayList<>();
        Election node =
                startWithFollower(it -> it.listener(refusals::add).whileLeader(createTask(1), Duration.ofMillis(100)));
        awaitWorker();
        assertThat(node.handOff(0).join().reason()).isEqualTo("the-task-has-not-returned");
        await(() -> work.size() == 2);
        awaitRenewal(node);
        assertThat(work).as("no second task runs beside the first").hasSize(2);
        assertThat(Health.whyNotLive(node).orElseThrow()).contains("has not returned", "WhileLeaderIT");

        mayReturn.release();
        await(() -> work.size() == 4, () -> work);
        assertThat(work).containsExactly("1 begins", "1 is interrupted", "1 returns", "1 begins");

        cluster.node(2).close();
        node.stop();
        assertThat(node.isLeader()).isFalse();
        assertThat(work).doesNotContain("1 returns too late");
        node.start();
        await(() -> refusals.toString().contains("of an earlier leadership"), () -> refusals);
        assertThat(node.isLeader()).isFalse();
        mayReturn.release();
        await(() -> work.size() == 7, () -> work);
        assertThat(work.subList(4, 7)).containsExactly("1 is interrupted", "1 returns too late", "1 begins");
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void refusedPreemptionIsNotRepeatedForATargetThatHasStopped(boolean startsAgain) throws Exception {
        cluster.useTimes(ClusterTimes.LONG.withTimeout(ClusterTimes.SHORT.timeout()));
        mayBegin = new CountDownLatch(1);
        List<String> trace = new CopyOnWriteArrayList<>();
        for (int id = 1; id <= 3; id++) {
            start(
                    id,
                    cluster.builder(id)
                            .preemption(Preemption.afterStable(NO_LIMIT))
                            .trace(trace::add)
                            .whileLeader(createTask(id), Duration.ofMillis(100)));
        }
        int first = awaitWorkerOfSettledCluster();
        Election leader = cluster.node(first);
        Election target = cluster.node(first % 3 + 1);
        AwaitElection.awaitSuccessor(leader, 0);
        assertThat(leader.handOff(0).join().done()).isFalse();
        ElectionDriver driver = leader.local().requireDriver();
        var request = new ElectionNotice.HandOffWanted(
                target.config().self(), leader.lead().orElseThrow().token());
        driver.loop()
                .submit(() -> {
                    driver.onNotice(request, NanoClock.nanos());
                    return true;
                })
                .join();

        target.stop();
        // By then, each acknowledgement from before the stop is outdated.
        long outdatedNanos = NanoClock.nanos() + leader.config().timeout().toNanos();
        if (startsAgain) {
            target.start();
            await(() -> driver.loop()
                    .submit(() -> driver.setup.election().isAcknowledgedBy(request.target(), outdatedNanos))
                    .join()
                    .orElseThrow());
        } else {
            await(() -> NanoClock.nanos() - outdatedNanos > 0);
            awaitRenewal(leader);
            awaitRenewal(leader);
        }
        mayReturn.release();
        await(() -> work.size() == 4, () -> work);
        assertThat(work).endsWith(first + " begins");
        awaitRenewal(leader);
        assertThat(trace).filteredOn(line -> line.contains("not-heard-lately")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"SINGLE", "NAMED", "DATABASE"})
    void nodeWhoseTaskOutlastsItsLeadershipIsNoCandidateUntilItReturns(Kind kind) throws Exception {
        mayBegin = new CountDownLatch(1);
        for (int id = 1; id <= 3; id++) {
            start(kind, id, Preemption.sticky());
        }
        int first = awaitWorkerOfSettledCluster();
        Election old = cluster.node(first);
        ElectionDriver driver = old.local().requireDriver();
        long token = old.lead().orElseThrow().token();
        driver.loop().runOnLoop(() -> driver.ask(new ElectionAsk.Expired(token)));
        await(() -> work.size() == 3, () -> work);
        await(() -> old.explain().toSentence().matches(".*no candidate until it has.*WhileLeaderIT.*"), old::explain);
        assertThat(old.isLeader()).isFalse();
        Election next = cluster.nodes().values().stream()
                .filter(Election::isLeader)
                .findAny()
                .orElseThrow();
        // Ask the kernel directly, because handOff would first wait for the successor's task.
        ElectionDriver successor = next.local().requireDriver();
        var transfer = new ElectionAsk.HandOff(old.config().self());
        await(() -> {
            HandOffResult result = successor
                    .loop()
                    .submit(() -> successor.state.handOff(transfer.target(), () -> successor.ask(transfer)))
                    .join()
                    .orElseThrow();
            assertThat(result.done()).isFalse();
            return result.reason().equals("says-that-it-cannot-lead");
        });

        mayReturn.release(1000);
        await(() -> next.handOff(transfer.target().number()).join().done() || old.isLeader());
    }

    /** Ends the leadership of a single node, and lets it win as if its kernel had not yet learned of the old task. */
    private static void electBesideOldTask(Election node) {
        ElectionDriver driver = node.local().requireDriver();
        long token = node.lead().orElseThrow().token();
        driver.loop().runOnLoop(() -> {
            driver.ask(new ElectionAsk.Expired(token));
            driver.loop().runOnLoop(() -> driver.ask(new ElectionAsk.Eligible(true, "")));
        });
    }

    private void letOldTaskReturn() {
        mayReturn.release();
        await(() -> !cluster.node(1).local().state.task.isLeftOver());
    }

    @Test
    void newLeaderGoesOnIfItsOldTaskReturnsDuringTheNoticeOfItsElection() throws Exception {
        List<Long> tokens = new CopyOnWriteArrayList<>();
        // This call runs on the event loop, between the driver's two checks for a left-over task.
        ElectionMetrics pausesLoop = new ElectionMetrics() {
            @Override
            public void elected(long token) {
                tokens.add(token);
                if (tokens.size() == 2) {
                    letOldTaskReturn();
                }
            }
        };
        Election node = startAlone(it -> it.metrics(pausesLoop).whileLeader(createTask(1), NO_LIMIT));
        awaitWorker();
        electBesideOldTask(node);

        await(() -> work.size() >= 4 || tokens.size() > 2, () -> work);
        // A step-down would have ended the leadership before the loop runs another task.
        node.local().requireDriver().loop().submit(() -> true).join();
        assertThat(node.lead().map(Lead::token)).as("the second leadership").contains(tokens.get(1));
    }

    @Test
    void newTokenIsNoLossButItsTaskWaits() throws Exception {
        List<RevokeReason> reasons = new CopyOnWriteArrayList<>();
        Election node = startAlone(
                it -> it.onRevoked((lead, reason) -> reasons.add(reason)).whileLeader(createTask(1), NO_LIMIT));
        awaitWorker();
        node.control().request(new ElectionRequest.TermFloor(40));
        await(() -> node.lead().filter(lead -> lead.token() > 40).isPresent() && work.size() == 2);
        awaitRenewal(node);
        mayReturn.release();
        await(() -> work.size() == 4, () -> work);
        assertThat(work).endsWith("1 returns too late", "1 begins");
        assertThat(reasons).containsExactly(RevokeReason.RENEWED);
    }

    @Test
    void blockedLoopStopsTheTaskAndCloseWaitsForItWithoutALease() throws Exception {
        cluster.useTimes(ClusterTimes.of(Duration.ofSeconds(3)));
        Election node = startAlone(it -> it.whileLeader(createTask(1), NO_LIMIT));
        awaitWorker();
        Semaphore loopMayGoOn = new Semaphore(0);
        node.local().requireDriver().loop().runOnLoop(loopMayGoOn::acquireUninterruptibly);
        await(() -> work.size() == 2, () -> work);
        loopMayGoOn.release();
        Thread closing = new Thread(node::close);
        closing.start();
        await(() -> !closing.isAlive() || node.explain().detail("taskStillRuns").isPresent());
        assertThat(closing.isAlive()).isTrue();
        mayReturn.release();
        closing.join();
        assertThat(work).endsWith("1 returns too late");
    }

    @Test
    void hookEndsASocketReadAndTheTaskStartsAgainAfterARefusedRequest() throws Exception {
        List<String> trace = new CopyOnWriteArrayList<>();
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Election node = startWithFollower(it -> it.trace(trace::add)
                    .whileLeader(
                            lead -> {
                                try (Socket socket = new Socket(silent.getInetAddress(), silent.getLocalPort())) {
                                    lead.onStop(mayReturn::acquire);
                                    lead.onStop(socket);
                                    lead.onStop(() -> work.add("a removed hook"))
                                            .close();
                                    work.add("1 begins");
                                    work.add("reads " + socket.getInputStream().read());
                                } catch (IOException e) {
                                    work.add("stop flag " + lead.isStopRequested());
                                }
                            },
                            Duration.ofMillis(100)));
            awaitWorker();
            node.control().request(new ElectionRequest.HandOff(null));
            await(() -> trace.toString().contains("the-task-has-not-returned") && work.size() > 1);
            assertThat(work).as("the next run waits for the hooks").containsExactly("1 begins", "stop flag true");
            mayReturn.release();
            await(() -> work.size() == 3, () -> work);
            assertThat(node.lead().orElseThrow().isStopRequested()).isFalse();
        }
    }

    @Test
    void slowNamedElectionDoesNotHoldUpTheOthersOfItsNode() throws Exception {
        ElectionNode many = cluster.startHost(cluster.builder(1, cluster.peers(1)));
        Election slow = many.election("a").whileLeader(createTask(1), NO_LIMIT).open();
        List<ElectionEvent.Kind> events = new CopyOnWriteArrayList<>();
        Election quick = many.election("b")
                .listener(event -> events.add(event.kind()))
                .whileLeader(lead -> new Semaphore(0).acquire())
                .open();
        awaitWorker();
        await(quick::isLeader);
        Thread closing = new Thread(many::close);
        closing.start();
        await(() -> events.contains(ElectionEvent.Kind.REVOKED));
        awaitRenewal(slow);
        mayReturn.release();
        closing.join();
        assertThat(work).endsWith("1 returns");
    }

    enum Exit {
        TASK,
        ON_REVOKED,
        STOP_HOOK,
        STOP_HOOK_DURING_SHUTDOWN,
        LISTENER_OF_LEADER,
        OTHER_THREAD
    }

    /** Its task ignores the request to stop, and its hook ends the process with 4 if it is awaited as it should be. */
    static final class ExitingTask {
        public static void main(String[] arguments) throws Exception {
            Exit exit = Exit.valueOf(arguments[0]);
            CompletableFuture<Lead> begun = new CompletableFuture<>();
            Election node = Election.builder("exit")
                    .node(1)
                    .peers("1=127.0.0.1:0")
                    .volatileData()
                    .withoutWarmUp()
                    .lease(ClusterTimes.LONG.lease())
                    .listener(event ->
                            exitIf(exit == Exit.LISTENER_OF_LEADER && event.kind() == ElectionEvent.Kind.ELECTED))
                    .onRevoked((lead, reason) -> exitIf(exit == Exit.ON_REVOKED))
                    .whileLeader(lead -> work(exit, lead, begun), NO_LIMIT)
                    .build();
            Runtime.getRuntime().addShutdownHook(new Thread(node::close));
            node.start();
            Lead lead = begun.join();
            exitIf(exit == Exit.OTHER_THREAD || exit == Exit.STOP_HOOK_DURING_SHUTDOWN);
            if (exit != Exit.LISTENER_OF_LEADER) {
                lead.end();
            }
            new Semaphore(0).acquire();
        }

        private static void work(Exit exit, Lead lead, CompletableFuture<Lead> begun) throws InterruptedException {
            exitIf(exit == Exit.TASK);
            lead.onStop(() -> {
                Thread.sleep(300);
                if ((exit == Exit.OTHER_THREAD && lead.isValid()) || exit == Exit.ON_REVOKED) {
                    Runtime.getRuntime().halt(4);
                }
                exitIf(exit == Exit.STOP_HOOK || exit == Exit.STOP_HOOK_DURING_SHUTDOWN);
            });
            begun.complete(lead);
            new Semaphore(0).acquireUninterruptibly();
        }

        private static void exitIf(boolean condition) {
            if (condition) {
                System.exit(3);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void exitWaitsForTheHooksButNeverForItself(Exit exit) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String path =
                System.getProperty("java.class.path") + File.pathSeparator + System.getProperty("jdk.module.path", "");
        Process process = new ProcessBuilder(
                        java, "-XX:TieredStopAtLevel=1", "-cp", path, ExitingTask.class.getName(), exit.name())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        processes.add(process);
        await(() -> !process.isAlive());
        assertThat(process.exitValue()).isEqualTo(exit == Exit.OTHER_THREAD || exit == Exit.ON_REVOKED ? 4 : 3);
    }

    @Test
    void failingTaskStepsDownWithAGrowingBackOffAndOneThatReturnsDoesNot() throws Exception {
        List<Long> began = new CopyOnWriteArrayList<>();
        List<RevokeReason> reasons = new CopyOnWriteArrayList<>();
        Election node = startAlone(it -> it.onRevoked((lead, reason) -> reasons.add(reason))
                .whileLeader(lead -> {
                    began.add(System.nanoTime());
                    if (began.size() < 3) {
                        throw new IOException("the work has failed");
                    }
                }));
        await(() -> began.size() == 3);
        assertThat(Duration.ofNanos(began.get(2) - began.get(1))).isGreaterThanOrEqualTo(Duration.ofSeconds(2));
        awaitRenewal(node);
        assertThat(node.handOff(0).join().reason()).isEqualTo("nobody-to-hand-over-to");
        awaitRenewal(node);
        assertThat(began).hasSize(3);
        assertThat(reasons).containsExactly(RevokeReason.STEPPED_DOWN, RevokeReason.STEPPED_DOWN);
    }

    @Test
    void singleActionIsAStepOnlyOnTheThreadOfTheTask() throws Exception {
        Election node = startAlone(it -> it.whileLeader(
                lead -> cluster.node(1).tryAsLeader(token -> {
                    work.add("1 begins");
                    mayReturn.acquireUninterruptibly();
                    work.add("deferred " + lead.isInterruptDeferred());
                    new Semaphore(0).acquire();
                }),
                NO_LIMIT));
        awaitWorker();
        Lead lead = node.lead().orElseThrow();
        node.tryAsLeader(token -> {
            node.stepDown(NO_LIMIT);
            await(lead::isStopRequested);
        });
        mayReturn.release();
        await(() -> !node.isLeader());
        assertThat(work).containsExactly("1 begins", "deferred true");
    }

    @Test
    void transferFromTheTaskDoesNotWaitForIt() throws Exception {
        startWithFollower(it -> it.whileLeader(
                lead -> {
                    mayReturn.acquire();
                    work.add(cluster.node(1).handOff(2).join().reason());
                },
                NO_LIMIT));
        mayReturn.release();
        await(() -> !work.isEmpty());
        assertThat(cluster.node(1).isLeader()).isFalse();
        assertThat(work.get(0)).isIn("handed-off", "the-target-did-not-take-over");
    }

    @Test
    void callsFromTheTaskDoNotWaitForIt() throws Exception {
        AtomicInteger runs = new AtomicInteger();
        startAlone(it -> it.whileLeader(
                lead -> {
                    Election own = cluster.node(1);
                    if (runs.incrementAndGet() == 1) {
                        work.add(own.handOff(0).join().reason());
                        lead.onStop(() -> work.add("the hook runs" + (lead.isValid() ? "" : " too late")));
                        own.stepDown(Duration.ZERO);
                        while (lead.isValid()) {
                            LockSupport.parkNanos(1_000_000);
                        }
                    } else {
                        own.close();
                        work.add("closed");
                    }
                },
                NO_LIMIT));
        await(() -> work.size() == 3, () -> work);
        assertThat(work).containsExactly("nobody-to-hand-over-to", "the hook runs", "closed");
    }
}
