package dev.regente.election;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.runtime.CapturedLog;
import dev.regente.support.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real nodes whose event loop stands still for longer than the lease. */
class PausedLeaderIT {
    @TempDir
    Path dir;

    private final List<Election> nodes = new ArrayList<>();
    private final Semaphore mayEnd = new Semaphore(0);
    private final Map<Long, Integer> leaderByToken = new ConcurrentHashMap<>();
    /** The token of the first leadership whose work has begun. */
    private final CompletableFuture<Long> workToken = new CompletableFuture<>();

    @AfterEach
    void close() {
        mayEnd.release(1000);
        nodes.forEach(Election::close);
    }

    private void start(int count, UnaryOperator<ElectionBuilder> settings) throws Exception {
        String peers = LoopbackPorts.peers(count);
        for (int id = 1; id <= count; id++) {
            int self = id;
            ElectionBuilder builder = Election.builder("paused")
                    .node(id)
                    .peers(peers)
                    .data(dir.resolve("n" + id))
                    .withoutWarmUp()
                    .listener(event -> {
                        if (event.kind() == ElectionEvent.Kind.ELECTED) {
                            leaderByToken.put(event.term(), self);
                        }
                    });
            nodes.add(settings.apply(builder).build().start());
        }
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

    /** The task is slow to stop from the start, so a pause of the machine can only stand in for that of the test. */
    @ParameterizedTest
    @EnumSource(Algorithm.class)
    void successorWaitsNeitherForTheTaskNorForATimeoutAboveTheLease(Algorithm algorithm) throws Exception {
        start(
                2,
                builder -> builder.algorithm(algorithm)
                        .timeout(Duration.ofHours(1))
                        .lease(Duration.ofSeconds(2))
                        .whileLeader(lead -> {
                            lead.onStop(mayEnd::acquireUninterruptibly);
                            workToken.complete(lead.token());
                        }));
        await(() -> workToken.isDone() && leaderByToken.containsKey(workToken.get()));
        long token = workToken.get();
        int leaderId = leaderByToken.get(token);
        Election leader = nodes.get(leaderId - 1);

        pauseUntil(leader, () -> !leader.isLeader());
        await(mayEnd::hasQueuedThreads);

        await(() -> leaderByToken.entrySet().stream()
                .anyMatch(each -> each.getKey() > token && each.getValue() != leaderId));
        assertThat(mayEnd.hasQueuedThreads()).isTrue();
    }

    @Test
    void pausesThatDeposeAPreferredLeaderAreMeasuredExplainedAndDelayItsReturn() throws Exception {
        List<String> pausedThreads = new CopyOnWriteArrayList<>();
        try (CapturedLog log = new CapturedLog(ElectionDriver.class, "LOG")) {
            start(
                    3,
                    builder -> builder.preemption(Preemption.afterStable(Duration.ofMillis(700)))
                            .metrics(new ElectionMetrics() {
                                @Override
                                public void paused(long nanos) {
                                    if (nanos > 250_000_000) {
                                        pausedThreads.add(Thread.currentThread().getName());
                                    }
                                }
                            }));
            AwaitElection.awaitVoters(nodes);
            Election preferred = nodes.get(2);
            // Three rounds suffice, unless a pause of the machine outlasts the wait or the memory of the pauses.
            await(
                    () -> {
                        await(preferred::isLeader);
                        Thread.sleep(500); // longer than a leadership that counts as short anyway
                        pausedThreads.clear();
                        long end = System.nanoTime() + 800_000_000;
                        pauseUntil(
                                preferred,
                                () -> System.nanoTime() - end > 0
                                        && (nodes.get(0).isLeader()
                                                || nodes.get(1).isLeader()));
                        await(() -> pausedThreads.stream().anyMatch(name -> name.contains("n3")));
                        return preferred.explain().toString().contains("this process was paused or overloaded")
                                && log.has("It is held back until");
                    },
                    preferred::explain);
        }
    }
}
