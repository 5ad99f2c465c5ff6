package dev.regente.labs;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A solution that differs from the reference solution in a few lines. The file {@code variants.txt} of each lab lists
 * them:
 *
 * <pre>
 * == 3: half of the votes is enough; fails 4
 * - 2 * nodes.size() > setting.size()
 * + 2 * nodes.size() >= setting.size()
 * </pre>
 *
 * <p>The number is that of the broken rule on the lab's page, or {@code right} if the variant breaks none. Lines with
 * {@code -} are replaced by the lines with {@code +} that follow; spaces and line ends do not matter.
 *
 * @param fails the numbers of the tests that it fails, with every seed
 */
record Variant(String lab, String rule, String name, List<Integer> fails, String source) {
    private static final Pattern TITLE = Pattern.compile("== (\\d|right): (.+?)(?:; fails ([\\d ]+))?");

    /** Returns the variants of a solution that the text of a {@code variants.txt} lists. */
    static List<Variant> of(String lab, String solution, String text) {
        List<String> lines = text.lines().toList();
        List<Variant> all = new ArrayList<>();
        for (int i = 0; i < lines.size(); ) {
            Matcher title = TITLE.matcher(lines.get(i));
            if (lines.get(i).isBlank() || lines.get(i).startsWith("#")) {
                i++;
                continue;
            } else if (!title.matches()) {
                throw new IllegalStateException("variants of " + lab + ", line " + (i + 1) + ": " + lines.get(i));
            }
            String source = solution;
            i++;
            while (i < lines.size() && lines.get(i).startsWith("- ")) {
                List<String> old = block(lines, i, "-");
                List<String> replacement = block(lines, i + old.size(), "+");
                source = replace(source, String.join("\n", old), String.join("\n", replacement), title.group(2));
                i += old.size() + replacement.size();
            }
            List<Integer> fails = title.group(3) == null
                    ? List.of()
                    : Arrays.stream(title.group(3).split(" "))
                            .map(Integer::valueOf)
                            .toList();
            all.add(new Variant(lab, title.group(1), title.group(2), fails, source));
        }
        return all;
    }

    private static List<String> block(List<String> lines, int from, String sign) {
        return lines.stream()
                .skip(from)
                .takeWhile(line -> line.startsWith(sign + " "))
                .map(line -> line.substring(2))
                .toList();
    }

    private static String replace(String source, String old, String replacement, String name) {
        String texts =
                Arrays.stream(old.strip().split("\\s+")).map(Pattern::quote).collect(Collectors.joining("\\s+"));
        Matcher found = Pattern.compile(texts).matcher(source);
        if (found.results().count() != 1) {
            throw new IllegalStateException(
                    "\"" + name + "\" replaces a part that the solution must have once: " + old);
        }
        return found.reset().replaceAll(Matcher.quoteReplacement(replacement));
    }

    /** Whether it breaks no rule. */
    boolean isRight() {
        return rule.equals("right");
    }

    @Override
    public String toString() {
        return lab + ", " + rule + ": " + name;
    }
}
