package dev.regente.labs;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.labs.definition.Lab;
import dev.regente.labs.definition.LabFiles;
import dev.regente.labs.grading.Grade;
import dev.regente.labs.grading.Grader;
import dev.regente.labs.grading.ResultCache;
import dev.regente.labs.judge.LabTestRunner;
import dev.regente.labs.process.Sandbox;
import dev.regente.labs.source.SubmissionSources;
import dev.regente.labs.submission.Submission;
import dev.regente.labs.text.LocalizedTexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The main class of an autograder for Gradescope, a web service to which students upload their work. It grades the
 * student's code in the directory {@code submission}, and writes the grade to {@code results/results.json}, where
 * Gradescope expects it.
 */
final class Autograder {
    /** The time limit for grading a submission. It is below Gradescope's default limit of ten minutes. */
    private static final long MAX_SECONDS = 400;

    private static final ObjectMapper JSON = new ObjectMapper();

    private Autograder() {}

    /** Grades the submission in the autograder directory, whose path is the only argument. Must run as root. */
    public static void main(String[] arguments) throws IOException {
        Path home = Path.of(arguments[0]);
        LocalizedTexts texts = LocalizedTexts.forLanguage(Files.readString(home.resolve("source/language")));
        Path results = Files.createDirectories(home.resolve("results")).resolve("results.json");
        Submission submission = new Submission("", "", List.of(home.resolve("submission")), false, 0);
        // Write a provisional result first. The student sees it if this program is killed.
        writeResults(Grade.ungraded(submission, List.of(), texts.format("unfinished")), results, texts);
        LabFiles files = LabFiles.find(home.resolve("source/lab").toString());
        Lab lab = Lab.read(files);
        SubmissionSources sources;
        try {
            sources = SubmissionSources.of(submission.files());
        } catch (IOException e) {
            writeResults(
                    Grade.ungraded(submission, List.of(), texts.translate(String.valueOf(e.getMessage()))),
                    results,
                    texts);
            return;
        }
        byte[] secret = Files.readAllBytes(home.resolve("source/secret"));
        try (Sandbox sandbox = Sandbox.createAsNobody();
                Grader grader =
                        new Grader(lab, files.readAllStarters(lab.kernel()), secret, sandbox, MAX_SECONDS, texts)) {
            writeResults(grader.grade(submission, sources), results, texts);
        }
    }

    private static void writeResults(Grade grade, Path file, LocalizedTexts texts) throws IOException {
        ObjectNode results = JSON.createObjectNode().put("score", grade.points());
        if (!grade.graded() && !grade.verdicts().isEmpty()) {
            // The error text may reveal a hidden test, so it goes to standard output, which only teachers see.
            System.out.println(grade.problem());
            results.put("output", texts.format("not-finished", texts.format("unfinished")));
        } else {
            results.put(
                    "output",
                    grade.problem() == null ? String.join("\n", grade.warnings()) : grade.formatRemark(texts));
        }
        // Gradescope's default format is HTML, which would hide compiler messages such as "<identifier> expected".
        results.put("output_format", "text").put("test_output_format", "text").put("test_name_format", "text");
        results.put("visibility", "visible").put("stdout_visibility", "hidden");
        ArrayNode tests = results.putArray("tests");
        for (LabTestRunner.Verdict verdict : grade.verdicts()) {
            Lab.Test test = verdict.test();
            tests.addObject()
                    .put("number", Integer.toString(test.number()))
                    .put("name", test.name().inLanguage(texts.portuguese()))
                    .put("score", verdict.points())
                    .put("max_score", test.points())
                    .put("output", verdict.passed() ? "" : describeFailure(verdict, texts))
                    .put("output_format", "text")
                    .put("visibility", test.hidden() ? "hidden" : "visible");
        }
        ResultCache.replaceFile(file, JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(results));
    }

    private static String describeFailure(LabTestRunner.Verdict verdict, LocalizedTexts texts) {
        Lab.Test test = verdict.test();
        String why = (texts.translate(verdict.reason()) + "\n" + verdict.findHint(texts)).strip();
        return test.hidden() ? why : why + "\n" + texts.format("try-it", test.number(), Long.toString(verdict.seed()));
    }
}
