package dev.regente.labs;

import dev.regente.labs.definition.Lab;
import dev.regente.labs.definition.LabFiles;
import dev.regente.labs.program.CompiledSubmission;
import dev.regente.labs.source.JavaSource;
import dev.regente.labs.source.SourceFileSelector;
import dev.regente.labs.source.UnusableSubmissionException;
import dev.regente.labs.text.LocalizedTexts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The labs of the course with their reference solutions, and variants of them. */
final class Course {
    private static final Path LABS =
            Path.of(System.getProperty("regente.home", "../..")).resolve("docs/labs");

    private Course() {}

    static LabFiles files(String lab) {
        return LabFiles.find(LABS.resolve(lab).toString());
    }

    static Lab lab(String name) {
        try {
            return Lab.read(files(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String solution(String lab) {
        return text("/" + lab + "/" + lab(lab).kernel() + ".java");
    }

    static List<String> labs() {
        return LabFiles.BUNDLED;
    }

    /**
     * Returns whether the checks that grade a lab again and again include this one. Three labs take much longer than the
     * others, so only {@code -Dregente.long=true} includes them.
     */
    static boolean isGradedRepeatedly(String lab) {
        return Boolean.getBoolean("regente.long")
                || !List.of("majority", "lease", "log").contains(lab);
    }

    /** The solutions that differ from the reference solution in a few lines, wrong ones and right ones. */
    static List<Variant> variants(String lab) {
        return Variant.of(lab, solution(lab), text("/" + lab + "/variants.txt"));
    }

    static String text(String resource) {
        try (InputStream in = Course.class.getResourceAsStream(resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Compiles the texts of some files as {@code lab test} does. */
    static CompiledSubmission compile(List<String> sources, String kernel, LocalizedTexts texts)
            throws IOException, UnusableSubmissionException {
        List<JavaSource> files = new ArrayList<>();
        for (String source : sources) {
            files.add(JavaSource.of("file " + (files.size() + 1), source));
        }
        return CompiledSubmission.compile(
                SourceFileSelector.selectFiles(files, kernel, List.of(), texts), kernel, texts);
    }
}
