package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.Lead;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Workers that wait for their database: the right one passes, and each usual mistake is found. */
class WaitingWorkersIT {
    private static final FaultScenarios THREE = FaultScenarios.ofNodes(3);
    private static final Duration PAUSE = Duration.ofMillis(100);

    enum Mistake {
        NONE,
        NO_FENCE,
        NO_SEAL,
        BORROWED_TOKEN,
        SWALLOWED_ERROR,
        NEVER_AGAIN,
        IGNORES_STOP
    }

    static class Books {
        final List<Integer> invoices = new ArrayList<>();
    }

    @BeforeEach
    void doNotShrink() {
        System.setProperty("regente.shrink", "0s");
    }

    @AfterEach
    void noThreadOutlivesItsTry() {
        System.clearProperty("regente.shrink");
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().equals("regente-simulated-task"));
    }

    private static void work(SimulatedNode<Books> node, Lead lead, Mistake mistake) throws InterruptedException {
        if (mistake != Mistake.NO_SEAL) {
            node.call("seal", books -> node.guard().call(lead.token(), () -> true));
        }
        int last = node.call("count", books -> books.invoices.size());
        while (true) {
            int number = ++last;
            long token = mistake == Mistake.BORROWED_TOKEN
                    ? Math.max(1, node.election().leadership().term())
                    : lead.token();
            try {
                node.call(
                        "invoice " + number,
                        books -> mistake == Mistake.NO_FENCE
                                ? books.invoices.add(number)
                                : node.guard().call(token, () -> books.invoices.add(number)));
                node.sleep(PAUSE);
            } catch (CallFailedException | InterruptedException e) {
                if (mistake != (e instanceof InterruptedException ? Mistake.IGNORES_STOP : Mistake.SWALLOWED_ERROR)) {
                    throw e;
                }
            }
        }
    }

    private static Observations run(FaultScenario scenario, Mistake mistake) {
        return SimulatedApplication.of(scenario, Books::new)
                .failingCalls()
                .onStart(node -> {
                    AtomicInteger runs = new AtomicInteger();
                    node.whileLeader(lead -> {
                        if (runs.incrementAndGet() == 1 || mistake != Mistake.NEVER_AGAIN) {
                            work(node, lead, mistake);
                        }
                    });
                })
                .invariant(
                        "numbered",
                        books -> books.invoices.isEmpty()
                                || books.invoices.get(books.invoices.size() - 1) == books.invoices.size())
                .progress("goes-on", books -> books.invoices.size())
                .run();
    }

    /** The leader loses its lease in a pause, and its task then takes 1 s to stop. The timeout would pass in 5 s. */
    @Test
    void successorWaitsNeitherForTheTaskNorForATimeoutAboveTheLease() {
        List<String> events = new ArrayList<>();
        FaultScenario scenario = THREE.faults(FaultKind.CLOCK_DRIFT)
                .safety("leased")
                .times(PAUSE, Duration.ofSeconds(5), Duration.ofMillis(500))
                .set("faults=[{ at: 6s, pause: 3, for: 700ms }]", "cluster.preemption=sticky")
                .draw(1);
        SimulatedApplication.of(scenario, Books::new)
                .onStart(node -> node.whileLeader(lead -> {
                    events.add("began");
                    lead.onStop(() -> {
                        node.sleep(Duration.ofSeconds(1));
                        events.add("stopped");
                        node.every(Duration.ofSeconds(1), () -> events.add("a second later"));
                    });
                }))
                .run();
        assertThat(events).startsWith("began", "began", "stopped", "a second later");
    }

    @ParameterizedTest
    @CsvSource({"bully", "ring", "database"})
    void rightWorkerPasses(String algorithm) {
        assertThat(IntStream.rangeClosed(1, 20)
                        .mapToObj(seed -> run(THREE.algorithm(algorithm).draw(seed), Mistake.NONE)))
                .filteredOn(seen -> seen.has(Observation.RESULT_AFTER_FAILOVER))
                .hasSizeGreaterThan(10);
    }

    @ParameterizedTest
    @CsvSource({
        "NO_FENCE, numbered",
        "NO_SEAL, numbered",
        "BORROWED_TOKEN, numbered",
        "SWALLOWED_ERROR, numbered",
        "NEVER_AGAIN, goes-on",
        "IGNORES_STOP, task-stops"
    })
    void mistakeIsFoundAndReplays(Mistake mistake, String property) {
        assertThatThrownBy(() -> IntStream.rangeClosed(1, 100).forEach(seed -> run(THREE.draw(seed), mistake)))
                .hasMessageStartingWith(property + " at ")
                .hasMessageContainingAll("the resource: Books[invoices=[", ", elected with token ")
                .hasMessageNotContaining("NOT DETERMINISTIC");
    }

    @Test
    void roundsDoNotOverlapAndACrashUnwindsThemWithoutEffect() {
        List<String> ends = new ArrayList<>();
        SimulatedApplication.of(THREE.faults(FaultKind.CRASH).draw(1), Books::new)
                .onStart(node -> {
                    AtomicInteger rounds = new AtomicInteger();
                    node.every(Duration.ofMillis(10), () -> {
                        assertThat(rounds.incrementAndGet()).isOne();
                        try {
                            node.call("read", books -> 0);
                            rounds.decrementAndGet();
                        } finally {
                            if (rounds.get() > 0) {
                                ends.add("unwound");
                                node.resource().invoices.add(1);
                                ends.add("had an effect");
                            }
                        }
                    });
                })
                .run();
        assertThat(ends).hasSizeGreaterThan(4).containsOnly("unwound");
    }

    private static void assertRefused(String words, Consumer<SimulatedNode<Books>> start) {
        assertThatThrownBy(() -> SimulatedApplication.of(THREE.draw(1), Books::new)
                        .onStart(start)
                        .run())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining(words);
    }

    @Test
    void waitsThatCannotBeSimulatedAreRefused() {
        assertRefused("Thread.sleep blocks", node -> node.whileLeader(lead -> Thread.sleep(Long.MAX_VALUE)));
        assertRefused("in onStart itself", node -> node.call("read", books -> 0));
        assertRefused(
                "inside another call",
                node -> node.whileLeader(lead -> node.call(1, books -> node.call(2, same -> 0))));
        assertRefused("which another task holds", node -> {
            Runnable round = () -> {
                synchronized (node) {
                    node.call("read", books -> 0);
                }
            };
            node.every(PAUSE, round);
            node.every(PAUSE, round);
        });
    }
}
