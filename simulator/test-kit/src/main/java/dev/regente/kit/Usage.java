package dev.regente.kit;

/** What the user's code has asked of its nodes during one try of a {@link SimulatedApplication}. */
final class Usage {
    boolean waits;
    boolean callsResource;
    boolean handlesCalls;

    /** Whether a lost disk has left too few voters for an election, so that no code could make progress. */
    boolean needsOperator;

    /** The longest period or sleep. */
    long longestWaitNanos;

    /** The shortest period or sleep. */
    long shortestWaitNanos = Long.MAX_VALUE;
}
