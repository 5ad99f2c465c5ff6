package dev.regente.election.observe;

/** The JMX view of one election; registered by {@link ElectionJmx}. */
public interface ElectionMXBean {
    /** Returns the name of the cluster. */
    String getCluster();

    /** Returns the name of the election on a node with many elections, or an empty text if the node has only one. */
    String getName();

    /** Returns the number of this node. */
    int getNode();

    /** Returns whether this node leads at this moment. */
    boolean isLeading();

    /** Returns the number of the known leader, 0 if none. */
    int getLeader();

    /** Returns the term of the known leader, 0 if none. */
    long getTerm();

    /** Returns the fencing token of this node's leadership, or 0 if it does not lead. */
    long getToken();

    /** Returns how long this node's leadership lasts if it is not extended, or 0 if it does not lead. */
    long getRemainingMillis();

    /** Explains why this node leads, or which node does, or why there is no leader. */
    String getExplanation();

    /** Returns warnings about this configuration. */
    String[] getAdvice();

    /**
     * Transfers the leadership to the node {@code target}, or to the best follower if that is 0, and describes the
     * result. Blocks for at most ten seconds.
     */
    String handOff(int target);

    /**
     * Gives up the leadership, if this node has it, and keeps the node from being a candidate for {@code millis}
     * milliseconds.
     */
    void stepDown(long millis);
}
