package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Fault.Chaos;
import dev.regente.sim.scenario.LinkPattern;
import dev.regente.sim.scenario.MessagePattern;
import dev.regente.sim.scenario.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Injects random faults into a simulated run at intervals, as a {@link Fault.Every} in the scenario describes. Each
 * fault is drawn at the moment at which it happens. Each one ends by the end of the period of random faults, and
 * leaves the other faults of the scenario in force.
 *
 * <p>With the option {@code swarm}, each run uses only a random subset of the kinds of faults, because some bugs appear
 * only when other kinds of faults do not mask them (Groce and others, Swarm Testing, ISSTA 2012).
 */
final class RandomFaultInjector {
    private static final long MILLI = 1_000_000;
    private static final long MAX_DRIFT_PPB = 300_000_000;

    private final Simulation simulation;
    private final FaultApplier effects;
    private final Fault.Every every;
    private final Choices.Stream choices;
    private final Consumer<Fault> onDrawn;
    private final SortedMap<Chaos, Integer> weights;
    private final List<FaultEffect> drawnEffects = new ArrayList<>();

    /**
     * Creates the injector.
     *
     * @param onDrawn is called with each drawn fault, including its time
     */
    RandomFaultInjector(
            Simulation simulation,
            FaultApplier effects,
            Fault.Every every,
            Choices.Stream choices,
            Consumer<Fault> onDrawn) {
        this.simulation = simulation;
        this.effects = effects;
        this.every = every;
        this.choices = choices;
        this.onDrawn = onDrawn;
        this.weights = every.swarm() ? drawKindSubset(every.pick(), choices) : every.pick();
    }

    /**
     * Draws a subset of the fault kinds. Each kind is kept with a probability of one half, and at least one is kept.
     */
    private static SortedMap<Chaos, Integer> drawKindSubset(SortedMap<Chaos, Integer> pick, Choices.Stream choices) {
        SortedMap<Chaos, Integer> kept = new TreeMap<>();
        pick.forEach((kind, weight) -> {
            if (choices.choose(2) == 1) {
                kept.put(kind, weight);
            }
        });
        if (kept.isEmpty()) {
            List<Chaos> all = List.copyOf(pick.keySet());
            kept.put(all.get(choices.choose(all.size())), 1);
        }
        return kept;
    }

    /** Schedules the first random fault, and the end of the period of random faults. */
    FaultEffect schedule() {
        scheduleNext(every.atNanos());
        simulation.at(every.untilNanos(), s -> effects.endRandomFaults(choices));
        return () -> drawnEffects.stream().anyMatch(effect -> effect.explainMiss() == null)
                ? null
                : "it drew no fault that hit anything";
    }

    private void scheduleNext(long from) {
        long next = from + Math.max(MILLI, every.interval().draw(choices));
        if (next < every.untilNanos()) {
            simulation.at(next, s -> {
                drawAndApplyFault();
                scheduleNext(s.now());
            });
        }
    }

