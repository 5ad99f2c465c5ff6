package dev.regente.election.kernel;

/**
 * Assertions that are always enabled. Each has a name, by which the simulator's checks and the documentation refer to
 * it.
 */
public final class Invariant {
    private Invariant() {}

    /**
     * Throws if an invariant is broken. The program that runs the protocol then stops the node.
     *
     * @param name the invariant's name, in lower case with hyphens
     * @param detail what went wrong, for the message of the exception
     * @throws InvariantBroken if {@code holds} is false
     */
    public static void check(boolean holds, String name, Object detail) {
        if (!holds) {
            throw new InvariantBroken(name, String.valueOf(detail));
        }
    }
}
