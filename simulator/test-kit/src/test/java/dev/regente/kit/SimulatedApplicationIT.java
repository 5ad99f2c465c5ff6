package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulatedApplicationIT {
    private static final FaultScenarios THREE = FaultScenarios.ofNodes(3);
    private static final Duration TICK = Duration.ofMillis(20);

    @BeforeEach
    void doNotShrink() {
        System.setProperty("regente.shrink", "0s");
    }

    @AfterEach
    void shrinkAgain() {
        System.clearProperty("regente.shrink");
    }

    private static void run(FaultScenario scenario, Consumer<SimulatedNode<List<Long>>> start) {
        SimulatedApplication.<List<Long>>of(scenario, ArrayList::new)
                .onStart(start)
                .run();
    }

    /** Records the token at the very moment of the check, so that only an overlap of leases can break the order. */
    private static Observations checkWithoutDelay(FaultScenario scenario) {
        return SimulatedApplication.of(scenario, () -> new long[2])
                .onStart(node -> node.every(
                        TICK,
                        () -> node.election().runIfLeader(token -> {
                            node.resource()[0] = Math.max(node.resource()[0], token);
                            node.resource()[1] = token;
                            node.write(token, unchanged -> {});
                        })))
                .invariant("no-overlap", tokens -> tokens[0] == tokens[1])
                .run();
    }

    @ParameterizedTest
    @CsvSource({"bully", "ring", "database"})
    void formerLeaderNeverPassesTheCheckWithALease(String algorithm) {
        assertThat(IntStream.rangeClosed(1, 25)
                        .mapToObj(seed ->
                                checkWithoutDelay(THREE.algorithm(algorithm).draw(seed)))
                        .filter(seen -> seen.has(Observation.RESULT_AFTER_FAILOVER))
                        .count())
                .isGreaterThan(8);
    }

    @Test
    void formerLeaderPassesTheCheckWithoutALease() {
        assertThatThrownBy(() -> IntStream.rangeClosed(1, 200)
                        .forEach(
                                seed -> checkWithoutDelay(THREE.safety("tokens").draw(seed))))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("no-overlap at ");
    }

    @ParameterizedTest
    @CsvSource({"leased", "tokens", "classic"})
    void callbacksAlternateInEachProcess(String level) {
        AtomicInteger starts = new AtomicInteger();
        AtomicInteger revocations = new AtomicInteger();
        AtomicInteger changes = new AtomicInteger();
        for (int seed = 1; seed <= 10; seed++) {
            run(THREE.safety(level).draw(seed), node -> {
                starts.incrementAndGet();
                List<Lead> open = new ArrayList<>();
                node.onElected(lead -> {
                    assertThat(open).isEmpty();
                    assertThat(lead.hasToken()).isEqualTo(!level.equals("classic"));
                    open.add(lead);
                });
                node.onRevoked((lead, reason) -> {
                    assertThat(open.remove(lead)).isTrue();
                    assertThat(lead.isValid()).isFalse();
                    revocations.incrementAndGet();
                });
                node.onLeaderChanged(leadership -> changes.incrementAndGet());
            });
        }
        assertThat(starts).hasValueGreaterThan(30);
        assertThat(revocations).hasPositiveValue();
        assertThat(changes).hasValueGreaterThan(30);
    }

    @Test
    void generatedCallsReachTheirHandlerAndTheWritesOfAProcessKeepTheirOrder() {
        List<Long> rows = new ArrayList<>();
        AtomicInteger texts = new AtomicInteger();
        FaultScenario scenario = FaultScenarios.ofNodes(1)
                .faults(FaultKind.PAUSE)
                .calls(Arbitraries.<Object>of("text", 1), TICK)
                .draw(1);
        run(scenario, node -> {
            AtomicInteger next = new AtomicInteger();
            node.onCall(String.class, text -> texts.incrementAndGet());
            node.onCall(Integer.class, step -> {
                long number = next.getAndAdd(step);
                node.write(number, unused -> rows.add(number));
            });
        });
        assertThat(texts).hasValueGreaterThan(100);
        assertThat(rows).hasSizeGreaterThan(100).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void callWithoutAHandlerFails() {
        FaultScenario scenario = THREE.calls(Arbitraries.just("text"), TICK).draw(1);
        assertThatThrownBy(() -> run(scenario, node -> {})).hasMessageContaining("node.onCall(String.class, ...)");
    }

    @ParameterizedTest
    @CsvSource({"PAUSE", "PARTITION"})
    void lateWriteIsShownInAFewSteps(FaultKind kind) {
        assertThatThrownBy(() -> IntStream.rangeClosed(1, 100)
                        .forEach(seed -> SimulatedApplication.of(
                                        THREE.faults(kind).draw(seed), ArrayList<Long>::new)
                                .onStart(node -> node.every(
                                        TICK,
                                        () -> node.election()
                                                .runIfLeader(token -> node.write(token, rows -> rows.add(token)))))
                                .invariant(
                                        "in-order",
                                        rows -> rows.size() < 2
                                                || rows.get(rows.size() - 2) <= rows.get(rows.size() - 1))
                                .run()))
                .hasMessageStartingWith("in-order at ")
                .satisfies(error -> assertThat(error.getMessage().lines())
                        .filteredOn(line -> line.matches(" +\\d+\\. .*Write.*"))
                        .hasSize(4));
    }

    private interface Wait {
        void on(LeaderElection election) throws Exception;
    }

    private static void assertRefused(Wait wait, String what) {
        assertThatIllegalStateException()
                .isThrownBy(() -> run(THREE.draw(1), node -> {
                    try {
                        wait.on(node.election());
                    } catch (Exception swallowed) {
                        Thread.currentThread().interrupt();
                    }
                }))
                .withMessageContainingAll(what, "Threads are not simulated");
    }

    @Test
    void waitsAndOtherThreadsAreRefusedEvenIfTheCodeCatchesExceptions() {
        assertRefused(election -> election.awaitLeader(Duration.ofSeconds(1)), "awaitLeader would block");
        assertRefused(election -> Thread.sleep(Long.MAX_VALUE), "Thread.sleep blocks at ");
        assertRefused(election -> new CountDownLatch(1).await(), "CountDownLatch.await blocks at ");
        assertRefused(
                election -> {
                    CompletableFuture<Boolean> answer =
                            CompletableFuture.supplyAsync(election::isLeader, Thread.ofPlatform()::start);
                    while (!answer.isDone()) {
                        Thread.onSpinWait();
                    }
                },
                "outside a call from the simulation");
    }
}
