package dev.regente.labs;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The main class of a Gradescope autograder: grades {@code submission}, and writes {@code results/results.json}. */
final class Autograder {
    /** Gradescope's default limit is ten minutes. */
    private static final long MAX_SECONDS = 400;

    private static final ObjectMapper JSON = new ObjectMapper();

    private Autograder() {}

    /** Grades in the directory that the only argument names. Must run as root. */
    public static void main(String[] arguments) throws IOException {
        Path home = Path.of(arguments[0]);
        Words words = Words.in(Files.readString(home.resolve("source/language")));
        Path results = Files.createDirectories(home.resolve("results")).resolve("results.json");
        Submission submission = new Submission("", "", List.of(home.resolve("submission")), false, 0);
        // what the student sees if this program is killed
        write(Grade.ungraded(submission, List.of(), words.say("unfinished")), results, words);
        LabFiles files = LabFiles.find(home.resolve("source/lab").toString());
        Lab lab = Lab.read(files);
        Sources sources;
        try {
            sources = Sources.of(submission.files());
        } catch (IOException e) {
            write(Grade.ungraded(submission, List.of(), words.reason(String.valueOf(e.getMessage()))), results, words);
            return;
        }
        byte[] secret = Files.readAllBytes(home.resolve("source/secret"));
        try (Sandbox sandbox = Sandbox.asNobody();
                Grader grader = new Grader(lab, files.starters(lab.kernel()), secret, sandbox, MAX_SECONDS, words)) {
            write(grader.grade(submission, sources), results, words);
        }
    }

    private static void write(Grade grade, Path file, Words words) throws IOException {
        ObjectNode results = JSON.createObjectNode().put("score", grade.points());
        if (!grade.graded() && !grade.verdicts().isEmpty()) {
            System.out.println(grade.problem()); // for teachers only: it may tell what happened in a hidden test
            results.put("output", words.say("not-finished", words.say("unfinished")));
        } else {
            results.put("output", grade.problem() == null ? String.join("\n", grade.warnings()) : grade.remark(words));
        }
        // the default is HTML, which would swallow "<identifier> expected"
        results.put("output_format", "text").put("test_output_format", "text").put("test_name_format", "text");
        results.put("visibility", "visible").put("stdout_visibility", "hidden");
        ArrayNode tests = results.putArray("tests");
        for (Judge.Verdict verdict : grade.verdicts()) {
            Lab.Test test = verdict.test();
            tests.addObject()
                    .put("number", Integer.toString(test.number()))
                    .put("name", test.name().in(words.portuguese()))
                    .put("score", verdict.points())
                    .put("max_score", test.points())
                    .put("output", verdict.passed() ? "" : failure(verdict, words))
                    .put("output_format", "text")
                    .put("visibility", test.hidden() ? "hidden" : "visible");
        }
        Results.replace(file, JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(results));
    }

    private static String failure(Judge.Verdict verdict, Words words) {
        Lab.Test test = verdict.test();
        String why = (words.reason(verdict.reason()) + "\n" + verdict.hint(words)).strip();
        return test.hidden() ? why : why + "\n" + words.say("try-it", test.number(), Long.toString(verdict.seed()));
    }
}
