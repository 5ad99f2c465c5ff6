package dev.regente.election;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each callback of the builder throws. The node still leads, and all other callbacks still hear of it. */
class ThrowingCallbacksIT {
    private static final Set<String> CALLBACKS = Set.of(
            "eligibleWhen", "whileLeader", "onElected", "onRevoked", "onLeaderChanged", "listener", "trace", "metrics");

    static Stream<Arguments> failures() {
        return CALLBACKS.stream()
                .sorted()
                .flatMap(name -> Stream.of(Failures.DEFECT, Failures.NO_CLASS).map(kind -> Arguments.of(name, kind)));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void othersAreStillCalled(String throwing, Failures failure, @TempDir Path data) throws Exception {
        Set<String> called = ConcurrentHashMap.newKeySet();
        // A node whose eligibility check or onElected always fails is not meant to lead.
        Consumer<String> call = name -> {
            if ((called.add(name) || !Set.of("eligibleWhen", "onElected").contains(name)) && name.equals(throwing)) {
                failure.now();
            }
        };
        List<ElectionEvent> before = new CopyOnWriteArrayList<>();
        List<ElectionEvent> after = new CopyOnWriteArrayList<>();
        try (Election election = SingleNode.builder("orders")
                .data(data)
                .eligibleWhen(
                        () -> {
                            call.accept("eligibleWhen");
                            return Eligibility.eligible();
                        },
                        Duration.ofMillis(20),
                        SingleNode.LEASE)
                .whileLeader(lead -> {
                    call.accept("whileLeader");
                    new CountDownLatch(1).await();
                })
                .onElected(lead -> call.accept("onElected"))
                .onRevoked((lead, reason) -> call.accept("onRevoked"))
                .onLeaderChanged(leadership -> call.accept("onLeaderChanged"))
                .listener(before::add)
                .listener(event -> call.accept("listener"))
                .listener(after::add)
                .trace(line -> call.accept("trace"))
                .metrics(reportElections(() -> call.accept("metrics")))
                .metrics(reportElections(() -> call.accept("later metrics")))
                .build()) {
            election.start();
            await(() -> called.containsAll(Set.of("onElected", "whileLeader")), () -> called);
        }
        await(() -> called.containsAll(CALLBACKS), () -> called);
        assertThat(called).contains("later metrics");
        assertThat(after).isNotEmpty();
        await(() -> after.equals(before), () -> after);
    }

    @ParameterizedTest
    @EnumSource(Safety.class)
    void failedOnElectedEndsTheLeadershipExceptAtClassic(Safety safety, @TempDir Path data) throws Exception {
        List<String> calls = new CopyOnWriteArrayList<>();
        try (Election election = SingleNode.builder("orders")
                .data(data)
                .safety(safety)
                // At classic the first election begins at a random time within the timeout.
                .timeout(safety == Safety.CLASSIC ? Duration.ofSeconds(1) : SingleNode.LEASE)
                .onElected(lead -> {
                    calls.add("elected");
                    if (calls.size() == 1) {
                        throw new IllegalStateException("cannot open the queue");
                    }
                })
                .onRevoked((lead, reason) -> calls.add(reason.name()))
                .build()) {
            election.start();
            if (safety == Safety.CLASSIC) {
                await(() -> election.explain().toString().contains("onElectedFailed"), election::explain);
                assertThat(election.isLeader()).isTrue();
            } else {
                await(() -> calls.size() >= 3, () -> calls);
                assertThat(calls).startsWith("elected", "STEPPED_DOWN", "elected");
            }
        }
    }

    private static ElectionMetrics reportElections(Runnable report) {
        return new ElectionMetrics() {
            @Override
            public void elected(long token) {
                report.run();
            }
        };
    }

    /** The handler of clock jumps needs a clock that jumps; see {@link ClockJumpGraceTest}. */
    @Test
    void eachCallbackOfTheBuilderThrows() {
        assertThat(Stream.of(ElectionBuilder.class.getMethods())
                        .filter(method -> Stream.of(method.getParameterTypes())
                                .anyMatch(type -> type.isAnnotationPresent(FunctionalInterface.class)
                                        || type == ElectionMetrics.class))
                        .map(method -> method.getName())
                        .filter(name -> !name.equals("onClockJump")))
                .hasSameElementsAs(CALLBACKS);
    }
}
