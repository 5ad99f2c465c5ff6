package dev.regente.labs.text;

import dev.regente.sim.files.Resources;
import java.util.Arrays;
import java.util.Iterator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Rewrites the instructions and hints of a lab for students who use Python. These texts are written for Java, so this
 * class replaces the Java names in them with the names from Regente's Python package.
 */
public final class PythonWording {
    private static final String PAGE_NAMES =
            Resources.readText(PythonWording.class, "/dev/regente/labs/python_names.txt");
    private static final String HINT_NAMES =
            Resources.readText(PythonWording.class, "/dev/regente/labs/python_hints.txt");

    private PythonWording() {}

    /** Returns a lab's instructions with Python names in place of Java names. */
    public static String adaptPage(String page) {
        return applyReplacements(page, PAGE_NAMES);
    }

    /** Returns a test's hint with Python names in place of Java names. */
    public static String adaptHint(String hint) {
        return applyReplacements(hint, HINT_NAMES);
    }

    /** Applies replacements that are listed as pairs of lines: the Java wording, then the Python wording. */
    private static String applyReplacements(String text, String passages) {
        String result = text;
        Iterator<String> lines = passages.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .iterator();
        while (lines.hasNext()) {
            String java =
                    Arrays.stream(lines.next().split(" ")).map(Pattern::quote).collect(Collectors.joining("\\s+"));
            result = result.replaceAll(java, Matcher.quoteReplacement(lines.next()));
        }
        return result;
    }
}
