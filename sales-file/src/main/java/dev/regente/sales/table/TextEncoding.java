package dev.regente.sales.table;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.math.BigDecimal;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The encoding of a text file. UTF-8, and UTF-16 with a byte-order mark, show themselves. No other encoding does, so the
 * user must name it, and nothing is guessed.
 *
 * @param charset the encoding; with a question, only the likeliest one, in which the headings may be read
 * @param question what the user must answer before any sale is read
 */
record TextEncoding(Charset charset, Optional<ImportQuestion> question) {
    /** The encodings of spreadsheets on Windows, of old tills, and of old Macs. */
    private static final List<Charset> LIKELY = Stream.of("windows-1252", "IBM850", "x-MacRoman")
            .filter(Charset::isSupported)
            .map(Charset::forName)
            .toList();

    // The patterns match bytes, which are read as ISO 8859-1. A byte-order mark inside joined files is no word.
    private static final Pattern NOT_ASCII = Pattern.compile("[^\\x00-\\x7F]");
    private static final String WORD_PART = "[\\w\\x80-\\xFF]{0,20}";
    private static final Pattern ACCENTED_WORD = Pattern.compile(
            WORD_PART + "(?!\\xEF\\xBB\\xBF|(?<=\\xEF)\\xBB\\xBF|(?<=\\xEF\\xBB)\\xBF)[\\x80-\\xFF]" + WORD_PART);

    /**
     * An accented letter in UTF-8. In the {@link #LIKELY} encodings these two bytes are hardly ever text, except at the
     * end of “MAÇÃ”. There they follow a byte that cannot precede them in UTF-8.
     */
    private static final Pattern UTF8_LETTER = Pattern.compile("(?<!\\xC7)\\xC3[\\x80-\\x9F\\xA1-\\xBF]");

    private static final int CHUNK = 65_536;
    private static final int OVERLAP = 64;
    private static final int UTF16_SAMPLE_BYTES = 40;

    /**
     * Returns the encoding of a file that begins with {@code start}.
     *
     * @param named the user's answer, or null. It may come from a saved layout, so it yields to a file in Unicode
     * @throws UnusableFileException if the text is not valid in its encoding
     */
    static TextEncoding of(FileContent content, byte[] start, Charset named) throws IOException {
        String first = new String(start, StandardCharsets.ISO_8859_1);
        if (first.matches("(?s)(\\xFF\\xFE|\\xFE\\xFF)(?!\\x00\\x00).*")) {
            return requireValid(content, StandardCharsets.UTF_16);
        }
        boolean hasZeroByte = first.matches("(?s).?\\x00.*");
        if (!hasZeroByte
                && isValid(content, StandardCharsets.UTF_8)
                && (named == null
                        || LIKELY.contains(named)
                        || find(content, NOT_ASCII).isPresent())) {
            return new TextEncoding(StandardCharsets.UTF_8, Optional.empty());
        }
        if (!hasZeroByte
                && (named == null || LIKELY.contains(named))
                && find(content, UTF8_LETTER).isPresent()) {
            throw new UnusableFileException("file-encodings");
        }
        if (named != null) {
            return requireValid(content, named);
        }
        return hasZeroByte
                ? ask(
                        content,
                        List.of(start[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE),
                        first.substring(0, Math.min(UTF16_SAMPLE_BYTES, first.length() / 2 * 2)))
                : ask(content, LIKELY, find(content, ACCENTED_WORD).orElse(""));
    }

    private static TextEncoding requireValid(FileContent content, Charset charset) throws IOException {
        if (!isValid(content, charset)) {
            throw new UnusableFileException(UnusableFileException.WRONG_ENCODING, charset.name());
        }
        return new TextEncoding(charset, Optional.empty());
    }

    /** Asks for the encoding, and shows some bytes of the file in each candidate in which the file is valid. */
    private static TextEncoding ask(FileContent content, List<Charset> candidates, String bytes) throws IOException {
        List<ImportQuestion.Choice> choices = new ArrayList<>();
        for (Charset candidate : candidates) {
            if (isValid(content, candidate)) {
                String word = new String(bytes.getBytes(StandardCharsets.ISO_8859_1), candidate);
                choices.add(new ImportQuestion.Choice(
                        ImportAnswers.toDisplayText(word),
                        0,
                        BigDecimal.ZERO,
                        List.of(ImportAnswers.formatEncodingAnswer(candidate))));
            }
        }
        if (choices.isEmpty()) {
            throw new UnusableFileException("file-kind");
        }
        return new TextEncoding(
                candidates.get(0), Optional.of(new ImportQuestion(ImportQuestion.Kind.ENCODING, "", true, choices)));
    }

    private static boolean isValid(FileContent content, Charset charset) throws IOException {
        try (Reader text = new InputStreamReader(content.open(), charset.newDecoder())) {
            text.skip(Long.MAX_VALUE);
            return true;
        } catch (CharacterCodingException e) {
            return false;
        }
    }

    /** Returns the first bytes of the file that match. */
    private static Optional<String> find(FileContent content, Pattern bytes) throws IOException {
        try (var in = content.open()) {
            String before = "";
            for (byte[] chunk = in.readNBytes(CHUNK); chunk.length > 0; chunk = in.readNBytes(CHUNK)) {
                String text = before + new String(chunk, StandardCharsets.ISO_8859_1);
                Matcher found = bytes.matcher(text);
                if (!TextNormalizer.isAscii(text) && found.find()) {
                    return Optional.of(found.group());
                }
                before = text.substring(Math.max(0, text.length() - OVERLAP));
                content.limits().checkDeadline();
            }
            return Optional.empty();
        }
    }
}
