package dev.regente.election.protocol;

/** The safety level of a cluster; see {@code docs/concepts/guarantees.md}. The same on every node. */
public enum SafetyLevel {
    /** The textbook algorithm: a nominated node leads at once. No guarantee under partition, no token. */
    CLASSIC,
    /** A majority's durable vote for each term: one holder per term, tokens only grow (S1). Needs no clocks. */
    TOKENS,
    /** Tokens, and a leader lease: at most one leader at any instant while clock rates stay within bounds (S1, S2). */
    LEASED
}
