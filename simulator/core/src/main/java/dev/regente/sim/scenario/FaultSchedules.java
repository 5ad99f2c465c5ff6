package dev.regente.sim.scenario;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Conditions;
import dev.regente.sim.core.Latency;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates random network conditions and fault schedules. A fault schedule is the list of the faults of one run, with
 * their times.
 *
 * <p>The random numbers come from a seed or from a property-based testing tool. Such a tool simplifies a failing test
 * by making the numbers smaller, so the number 0 always selects the mildest option.
 *
 * <p>Every schedule ends with a fault-free period, in which all links are healed, all nodes run, and disks have their
 * normal speed.
 */
public final class FaultSchedules {
    private static final long MILLI = 1_000_000;

    private FaultSchedules() {}

    /**
     * The limits on the faults that a schedule may contain.
     *
     * @param maxFaults the maximum number of faults
     * @param busyNanos the length of the first part of the run, in which all faults begin and end
     * @param wipes whether disks may be replaced by empty ones
     * @param diskFailures whether fsync may fail
     * @param swarm whether each schedule uses a random subset of all kinds of faults ("swarm mode"). If false, a
     *     schedule uses only crashes, restarts, lost disks, pauses, partitions, one-way cuts, and slow and failing
     *     disks
     * @param returns whether disks may be restored from older copies; this applies only in swarm mode
     */
    public record Limits(
            int maxFaults, long busyNanos, boolean wipes, boolean diskFailures, boolean swarm, boolean returns) {
        /** Creates limits without swarm mode. */
        public Limits(int maxFaults, long busyNanos, boolean wipes, boolean diskFailures) {
            this(maxFaults, busyNanos, wipes, diskFailures, false, false);
        }

        /** Creates limits under which no disk is restored from an older copy. */
        public Limits(int maxFaults, long busyNanos, boolean wipes, boolean diskFailures, boolean swarm) {
            this(maxFaults, busyNanos, wipes, diskFailures, swarm, false);
        }

        /** Up to ten faults in twenty seconds; no lost or failing disks. */
        public static final Limits USUAL = new Limits(10, 20_000 * MILLI, false, false);

        /** Returns these limits in swarm mode. */
        public Limits withSwarm() {
            return new Limits(maxFaults, busyNanos, wipes, diskFailures, true, returns);
        }

        /**
         * Returns a copy that also allows disks to be restored from older copies. The copy is in swarm mode, because
         * only that mode has such faults.
         */
        public Limits withReturns() {
            return new Limits(maxFaults, busyNanos, wipes, diskFailures, true, true);
        }
    }

    /**
     * Returns a copy of {@code base} with random faults and random network, clock and disk conditions. The copy runs
     * for {@link Limits#busyNanos} with faults, and then for {@code faultFreeNanos} without faults.
     *
     * @param faultFreeNanos the length of the fault-free period, which gives the cluster time to reach properties that
     *     must hold in the end
     */
    public static Scenario draw(Scenario base, Limits limits, long faultFreeNanos, Choices choices) {
        Conditions.Network network = drawNetwork(choices);
        Conditions.Clocks clocks = drawClocks(choices);
        Conditions.Storage storage = drawStorage(choices);
        Conditions.Network drawn = limits.swarm() ? withCorruption(network, choices) : network;
        return base.with(
                        drawn.with(base.network().topology(), base.network().regions()),
                        clocks,
                        limits.swarm() ? withTornWrites(storage, choices) : storage)
                .withFaults(draw(base.cluster().ids(), limits, choices))
                .until(limits.busyNanos() + faultFreeNanos);
    }

    /**
     * Generates a random fault schedule for the given nodes. In swarm mode, clocks may also exceed their drift bound,
     * individual messages may be tampered with, and processes may start under wrong ids. Such faults break assumptions
     * of the algorithm, so checkers must then take into account which properties are still guaranteed.
     */
    public static List<Fault> draw(List<NodeId> nodes, Limits limits, Choices choices) {
        Choices.Stream draw = choices.stream("schedule");
        List<Fault> faults = new ArrayList<>();
        SwarmFaultGenerator swarm = limits.swarm() ? new SwarmFaultGenerator(nodes, limits, draw, faults) : null;
        int count = draw.choose(limits.maxFaults() + 1);
        long step = limits.busyNanos() / (limits.maxFaults() + 1);
        long at = 0;
        for (int i = 0; i < count; i++) {
            // Half of the faults follow closely after the previous fault, because real failures often come together.
            at += draw.choose(2) == 0 ? draw.between(step / 2, step) : draw.between(MILLI, step / 10 + MILLI);
            long most = limits.busyNanos() - at;
            long drawn = draw.between(MILLI, Math.max(MILLI, limits.busyNanos() / 4));
            long lasting = Math.max(MILLI, Math.min(most, drawn));
            if (swarm == null) {
                addRandomBasicFault(nodes, limits, at, lasting, draw, faults);
            } else {
                swarm.addRandomFault(at, lasting);
            }
        }
        addFinalRecovery(limits.busyNanos(), faults);
        return List.copyOf(faults);
    }

