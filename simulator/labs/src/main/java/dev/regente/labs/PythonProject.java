package dev.regente.labs;

import dev.regente.sim.files.Resources;
import dev.regente.sim.process.Python;
import java.io.IOException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Generates the files of a student's Python project, except the tests, which are the same for Java and Python. */
final class PythonProject {
    /** Matches a comment or docstring that is on a line of its own. */
    private static final Pattern COMMENT = Pattern.compile("(?m)^( *(?:# |\"\"\"))(.+?)(?=(\"\"\")?$)");

    private static final Pattern LINK = Pattern.compile("\\[([^\\]]*)]\\((?!http)[^)]*\\)");

    private static final String PAGE_NAMES = Resources.text(PythonProject.class, "python_names.txt");
    private static final String HINT_NAMES = Resources.text(PythonProject.class, "python_hints.txt");

    private PythonProject() {}

    /** Returns the contents of the files, by file name. */
    static Map<String, String> files(LabFiles lab, String kernel, LocalizedTexts texts) throws IOException {
        String file = PythonSource.fileOf(kernel);
        String language = texts.portuguese() ? "pt/" : "en/";
        String starter = texts.portuguese() ? lab.read("pt/" + file).orElse(null) : null;
        if (starter == null) {
            starter = COMMENT.matcher(lab.text("en/" + file))
                    .replaceAll(
                            comment -> Matcher.quoteReplacement(comment.group(1) + texts.translate(comment.group(2))));
        }
        String manual =
                Resources.text(PythonProject.class, texts.portuguese() ? "/labs/python.pt-BR.md" : "/labs/python.md");
        Map<String, String> files = new LinkedHashMap<>();
        files.put(file, starter);
        files.put("README.md", adaptPage(lab.text(language + "README.md"), kernel));
        files.put("PYTHON.md", LINK.matcher(manual).replaceAll("$1")); // the other pages are not in the project
        files.put(Python.PACKAGE, Python.packageText());
        return files;
    }

    /** Returns the page of a lab with the names of the Python package in place of those of Java. */
    private static String adaptPage(String page, String kernel) {
        return replace(page.replace("src/main/java/" + kernel + ".java", PythonSource.fileOf(kernel)), PAGE_NAMES);
    }

    /** Returns the hint of a test with the names of the Python package in place of those of Java. */
    static String hint(String hint) {
        return replace(hint, HINT_NAMES);
    }

    private static String replace(String text, String passages) {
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
