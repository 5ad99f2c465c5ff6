package dev.regente.election;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.observe.Health;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Holds nodes to {@code docs/library/embedding-guide.md} while several threads, and the callbacks themselves, start, stop, close and transfer
 * at random. The seed fixes what each thread does; the system chooses how they interleave.
 */
class LifecycleStressIT {
    private static final int THREADS = 3;
    private static final int STEPS = 25;

    private final Queue<String> violations = new ConcurrentLinkedQueue<>();
    private final Queue<CompletableFuture<HandOffResult>> transfers = new ConcurrentLinkedQueue<>();

    @TempDir
    Path directory;

    /** An application that checks its callbacks. */
    private final class Application {
        final Election election;
        final Random chance;
        final AtomicInteger running = new AtomicInteger();
        final Queue<Lead> seenOver = new ConcurrentLinkedQueue<>();
        volatile Lead current;
        volatile long lastToken;
        volatile boolean unruly = true;

        Application(int node, String peers, long seed) {
            chance = new Random(seed);
            election = builder(node, peers)
                    .onElected(lead -> callback(() -> {
                        expect(current == null, "onElected twice");
                        expect(lead.token() > lastToken, "token " + lead.token() + " after " + lastToken);
                        lastToken = lead.token();
                        current = lead;
                    }))
                    .onRevoked((lead, reason) -> callback(() -> {
                        expect(current == lead, "onRevoked without its onElected");
                        expect(!lead.isValid(), "valid in onRevoked");
                        expect(reason != RevokeReason.BROKEN, "the node broke");
                        current = null;
                    }))
                    .build();
        }

        void callback(Runnable check) {
            expect(running.incrementAndGet() == 1, "two callbacks at once");
            check.run();
            if (unruly && chance.nextInt(3) == 0) {
                act(chance);
            }
            running.decrementAndGet();
        }

        void act(Random random) {
            try {
                switch (random.nextInt(10)) {
                    case 0, 1, 2 -> election.start();
                    case 3 -> election.stop();
                    case 4 -> transfers.add(election.handOff(0));
                    case 5 -> election.stepDown(Duration.ofMillis(10));
                    case 6 -> election.explain();
                    case 7 -> election.awaitLeader(Duration.ofMillis(300));
                    default -> Thread.sleep(random.nextInt(100));
                }
            } catch (IllegalStateException refused) {
                // it runs already, or was closed
            } catch (ElectionStartException | InterruptedException | RuntimeException e) {
                violations.add(e.toString());
            }
            seenOver.forEach(lead -> expect(!lead.isValid(), lead + " came back"));
            Lead lead = current;
            if (lead != null && !lead.isValid()) {
                seenOver.add(lead);
            }
        }
    }

    private ElectionBuilder builder(int node, String peers) {
        return Election.builder("stress")
                .node(node)
                .peers(peers)
                .data(directory.resolve("n" + node))
                .heartbeat(Duration.ofMillis(20))
                .timeout(Duration.ofMillis(150))
                .lease(Duration.ofMillis(150))
                .withoutWarmUp();
    }

    private void expect(boolean holds, String violation) {
        if (!holds) {
            violations.add(violation);
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, Boolean.getBoolean("regente.long") ? 200 : 6);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void contractHoldsUnderRandomCalls(int seed) throws Exception {
        int size = seed % 2 == 0 ? 1 : 3;
        String peers = LoopbackPorts.peers(size);
        List<Application> nodes = new ArrayList<>();
        for (int node = 1; node <= size; node++) {
            nodes.add(new Application(node, peers, seed * 10L + node));
        }
        for (Application node : nodes) {
            node.election.start();
        }
        await(() -> nodes.stream().anyMatch(node -> node.lastToken > 0));

        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        List<Future<?>> done = new ArrayList<>();
        for (int thread = 0; thread < THREADS; thread++) {
            Random random = new Random(seed * 100L + thread);
            done.add(threads.submit(() -> {
                for (int step = 0; step < STEPS; step++) {
                    nodes.get(random.nextInt(size)).act(random);
                }
                for (Application node : nodes) {
                    node.election.close();
                    expect(!node.election.isLeader(), "leads after close");
                }
            }));
        }
        for (Future<?> thread : done) {
            thread.get();
        }
        threads.shutdown();

        for (Application node : nodes) {
            node.unruly = false;
            await(() -> node.current == null);
            assertThat(node.election.awaitLeader(Duration.ofDays(1)).leader()).isEmpty();
            assertThatIllegalStateException().isThrownBy(node.election::start);
        }
        transfers.forEach(CompletableFuture::join);
        assertThat(violations).isEmpty();
    }

    @Test
    void stuckCallbackShowsAndBlocksNoQuery() throws Exception {
        CountDownLatch began = new CountDownLatch(1);
        Semaphore release = new Semaphore(0);
        try (Election election = builder(1, LoopbackPorts.peers(1))
                .onElected(lead -> {
                    began.countDown();
                    release.acquireUninterruptibly();
                })
                .build()
                .start()) {
            began.await();
            assertThat(election.handOff(0).get().done()).isFalse();
            await(() -> election.explain().toString().contains("onElected has not returned"));
            await(() -> Health.whyNotReady(election).orElse("").contains("A callback is stuck: onElected"));
            if (Boolean.getBoolean("regente.long")) {
                election.stepDown(Duration.ofMillis(1));
                await(() -> Health.whyNotLive(election)
                        .orElse("")
                        .startsWith("The application has missed a change of leadership"));
            }
            release.release(Integer.MAX_VALUE);
            await(() -> !election.explain().toString().contains("callbackStuck"));
            await(() -> Health.whyNotReady(election)
                    .or(() -> Health.whyNotLive(election))
                    .isEmpty());
        }
    }

    /** The event loop calls the application while the thread that has started it may still be in {@code start()}. */
    @Test
    void firstCallOfApplicationSeesStartedNode() throws Exception {
        for (int round = 0; round < 100; round++) {
            CompletableFuture<Election> self = new CompletableFuture<>();
            CompletableFuture<Integer> port = new CompletableFuture<>();
            ElectionMetrics first = new ElectionMetrics() {
                @Override
                public void electionBegan(String cause) {
                    port.completeAsync(self.join()::port, Runnable::run);
                }
            };
            try (Election election = SingleNode.builder("stress")
                    .volatileData()
                    .withoutWarmUp()
                    .metrics(first)
                    .build()) {
                self.complete(election);
                election.start();
                assertThat(port.get()).isEqualTo(election.port());
            }
        }
    }
}
