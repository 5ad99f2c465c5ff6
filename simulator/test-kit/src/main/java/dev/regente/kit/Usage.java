package dev.regente.kit;

/** What the user's code has asked of its nodes during one try of a {@link SimulatedApplication}. */
final class Usage {
    boolean waits;
    boolean callsResource;
    boolean handlesCalls;

    /** The longest period or sleep. */
    long longestWaitNanos;
}
