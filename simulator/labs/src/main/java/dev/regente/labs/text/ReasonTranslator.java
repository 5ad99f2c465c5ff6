package dev.regente.labs.text;

import dev.regente.sim.files.Resources;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates the simulator's failure reasons into sentences for students, and the comments of starter classes (the
 * skeletons that students complete) into Portuguese. The sentence patterns are in {@code reasons_en.txt} and
 * {@code reasons_pt.txt}.
 */
public final class ReasonTranslator {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d)}");
    /**
     * Matches a time in seconds. The second group captures at most three decimals, so that times are shown to the
     * millisecond.
     */
    private static final Pattern SECONDS = Pattern.compile("(\\d+)\\.(\\d{1,3})\\d*");

    private static final int MAX_LENGTH = 2_000;
    private static final ReasonTranslator ENGLISH = new ReasonTranslator("reasons_en.txt", ".");
    private static final ReasonTranslator PORTUGUESE = new ReasonTranslator("reasons_pt.txt", ",");

    private final List<SentencePattern> sentences;
    private final String decimalSeparator;

    /**
     * The pattern of a failure reason, with numbered placeholders such as <code>{1}</code>, and its translation.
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
         * Matches a reason against this pattern, and returns the text that stands in the place of each placeholder, or
         * null if the reason does not match. Each placeholder takes as little text as possible. Matching never
         * backtracks, so that arbitrary text from a student's program cannot make it slow.
         */
        List<String> extractPlaceholderValues(String reason) {
            String last = english.get(placeholders.size());
            if (placeholders.isEmpty()) {
                return reason.equals(last) ? List.of() : null;
            } else if (!reason.startsWith(english.get(0)) || !reason.endsWith(last)) {
                return null;
            }
            List<String> found = new ArrayList<>();
            int from = english.get(0).length();
            for (String text : english.subList(1, placeholders.size())) {
                int next = reason.indexOf(text, from + 1);
                if (next < 0) {
                    return null;
                }
                found.add(reason.substring(from, next));
                from = next + text.length();
            }
            int end = reason.length() - last.length();
            if (end <= from) {
                return null;
            }
            found.add(reason.substring(from, end));
            return found;
        }

        String translate(List<String> found, ReasonTranslator language) {
            return PLACEHOLDER
                    .matcher(translation)
                    .replaceAll(placeholder -> Matcher.quoteReplacement(language.translate(
                            found.get(placeholders.indexOf(Integer.valueOf(placeholder.group(1)))))));
        }
    }

    private ReasonTranslator(String file, String decimalSeparator) {
        this.sentences = readSentences(file);
        this.decimalSeparator = decimalSeparator;
    }

    /** Rewrites a failure reason as a plain English sentence. Text that matches no pattern is returned unchanged. */
    static String toEnglish(String reason) {
        return ENGLISH.translate(reason);
    }

    /**
     * Translates a failure reason into Portuguese. Text that matches no pattern, such as names and Java's own messages,
     * is returned unchanged.
     */
    public static String toPortuguese(String reason) {
        return PORTUGUESE.translate(reason);
    }

    private String translate(String reason) {
        if (reason.length() > MAX_LENGTH) {
            return reason;
        }
        Matcher seconds = SECONDS.matcher(reason);
        if (seconds.matches()) {
            return seconds.group(1) + decimalSeparator + seconds.group(2);
        }
        for (SentencePattern sentence : sentences) {
            List<String> found = sentence.extractPlaceholderValues(reason);
            if (found != null) {
                return sentence.translate(found, this);
            }
        }
        return reason;
    }

    private static List<SentencePattern> readSentences(String file) {
        List<SentencePattern> sentences = new ArrayList<>();
        Iterator<String> lines = Resources.readText(ReasonTranslator.class, "/dev/regente/labs/" + file)
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .iterator();
        while (lines.hasNext()) {
            sentences.add(SentencePattern.of(lines.next(), lines.next()));
        }

        return List.copyOf(sentences);
    }
}
