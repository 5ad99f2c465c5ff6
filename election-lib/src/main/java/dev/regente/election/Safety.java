package dev.regente.election;

/** The guarantees of a cluster; see {@code docs/concepts/guarantees.md}. The same on every node. */
public enum Safety {
    /** The textbook algorithm: a nominated node leads at once. No guarantee under partition, and no tokens. */
    CLASSIC,
    /** Each leader has the durable votes of a majority: a token has one holder, and tokens only grow. Needs no clocks. */
    TOKENS,
    /** Tokens, and a lease: at most one leader at any instant while clock rates stay within the bound. */
    LEASED;

    dev.regente.election.protocol.SafetyLevel toProtocol() {
        return dev.regente.election.protocol.SafetyLevel.valueOf(name());
    }
}
