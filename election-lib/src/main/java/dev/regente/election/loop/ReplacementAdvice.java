package dev.regente.election.loop;

/**
 * Adapts the advice on a lost disk to a node with named elections. The command {@code regente node replace} cannot
 * replace such a disk, because only the application knows the names of its elections.
 */
public final class ReplacementAdvice {
    private ReplacementAdvice() {}

    /** Returns the message with the builder's method in place of the command. */
    public static String forNamedElections(String message) {
        return message.replaceAll(
                        "('regente )?node replace --force'?",
                        "the application with replacesLostDiskRiskingRepeatedTokens()")
                .replaceAll("('regente )?node replace\\b'?", "the application with replacesLostDisk()");
    }
}
