package dev.regente.election.observe;

/** The JMX view of one election; registered by {@link ElectionJmx}. */
public interface ElectionMXBean {
    /** Returns the name of the cluster. */
    String getCluster();

    /** Returns the name of the election among many; empty for one on its own node. */
    String getName();

    /** Returns the number of this node. */
    int getNode();

    /** Whether this node leads, at this moment. */
    boolean isLeading();

    /** Returns the number of the known leader, 0 if none. */
    int getLeader();

    /** Returns the term of the known leader, 0 if none. */
    long getTerm();

    /** Returns the token of this node's lead, 0 if it does not lead. */
    long getToken();

    /** Returns how long this node's lead lasts if it is not extended, 0 if it does not lead. */
    long getRemainingMillis();

    /** Explains why this node leads, or which node does, or why there is no leader. */
    String getExplanation();

    /** Returns warnings about this configuration. */
    String[] getAdvice();

    /** Transfers the leadership to a node, 0 for the best follower, and describes the result. Blocks for at most ten seconds. */
    String handOff(int target);

    /** Gives up the leadership, if this node has it, and is no candidate for this long. */
    void stepDown(long millis);
}
