package dev.regente.sales.table;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** Normalizes texts for comparisons that ignore accents and case. */
public final class TextNormalizer {
    /** No name, heading or kind of entry is longer. The limit bounds the time of every pattern that is tried on the result. */
    private static final int MAX_LENGTH = 300;

    private static final Pattern MARKS = Pattern.compile("\\p{M}+");

    private TextNormalizer() {}

    /**
     * Returns the beginning of a text in lower case, without accents, and with compatible characters (such as full-width letters)
     * replaced.
     */
    public static String normalize(String text) {
        String start = beginning(text);
        if (!isAscii(start)) {
            start = beginning(MARKS.matcher(Normalizer.normalize(start, Normalizer.Form.NFKD))
                    .replaceAll(""));
        }
        return start.toLowerCase(Locale.ROOT);
    }

    /** Returns as much of a text as can be a name or a title. */
    public static String beginning(String text) {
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

    /** Whether a text has a digit of at least this value. */
    public static boolean hasDigit(String text, char least) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) >= least && text.charAt(i) <= '9') {
                return true;
            }
        }
        return false;
    }
}
