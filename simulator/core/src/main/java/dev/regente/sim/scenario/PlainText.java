package dev.regente.sim.scenario;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** Sanitizes user input for use in terminals and in file names. */
public final class PlainText {
    /** Control characters, line separators, characters that change the text direction, and unpaired surrogates. */
    private static final Pattern UNPRINTABLE =
            Pattern.compile("[\\p{Cc}\\u2028\\u2029\\u202a-\\u202e\\u2066-\\u2069]|[\\ud800-\\udfff]");

    private static final Pattern UNPRINTABLE_IN_LINES =
            Pattern.compile("[[\\p{Cc}\\u2028\\u2029\\u202a-\\u202e\\u2066-\\u2069]&&[^\\n\\t]]");

    private PlainText() {}

    /** Returns whether a text can be printed on one line unchanged. */
    public static boolean isPrintable(String text) {
        return !UNPRINTABLE.matcher(text).find();
    }

    /** Returns the text with its line breaks, but without characters that control a terminal. */
    public static String lines(String text) {
        return UNPRINTABLE_IN_LINES.matcher(text).replaceAll("");
    }

    /** Returns the text as a file name, of ASCII letters and digits with hyphens: {@code eleicao} for "Eleição". */
    public static String fileName(String text) {
        String plain = Normalizer.normalize(text, Normalizer.Form.NFD)
                .replaceAll("\\p{M}+", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^-|-$", "");
        return plain.isEmpty() ? "run" : plain;
    }
}
