package dev.regente.election;

/** The guarantees of a cluster; see {@code docs/concepts/guarantees.md}. All nodes must use the same level. */
public enum Safety {
    /**
     * The textbook algorithm: the node that it chooses leads at once. No guarantee under partition, and no fencing
     * tokens.
     */
    CLASSIC,
    /**
     * Each leader has the durable votes of a majority: a token has one holder, and tokens only grow. This guarantee
     * does not depend on clocks.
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
