package dev.regente.sim.text;

import dev.regente.sim.files.Resources;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates the simulator's English lines by tables of sentence patterns. {@code sentences_pt.txt} describes their
 * format. Text that matches no pattern, such as names and Java's own messages, is returned unchanged.
 */
public final class SentenceTranslator {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d)}");
    /**
     * Matches a time in seconds. The second group captures at most three decimals, so that times are shown to the
     * millisecond.
     */
    private static final Pattern SECONDS = Pattern.compile("(\\d+)\\.(\\d{1,3})\\d*");

    private static final int MAX_LENGTH = 2_000;
    private static final SentenceTranslator PORTUGUESE = intoPortuguese("");

    private final List<SentencePattern> sentences;
    private final String decimalSeparator;

    /**
     * The pattern of a line, with numbered placeholders such as <code>{1}</code>, and its translation.
     *
     * @param english the fixed parts of the pattern: the texts before, between and after its placeholders
     * @param placeholders the numbers of the placeholders, in the order in which they occur
     * @param translation the sentence that is shown instead, which refers to the placeholders by their numbers
     */
    private record SentencePattern(List<String> english, List<Integer> placeholders, String translation) {
        static SentencePattern of(String english, String translation) {
            List<Integer> placeholders = PLACEHOLDER
                    .matcher(english)
                    .results()
                    .map(placeholder -> Integer.valueOf(placeholder.group(1)))
                    .toList();
            return new SentencePattern(List.of(PLACEHOLDER.split(english, -1)), placeholders, translation);
        }

        /**
         * Matches a line against this pattern, and returns the text that stands in the place of each placeholder, or
         * null if the line does not match. Each placeholder takes as little text as possible. Matching never
         * backtracks, so that arbitrary text from a student's program cannot make it slow.
         */
        List<String> extractPlaceholderValues(String line) {
            String last = english.get(placeholders.size());
            if (placeholders.isEmpty()) {
                return line.equals(last) ? List.of() : null;
            } else if (!line.startsWith(english.get(0)) || !line.endsWith(last)) {
                return null;
            }
            List<String> found = new ArrayList<>();
            int from = english.get(0).length();
            for (String text : english.subList(1, placeholders.size())) {
                int next = line.indexOf(text, from + 1);
                if (next < 0) {
                    return null;
                }
                found.add(line.substring(from, next));
                from = next + text.length();
            }
            int end = line.length() - last.length();
            if (end <= from) {
                return null;
            }
            found.add(line.substring(from, end));
            return found;
        }

        String translate(List<String> found, SentenceTranslator language) {
            return PLACEHOLDER
                    .matcher(translation)
                    .replaceAll(placeholder -> Matcher.quoteReplacement(language.translate(
                            found.get(placeholders.indexOf(Integer.valueOf(placeholder.group(1)))))));
        }
    }

    /** Creates a translator with the patterns in the text {@code table}. */
    public SentenceTranslator(String table, String decimalSeparator) {
        this.sentences = readSentences(table);
        this.decimalSeparator = decimalSeparator;
    }

    /** Returns a translator into Portuguese that tries the patterns in {@code table} before the simulator's own. */
    public static SentenceTranslator intoPortuguese(String table) {
        return new SentenceTranslator(table + Resources.readText(SentenceTranslator.class, "sentences_pt.txt"), ",");
    }

    /** Translates a line of the simulator into Portuguese. */
    public static String toPortuguese(String line) {
        return PORTUGUESE.translate(line);
    }

    /** Translates a line by the first pattern that it matches. */
    public String translate(String line) {
        if (line.length() > MAX_LENGTH) {
            return line;
        }
        Matcher seconds = SECONDS.matcher(line);
        if (seconds.matches()) {
            return seconds.group(1) + decimalSeparator + seconds.group(2);
        }
        for (SentencePattern sentence : sentences) {
            List<String> found = sentence.extractPlaceholderValues(line);
            if (found != null) {
                return sentence.translate(found, this);
            }
        }
        return line;
    }

    private static List<SentencePattern> readSentences(String table) {
        List<SentencePattern> sentences = new ArrayList<>();
        Iterator<String> lines = table.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .iterator();
        while (lines.hasNext()) {
            sentences.add(SentencePattern.of(lines.next(), lines.next()));
        }

        return List.copyOf(sentences);
    }
}
