package dev.regente.sales.table;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Detects the encoding of a text file. */
final class EncodingDetector {
    static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

    /**
     * The first of the two bytes with which UTF-8 encodes most accented letters. Read as Windows-1252, the two bytes
     * would be a letter followed by a symbol, which does not occur in ordinary text. Such a pair of bytes therefore
     * indicates UTF-8.
     */
    private static final int UTF8_LEAD = 0xC3;

    /**
     * Bytes that are letters in MS-DOS and classic Mac encodings. In Windows-1252 they are symbols that never follow a
     * letter.
     */
    private static final String OTHER_LETTERS =
            "\u0081\u0082\u0083\u0084\u0086\u0087\u0088\u0089\u008B\u008D\u008F\u0090\u0098\u009B\u009D";

    private EncodingDetector() {}

    /**
     * Detects UTF-16 by its byte-order mark or by zero bytes. Any other file is read as UTF-8 if it is entirely valid
     * UTF-8, and as Windows-1252 otherwise.
     */
    static Charset detectCharset(FileContent content, byte[] start) throws IOException {
        int first = start[0] & 0xFF;
        int second = start.length > 1 ? start[1] & 0xFF : 1;
        if ((first == 0xFF && second == 0xFE) || (first == 0xFE && second == 0xFF)) {
            return StandardCharsets.UTF_16;
        }
        if (first == 0 || second == 0) {
            return first == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
        }
        try (Reader text = new InputStreamReader(content.open(), StandardCharsets.UTF_8.newDecoder())) {
            char[] buffer = new char[65_536];
            while (text.read(buffer) >= 0) {
                // The text is discarded. Decoding it throws an exception unless the whole file is valid UTF-8.
            }
            return StandardCharsets.UTF_8;
        } catch (CharacterCodingException e) {
            rejectOtherEncodings(content);
            return WINDOWS_1252;
        }
    }

    /**
     * Throws if a file that is not valid UTF-8 does not look like Windows-1252 either, because it seems to use an
     * MS-DOS or classic Mac encoding, or to be partly in UTF-8.
     */
    private static void rejectOtherEncodings(FileContent content) throws IOException {
        try (InputStream in = new BufferedInputStream(content.open())) {
            int before = 0;
            boolean euro = false;
            for (int next = in.read(); next >= 0; next = in.read()) {
                // The byte 0x80 is a euro sign in Windows-1252. Between two letters, it must be the Ç of an MS-DOS
                // encoding instead.
                boolean letters = euro && Character.isLetter(next);
                euro = next == 0x80 && Character.isLetter(before);
                if (letters || (OTHER_LETTERS.indexOf(next) >= 0 && Character.isLetter(before))) {
                    throw new UnusableFileException("file-encoding");
                }
                if (before == UTF8_LEAD && next >= 0x80 && next < 0xC0 && next != 0xA0) {
                    throw new UnusableFileException("file-encodings");
                }
                before = next;
            }
        }
    }
}