    private void drawAndApplyFault() {
        long left = every.untilNanos() - simulation.now();
        long lasting = Math.max(MILLI, Math.min(left - MILLI, every.lasting().draw(choices)));
        NodeId node = pickRandomNode();
        Target one = Target.of(node);
        switch (drawKind()) {
            case CRASH_RESTART -> apply(new Fault.Crash(now(), one, choices.choose(2) == 1, lasting));
            case CRASH_LEADER -> apply(new Fault.Crash(now(), Target.Then.LEADER, choices.choose(2) == 1, lasting));
            case POWER_CUT -> apply(new Fault.Crash(now(), Target.Then.ALL, true, lasting));
            case DISK_LOSS -> {
                Predicate<NodeId> isVictim = effects.rememberProcesses(List.of(node));
                apply(new Fault.Crash(now(), one, true, 0));
                apply(new Fault.Wipe(now(), one));
                effects.scheduleAfter(lasting, () -> {
                    if (isVictim.test(node)) {
                        apply(new Fault.Restart(now(), one));
                    }
                });
            }
            case PAUSE_ONE -> apply(new Fault.Pause(now(), one, lasting));
            case PAUSE_LEADER -> apply(new Fault.Pause(now(), Target.Then.LEADER, lasting));
            case SUSPEND_ONE -> apply(new Fault.Suspend(now(), one, lasting));
            case SLOW_NODE -> apply(new Fault.SlowNode(now(), one, choices.between(MILLI, 50 * MILLI), lasting));
            case ISOLATE_ONE -> apply(new Fault.Cut(now(), LinkPattern.ofNode(pickRandomNode()), lasting));
            case ISOLATE_LEADER -> apply(new Fault.Cut(now(), LinkPattern.ofNode(leaderOrRandomNode()), lasting));
            case SPLIT -> partitionRandomly(0, lasting);
            case BRIDGE -> partitionRandomly(1, lasting);
            case CUT_ONE_WAY -> apply(new Fault.Cut(now(), pickRandomLink(false), lasting));
            case FLAP_LINK ->
                apply(new Fault.FlapLink(
                        now(),
                        pickRandomLink(true),
                        choices.between(10 * MILLI, 500 * MILLI),
                        choices.between(10 * MILLI, 500 * MILLI),
                        lasting));
            case SLOW_LINK ->
                apply(new Fault.SlowLink(
                        now(), pickRandomLink(true), choices.between(10 * MILLI, 500 * MILLI), lasting));
            case CLOG_ONE -> apply(new Fault.Clog(now(), LinkPattern.ofNode(pickRandomNode()), lasting));
            case SWIZZLE_CLOG -> clogNodesInTurn(lasting);
            case SLOW_DISK ->
                apply(new Fault.SlowDisk(now(), one, choices.between(10 * MILLI, 1_000 * MILLI), lasting));
            case FAIL_DISK -> {
                apply(new Fault.FailDisk(now(), one));
                effects.scheduleAfter(lasting, () -> apply(new Fault.Crash(now(), one, true, MILLI)));
            }
            case JUMP_CLOCK -> apply(new Fault.JumpClock(now(), one, choices.between(100 * MILLI, 5_000 * MILLI)));
            case DRIFT_CLOCK -> {
                apply(new Fault.DriftClock(now(), one, choices.between(0, 2 * MAX_DRIFT_PPB) - MAX_DRIFT_PPB));
                effects.scheduleAfter(
                        lasting, () -> apply(new Fault.DriftClock(now(), one, effects.writtenDriftPpb(node))));
            }
            case FLAP_ONE ->
                apply(new Fault.FlapNode(
                        now(),
                        one,
                        choices.between(50 * MILLI, 1_000 * MILLI),
                        choices.between(10 * MILLI, 500 * MILLI),
                        lasting));
            case CORRUPT_ONE -> apply(createMessageFault(Fault.Action.CORRUPT, lasting));
            case DOUBLE_ONE -> apply(createMessageFault(Fault.Action.DUPLICATE, lasting));
            case DISK_RETURN -> apply(new Fault.Restore(now(), one, choices.between(MILLI, 30_000 * MILLI), false));
        }
    }

    /**
     * Creates a fault that applies {@code action} to all messages from and to one random node, for {@code lasting}
     * nanoseconds.
     */
    private Fault createMessageFault(Fault.Action action, long lasting) {
        MessagePattern all = new MessagePattern(null, LinkPattern.ofNode(pickRandomNode()));
        return new Fault.Match(now(), all, 0, action, 0, lasting);
    }

    private void apply(Fault fault) {
        onDrawn.accept(fault);
        drawnEffects.add(effects.apply(fault, choices, false));
    }

    private long now() {
        return simulation.now();
    }

    private Chaos drawKind() {
        int drawn = choices.choose(
                weights.values().stream().mapToInt(Integer::intValue).sum());
        for (Map.Entry<Chaos, Integer> each : weights.entrySet()) {
            drawn -= each.getValue();
            if (drawn < 0) {
                return each.getKey();
            }
        }
        return weights.lastKey();
    }

    private NodeId pickRandomNode() {
        return simulation.nodes().get(choices.choose(simulation.nodes().size()));
    }

    private NodeId leaderOrRandomNode() {
        return effects.findCurrentLeader().orElseGet(this::pickRandomNode);
    }

    private LinkPattern pickRandomLink(boolean bothWays) {
        return LinkPattern.draw(simulation.nodes(), bothWays, choices);
    }

    /**
     * Partitions the network into two random groups of nodes for {@code lasting} nanoseconds.
     *
     * @param between how many nodes belong to neither group, and so stay connected to both
     */
    private void partitionRandomly(int between, long lasting) {
        List<NodeId> left = new ArrayList<>(simulation.nodes());
        for (int i = 0; i < between && left.size() > 2; i++) {
            left.remove(choices.choose(left.size()));
        }
        List<NodeId> one = new ArrayList<>();
        List<NodeId> other = new ArrayList<>();
        left.forEach(id -> (choices.choose(2) == 0 ? one : other).add(id));
        apply(new Fault.Partition(now(), List.of(one, other), now() + lasting));
    }

    /**
     * Holds back the messages of a random subset of the nodes (clogs their links). Each node is clogged at its own
     * random time and is released at its own random time, so the two orders usually differ. FoundationDB's simulator
     * calls this swizzle-clogging.
     */
    private void clogNodesInTurn(long lasting) {
        for (NodeId node : simulation.nodes()) {
            if (choices.choose(2) == 1) {
                long begin = choices.between(0, lasting / 3);
                long end = choices.between(2 * lasting / 3, lasting);
                effects.scheduleAfter(
                        Math.max(1, begin),
                        () -> apply(new Fault.Clog(now(), LinkPattern.ofNode(node), Math.max(MILLI, end - begin))));
            }
        }
    }
}
