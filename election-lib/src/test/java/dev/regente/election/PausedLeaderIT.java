package dev.regente.election;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.runtime.CapturedLog;
import dev.regente.support.Await;
import dev.regente.support.ClusterTimes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real nodes whose event loop stands still for longer than the lease. */
class PausedLeaderIT {
    @TempDir
    Path dir;

    private ElectionCluster cluster;
    private final Semaphore mayEnd = new Semaphore(0);
    private final Map<Long, Integer> leaderByToken = new ConcurrentHashMap<>();
    /** The token of the first leadership whose work has begun. */
    private final CompletableFuture<Long> workToken = new CompletableFuture<>();

    @AfterEach
    void close() {
        mayEnd.release(1000);
        cluster.close();
    }

    private void start(int count, Consumer<ElectionBuilder> settings) throws Exception {
        cluster = new ElectionCluster("paused", dir, count);
        cluster.useTimes(ClusterTimes.SHORT);
        cluster.configure((id, node) -> settings.accept(node.listener(event -> {
            if (event.kind() == ElectionEvent.Kind.ELECTED) {
                leaderByToken.put(event.term(), id);
            }
        })));
        for (int id : cluster.ids()) {
            cluster.start(id);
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
        Election leader = cluster.node(leaderId);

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
                    builder -> builder.preemption(Preemption.afterStable(ClusterTimes.SHORT.holdDown()))
                            .metrics(new ElectionMetrics() {
                                @Override
                                public void paused(long nanos) {
                                    if (nanos > 250_000_000) {
                                        pausedThreads.add(Thread.currentThread().getName());
                                    }
                                }
                            }));
            cluster.awaitLeader();
            Election preferred = cluster.node(3);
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
                                        && (cluster.node(1).isLeader()
                                                || cluster.node(2).isLeader()));
                        await(() -> pausedThreads.stream().anyMatch(name -> name.contains("n3")));
                        return preferred.explain().toString().contains("this process was paused or overloaded")
                                && log.has("It is held back until");
                    },
                    preferred::explain);
        }
    }
}
