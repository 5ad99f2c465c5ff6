package dev.regente.sales.file.text;

/**
 * Makes text from servers and files safe to show: one line of limited length, without control characters that could
 * affect a terminal.
 */
public final class SafeText {
    private static final int LIMIT = 300;

    private SafeText() {}

    public static String of(String text) {
        StringBuilder line = new StringBuilder();
        text.codePoints()
                .limit(LIMIT)
                .map(point -> isUnsafe(point) ? ' ' : point)
                .forEach(line::appendCodePoint);
        return line.toString().strip();
    }

    /** Returns whether this is a control or format character, except the four that join and order letters and emoji. */
    private static boolean isUnsafe(int point) {
        return Character.isISOControl(point)
                || (Character.getType(point) == Character.FORMAT && (point < 0x200C || point > 0x200F));
    }
}
