package dev.regente.sim.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Faults of single messages, clocks and slow nodes: each takes effect, and only where it should. */
class SingleFaultsTest {
    private static final long MILLI = 1_000_000;
    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);

    private final List<String> lines = new ArrayList<>();

    private Simulation pings(int nodes) {
        return pings(Conditions.calm(nodes), 1);
    }

    private Simulation pings(Conditions conditions, long seed) {
        return new Simulation(conditions, Toys.pingAck(conditions.nodes(), true), Choices.seeded(seed))
                .watch(new Trace(lines::add));
    }

    private static Toys.PingAck kernel(Simulation run, NodeId node) {
        return run.kernel(node, "ping", Toys.PingAck.class);
    }

    private static List<Long> pingsReceivedByTwo(Simulation run) {
        List<Long> numbers = new ArrayList<>();
        run.watch((o, world) -> {
            if (o.kind() == Occurrence.Kind.RECEIVED && TWO.equals(o.node()) && o.message() instanceof Toys.Ping ping) {
                numbers.add(ping.number());
            }
        });
        return numbers;
    }

    private static Interceptor thirdPingToTwo(Interceptor.Verdict verdict) {
        return (from, to, type, message) -> to.equals(TWO) && message instanceof Toys.Ping ping && ping.number() == 3
                ? verdict
                : Interceptor.Verdict.PASS;
    }

    private List<Long> pingsReceivedWith(Interceptor.Verdict verdict) {
        Simulation run = pings(2);
        List<Long> received = pingsReceivedByTwo(run);
        run.intercept(thirdPingToTwo(verdict));
        run.at(75 * MILLI, s -> s.release(7));
        run.run(100 * MILLI);
        assertThat(received).contains(1L, 2L, 4L, 5L, 6L, 7L);
        return received;
    }

    @Test
    void singleMessageIsDroppedDuplicatedOrDelayed() {
        assertThat(pingsReceivedWith(Interceptor.Verdict.DROP))
                .doesNotContain(3L)
                .isSorted();
        assertThat(lines).filteredOn(line -> line.contains("(lost)")).hasSize(1);
        assertThat(pingsReceivedWith(Interceptor.Verdict.DUPLICATE)).containsSubsequence(3L, 3L);
        assertThat(pingsReceivedWith(Interceptor.Verdict.delay(25 * MILLI))).containsSubsequence(5L, 3L, 7L);
        assertThat(lines).anyMatch(line -> line.contains("(delayed)"));
    }

    @Test
    void heldMessageArrivesOnlyAfterItsOwnRelease() {
        assertThat(pingsReceivedWith(Interceptor.Verdict.hold(7))).containsSubsequence(6L, 3L, 8L);
        assertThat(lines).anyMatch(line -> line.contains("(held)")).anyMatch(line -> line.contains("released 1 held"));
        assertThat(pingsReceivedWith(Interceptor.Verdict.hold(8))).doesNotContain(3L);
        assertThat(lines).anyMatch(line -> line.contains("released 0 held"));
    }

    @Test
    void slowNodeHandlesMessagesLateAndInOrder() {
        Simulation run = pings(2);
        List<Long> received = pingsReceivedByTwo(run);
        run.slowNode(TWO, 20 * MILLI);
        run.at(1_000 * MILLI, s -> s.slowNode(TWO, 0));
        run.run(990 * MILLI);
        assertThat(received).hasSizeBetween(10, 49).isSorted();
        assertThat(kernel(run, ONE).number).as("node 1 sends as usual").isGreaterThan(80);
        run.run(20_000 * MILLI);
        assertThat(received).as("nothing is lost").hasSizeGreaterThan(1_600).isSorted();
    }

    @Test
    void messagesToAPausedSlowNodeStayInOrder() {
        Simulation run = pings(2);
        List<Long> received = pingsReceivedByTwo(run);
        run.at(100 * MILLI, s -> s.pause(TWO, 400 * MILLI));
        run.at(300 * MILLI, s -> s.slowNode(TWO, 3 * MILLI));
        run.run(1_000 * MILLI);
        assertThat(received)
                .as("also what came during the pause")
                .hasSizeGreaterThan(60)
                .isSorted();
    }

    @Test
    void clockJumpMakesRunningTimersExpire() {
        Simulation run = pings(2);
        run.run(500 * MILLI);
        long before = kernel(run, ONE).number;
        long clock = run.localNanos(ONE, run.now());
        run.jumpClock(ONE, 5_000 * MILLI);
        assertThat(run.localNanos(ONE, run.now())).isEqualTo(clock + 5_000 * MILLI);
        run.run(501 * MILLI);
        assertThat(kernel(run, ONE).number).as("one timer was running").isBetween(before + 1, before + 2);
        run.run(1_000 * MILLI);
        assertThat(kernel(run, ONE).number).as("and goes on as usual").isBetween(before + 40, before + 55);
    }

    /** Queue entries for timers of a crashed node are reused; a change of its clock must not move them. */
    @Test
    void clockOfACrashedNodeDoesNotAffectOtherNodes() {
        Map<NodeId, List<String>> undisturbed = eventsOfOthersWhileOneIsDown(s -> {});
        for (int at = 100; at < 300; at += 7) {
            long nanos = at * MILLI;
            assertThat(eventsOfOthersWhileOneIsDown(s -> s.at(nanos, run -> run.jumpClock(ONE, 5_000 * MILLI))))
                    .as("set forward at %s ms", at)
                    .isEqualTo(undisturbed);
            assertThat(eventsOfOthersWhileOneIsDown(s -> s.at(nanos, run -> run.driftClock(ONE, 300_000_000))))
                    .as("faster from %s ms on", at)
                    .isEqualTo(undisturbed);
        }
    }

    /** Returns the events of all nodes but 1, which is down from 100 ms on, while 2 is paused for some time. */
    private Map<NodeId, List<String>> eventsOfOthersWhileOneIsDown(Consumer<Simulation> setUp) {
        Map<NodeId, List<String>> events = new TreeMap<>();
        Simulation run = pings(5).watch((o, world) -> {
            if (o.node() != null && !ONE.equals(o.node())) {
                events.computeIfAbsent(o.node(), id -> new ArrayList<>())
                        .add(o.atNanos() + " " + o.kind() + " " + o.event() + " " + o.detail());
            }
        });
        run.at(100 * MILLI, s -> s.crash(ONE, true));
        run.at(115 * MILLI, s -> s.pause(TWO, 200 * MILLI));
        setUp.accept(run);
        run.run(400 * MILLI);
        assertThat(events.get(TWO)).anyMatch(line -> line.contains("RESUMED"));
        return events;
    }

    @Test
    void clockKeepsItsRateAfterARestart() {
        Simulation run = pings(2);
        run.driftClock(ONE, 500_000_000); // one and a half times as fast
        run.run(10_000 * MILLI);
        double ratio = (double) kernel(run, ONE).number / kernel(run, TWO).number;
        assertThat(ratio).isBetween(1.45, 1.55);
        long local = run.localNanos(ONE, run.now());
        run.crash(ONE, false);
        run.restart(ONE);
        assertThat(run.localNanos(ONE, run.now() + 1_000 * MILLI) - run.localNanos(ONE, run.now()))
                .isEqualTo(1_500 * MILLI);
        assertThat(local).isEqualTo(15_000 * MILLI);
    }

    @Test
    void clockStopsWhileSuspendedButNotWhilePaused() {
        Simulation run = pings(2);
        run.at(1_000 * MILLI, s -> s.suspend(ONE, 3_000 * MILLI));
        run.at(1_000 * MILLI, s -> s.pause(TWO, 3_000 * MILLI));
        run.run(5_000 * MILLI);
        assertThat(run.localNanos(ONE, run.now())).isEqualTo(2_000 * MILLI);
        assertThat(run.localNanos(TWO, run.now())).isEqualTo(5_000 * MILLI);
        assertThat(kernel(run, ONE).number).isBetween(160L, 205L);
    }

    @Test
    void tornWriteDestroysThePreviousRecordOnlyIfWrittenInPlace() {
        for (boolean inPlace : new boolean[] {false, true}) {
            Set<Integer> left = new TreeSet<>();
            int torn = 0;
            for (long seed = 0; seed < 60; seed++) {
                Conditions.Storage storage = new Conditions.Storage(Latency.fixed(5 * MILLI), true, true, inPlace);
                lines.clear();
                Simulation run = pings(Conditions.calm(2).with(storage), seed);
                run.run(300 * MILLI + seed * MILLI / 7);
                int log = run.disk(ONE).durable("ping", "log").size();
                run.crash(ONE, true);
                left.add(run.disk(ONE).durable("ping", "last").size());
                assertThat(run.disk(ONE).durable("ping", "log").size()).isGreaterThanOrEqualTo(log);
                torn += lines.stream().anyMatch(line -> line.contains("is torn")) ? 1 : 0;
            }
            assertThat(torn).as("torn in some runs, not in all").isBetween(5, 55);
            assertThat(left).isEqualTo(inPlace ? Set.of(0, 1) : Set.of(1));
        }
    }
}
