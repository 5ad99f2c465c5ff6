package dev.regente.sales.table;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Normalizes texts for comparisons that ignore accents and case, and tests which kinds of characters a text contains.
 */
public final class TextNormalizer {
    /**
     * The length to which a name, heading or entry type is truncated. The limit keeps regular expressions on these
     * texts from taking too long.
     */
    private static final int MAX_LENGTH = 300;

    private static final Pattern MARKS = Pattern.compile("\\p{M}+");

    private TextNormalizer() {}

    /**
     * Returns a text in lower case and without accents, truncated to {@link #MAX_LENGTH} characters. Unicode
     * compatibility characters, such as full-width letters, are replaced by their plain forms.
     */
    public static String normalize(String text) {
        String start = truncate(text);
        if (!isAscii(start)) {
            start = truncate(MARKS.matcher(Normalizer.normalize(start, Normalizer.Form.NFKD))
                    .replaceAll(""));
        }
        return start.toLowerCase(Locale.ROOT);
    }

    /** Truncates a text to the maximum length of a name or title. */
    public static String truncate(String text) {
        return text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) : text;
    }

    public static boolean beginsWithLetter(String text) {
        return !text.isEmpty() && Character.isLetter(text.charAt(0));
    }

    public static boolean isAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 127) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a text contains a digit from {@code least} to 9. Pass '1' to look for a non-zero number. */
    public static boolean hasDigit(String text, char least) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) >= least && text.charAt(i) <= '9') {
                return true;
            }
        }
        return false;
    }
}
