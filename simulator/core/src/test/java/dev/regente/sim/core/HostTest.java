package dev.regente.sim.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** What a kernel may and may not do, and what happens when it fails. */
class HostTest {
    private static final NodeId ONE = NodeId.of(1);

    /** Runs {@code what} at every event. */
    private record Does(BiConsumer<Event<String>, Host<String>> what) implements Kernel<String> {
        @Override
        public void on(Event<String> event, Host<String> host) {
            what.accept(event, host);
        }

        @Override
        public Value save() {
            return Value.of(0);
        }

        @Override
        public void restore(Value state) {}
    }

    private static Simulation run(BiConsumer<Event<String>, Host<String>> what) {
        Program program = node -> List.of(new Program.Part<>("does", new Does(what)));
        Simulation simulation = new Simulation(Conditions.calm(2), program, Choices.seeded(1));
        simulation.run(1_000_000_000);
        return simulation;
    }

    private static Violation onlyViolation(Simulation run) {
        assertThat(run.violations()).hasSize(1);
        return run.violations().get(0);
    }

    @Test
    void exceptionIsAViolationThatNamesItsPlaceAndStopsTheNode() {
        Simulation run = run((event, host) -> {
            throw new IllegalStateException("broken");
        });
        assertThat(onlyViolation(run).property()).isEqualTo("kernel-threw");
        assertThat(onlyViolation(run).detail()).contains("broken").contains("HostTest");
        assertThat(run.isUp(ONE)).isFalse();
        assertThat(run.isUp(NodeId.of(2))).as("the run stopped there").isFalse();
    }

    @Test
    void brokenInvariantIsAViolationOfItsName() {
        Simulation run = run((event, host) ->
                dev.regente.election.kernel.Invariant.check(event instanceof Event.Started, "only-starts", event));
        assertThat(onlyViolation(run).property()).isEqualTo("only-starts");
    }

    @Test
    void infiniteRecursionIsAViolation() {
        Simulation run = run(new BiConsumer<>() {
            @Override
            @SuppressWarnings("InfiniteRecursion")
            public void accept(Event<String> event, Host<String> host) {
                accept(event, host);
            }
        });
        assertThat(onlyViolation(run).detail()).contains("StackOverflowError");
    }

    @Test
    void invalidCallsOfTheHostAreViolations() {
        assertThat(onlyViolation(run((event, host) -> host.send(ONE, "me"))).detail())
                .contains("a message to self");
        assertThat(onlyViolation(run((event, host) -> host.send(NodeId.of(9), "x")))
                        .detail())
                .contains("does not exist");
        assertThat(onlyViolation(run((event, host) -> host.startTimer("T", 5, 4)))
                        .detail())
                .contains("an empty range");
        assertThat(onlyViolation(run((event, host) -> host.choose("c", 0))).detail())
                .contains("among 0");
    }

    @Test
    @SuppressWarnings("ReferenceEquality") // the same host
    void hostCannotBeUsedOutsideItsHandler() {
        List<Host<String>> kept = new ArrayList<>();
        Simulation run = run((event, host) -> {
            if (kept.isEmpty()) {
                kept.add(host);
            } else if (kept.get(0) != host) {
                kept.get(0).explain(dev.regente.election.kernel.Explanation.of("stolen"));
            }
        });
        assertThat(onlyViolation(run).detail()).contains("outside its kernel's handler");
    }

    @Test
    void endlessTimerWithoutDelayReachesTheEventLimit() {
        Program program =
                node -> List.of(new Program.Part<>("does", new Does((event, host) -> host.startTimer("T", 0, 0))));
        Simulation simulation = new Simulation(Conditions.calm(1), program, Choices.seeded(1)).eventLimit(10_000);
        simulation.run(1_000_000_000);
        assertThat(onlyViolation(simulation).property()).isEqualTo("event-limit");
        assertThat(onlyViolation(simulation).detail()).endsWith("is there a timer without delay?");
    }

    @Test
    void stormOfMessagesIsNamedAtTheEventLimit() {
        Program program = node -> List.of(new Program.Part<>("does", new Does((event, host) -> {
            for (int copies = event instanceof Event.LinkUp ? 1 : 2; copies > 0; copies--) {
                host.send(NodeId.of(node.number() % 2 + 1), "hello");
            }
        })));
        Simulation simulation = new Simulation(Conditions.calm(2), program, Choices.seeded(1)).eventLimit(10_000);
        simulation.run(1_000_000_000);
        assertThat(onlyViolation(simulation).detail())
                .matches("the run was stopped after 10000 events, because it seems to loop forever: 99\\d\\d of them"
                        + " are String messages");
    }

