package dev.regente.election;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.runtime.CapturedLog;
import dev.regente.election.schedule.Schedule;
import dev.regente.election.schedule.ScheduledJob;
import dev.regente.election.tcp.LoopbackPorts;
import dev.regente.support.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real nodes whose event loop stands still for longer than the lease. */
class PausedLeaderIT {
    @TempDir
    Path dir;

    private final List<Election> nodes = new ArrayList<>();
    private final List<String> suspicions = new CopyOnWriteArrayList<>();
    private final Semaphore mayEnd = new Semaphore(0);
    private final AtomicInteger working = new AtomicInteger();
    private volatile boolean isSlowToStop;

    @AfterEach
    void close() {
        mayEnd.release(1000);
        nodes.forEach(Election::close);
    }

    private void start(int count, UnaryOperator<ElectionBuilder> settings) throws Exception {
        String peers = LoopbackPorts.peers(count);
        for (int id = 1; id <= count; id++) {
            ElectionBuilder builder = Election.builder("paused")
                    .node(id)
                    .peers(peers)
                    .data(dir.resolve("n" + id))
                    .withoutWarmUp()
                    .listener(event -> {
                        if (event.kind() == ElectionEvent.Kind.SUSPECT) {
                            suspicions.add(event.reason());
                        }
                    });
            nodes.add(settings.apply(builder).build().start());
        }
        AwaitElection.awaitVoters(nodes);
    }

    private Election awaitLeader() {
        List<Election> leaders = new ArrayList<>();
        await(() -> leaders.addAll(nodes.stream().filter(Election::isLeader).toList()));
        return leaders.get(0);
    }

    private static void pauseUntil(Election node, Await.Condition end) {
        node.local()
                .requireDriver()
                .loop()
                .submit(() -> {
                    await(end);
                    return true;
                })
                .join();
    }

    private void stopSlowly() {
        if (isSlowToStop) {
            working.incrementAndGet();
            mayEnd.acquireUninterruptibly();
        }
    }

    @ParameterizedTest
    @CsvSource({"task, BULLY", "task, RING", "onRevoked, BULLY", "job, RING"})
    void successorFollowsTheEndOfTheWorkAndNotTheTimeout(String work, Algorithm algorithm) throws Exception {
        start(2, builder -> {
            builder.algorithm(algorithm).timeout(Duration.ofMinutes(1)).lease(Duration.ofSeconds(2));
            return switch (work) {
                case "task" -> builder.whileLeader(lead -> lead.onStop(this::stopSlowly));
                case "onRevoked" -> builder.onRevoked((lead, reason) -> stopSlowly());
                default -> builder;
            };
        });
        Election leader = awaitLeader();
        Election follower = nodes.get(1 - nodes.indexOf(leader));
        await(() -> follower.leadership().leader().isPresent());
        isSlowToStop = true;
        if (work.equals("job")) {
            ScheduledJob job = ScheduledJob.of(
                    "report",
                    Schedule.every(Duration.ofMillis(1)),
                    new JobShutdownIT.Store(),
                    (slot, token) -> stopSlowly());
            new Thread(() -> await(() -> job.runDue(leader) > 0 || working.get() > 0)).start();
            await(() -> working.get() > 0);
        }
        suspicions.clear();

        pauseUntil(leader, () -> !leader.isLeader());
        await(() -> working.get() > 0);
        Thread.sleep(300);
        assertThat(suspicions).isEmpty();

        mayEnd.release(1000);
        await(follower::isLeader);
        assertThat(suspicions).startsWith("released");
    }

    @Test
    void pausesThatDeposeAPreferredLeaderAreMeasuredExplainedAndDelayItsReturn() throws Exception {
        List<String> pausedThreads = new CopyOnWriteArrayList<>();
        try (CapturedLog log = new CapturedLog(ElectionDriver.class, "LOG")) {
            start(3, builder -> builder.preemption(Preemption.afterStable(Duration.ofMillis(600)))
                    .metrics(new ElectionMetrics() {
                        @Override
                        public void paused(long nanos) {
                            if (nanos > 250_000_000) {
                                pausedThreads.add(Thread.currentThread().getName());
                            }
                        }
                    }));
            Election preferred = nodes.get(2);
            for (int round = 0; round < 3; round++) {
                await(preferred::isLeader);
                Thread.sleep(500); // longer than a leadership that counts as short anyway
                pausedThreads.clear();
                long end = System.nanoTime() + 800_000_000;
                pauseUntil(
                        preferred,
                        () -> System.nanoTime() - end > 0
                                && (nodes.get(0).isLeader() || nodes.get(1).isLeader()));
                await(() -> pausedThreads.stream().anyMatch(name -> name.contains("n3")));
            }
            AwaitElection.awaitExplanation(preferred, "this process was paused or overloaded");
            await(() -> log.has("It is held back until"));
        }
    }
}
