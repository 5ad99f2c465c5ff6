package dev.regente.election.protocol;

import java.util.regex.Pattern;

/**
 * Makes text from peers, files and users safe to print in a terminal or a log. Unsafe characters are those that can
 * control a terminal, forge a line or reorder the text: control characters, line and paragraph separators, and
 * bidirectional embeddings, overrides and isolates.
 */
public final class TerminalText {
    private static final String UNSAFE_CLASS = "[\\p{Cc}\\u2028\\u2029\\u202a-\\u202e\\u2066-\\u2069]";
    private static final Pattern UNSAFE = Pattern.compile(UNSAFE_CLASS);
    private static final Pattern UNSAFE_EXCEPT_LAYOUT = Pattern.compile("[" + UNSAFE_CLASS + "&&[^\\n\\t]]");

    private TerminalText() {}

    /** Returns whether the text has no unsafe character, and therefore no line break either. */
    public static boolean isSafe(String text) {
        return !UNSAFE.matcher(text).find();
    }

    /**
     * Replaces each unsafe character, so that the text stays on one line.
     *
     * @param replacement plain text without {@code $} or a backslash; may be empty
     */
    public static String replaceUnsafe(String text, String replacement) {
        return UNSAFE.matcher(text).replaceAll(replacement);
    }

    /** Removes the unsafe characters from a text of several lines. Line feeds and tabs stay. */
    public static String removeUnsafeKeepingLines(String text) {
        return UNSAFE_EXCEPT_LAYOUT.matcher(text).replaceAll("");
    }
}
