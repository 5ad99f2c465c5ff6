package dev.regente.election;

/**
 * The safety level of a cluster, which determines what is guaranteed about its leaders; see {@code
 * docs/concepts/guarantees.md}. All nodes must use the same level.
 */
public enum Safety {
    /**
     * Runs the textbook algorithm: the node that Bully or Ring chooses leads at once, without a vote. A network
     * partition can produce two leaders, and there are no fencing tokens.
     */
    CLASSIC,
    /**
     * Each leader needs the durable votes of a majority. No two leaders get the same fencing token, and tokens only
     * grow. This guarantee does not depend on clocks.
     */
    TOKENS,
    /**
     * Adds a lease to {@link #TOKENS}: there is at most one leader at any instant, as long as clock drift stays within
     * the configured bound.
     */
    LEASED;

    dev.regente.election.protocol.SafetyLevel toProtocol() {
        return dev.regente.election.protocol.SafetyLevel.valueOf(name());
    }
}
