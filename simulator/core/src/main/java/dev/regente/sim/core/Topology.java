package dev.regente.sim.core;

import dev.regente.election.kernel.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The shape of the simulated network: which nodes have a direct link to each other. */
public sealed interface Topology permits Topology.Complete, Topology.Torus, Topology.Random, Topology.Links, Graph {
    /**
     * Builds the graph of the links between the given nodes. Returns null if the network is fully connected.
     *
     * @param nodes all nodes, in the order of configuration
     * @param seed the seed for a random topology
     * @throws IllegalArgumentException if the given nodes cannot have such links; the message says why
     */
    Graph among(List<NodeId> nodes, long seed);

    /** Returns a copy in which each node id is replaced by the result of {@code newId}. */
    default Topology renamed(UnaryOperator<NodeId> newId) {
        return this;
    }

    /** Every node has a link to every other. */
    record Complete() implements Topology {
        @Override
        public Graph among(List<NodeId> nodes, long seed) {
            return null;
        }
    }

    /**
     * A grid whose opposite sides are joined, so that each node has four neighbours. The grid is as nearly square as
     * the number of nodes allows.
     */
    record Torus() implements Topology {
        private static final int SHORTEST = 3;

        @Override
        public Graph among(List<NodeId> nodes, long seed) {
            int size = nodes.size();
            int rows = shorterSide(size);
            if (rows < SHORTEST) {
                int less = size;
                int more = Math.max(size, SHORTEST * SHORTEST);
                while (less > 0 && shorterSide(less) < SHORTEST) {
                    less--;
                }
                while (shorterSide(more) < SHORTEST) {
                    more++;
                }
                throw new IllegalArgumentException(size + " nodes cannot form a torus, which needs at least " + SHORTEST
                        + " full rows and columns; use " + (less > 0 ? less + " or " : "") + more + " nodes");
            }
            int columns = size / rows;
            int[] ends = new int[4 * size];
            for (int i = 0; i < size; i++) {
                int row = i / columns;
                ends[4 * i] = i;
                ends[4 * i + 1] = row * columns + (i + 1) % columns;
                ends[4 * i + 2] = i;
                ends[4 * i + 3] = (i + columns) % size;
            }
            return new Graph(size, ends);
        }

        /** Returns the largest divisor of {@code size} that does not exceed its square root. */
        private static int shorterSide(int size) {
            int side = (int) StrictMath.sqrt(size);
            while (side > 1 && size % side != 0) {
                side--;
            }
            return side;
        }
    }

    /**
     * A random connected graph. The nodes are shuffled, and each node is linked to a random node that comes before it,
     * which connects the graph. Then links between random pairs are added until the nodes have {@code degree}
     * neighbours on average.
     */
    record Random(int degree) implements Topology {
        @Override
        public Graph among(List<NodeId> nodes, long seed) {
            int size = nodes.size();
            if (degree >= size && size > 1) {
                throw new IllegalArgumentException("in a cluster of " + size + " nodes, a node can have at most "
                        + (size - 1) + " neighbours, not " + degree);
            }
            Choices.Stream draw = Choices.unrecorded(seed).stream("topology");
            int[] order = new int[size];
            for (int i = 1; i < size; i++) {
                int other = draw.choose(i + 1);
                order[i] = order[other];
                order[other] = i;
            }
            int links = size == 1 ? 0 : (int) Math.max(size - 1L, (long) size * degree / 2);
            int[] ends = new int[2 * links];
            Set<Long> linked = new HashSet<>(); // never iterated: its order is undefined
            for (int i = 0; i < links; ) {
                boolean tree = i < size - 1;
                int a = tree ? order[i + 1] : draw.choose(size);
                int b = tree ? order[draw.choose(i + 1)] : draw.choose(size);
                if (a != b && linked.add((long) Math.min(a, b) * size + Math.max(a, b))) {
                    ends[2 * i] = a;
                    ends[2 * i + 1] = b;
                    i++;
                }
            }
            return new Graph(size, ends);
        }
    }

    /** A two-way link between two nodes. */
    record Link(NodeId one, NodeId other) {}

    /** A topology with exactly the listed links. */
    record Links(List<Link> links) implements Topology {
        /** Makes a defensive copy. */
        public Links {
            links = List.copyOf(links);
        }

        @Override
        public Graph among(List<NodeId> nodes, long seed) {
            Map<NodeId, Integer> places = new HashMap<>(); // never iterated: its order is undefined
            nodes.forEach(node -> places.put(node, places.size()));
            int[] ends = new int[2 * links.size()];
            for (int i = 0; i < links.size(); i++) {
                ends[2 * i] = indexOfNode(links.get(i).one(), places);
                ends[2 * i + 1] = indexOfNode(links.get(i).other(), places);
            }
            Graph graph = new Graph(nodes.size(), ends);
            int apart = graph.findUnreachableNode();
            if (apart >= 0) {
                throw new IllegalArgumentException("the topology is not connected: no path leads from node "
                        + nodes.get(0).number() + " to node " + nodes.get(apart).number()
                        + "; add a link, or leave out nodes without links");
            }
            return graph;
        }

        private static int indexOfNode(NodeId node, Map<NodeId, Integer> places) {
            Integer place = places.get(node);
            if (place == null) {
                throw new IllegalArgumentException("a link names node " + node.number() + ", which is not among the "
                        + places.size() + " nodes of the cluster; correct the link, or set cluster.nodes");
            }
            return place;
        }

        @Override
        public Topology renamed(UnaryOperator<NodeId> newId) {
            return new Links(links.stream()
                    .map(link -> new Link(newId.apply(link.one()), newId.apply(link.other())))
                    .toList());
        }
    }
}
