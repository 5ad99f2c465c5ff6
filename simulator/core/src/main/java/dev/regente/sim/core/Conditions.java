package dev.regente.sim.core;

import dev.regente.election.kernel.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The network, clocks and disks of a simulation, before any scheduled fault.
 *
 * @param nodes all nodes, in the order of configuration
 * @param down the nodes that are down at the start
 */
public record Conditions(List<NodeId> nodes, List<NodeId> down, Network network, Clocks clocks, Storage storage) {

    /** A probability of 100 %, in parts per million. */
    public static final int ALWAYS = 1_000_000;

    /**
     * The behaviour of the network.
     *
     * @param lossPpm probability that a message is lost
     * @param duplicatePpm probability that a message arrives twice
     * @param stragglePpm probability that a message (or its second copy) is late by up to {@code stragglerNanos}
     * @param reorder whether messages of one link may overtake each other; otherwise only late ones are overtaken
     * @param corruptPpm probability that a message arrives damaged; the receiver drops it because of its checksum
     * @param topology which nodes have a link; messages between others are lost
     * @param regions the latencies between regions, in place of {@code latency}
     * @param closeOvertakes whether peers may see a crashed node's connection close before they receive its last
     *     messages, as in the simulator up to version 0.2; over TCP that cannot happen
     * @param announcesConnections whether a ring of more than {@link Program#MOST_ANNOUNCED} nodes gets an event for
     *     each connection when it starts, as in the simulator up to version 0.5; otherwise such a ring starts with its
     *     connections already open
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
            Regions regions,
            boolean closeOvertakes,
            boolean announcesConnections) {

        /** Creates a network with {@code announcesConnections} set to false. */
        public Network(
                Latency latency,
                int lossPpm,
                int duplicatePpm,
                int stragglePpm,
                long stragglerNanos,
                boolean reorder,
                int corruptPpm,
                Topology topology,
                Regions regions,
                boolean closeOvertakes) {
            this(
                    latency,
                    lossPpm,
                    duplicatePpm,
                    stragglePpm,
                    stragglerNanos,
                    reorder,
                    corruptPpm,
                    topology,
                    regions,
                    closeOvertakes,
                    false);
        }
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
                    Regions.NONE,
                    false);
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
            return with(links, places, closeOvertakes, announcesConnections);
        }

        /** Returns a copy with another value of {@code closeOvertakes}. */
        public Network withCloseOvertaking(boolean overtakes) {
            return with(topology, regions, overtakes, announcesConnections);
        }

        /** Returns a copy with another value of {@code announcesConnections}. */
        public Network withAnnouncedConnections(boolean announces) {
            return with(topology, regions, closeOvertakes, announces);
        }

        private Network with(Topology links, Regions places, boolean overtakes, boolean announces) {
            return new Network(
                    latency,
                    lossPpm,
                    duplicatePpm,
                    stragglePpm,
                    stragglerNanos,
                    reorder,
                    corruptPpm,
                    links,
                    places,
                    overtakes,
                    announces);
        }

        /** Returns the latencies of all links. */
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
     * @param driftPpb the largest error of a clock's rate, in parts per billion; drawn at every start of a node
     * @param skewNanos the largest offset of a clock at its start, in either direction: clocks may show zero and
     *     negative values
     */
    public record Clocks(long driftPpb, long skewNanos) {
        /** Clocks that show virtual time. */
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
     * @param sync the duration of one fsync; writes requested meanwhile share the next one
     * @param loseUnsynced whether a crash may lose writes that are not yet durable; otherwise it keeps them all
     * @param tornWrites whether a crash may leave a partial record. Its checksum reveals it at the next start, and it
     *     is dropped like a record that was never written
     * @param inPlace whether a store that keeps only its last record overwrites it, instead of writing to two places on
     *     the disk in turn; then a torn write destroys the previous record too
     */
    public record Storage(Latency sync, boolean loseUnsynced, boolean tornWrites, boolean inPlace) {
        /**
         * Creates disks without torn writes, on which a store that keeps only its last record writes to two places in
         * turn.
         */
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
