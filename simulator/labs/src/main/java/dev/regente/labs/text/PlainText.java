package dev.regente.labs.text;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Locale;

/** Decodes, normalizes and truncates text from files that editors and spreadsheets on any system have written. */
public final class PlainText {
    private PlainText() {}

    /** Decodes UTF-16 with a byte order mark, or UTF-8 with or without one. Falls back to Windows-1252. */
    public static String decode(byte[] bytes) {
        if (bytes.length >= 2 && ((bytes[0] & 0xFF) ^ (bytes[1] & 0xFF)) == 1 && (bytes[0] & 0xFE) == 0xFE) {
            return new String(bytes, StandardCharsets.UTF_16);
        }
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            return text.startsWith("\uFEFF") ? text.substring(1) : text;
        } catch (CharacterCodingException e) {
            return new String(bytes, Charset.forName("windows-1252"));
        }
    }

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
