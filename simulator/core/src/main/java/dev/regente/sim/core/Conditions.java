package dev.regente.sim.core;

import dev.regente.election.kernel.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The conditions under which a simulation starts: its nodes, and how its network, clocks and disks behave until a
 * scheduled fault changes them.
 *
 * @param nodes all nodes, in the order in which they are configured
 * @param down the nodes that are down at the start
 */
public record Conditions(List<NodeId> nodes, List<NodeId> down, Network network, Clocks clocks, Storage storage) {

    /** A probability of 100 %, in parts per million. */
    public static final int ALWAYS = 1_000_000;

    /**
     * The behaviour of the network. Probabilities are in parts per million (ppm).
     *
     * @param latency how long a message normally takes
     * @param lossPpm probability that a message is lost
     * @param duplicatePpm probability that a message arrives twice
     * @param stragglePpm probability that a message (or its second copy) is late
     * @param stragglerNanos the longest extra delay of a late message
     * @param reorder whether messages of one link may overtake each other; otherwise only late messages are overtaken
     * @param corruptPpm probability that a message arrives damaged; the receiver drops it because of its checksum
     * @param topology which nodes have a link; messages between nodes without a link are lost
     * @param regions the latencies between regions, which replace {@code latency} on those links
     */
    public record Network(
            Latency latency,
            int lossPpm,
            int duplicatePpm,
            int stragglePpm,
            long stragglerNanos,
            boolean reorder,
            int corruptPpm,
            Topology topology,
            Regions regions) {

        /** Creates a fully connected network with the same latency on all links. */
        public Network(
                Latency latency,
                int lossPpm,
                int duplicatePpm,
                int stragglePpm,
                long stragglerNanos,
                boolean reorder,
                int corruptPpm) {
            this(
                    latency,
                    lossPpm,
                    duplicatePpm,
                    stragglePpm,
                    stragglerNanos,
                    reorder,
                    corruptPpm,
                    new Topology.Complete(),
                    Regions.NONE);
        }

        /** Creates a network without damaged messages. */
        public Network(
                Latency latency, int lossPpm, int duplicatePpm, int stragglePpm, long stragglerNanos, boolean reorder) {
            this(latency, lossPpm, duplicatePpm, stragglePpm, stragglerNanos, reorder, 0);
        }

        /** A fault-free network, which delivers every message in order after one millisecond. */
        public static final Network CALM = new Network(Latency.fixed(1_000_000), 0, 0, 0, 5_000_000_000L, false);

        /** Rejects probabilities outside 0 to 100 %. */
        public Network {
            requireProbability("loss", lossPpm);
            requireProbability("duplicate", duplicatePpm);
            requireProbability("straggle", stragglePpm);
            requireProbability("corrupt", corruptPpm);
            if ((long) lossPpm + duplicatePpm + stragglePpm > ALWAYS) {
                throw new IllegalArgumentException(
                        "the network probabilities loss, duplicate and straggle (very late delivery) must not add up"
                                + " to more than 100 %");
            }
        }

        /** Returns a copy with another topology and other regions. */
        public Network with(Topology links, Regions places) {
            return new Network(
                    latency, lossPpm, duplicatePpm, stragglePpm, stragglerNanos, reorder, corruptPpm, links, places);
        }

        /** Returns the default latency, followed by the latencies that are configured between regions. */
        public List<Latency> latencies() {
            return Stream.concat(
                            Stream.of(latency), regions.latencies().stream().map(Regions.Route::latency))
                    .toList();
        }

        /** Returns whether every message arrives once, undamaged and without an extra delay. */
        boolean isFaultFree() {
            return lossPpm == 0 && duplicatePpm == 0 && stragglePpm == 0 && corruptPpm == 0;
        }

        private static void requireProbability(String name, int ppm) {
            if (ppm < 0 || ppm > ALWAYS) {
                throw new IllegalArgumentException(name + " must be between 0 % and 100 %, not " + ppm + " ppm");
            }
        }
    }

    /**
     * The behaviour of the nodes' monotonic clocks.
     *
     * @param driftPpb the largest error of a clock's rate, in parts per billion. A node's actual error is drawn each
     *     time the node starts
     * @param skewNanos the largest offset of a clock at its start, in either direction. A clock may therefore show zero
     *     or a negative value
     */
    public record Clocks(long driftPpb, long skewNanos) {
        /** Clocks without drift or skew, which show exactly the simulated time. */
        public static final Clocks PERFECT = new Clocks(0, 0);

        /** Rejects negative bounds and a drift of 10 % or more. */
        public Clocks {
            if (driftPpb < 0 || driftPpb >= 100_000_000 || skewNanos < 0) {
                throw new IllegalArgumentException(
                        "clock drift must be at least 0 and below 10 %, and skew must not be negative; got a drift of "
                                + driftPpb + " ppb and a skew of " + skewNanos + " ns");
            }
        }
    }

    /**
     * The behaviour of the disks.
     *
     * @param sync the duration of one fsync. Writes that are requested during an fsync share the next fsync
     * @param loseUnsynced whether a crash may lose writes that are not yet durable; otherwise they all survive
     * @param tornWrites whether a crash may leave a partly written record. The node detects such a record by its
     *     checksum at the next start, and drops it as if it was never written
     * @param inPlace applies to stores that keep only their last record. If true, a new record overwrites the previous
     *     one, so a torn write destroys both. If false, records are written to two places on the disk in turn, so the
     *     previous record survives
     */
    public record Storage(Latency sync, boolean loseUnsynced, boolean tornWrites, boolean inPlace) {
        /** Creates disks with {@code tornWrites} and {@code inPlace} set to false. */
        public Storage(Latency sync, boolean loseUnsynced) {
            this(sync, loseUnsynced, false, false);
        }

        /** An fsync takes 0.5 to 2 ms, and a crash loses what was not durable. */
        public static final Storage NORMAL = new Storage(new Latency.Uniform(500_000, 2_000_000), true);
    }

    /** Makes defensive copies; rejects an empty cluster and unknown nodes in {@code down}. */
    public Conditions {
        nodes = List.copyOf(nodes);
        down = List.copyOf(down);
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("a simulation needs at least one node");
        }
        if (!new HashSet<>(nodes).containsAll(down)) {
            throw new IllegalArgumentException("the list of nodes that are down, " + down
                    + ", names a node that does not exist; the nodes are " + nodes);
        }
    }

    /** Returns fault-free ("calm") conditions: the nodes 1 to {@code n}, a reliable network and perfect clocks. */
    public static Conditions calm(int n) {
        List<NodeId> ids = IntStream.rangeClosed(1, n).mapToObj(NodeId::of).toList();
        return new Conditions(ids, List.of(), Network.CALM, Clocks.PERFECT, Storage.NORMAL);
    }

    /** Returns a copy with another network. */
    public Conditions with(Network other) {
        return new Conditions(nodes, down, other, clocks, storage);
    }

    /** Returns a copy with other clocks. */
    public Conditions with(Clocks other) {
        return new Conditions(nodes, down, network, other, storage);
    }

    /** Returns a copy with other disks. */
    public Conditions with(Storage other) {
        return new Conditions(nodes, down, network, clocks, other);
    }
}
