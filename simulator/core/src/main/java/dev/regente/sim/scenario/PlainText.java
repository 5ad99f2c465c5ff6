package dev.regente.sim.scenario;

import dev.regente.election.protocol.TerminalText;
import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** Sanitizes user input for use in terminals and in file names. */
public final class PlainText {
    private static final Pattern UNPAIRED_SURROGATE = Pattern.compile("[\\ud800-\\udfff]");

    private PlainText() {}

    /** Returns whether the text is safe to print as it is, on one line of a terminal. */
    public static boolean isPrintable(String text) {
        return TerminalText.isSafe(text) && !UNPAIRED_SURROGATE.matcher(text).find();
    }

    /** Returns the text with its line breaks, but without characters that control a terminal. */
    public static String sanitizeKeepingLines(String text) {
        return TerminalText.removeUnsafeKeepingLines(text);
    }

    /**
     * Converts the text to a file name that has only lower-case ASCII letters, digits and hyphens. For example,
     * "Eleição" becomes {@code eleicao}.
     */
    public static String toFileName(String text) {
        String plain = Normalizer.normalize(text, Normalizer.Form.NFD)
                .replaceAll("\\p{M}+", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^-|-$", "");
        return plain.isEmpty() ? "run" : plain;
    }
}
