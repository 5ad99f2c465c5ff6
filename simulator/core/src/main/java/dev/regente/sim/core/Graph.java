package dev.regente.sim.core;

import dev.regente.election.kernel.NodeId;
import java.util.Arrays;
import java.util.List;

/**
 * An immutable undirected graph of the links between nodes. A node is identified by its position in the list of all
 * nodes, counted from 0.
 */
public final class Graph implements Topology {
    /** The neighbours of each node, in ascending order. */
    private final int[][] neighbours;

    /**
     * Creates a graph.
     *
     * @param size the number of nodes
     * @param ends the two nodes of each link, one pair after the other: {@code 0, 1, 1, 2} links 0 with 1, and 1 with
     *     2. Duplicate links are allowed
     */
    Graph(int size, int... ends) {
        int[] counts = new int[size];
        for (int end : ends) {
            counts[end]++;
        }
        neighbours = new int[size][];
        for (int i = 0; i < size; i++) {
            neighbours[i] = new int[counts[i]];
        }
        for (int i = 0; i < ends.length; i += 2) {
            neighbours[ends[i]][--counts[ends[i]]] = ends[i + 1];
            neighbours[ends[i + 1]][--counts[ends[i + 1]]] = ends[i];
        }
        for (int i = 0; i < size; i++) {
            neighbours[i] = Arrays.stream(neighbours[i]).sorted().distinct().toArray();
        }
    }

    /**
     * Returns this graph itself. Other topologies build a graph for the given nodes in this method, but this one is
     * already built, so the nodes and the seed are ignored.
     */
    @Override
    public Graph among(List<NodeId> nodes, long seed) {
        return this;
    }

    /** Returns the neighbours of a node, in ascending order. */
    public int[] neighbours(int node) {
        return neighbours[node].clone();
    }

    /** Returns how many links there are. */
    public int links() {
        return Arrays.stream(neighbours).mapToInt(each -> each.length).sum() / 2;
    }

    /** Returns whether the two nodes have a link. */
    boolean areLinked(int one, int other) {
        return Arrays.binarySearch(neighbours[one], other) >= 0;
    }

    /** Returns a node that cannot be reached from node 0; -1 if the graph is connected. */
    int findUnreachableNode() {
        boolean[] reached = new boolean[neighbours.length];
        int[] found = new int[neighbours.length];
        reached[0] = true;
        int count = 1;
        for (int i = 0; i < count; i++) {
            for (int next : neighbours[found[i]]) {
                if (!reached[next]) {
                    reached[next] = true;
                    found[count++] = next;
                }
            }
        }
        for (int i = 0; i < reached.length; i++) {
            if (!reached[i]) {
                return i;
            }
        }
        return -1;
    }
}
