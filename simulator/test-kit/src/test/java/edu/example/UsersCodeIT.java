package edu.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.kit.FaultKind;
import dev.regente.kit.FaultScenarios;
import dev.regente.kit.SimulatedApplication;
import dev.regente.kit.SimulatedNode;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the kit says about a user's code. It lies outside Regente's packages, whose lines no report names. */
class UsersCodeIT {
    private static final FaultScenarios THREE = FaultScenarios.ofNodes(3);
    private static final Duration PERIOD = Duration.ofMillis(200);
    private static final String OWN_LINE = "(UsersCodeIT.java:";
    private static final Consumer<SimulatedNode<List<Integer>>> WRITER = node -> node.every(
            PERIOD,
            () -> node.election()
                    .tryAsLeader(token ->
                            node.write(token, rows -> rows.add(node.id().number()))));

    private final PrintStream standardError = System.err;

    @AfterEach
    void restore() {
        System.setErr(standardError);
        System.clearProperty("regente.handler");
        System.clearProperty("regente.shrink");
    }

    private static SimulatedApplication<List<Integer>> create(
            FaultScenarios scenarios, Consumer<SimulatedNode<List<Integer>>> code) {
        return SimulatedApplication.<List<Integer>>of(scenarios.draw(1), ArrayList::new)
                .onStart(code)
                .invariant("any", rows -> true);
    }

    private static List<String> listWarningsOfTwoTries(SimulatedApplication<?> application) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        System.setErr(new PrintStream(text, true, StandardCharsets.UTF_8));
        application.run();
        application.run();
        return text.toString(StandardCharsets.UTF_8).lines().toList();
    }

    private static void assertWarnsOnce(String words, SimulatedApplication<?> application) {
        assertThat(listWarningsOfTwoTries(application))
                .singleElement()
                .asString()
                .contains(words);
    }

    @Test
    void whatCannotActGetsOneWarning() {
        assertThat(listWarningsOfTwoTries(create(THREE, WRITER))).isEmpty();
        assertWarnsOnce("lasting", create(THREE, node -> node.every(Duration.ofSeconds(10), () -> {})));
        // A test warns once for each invariant.
        assertWarnsOnce(
                "lasting",
                create(THREE, node -> node.whileLeader(lead -> node.sleep(Duration.ofMinutes(1))))
                        .invariant("another", rows -> true));
        assertWarnsOnce("onCall", create(THREE, WRITER.andThen(node -> node.onCall(String.class, text -> {}))));
        assertWarnsOnce("failingCalls", create(THREE, WRITER).failingCalls());
        assertWarnsOnce("no VOTR was sent", create(THREE.set("faults=[{ match: VOTR, do: drop }]"), WRITER));
        assertWarnsOnce("not known to send VOTR", create(THREE.always("not sent(VOTR)"), WRITER));
    }

    @Test
    void propertyThatCannotBeTestedIsRefused() {
        FaultScenarios raft = THREE.algorithm("raft-like");
        assertThat(List.of(
                        THREE.algorithm("database").faults(FaultKind.MEMBER_CHANGE),
                        raft.faults(FaultKind.LEADERSHIP_TRANSFER),
                        FaultScenarios.ofNodes(1).faults(FaultKind.PARTITION)))
                .allSatisfy(each -> assertThatThrownBy(() -> each.draw(1)).hasMessageContaining("would meet no fault"));
        assertThatThrownBy(create(raft, node -> node.whileLeader(lead -> {})).progress("goes-on", List::size)::run)
                .hasMessageContaining("does not step down");
    }

    @Test
    void reportNamesTheAssertionAndWhyTheLeaderChangedOrTheWorkStopped() {
        System.setProperty("regente.shrink", "0");
        assertThatThrownBy(create(THREE.faults(FaultKind.LEADERSHIP_TRANSFER), WRITER)
                        .invariant("one-writer", rows -> {
                            assertThat(Set.copyOf(rows)).hasSizeLessThan(2);
                            return true;
                        })::run)
                .hasMessageStartingWith("one-writer at ")
                .hasMessageContainingAll(OWN_LINE, "to be less than 2", "replay it: ", "is no longer the leader: it ");
        assertThatThrownBy(create(THREE, node -> node.whileLeader(lead -> {})).progress("goes-on", List::size)::run)
                .hasMessageContaining("task has returned");
    }

    @Test
    void faultThatAppliesToSomeOfTheClustersIsAccepted() {
        FaultScenarios mixed = FaultScenarios.ofNodes(1, 3).faults(FaultKind.PARTITION);
        Set<Integer> sizes = new HashSet<>();
        for (int seed = 1; seed <= 8; seed++) {
            sizes.add(mixed.draw(seed).nodes().size());
        }
        assertThat(sizes).containsExactlyInAnyOrder(1, 3);
    }

    @Test
    void progressIsRequiredAfterALostDiskOnlyIfALeaderCanBeElected() {
        System.setProperty("regente.shrink", "0");
        String wipe = "faults=[{ at: 2s, crash: 1, for: 3s }, { at: 3s, wipe: 1 }]";
        FaultScenarios two =
                FaultScenarios.ofNodes(2).faults(FaultKind.CLOCK_DRIFT).set(wipe);
        assertWarnsOnce(
                "progress goes-on; no leader could be elected",
                create(two, WRITER).progress("goes-on", List::size));
        assertThatThrownBy(create(THREE.faults(FaultKind.CLOCK_DRIFT).set(wipe), node -> {})
                        .progress("goes-on", List::size)::run)
                .hasMessageContaining("the work has not gone on");
    }

    @Test
    void reportExplainsThatARandomNameCannotBeReplayed() {
        assertThatThrownBy(create(
                                THREE,
                                node -> node.every(PERIOD, () -> node.call(UUID.randomUUID(), rows -> rows.add(1))))
                        .invariant("empty", List::isEmpty)::run)
                .hasMessageContaining("must not contain a random UUID");
    }

    @Test
    void taskThatHangsShowsItsOwnLine() {
        CompletableFuture<Void> end = new CompletableFuture<>();
        assertThatThrownBy(create(THREE, node -> node.whileLeader(lead -> end.join()))::run)
                .hasMessageContainingAll("join blocks", OWN_LINE);
        end.complete(null);
        System.setProperty("regente.handler", "3s");
        assertThatThrownBy(create(
                        THREE,
                        node -> node.whileLeader(lead -> {
                            while (lead.isValid()) {
                                Thread.onSpinWait();
                            }
                        }))::run)
                .hasMessageContainingAll("did not return", OWN_LINE);
    }

    @Test
    void eachSourceOfEachProcessKeepsAThreadOfItsOwn() {
        Map<List<Object>, Set<Thread>> threads = new HashMap<>();
        create(THREE.faults(FaultKind.CRASH, FaultKind.LEADERSHIP_TRANSFER), node -> {
                    Consumer<String> record = source -> {
                        threads.computeIfAbsent(List.of(node, source), any -> new HashSet<>())
                                .add(Thread.currentThread());
                        node.call("read", List::size);
                    };
                    List.of("first", "second").forEach(name -> node.every(PERIOD, () -> record.accept(name)));
                    node.onElected(lead -> record.accept("callbacks"));
                    node.onLeaderChanged(leadership -> record.accept("callbacks"));
                    node.whileLeader(lead -> record.accept("task"));
                })
                .run();

        assertThat(threads.values())
                .hasSizeGreaterThan(12)
                .doesNotHaveDuplicates()
                .allSatisfy(own -> assertThat(own).hasSize(1).noneMatch(Thread::isAlive));
    }
}
