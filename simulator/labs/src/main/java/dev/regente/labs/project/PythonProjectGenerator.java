package dev.regente.labs.project;

import dev.regente.labs.definition.LabFiles;
import dev.regente.labs.source.PythonSource;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.labs.text.PythonWording;
import dev.regente.sim.files.Resources;
import dev.regente.sim.process.PythonInstallation;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Generates the files of a student's Python project, except the tests, which are the same for Java and Python. */
public final class PythonProjectGenerator {
    /** Matches a comment or docstring that is on a line of its own. */
    private static final Pattern COMMENT = Pattern.compile("(?m)^( *(?:# |\"\"\"))(.+?)(?=(\"\"\")?$)");

    private static final Pattern LINK = Pattern.compile("\\[([^\\]]*)]\\((?!http)[^)]*\\)");

    private PythonProjectGenerator() {}

    /**
     * Generates the starter file, the instructions, the Python manual and Regente's Python module. Returns their
     * contents by file name.
     *
     * @param kernel the name of the class that the student must complete
     */
    public static Map<String, String> generateFiles(LabFiles lab, String kernel, LocalizedTexts texts)
            throws IOException {
        String file = PythonSource.fileNameOf(kernel);
        String language = texts.portuguese() ? "pt/" : "en/";
        String starter = texts.portuguese() ? lab.read("pt/" + file).orElse(null) : null;
        if (starter == null) {
            starter = COMMENT.matcher(lab.readRequired("en/" + file))
                    .replaceAll(
                            comment -> Matcher.quoteReplacement(comment.group(1) + texts.translate(comment.group(2))));
        }
        String manual = Resources.readText(
                PythonProjectGenerator.class, texts.portuguese() ? "/labs/python.pt-BR.md" : "/labs/python.md");
        Map<String, String> files = new LinkedHashMap<>();
        files.put(file, starter);
        files.put(
                "README.md",
                PythonWording.adaptPage(
                        lab.readRequired(language + "README.md").replace("src/main/java/" + kernel + ".java", file)));
        // Links are removed, because the pages that they refer to are not part of the project.
        files.put("PYTHON.md", LINK.matcher(manual).replaceAll("$1"));
        files.put(PythonInstallation.PACKAGE, PythonInstallation.readModuleSource());
        return files;
    }
}
