package dev.regente.election;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.runtime.CapturedLog;
import dev.regente.election.schedule.Schedule;
import dev.regente.election.schedule.ScheduledJob;
import dev.regente.election.schedule.SlotStore;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node waits for a running job before it leaves the election. The clock of that wait moves only when the test says so. */
class JobShutdownIT {
    private final AtomicLong clock = new AtomicLong();
    private final AtomicInteger runs = new AtomicInteger();
    private final Semaphore mayEnd = new Semaphore(0);
    private final Store store = new Store();
    private Election election;
    private AutoCloseable node;

    static class Store implements SlotStore {
        final Map<String, Slot> rows = new ConcurrentHashMap<>();

        @Override
        public Optional<Slot> read(String job) {
            return Optional.ofNullable(rows.get(job));
        }

        @Override
        public boolean replace(String job, Slot expected, Slot slot) {
            return expected == null ? rows.putIfAbsent(job, slot) == null : rows.replace(job, expected, slot);
        }
    }

    @AfterEach
    void close() throws Exception {
        mayEnd.release(1000);
        if (node != null) {
            node.close();
        }
    }

    private static ElectionBuilder builder() {
        return SingleNode.builder("jobs").volatileData().withoutWarmUp();
    }

    private void start(ElectionBuilder builder) throws Exception {
        election = builder.build();
        node = election;
        election.local().state.callbacks.workClock = clock::get;
        election.start();
        await(election::isLeader);
    }

    private static ScheduledJob createJob(String name, SlotStore slots, ScheduledJob.Work work) {
        return ScheduledJob.of(name, Schedule.every(Duration.ofMillis(1)), slots, work);
    }

    private ScheduledJob createBlockingJob() {
        return createJob("report", store, (slot, token) -> {
            runs.incrementAndGet();
            mayEnd.acquire();
        });
    }

    private static CompletableFuture<Void> inBackground(Runnable work) {
        return CompletableFuture.runAsync(work, task -> new Thread(task).start());
    }

    private CompletableFuture<Void> beginRun(ScheduledJob job) {
        CompletableFuture<Void> run = inBackground(() -> await(() -> job.runDue(election) > 0));
        await(() -> runs.get() == 1);
        return run;
    }

    /** Begins to close, and returns when no other run can begin any more. */
    private CompletableFuture<Void> beginClose(Runnable close) {
        ScheduledJob other = createJob("other", store, (slot, token) -> {});
        await(() -> other.runDue(election) > 0);
        CompletableFuture<Void> closed = inBackground(close);
        await(() -> {
            Thread.sleep(5); // a slot becomes due
            return other.runDue(election) == 0;
        });
        return closed;
    }

    @ParameterizedTest
    @ValueSource(strings = {"close", "stop", "named election", "node"})
    void leadershipLastsUntilTheSlotIsDone(String ending) throws Exception {
        Runnable close;
        if (ending.equals("close") || ending.equals("stop")) {
            start(builder());
            close = ending.equals("stop") ? election::stop : election::close;
        } else {
            ElectionNode many = builder().buildNode().start();
            node = many;
            election = many.election("duty").open();
            election.local().state.callbacks.workClock = clock::get;
            await(election::isLeader);
            close = ending.equals("node") ? many::close : election::close;
        }
        CompletableFuture<Void> run = beginRun(createBlockingJob());
        Lead lead = election.lead().orElseThrow();
        assertThat(lead.isLeaving()).isFalse();
        CompletableFuture<Void> closed = beginClose(close);
        assertThat(lead.isLeaving()).isTrue();
        assertThat(lead.isStopRequested()).isFalse();
        assertThat(election.isLeader()).isTrue();
        assertThat(closed).isNotDone();
        mayEnd.release();
        await(closed::isDone);
        assertThat(store.rows.get("report").done()).isTrue();
        await(run::isDone);
        assertThat(runs).hasValue(1);
    }

