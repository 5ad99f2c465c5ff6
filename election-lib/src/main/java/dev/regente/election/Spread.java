package dev.regente.election;

import java.nio.charset.StandardCharsets;
import java.util.Collection;

/**
 * Spreads the leadership of many named elections over the nodes of a cluster. For each election name it ranks the nodes
 * by rendezvous hashing (Thaler and Ravishankar, 1998), so every node is the preferred leader of about the same number
 * of elections. If a node is down, its elections are spread evenly over the others, and no other election moves. The
 * ranks depend only on election names and node numbers: they are the same on all machines and in all versions.
 */
public final class Spread {
    private Spread() {}

    /**
     * Returns the priority of a node for an election name, from 0 for the last choice to {@code nodes.size() - 1} for
     * the preferred leader.
     *
     * @param name the name of the election
     * @param node the number of the node to rank, which must be in {@code nodes}
     * @param nodes the numbers of all nodes that may lead, in any order, the same on all nodes
     */
    public static int priority(String name, int node, Collection<Integer> nodes) {
        if (!nodes.contains(node)) {
            throw new IllegalArgumentException(
                    "node " + node + " is not among the given nodes " + nodes + ": include it in the list");
        }
        long own = computeScore(name, node);
        int rank = 0;
        for (int other : nodes) {
            if (other != node) {
                int order = Long.compareUnsigned(own, computeScore(name, other));
                rank += order > 0 || (order == 0 && node > other) ? 1 : 0;
            }
        }
        return rank;
    }

    /**
     * Returns a priority that orders nodes as {@link #priority(String, int, Collection)} does, but needs no list of
     * nodes. It is used with a lease store, where the set of nodes is not known.
     */
    static int priority(String name, int node) {
        return (int) (computeScore(name, node) >>> 33);
    }

    /**
     * Hashes the name and the node number with FNV-1a, and then applies the finalizer of SplitMix64, because FNV alone
     * mixes its last bytes badly.
     */
    private static long computeScore(String name, int node) {
        long hash = 0xcbf29ce484222325L;
        for (byte each : name.getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ (each & 0xFF)) * 0x100000001b3L;
        }
        for (int shift = 24; shift >= 0; shift -= 8) {
            hash = (hash ^ (node >>> shift & 0xFF)) * 0x100000001b3L;
        }
        hash = (hash ^ (hash >>> 30)) * 0xbf58476d1ce4e5b9L;
        hash = (hash ^ (hash >>> 27)) * 0x94d049bb133111ebL;
        return hash ^ (hash >>> 31);
    }
}
