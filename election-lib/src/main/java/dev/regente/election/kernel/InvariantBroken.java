package dev.regente.election.kernel;

/**
 * Thrown by a {@link Kernel} when an invariant is broken. The program that runs it then stops the node and reports the
 * reason.
 */
public final class InvariantBroken extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String invariant;

    InvariantBroken(String invariant, String detail) {
        super(invariant + ": " + detail);
        this.invariant = invariant;
    }

    /** Returns the name of the broken invariant. */
    public String invariant() {
        return invariant;
    }
}
