package dev.regente.labs.text;

import java.text.Normalizer;
import java.util.Locale;

/** Normalizes and truncates text from files that editors and spreadsheets on any system have written. */
public final class PlainText {
    private PlainText() {}

    /** Returns the text in lower case and without accents, for lenient comparisons. */
    public static String normalize(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKD)
                .replaceAll("\\p{M}", "")
                .toLowerCase(Locale.ROOT)
                .strip();
    }

    public static boolean isLineEnd(char c) {
        return c == '\n' || c == '\r';
    }

    /** Truncates text from a submission, which may be of any length, so that it fits in a message. */
    public static String truncate(String text) {
        return text.length() <= 600 ? text : text.substring(0, 600) + "...";
    }
}