    @Test
    void runThatThrowsOnLeavingIsRepeatedUnderAClearFlag() throws Exception {
        start(builder());
        Lead first = election.lead().orElseThrow();
        List<Instant> slots = new CopyOnWriteArrayList<>();
        ScheduledJob job = createJob("report", store, (slot, token) -> {
                    slots.add(slot);
                    if (runs.incrementAndGet() == 1) {
                        await(first::isLeaving);
                        throw new InterruptedException("work remains");
                    }
                })
                .repeatsInterrupted();
        var unused = beginRun(job);
        election.stop();
        assertThat(store.rows.get("report").done()).isFalse();

        election.start();
        await(() -> job.runDue(election) > 0);
        assertThat(slots.get(1)).isEqualTo(slots.get(0));
        assertThat(election.lead().orElseThrow().isLeaving()).isFalse();
        assertThat(first.isLeaving()).isTrue();
        assertThatThrownBy(first::markLeaving).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void jobStopTimeoutBoundsJobsButNotTheTask() throws Exception {
        start(builder().jobStopTimeout(Duration.ZERO).whileLeader(lead -> {}));
        CompletableFuture<Void> run = beginRun(createBlockingJob());
        await(inBackground(election::close)::isDone);
        assertThat(run).isNotDone();
        assertThat(election.local().state.callbacks.taskLimit()).isEqualTo(Callbacks.TASK_LIMIT);
    }

    @Test
    void namedElectionHasItsOwnJobStopTimeout() throws Exception {
        ElectionNode many = builder().buildNode().start();
        node = many;
        election = many.election("duty")
                .jobStopTimeout(Duration.ZERO)
                .whileLeader(lead -> {})
                .open();
        election.local().state.callbacks.workClock = clock::get;
        CompletableFuture<Void> run = beginRun(createBlockingJob());
        await(inBackground(many::close)::isDone);
        assertThat(run).isNotDone();
    }

    @Test
    void limitOfWhileLeaderOverridesJobStopTimeout() throws Exception {
        start(builder().whileLeader(lead -> {}, Duration.ofSeconds(2)).jobStopTimeout(Duration.ofDays(1)));
        CompletableFuture<Void> run = beginRun(createBlockingJob());
        CompletableFuture<Void> closed = inBackground(election::close);
        await(() -> {
            clock.addAndGet(Duration.ofSeconds(1).toNanos());
            return closed.isDone();
        });
        assertThat(run).isNotDone();
    }

    @ParameterizedTest
    @CsvSource({"PT1S, PT10M, 1", "PT10M, PT0S, 1", "PT1S, PT30S, 1", "PT1S, PT1S, 0", "PT1S, , 0", ", PT10M, 0"})
    void overriddenJobStopTimeoutIsWarnedOfOnce(Duration limit, Duration timeout, int count) throws Exception {
        ElectionBuilder builder =
                limit == null ? builder().whileLeader(lead -> {}) : builder().whileLeader(lead -> {}, limit);
        try (CapturedLog log = new CapturedLog(Callbacks.class, "LOG")) {
            start(timeout == null ? builder : builder.jobStopTimeout(timeout));
            assertThat(log.lines)
                    .hasSize(count)
                    .allMatch(line -> line.startsWith("warn: a shutdown waits " + limit.toMillis() + " ms")
                            && line.contains("jobStopTimeout, which is " + timeout.toMillis() + " ms"));
        }
    }

    @Test
    void namedElectionWarnsOfAnOverriddenJobStopTimeout() throws Exception {
        ElectionNode many = builder().buildNode().start();
        node = many;
        try (CapturedLog log = new CapturedLog(Callbacks.class, "LOG")) {
            many.election("duty")
                    .jobStopTimeout(Duration.ofMinutes(10))
                    .whileLeader(lead -> {}, Duration.ofSeconds(1))
                    .open();
            assertThat(log.lines).singleElement().asString().contains("overrides jobStopTimeout");
        }
    }

    @Test
    void jobsRunAgainAfterARestart() throws Exception {
        start(builder());
        election.stop();
        election.start();
        ScheduledJob job = createJob("report", store, (slot, token) -> runs.incrementAndGet());
        await(() -> job.runDue(election) > 0);
        assertThat(runs).hasPositiveValue();
    }

    @Test
    void jobAndTaskShareOneDeadlineAndAreAwaitedOnce() throws Exception {
        CompletableFuture<Void> isStopped = new CompletableFuture<>();
        start(builder().whileLeader(lead -> {
            lead.onStop(() -> isStopped.complete(null));
            runs.incrementAndGet();
            mayEnd.acquireUninterruptibly();
        }));
        await(() -> runs.compareAndSet(1, 0));
        CompletableFuture<Void> run = beginRun(createBlockingJob());
        CompletableFuture<Void> stopped = beginClose(election::stop);
        await(isStopped::isDone);
        clock.addAndGet(Callbacks.TASK_LIMIT.toNanos());
        await(stopped::isDone);
        await(inBackground(election::close)::isDone);
        assertThat(run).isNotDone();
    }

    @Test
    void stepDownDoesNotWaitButALaterCloseDoes() throws Exception {
        start(builder());
        var unused = beginRun(createBlockingJob());
        Lead lost = election.lead().orElseThrow();
        election.stepDown(SingleNode.LEASE);
        await(() -> !election.isLeader());
        assertThat(lost.isLeaving()).isFalse();
        Thread closer = new Thread(election::close);
        closer.start();
        await(() -> Arrays.toString(closer.getStackTrace()).contains("RunningJobs.awaitEnd"));
        assertThat(lost.isLeaving()).isTrue();
        mayEnd.release();
        await(() -> !closer.isAlive());
        assertThat(store.rows.get("report").done()).isTrue();
    }

    @Test
    void nodeThatWaitsForAJobIsNoCandidateUntilItsNextStart() throws Exception {
        start(builder());
        var unused = beginRun(createBlockingJob());
        long token = election.lead().orElseThrow().token();
        Thread stopper = new Thread(election::stop);
        stopper.start();
        await(() -> Arrays.toString(stopper.getStackTrace()).contains("RunningJobs.awaitEnd"));
        election.stepDown(Duration.ofMillis(1));
        await(() -> election.lead()
                .map(lead -> lead.token() > token)
                .orElseGet(() -> election.explain().toString().contains("shutting down")));
        assertThat(election.isLeader()).isFalse();

        mayEnd.release();
        await(() -> !stopper.isAlive());
        election.start();
        await(election::isLeader);
    }

    @Test
    void jobThatAFrameworkAwaitsIsNotAwaitedAgain() throws Exception {
        start(builder());
        CompletableFuture<Void> run = beginRun(createBlockingJob().awaitedElsewhere());
        await(inBackground(election::close)::isDone);
        assertThat(run).isNotDone();
    }

    @ParameterizedTest
    @ValueSource(strings = {"report", "report/owner"})
    void pollThatHangsInAReadIsNotAwaited(String row) throws Exception {
        start(builder());
        Store hanging = new Store() {
            @Override
            public Optional<Slot> read(String job) {
                if (job.equals(row)) {
                    runs.incrementAndGet();
                    mayEnd.acquireUninterruptibly();
                }
                return super.read(job);
            }
        };
        ScheduledJob job = createJob("report", hanging, (slot, token) -> {});
        CompletableFuture<Void> poll = inBackground(() -> job.runDue(election));
        await(() -> runs.get() == 1);
        await(inBackground(election::close)::isDone);
        mayEnd.release(1000);
        await(poll::isDone);
        assertThat(hanging.rows).containsOnlyKeys("report/owner");
    }

    @Test
    void jobThatClosesDoesNotWaitForItself() throws Exception {
        start(builder());
        await(beginRun(createJob("report", store, (slot, token) -> {
            runs.incrementAndGet();
            election.close();
        }))::isDone);
        assertThat(election.isLeader()).isFalse();
    }

    /** Its job or a callback exits, and its shutdown hook would wait for the job for an hour. */
    static final class ExitingJob {
        public static void main(String[] arguments) throws Exception {
            Election election = builder()
                    .whileLeader(lead -> {}, Duration.ofHours(1))
                    .onRevoked((lead, reason) -> exitIf(reason == RevokeReason.STEPPED_DOWN))
                    .build()
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(election::close));
            ScheduledJob job = createJob("report", new Store(), (slot, token) -> {
                exitIf(arguments[0].equals("job"));
                election.stepDown(SingleNode.LEASE);
                new Semaphore(0).acquire();
            });
            await(() -> job.runDue(election) > 0);
        }

        private static void exitIf(boolean condition) {
            if (condition) {
                System.exit(3);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"job", "callback"})
    void exitIsNotHeldUpByTheJob(String caller) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String path =
                System.getProperty("java.class.path") + File.pathSeparator + System.getProperty("jdk.module.path", "");
        Process process = new ProcessBuilder(
                        java, "-XX:TieredStopAtLevel=1", "-cp", path, ExitingJob.class.getName(), caller)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        node = process::destroyForcibly;
        await(() -> !process.isAlive());
        assertThat(process.exitValue()).isEqualTo(3);
    }
}
