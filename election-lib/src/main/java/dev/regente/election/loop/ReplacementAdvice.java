package dev.regente.election.loop;

/**
 * Adapts the advice on a lost disk to a node with named elections. The command {@code regente node replace} cannot
 * replace such a disk, because only the application knows the names of its elections.
 */
public final class ReplacementAdvice {
    private ReplacementAdvice() {}

    /** Returns the message with the builder's method in place of the command. */
    public static String forNamedElections(String message) {
        return message.replace("'regente node replace --force'", "the application with replacesLostDisk(true)")
                .replace("'regente node replace'", "the application with replacesLostDisk(false)")
                .replace("without 'replace'", "without replacesLostDisk")
                .replace("--peers", "peers()");
    }
}
