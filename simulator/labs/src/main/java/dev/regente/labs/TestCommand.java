package dev.regente.labs;

import dev.regente.sim.jvm.HandlerWatch;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lab test}: tests and scores a student's project, or shows one run on a page. */
@Command(
        name = "test",
        header = "Tests your solution and shows its points.",
        description = "Tests a project that lab new made, and says what passed, with points.")
final class TestCommand extends LabCommand.Base {
    @Parameters(index = "0", arity = "0..1", paramLabel = "DIR", description = "The project (here).")
    private Path project = Path.of(".");

    @Option(names = "--test", paramLabel = "N", description = "This test alone.")
    private int only;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Repeats the run of this seed, prints its events, and writes a page that shows it.")
    private Long seed;

    @Override
    int run(Words words, PrintWriter out) throws IOException, Program.Unusable {
        Lab lab = Project.lab(project, words);
        if (only < 0 || only > lab.tests().size()) {
            throw new IllegalArgumentException(
                    words.say("no-test", only, lab.tests().size()));
        }
        PrintStream standardOutput = System.out;
        PrintStream standardError = System.err;
        try (Project student = Project.open(project, words)) {
            Printed.captureStandardStreams();
            return test(student.lab(), student, words, out);
        } finally {
            System.setOut(standardOutput);
            System.setErr(standardError);
        }
    }

    private int test(Lab lab, Project student, Words words, PrintWriter out) throws IOException {
        UnsavedState unsaved = new UnsavedState(student.kernels());
        Judge judge = new Judge(lab, unsaved);
        if (seed != null) {
            return show(lab.tests().get(Math.max(1, only) - 1), judge, words, out);
        }
        int points = 0;
        int maxPoints = 0;
        for (Lab.Test test : lab.tests()) {
            if (only == 0 || only == test.number()) {
                Judge.Verdict verdict = judge(judge, test);
                print(verdict, words, out);
                points += verdict.points();
                maxPoints += test.points();
            }
        }
        student.warnings().forEach(out::println);
        student.kernels().warnings(words).forEach(out::println);
        unsaved.warnings(words).forEach(out::println);
        out.println(words.say("total", points, maxPoints));
        return points == maxPoints ? LabCommand.PASSED : LabCommand.FAILED;
    }

    /** Runs a test. One in which the class does not return has failed; the others go on. */
    private static Judge.Verdict judge(Judge judge, Lab.Test test) {
        try {
            return HandlerWatch.get(() -> judge.judge(test, 1));
        } catch (HandlerWatch.NoReturn e) {
            return new Judge.Verdict(test, 0, 1, e.getMessage());
        }
    }

    /** Many consoles of Windows have neither a tick nor a cross, and would show a question mark for both. */
    static String printable(Charset console, String line) {
        return console.newEncoder().canEncode(line.charAt(0))
                ? line
                : line.replace("\u2713", "OK").replace("\u2717", "X ");
    }

    private void print(Judge.Verdict verdict, Words words, PrintWriter out) {
        Lab.Test test = verdict.test();
        String name = test.name().in(words.portuguese());
        String line = words.say(verdict.passed() ? "passed" : "failed", test.number(), name, test.points());
        out.println(printable(Charset.forName(System.getProperty("stdout.encoding", "UTF-8")), line));
        if (!verdict.passed()) {
            String seedText = Long.toString(verdict.seed());
            out.println(words.say(
                    "run-failed", verdict.runs() + 1, test.seeds(1).length, seedText, words.reason(verdict.reason())));
            String hint = verdict.hint(words);
            if (!hint.isEmpty()) {
                out.println("   " + hint);
            }
            String command = command(
                    "lab", "test", project.toString(), "--test", Integer.toString(test.number()), "--seed", seedText);
            out.println(words.say("see-it", command));
        }
        out.flush();
    }

    private int show(Lab.Test test, Judge judge, Words words, PrintWriter out) throws IOException {
        Path page = project.resolve("test-" + test.number() + "-seed-" + seed + ".html");
        String reason = judge.show(test, seed, out::println, page);
        String result = reason == null ? words.say("held") : words.reason(reason);
        out.println(Files.exists(page) ? words.say("page", page, result) : result);
        return reason == null ? LabCommand.PASSED : LabCommand.FAILED;
    }
}
