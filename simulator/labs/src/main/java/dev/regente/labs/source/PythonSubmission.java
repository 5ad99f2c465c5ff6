package dev.regente.labs.source;

import dev.regente.labs.text.LocalizedTexts;
import dev.regente.sim.process.PythonImports;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A student's class in Python, with the files that it imports.
 *
 * @param kernel the name of the class
 * @param files the source text by file name; the first file declares the class
 */
public record PythonSubmission(String kernel, Map<String, String> files) {

    /**
     * Selects the files of a Python submission: the file that declares the class {@code kernel}, and the files that it
     * imports. If several files declare that class, unchanged starter files and backups are skipped, as in {@link
     * SourceFileSelector}.
     *
     * @param starters the starter files that students were given
     * @return the selected files, or null if the submission is written in Java or in neither language
     * @throws UnusableSubmissionException if the class is missing, or exists in several different versions
     */
    public static PythonSubmission find(
            SubmissionSources sources, String kernel, List<? extends SourceFile> starters, LocalizedTexts texts)
            throws UnusableSubmissionException {
        List<SourceFile> found = new ArrayList<>(sources.pythonFiles().stream()
                .filter(file -> file.declaresClass(kernel))
                .toList());
        if (found.isEmpty()) {
            if (sources.javaFiles().isEmpty() && !sources.pythonFiles().isEmpty()) {
                throw UnusableSubmissionException.forReview(
                        texts.format("no-class-in", kernel, SourceFileSelector.formatNames(sources.pythonFiles())));
            }
            return null;
        }
        sources.javaFiles().stream()
                .filter(file -> file.types().contains(kernel))
                .forEach(found::add);
        if (!(SourceFileSelector.chooseVersion(kernel, found, starters, texts) instanceof PythonSource main)) {
            return null;
        }
        String name = main.name().substring(main.name().lastIndexOf('/') + 1);
        // Learning platforms rename submitted files, so the name may include the student's name and be invalid as a
        // module name.
        String module = name.matches("[\\p{L}_]{1,20}\\.py") ? name : PythonSource.fileNameOf(kernel);
        return new PythonSubmission(
                kernel, PythonImports.collectSources(module, main.text(), file -> readSibling(main, file, sources)));
    }

    /**
     * Returns the text of the file called {@code name} in the same folder as {@code main}, or null if there is no such
     * file. The file is also found if a learning platform has put a prefix, such as the student's name and number,
     * before its name.
     */
    private static String readSibling(PythonSource main, String name, SubmissionSources sources) {
        String folder = main.name().substring(0, main.name().lastIndexOf('/') + 1);
        for (PythonSource file : sources.pythonFiles()) {
            boolean prefixed = file.name().matches("[^/]*(_assignsubmission_[a-z]+|_\\d+_\\d+)_" + name);
            if (file.name().equals(folder + name) || (prefixed && folder.isEmpty())) {
                return file.text();
            }
        }
        return null;
    }
}
