package dev.regente.sim.explore;

/** The model checker's network model, which determines in which order and how often messages can be delivered. */
public enum Network {
    /** Messages arrive in any order, and each arrives as often as it was sent. */
    MULTISET,
    /**
     * Messages arrive in any order, and each may arrive any number of times or never. This already includes all losses
     * and duplicates, so the user need not set limits for them.
     */
    SET,
    /** On each link, messages arrive in the order in which they were sent. */
    FIFO
}