    @Test
    void restartedTimerReplacesTheOldOneAndStoppedTimerNeverFires() {
        List<String> fired = new ArrayList<>();
        Simulation run = run((event, host) -> {
            if (event instanceof Event.Started) {
                host.startTimer("A", 10, 10);
                host.startTimer("A", 20_000_000, 20_000_000);
                host.startTimer("B", 10, 10);
                host.stopTimer("B");
                host.startTimer("NEVER", Long.MAX_VALUE, Long.MAX_VALUE);
            } else if (event instanceof Event.TimerFired<String> timer) {
                fired.add(timer.timer() + " " + host.now());
            }
        });
        assertThat(run.violations()).isEmpty();
        assertThat(fired).containsExactly("A 20000000", "A 20000000");
    }

    @Test
    void choicesAreRecordedWithTheirNodeAndLabel() {
        Simulation run = run((event, host) -> host.choose("coin", 2));
        assertThat(run.choices().recording().labels()).contains("node/1/does/coin", "node/2/does/coin");
    }

    /** A notice, and an ask, with a number. */
    private record Count(long value) implements Notice, dev.regente.election.kernel.Ask {}

    @Test
    void noticesReachOtherPartsInOrderUnlessTheNodeCrashes() {
        List<Long> heard = new ArrayList<>();
        List<Long> at = new ArrayList<>();
        Kernel<String> speaker = new Does((event, host) -> {
            if (event instanceof Event.Started) {
                host.startTimer("SPEAK", 1_000_000, 1_000_000);
            } else if (event instanceof Event.TimerFired) {
                for (long i = 0; i < 50; i++) {
                    host.publish(new Count(i));
                }
            }
        });
        Program program = new Program() {
            @Override
            public List<Part<?>> parts(NodeId node) {
                Kernel<String> listener = new Does((event, host) -> {
                    if (event instanceof Event.Asked<String> asked) {
                        heard.add(((Count) asked.ask()).value());
                        at.add(host.now());
                    }
                });
                return List.of(new Part<>("speaker", speaker), new Part<>("listener", listener));
            }

            @Override
            public List<Routed> route(NodeId node, String part, Notice notice) {
                return List.of(new Routed("listener", (Count) notice));
            }
        };
        Simulation simulation = new Simulation(Conditions.calm(1), program, Choices.seeded(3));
        simulation.run(10_000_000);
        assertThat(heard).hasSize(50).isSorted();
        assertThat(at.get(0)).isGreaterThan(1_000_000);
        heard.clear();
        Simulation crashing = new Simulation(Conditions.calm(1), program, Choices.seeded(3));
        crashing.run(1_000_000);
        crashing.crash(ONE, false);
        crashing.restart(ONE);
        crashing.run(1_900_000);
        assertThat(heard).isEmpty();
    }

    @Test
    void atomicRequestAndWhatItCausesOvertakeAllOtherEventsOfASlowNode() {
        List<Long> heard = new ArrayList<>();
        Program program = new Program() {
            @Override
            public List<Part<?>> parts(NodeId node) {
                Kernel<String> speaker = new Does((event, host) -> {
                    if (event instanceof Event.Asked) {
                        host.publish(new Count(1));
                        host.publish(new Count(2));
                    }
                });
                Kernel<String> listener = new Does((event, host) -> {
                    if (event instanceof Event.Asked<String> asked) {
                        heard.add(((Count) asked.ask()).value());
                    }
                });
                return List.of(new Part<>("speaker", speaker), new Part<>("listener", listener));
            }

            @Override
            public List<Routed> route(NodeId node, String part, Notice notice) {
                return List.of(new Routed("listener", (Count) notice));
            }
        };
        Simulation simulation = new Simulation(Conditions.calm(1), program, Choices.seeded(3));
        simulation.run(1_000_000);
        simulation.slowNode(ONE, 1_000_000);
        simulation.deliverRequestNow(ONE, "listener", new Count(3));
        simulation.askAtomically(ONE, "speaker", new Count(0));

        long before = simulation.events();
        simulation.step(10_000_000);
        assertThat(simulation.events()).as("a step is one event").isEqualTo(before + 1);
        simulation.run(10_000_000);
        assertThat(heard).containsExactly(1L, 2L, 3L);
    }
}
