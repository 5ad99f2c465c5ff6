package dev.regente.election.protocol;

/** The safety level of a cluster; see {@code docs/concepts/guarantees.md}. All nodes must use the same level. */
public enum SafetyLevel {
    /**
     * The textbook algorithm: the chosen node leads at once. There is no fencing token, and a partition can cause two
     * leaders.
     */
    CLASSIC,
    /**
     * A majority votes durably in each term, so each fencing token has one holder and tokens only grow (guarantee S1).
     * This level does not depend on clocks.
     */
    TOKENS,
    /**
     * Adds a leader lease to {@link #TOKENS}, so that there is at most one leader at any instant as long as clock drift
     * stays within its bound (guarantees S1 and S2).
     */
    LEASED
}