    /**
     * Returns a copy of the scenario in which the set of voters changes repeatedly at random, until the time {@code
     * busyNanos}. Initially the voters are the smallest majority of the nodes, for example three of five. Each change
     * selects a random set of that size, or with one more voter.
     */
    public static Scenario withOtherMembers(Scenario drawn, long busyNanos) {
        Choices.Stream draw = Choices.seeded(drawn.seed()).stream("members");
        List<NodeId> nodes = drawn.cluster().ids();
        int fewest = nodes.size() / 2 + 1;
        List<Fault> faults = new ArrayList<>(drawn.faults());
        faults.add(new Fault.Members(0, nodes.subList(0, fewest)));
        for (long at = 500 * MILLI; at < busyNanos; at += draw.between(50 * MILLI, 1_000 * MILLI)) {
            List<NodeId> voters = new ArrayList<>(nodes);
            int size = fewest + draw.choose(2);
            while (voters.size() > size) {
                voters.remove(draw.choose(voters.size()));
            }
            faults.add(new Fault.Members(at, voters));
        }
        return drawn.withFaults(faults);
    }

    private static void addRandomBasicFault(
            List<NodeId> nodes, Limits limits, long at, long lasting, Choices.Stream draw, List<Fault> faults) {
        switch (draw.choose(limits.diskFailures() ? 9 : 8)) {
            case 0 -> faults.add(new Fault.Crash(at, drawTarget(nodes, draw), draw.choose(2) == 1, lasting));
            case 1 -> faults.add(new Fault.Crash(at, Target.Then.LEADER, draw.choose(2) == 1, lasting));
            case 2 -> faults.add(new Fault.Pause(at, drawTarget(nodes, draw), lasting));
            case 3 -> faults.add(new Fault.Partition(at, drawPartitionGroups(nodes, draw), at + lasting));
            case 4 -> {
                if (nodes.size() > 1) {
                    faults.add(new Fault.Cut(at, LinkPattern.draw(nodes, false, draw), lasting));
                }
            }
            case 5 ->
                faults.add(
                        new Fault.SlowDisk(at, drawTarget(nodes, draw), draw.between(MILLI, 1_000 * MILLI), lasting));
            case 6 -> faults.add(new Fault.Crash(at, Target.Then.ALL, draw.choose(2) == 1, lasting));
            case 7 -> {
                Target target = drawTarget(nodes, draw);
                faults.add(new Fault.Crash(at, target, true, 0));
                if (limits.wipes() && draw.choose(2) == 1) {
                    faults.add(new Fault.Wipe(at + MILLI, target));
                }
                faults.add(new Fault.Restart(at + lasting, target));
            }
            default -> {
                NodeId id = nodes.get(draw.choose(nodes.size()));
                faults.add(new Fault.FailDisk(at, Target.of(id)));
                faults.add(new Fault.Crash(at + lasting, Target.of(id), true, MILLI));
            }
        }
    }

    /** Draws a target: either a fixed node, or a node that is chosen at random when the fault happens. */
    static Target drawTarget(List<NodeId> nodes, Choices.Stream draw) {
        int which = draw.choose(nodes.size() + 1);
        return which == nodes.size() ? Target.Then.RANDOM : Target.of(nodes.get(which));
    }

    /** Draws the two groups of a partition. A node may be in neither group, and then stays connected to both. */
    static List<List<NodeId>> drawPartitionGroups(List<NodeId> nodes, Choices.Stream draw) {
        List<NodeId> one = new ArrayList<>();
        List<NodeId> other = new ArrayList<>();
        for (NodeId id : nodes) {
            switch (draw.choose(5)) {
                case 0, 1 -> one.add(id);
                case 2, 3 -> other.add(id);
                default -> {
                    if (draw.choose(2) == 0) {
                        one.add(id);
                    }
                }
            }
        }
        return List.of(one, other);
    }

    private static void addFinalRecovery(long at, List<Fault> faults) {
        faults.add(new Fault.Heal(at));
        // Restarts that are scheduled for later find their process already running, and have no effect.
        faults.add(new Fault.Restart(at, Target.Then.ALL));
    }

    private static Conditions.Network drawNetwork(Choices choices) {
        Choices.Stream draw = choices.stream("world");
        long lo = draw.between(100_000, 2 * MILLI);
        long hi = lo + (draw.choose(3) == 2 ? draw.between(0, 100 * MILLI) : draw.between(0, 5 * MILLI));
        int loss = draw.choose(3) == 2 ? draw.choose(100_000) : draw.choose(2) * 5_000;
        int duplicate = draw.choose(2) * draw.choose(50_000);
        int straggle = draw.choose(2) * draw.choose(5_000);
        boolean reorder = draw.choose(2) == 1;
        return new Conditions.Network(
                new Latency.Uniform(lo, hi), loss, duplicate, straggle, draw.between(MILLI, 5_000 * MILLI), reorder);
    }

    private static Conditions.Network withCorruption(Conditions.Network network, Choices choices) {
        Choices.Stream draw = choices.stream("world");
        int corrupt = draw.choose(3) == 2 ? draw.choose(20_000) : 0;
        return new Conditions.Network(
                network.latency(),
                network.lossPpm(),
                network.duplicatePpm(),
                network.stragglePpm(),
                network.stragglerNanos(),
                network.reorder(),
                corrupt);
    }

    private static Conditions.Storage withTornWrites(Conditions.Storage storage, Choices choices) {
        boolean torn = choices.stream("world").choose(2) == 1;
        return new Conditions.Storage(storage.sync(), storage.loseUnsynced(), torn, false);
    }

    private static Conditions.Clocks drawClocks(Choices choices) {
        Choices.Stream draw = choices.stream("world");
        return new Conditions.Clocks(draw.choose(2) * draw.between(0, 200_000), draw.between(0, 3_600_000 * MILLI));
    }

    private static Conditions.Storage drawStorage(Choices choices) {
        Choices.Stream draw = choices.stream("world");
        long lo = draw.between(50_000, 2 * MILLI);
        return new Conditions.Storage(new Latency.Uniform(lo, lo + draw.between(0, 20 * MILLI)), draw.choose(4) != 3);
    }
}
