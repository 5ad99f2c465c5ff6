package dev.regente.labs;

import dev.regente.sim.files.Resources;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns the simulator's failure reasons into sentences for students, and translates the comments of starter classes. The
 * sentences are listed in {@code reasons_en.txt} and {@code reasons_pt.txt}.
 */
final class Reasons {
    private static final Pattern PLACE = Pattern.compile("\\{(\\d)}");
    /** A time in seconds, of which more than milliseconds only hide the rest. */
    private static final Pattern SECONDS = Pattern.compile("(\\d+)\\.(\\d{1,3})\\d*");

    private static final int MAX_LENGTH = 2_000;
    private static final Reasons ENGLISH = new Reasons("reasons_en.txt", ".");
    private static final Reasons PORTUGUESE = new Reasons("reasons_pt.txt", ",");

    private final List<Sentence> sentences;
    private final String decimalSign;

    /**
     * A sentence with placeholders.
     *
     * @param english the texts before, between and after its placeholders
     * @param places the numbers of the placeholders in their order
     */
    private record Sentence(List<String> english, List<Integer> places, String translation) {
        static Sentence of(String english, String translation) {
            List<Integer> places = PLACE.matcher(english)
                    .results()
                    .map(place -> Integer.valueOf(place.group(1)))
                    .toList();
            return new Sentence(List.of(PLACE.split(english, -1)), places, translation);
        }

        /**
         * Returns the texts of the placeholders, each as short as possible, or null if the sentence does not fit. Reads
         * the reason once: it may contain text of a student.
         */
        List<String> match(String reason) {
            String last = english.get(places.size());
            if (places.isEmpty()) {
                return reason.equals(last) ? List.of() : null;
            } else if (!reason.startsWith(english.get(0)) || !reason.endsWith(last)) {
                return null;
            }
            List<String> found = new ArrayList<>();
            int from = english.get(0).length();
            for (String text : english.subList(1, places.size())) {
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

        String translate(List<String> found, Reasons language) {
            return PLACE.matcher(translation)
                    .replaceAll(place -> Matcher.quoteReplacement(
                            language.translate(found.get(places.indexOf(Integer.valueOf(place.group(1)))))));
        }
    }

    private Reasons(String file, String decimalSign) {
        this.sentences = read(file);
        this.decimalSign = decimalSign;
    }

    /** Returns a reason without the notation of scenarios. Unknown texts stay as they are. */
    static String inEnglish(String reason) {
        return ENGLISH.translate(reason);
    }

    /** Returns a reason in Portuguese. Unknown texts, such as names and messages of Java, stay as they are. */
    static String inPortuguese(String reason) {
        return PORTUGUESE.translate(reason);
    }

    private String translate(String reason) {
        if (reason.length() > MAX_LENGTH) {
            return reason;
        }
        Matcher seconds = SECONDS.matcher(reason);
        if (seconds.matches()) {
            return seconds.group(1) + decimalSign + seconds.group(2);
        }
        for (Sentence sentence : sentences) {
            List<String> found = sentence.match(reason);
            if (found != null) {
                return sentence.translate(found, this);
            }
        }
        return reason;
    }

    private static List<Sentence> read(String file) {
        List<Sentence> sentences = new ArrayList<>();
        Iterator<String> lines = Resources.text(Reasons.class, file)
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .iterator();
        while (lines.hasNext()) {
            sentences.add(Sentence.of(lines.next(), lines.next()));
        }

        return List.copyOf(sentences);
    }
}
