package dev.regente.sales.file.text;

/**
 * Makes text from servers and files safe to show: one line of limited length, without control characters that could
 * affect a terminal.
 */
public final class TextSanitizer {
    private static final int LIMIT = 300;

    private TextSanitizer() {}

    /** Returns the text truncated to the length limit, with each unsafe character replaced by a space. */
    public static String sanitize(String text) {
        StringBuilder line = new StringBuilder();
        text.codePoints()
                .limit(LIMIT)
                .map(point -> isUnsafe(point) ? ' ' : point)
                .forEach(line::appendCodePoint);
        return line.toString().strip();
    }

    /**
     * Returns whether a code point is unsafe to show, which is true of control and format characters. The zero-width
     * joiners and the direction marks (U+200C to U+200F) count as safe, because emoji and some writing systems need
     * them.
     */
    private static boolean isUnsafe(int point) {
        return Character.isISOControl(point)
                || (Character.getType(point) == Character.FORMAT && (point < 0x200C || point > 0x200F));
    }
}
