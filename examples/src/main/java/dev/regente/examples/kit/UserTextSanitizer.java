package dev.regente.examples.kit;

import java.text.Normalizer;
import java.util.Locale;

/** Prepares text that users typed, to print it safely at a terminal or to compare it. */
public final class UserTextSanitizer {
    private UserTextSanitizer() {}

    /**
     * Returns the text with line breaks and tabs replaced by spaces, and without control characters. A user's text then
     * cannot fake an extra line in a list or log.
     */
    public static String toSingleLine(String text) {
        return stripControlCharacters(text.replaceAll("[\\n\\r\\t\\u0085\\u2028\\u2029]+", " "));
    }

    /** Returns the text without control characters and text-direction characters. Line breaks and tabs are kept. */
    public static String stripControlCharacters(String text) {
        return text.replaceAll("[[\\p{Cc}\\u2028\\u2029\\u202a-\\u202e\\u2066-\\u2069]&&[^\\n\\t]]", "");
    }

    /** Returns the text in lower case and without accents, which people often leave out. */
    public static String normalize(String text) {
        String separated = Normalizer.normalize(text.strip(), Normalizer.Form.NFD);
        return separated.replaceAll("\\p{M}+", "").toLowerCase(Locale.ROOT);
    }
}
