package dev.regente.election.observe;

/**
 * The JMX view of a node with many elections; registered by {@link ElectionJmx}. For an election that is not open,
 * methods return {@code not-open}, 0 or false, and never fail.
 */
public interface ElectionNodeMXBean {
    /** Returns the name of the cluster. */
    String getCluster();

    /** Returns the number of this node. */
    int getNode();

    /** Returns the sorted names of all elections that are open here. */
    String[] getElections();

    /** Returns the names of the elections that this node leads now. */
    String[] getLeading();

    /** Returns the names of the elections without a known leader. */
    String[] getWithoutLeader();

    /** Returns warnings about this configuration. */
    String[] getAdvice();

    /** Returns the number of the known leader of the named election, 0 if none. */
    int leader(String election);

    /** Returns the fencing token of this node's leadership in the named election, or 0 if it does not lead. */
    long token(String election);

    /** Explains why this node leads the named election, or which node does, or why there is no leader. */
    String explain(String election);

    /**
     * Transfers the leadership of the election to the node {@code target}, or to the best follower if that is 0, and
     * describes the result. Blocks for at most ten seconds.
     */
    String handOff(String election, int target);

    /**
     * Gives up the leadership of the named election, if this node has it, and keeps the node from being a candidate for
     * {@code millis} milliseconds. Returns false if the election is not open.
     */
    boolean stepDown(String election, long millis);
}
