package dev.regente.labs.grading;

import dev.regente.labs.definition.Lab;
import dev.regente.labs.text.LocalizedTexts;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes automatically generated remarks from a comment in a grade sheet, and keeps the text that the teacher wrote.
 * Grading appends remarks to these comments, for example about failed tests, and they must be removed before a student
 * is graded again. Remarks are recognized in both English and Portuguese.
 */
public final class GeneratedRemarkRemover {
    private static final String PLACEHOLDER_MARK = "\0";
    /**
     * Matches the detail lines of a generated remark about rejected code: compiler errors, their indented details, and
     * uses of forbidden APIs.
     */
    private static final Pattern DETAIL =
            Pattern.compile("[^:]*\\.java:-?\\d+: .*|\\s{2,}\\S.*|[^\\s:]+\\.[^\\s:]+(, (line|linha) \\d+)?: .*; .*");

    private final Pattern sentences;
    private final Pattern lines;
    private final Pattern headings;

    public GeneratedRemarkRemover(Lab lab) {
        String names = lab.tests().stream()
                .flatMap(test -> Stream.of(test.name().en(), test.name().pt()))
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?:", "|[^\\n.:]+)"));
        sentences = compileAlternatives(List.of(
                buildRegex("lost", "\\d+", names, "\\d+"),
                buildRegex("lost-hidden", "\\d+", names, "\\d+"),
                buildRegex("penalty", "\\d+")));
        lines = compileAlternatives(List.of(
                buildRegex("no-kernel", "\\S+"),
                buildRegex("not-loaded", ".*"),
                buildRegex("no-constructor", "\\S+"),
                buildRegex("no-class", "\\S+") + " \\(.*\\)",
                buildRegex("reserved", "[^:]+", "\\S+")));
        headings = compileAlternatives(List.of(buildRegex("not-compiled"), buildRegex("forbidden")));
    }

    private static Pattern compileAlternatives(List<String> patterns) {
        return Pattern.compile("(?:" + String.join("|", patterns) + ")\\s*");
    }

    /**
     * Returns a regular expression that matches the English and the Portuguese version of a message.
     *
     * @param sentence the key of the message in {@code LocalizedTexts}
     * @param values the regular expressions that match the message's arguments
     */
    private static String buildRegex(String sentence, String... values) {
        List<String> both = new ArrayList<>();
        for (boolean portuguese : new boolean[] {false, true}) {
            Object[] places = new Object[values.length];
            for (int i = 0; i < values.length; i++) {
                places[i] = PLACEHOLDER_MARK + i + PLACEHOLDER_MARK;
            }
            String pattern = Pattern.quote(new LocalizedTexts(portuguese).format(sentence, places));
            for (int i = 0; i < values.length; i++) {
                pattern = pattern.replace(PLACEHOLDER_MARK + i + PLACEHOLDER_MARK, "\\E" + values[i] + "\\Q");
            }
            both.add(pattern);
        }
        return "(?:" + String.join("|", both) + ")";
    }

    /** Returns the comment without the generated remarks, which leaves what the teacher wrote. */
    public String removeFrom(String comment) {
        List<String> kept = new ArrayList<>();
        boolean details = false;
        for (String line : comment.split("\n", -1)) {
            String text = line.stripTrailing();
            boolean heading = headings.matcher(text).matches();
            details = heading || (details && DETAIL.matcher(text).matches());
            if (details || lines.matcher(text).matches()) {
                continue;
            }
            String left = sentences.matcher(line).replaceAll("");
            if (left.equals(line)) {
                kept.add(line);
            } else if (!left.isBlank()) {
                kept.add(left.stripTrailing());
            }
        }
        return String.join("\n", kept);
    }
}
