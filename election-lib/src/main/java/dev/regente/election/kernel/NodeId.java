package dev.regente.election.kernel;

/**
 * The id of a node, which is printed like {@code n3}. Ids are ordered by number, which decides between nodes of equal
 * priority.
 *
 * @param number the number of the node, at least 1
 */
public record NodeId(int number) implements Comparable<NodeId> {

    /** Refuses numbers below 1. */
    public NodeId {
        if (number < 1) {
            throw new IllegalArgumentException("a node id is 1 or more, not " + number);
        }
    }

    /** Returns the id with this number. */
    public static NodeId of(int number) {
        return new NodeId(number);
    }

    @Override
    public int compareTo(NodeId other) {
        return Integer.compare(number, other.number);
    }

    // These methods are written by hand because ids are compared at every heartbeat, and the generated methods of a
    // record are slower.
    @Override
    public boolean equals(Object other) {
        return other instanceof NodeId id && id.number == number;
    }

    @Override
    public int hashCode() {
        return number;
    }

    @Override
    public String toString() {
        return "n" + number;
    }
}
