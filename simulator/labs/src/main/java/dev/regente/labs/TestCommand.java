package dev.regente.labs;

import dev.regente.labs.definition.Lab;
import dev.regente.labs.judge.KernelFactory;
import dev.regente.labs.judge.LabTestRunner;
import dev.regente.labs.node.UnsendableMessageDetector;
import dev.regente.labs.process.PythonKernelFactory;
import dev.regente.labs.program.OutputCapture;
import dev.regente.labs.program.ShortTimerDetector;
import dev.regente.labs.program.UnsavedStateDetector;
import dev.regente.labs.project.StudentProject;
import dev.regente.labs.source.UnusableSubmissionException;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.sim.jvm.HandlerWatchdog;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code lab test}, which runs the tests of a {@linkplain Lab lab} on a student's project and prints the
 * points. With {@code --seed}, it instead replays one simulated run and writes an HTML page that shows the run.
 */
@Command(
        name = "test",
        header = "Tests your solution and shows its points.",
        description = "Tests a project created by lab new, and shows the result and the points of each test.")
final class TestCommand extends LabCommand.AbstractSubcommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "DIR",
            description = "The project directory (default: the current directory).")
    private Path project = Path.of(".");

    @Option(names = "--test", paramLabel = "N", description = "Runs only the test with this number.")
    private int only;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Repeats the simulated run with this random seed for the test given by --test (default:"
                    + " test 1), prints its events, and writes an HTML page that shows the run.")
    private Long seed;

    @Override
    int execute(LocalizedTexts texts, PrintWriter out) throws IOException, UnusableSubmissionException {
        Lab lab = StudentProject.readLab(project, texts);
        if (only < 0 || only > lab.tests().size()) {
            throw new IllegalArgumentException(
                    texts.format("no-test", only, lab.tests().size()));
        }
        PrintStream standardOutput = System.out;
        PrintStream standardError = System.err;
        try (StudentProject student = StudentProject.open(project, texts)) {
            OutputCapture.captureStandardStreams();
            return runTests(student.lab(), student, texts, out);
        } catch (UnusableSubmissionException e) {
            out.println(texts.translate(e.getMessage()));
            return LabCommand.USAGE_ERROR;
        } finally {
            System.setOut(standardOutput);
            System.setErr(standardError);
        }
    }

    private int runTests(Lab lab, StudentProject student, LocalizedTexts texts, PrintWriter out) throws IOException {
        UnsendableMessageDetector messages = new UnsendableMessageDetector(student.codec());
        KernelFactory kernels = student.kernels() instanceof PythonKernelFactory
                ? student.kernels()
                : new ShortTimerDetector(new UnsavedStateDetector(student.kernels()), messages::check);
        LabTestRunner judge = new LabTestRunner(lab, kernels);
        if (seed != null) {
            return replayRun(lab.tests().get(Math.max(1, only) - 1), judge, texts, out);
        }
        Set<String> printed = ConcurrentHashMap.newKeySet();
        Consumer<String> printOnce = warning -> {
            if (printed.add(warning)) {
                out.println(warning);
                out.flush();
            }
        };
        kernels.reportWarningsTo(printOnce, texts);
        int points = 0;
        int maxPoints = 0;
        boolean hasFailed = false;
        for (Lab.Test test : lab.tests()) {
            if (only == 0 || only == test.number()) {
                LabTestRunner.Verdict verdict = runTest(judge, test);
                printVerdict(verdict, texts, out);
                hasFailed |= !verdict.passed();
                points += verdict.points();
                maxPoints += test.points();
            }
        }
        student.warnings().forEach(out::println);
        kernels.warnings(texts).forEach(printOnce);
        messages.warnings(texts).forEach(out::println);
        out.println(texts.format("total", points, maxPoints));
        return hasFailed ? LabCommand.FAILED : LabCommand.PASSED;
    }

    /** Runs a test. If the student's code hangs, this test fails and the remaining tests still run. */
    private static LabTestRunner.Verdict runTest(LabTestRunner judge, Lab.Test test) {
        try {
            return HandlerWatchdog.callUncheckedWithTimeLimit(() -> judge.runTest(test, 1));
        } catch (HandlerWatchdog.HandlerTimeoutException e) {
            // The simulator sees only the wrapper around the student's class.
            String wrapper = ShortTimerDetector.class.getName() + "\\S*";
            String reason = e.getMessage()
                    .replaceFirst(wrapper, Matcher.quoteReplacement(judge.lab().kernel()));
            return new LabTestRunner.Verdict(test, 0, 1, reason);
        }
    }

    /** Replaces the check mark and the cross with ASCII if the console cannot show them, as on many Windows systems. */
    static String makePrintable(Charset console, String line) {
        return console.newEncoder().canEncode(line.charAt(0))
                ? line
                : line.replace("\u2713", "OK").replace("\u2717", "X ");
    }

    private void printVerdict(LabTestRunner.Verdict verdict, LocalizedTexts texts, PrintWriter out) {
        Lab.Test test = verdict.test();
        String name = test.name().inLanguage(texts.portuguese());
        String line = texts.format(verdict.passed() ? "passed" : "failed", test.number(), name, test.points());
        out.println(makePrintable(System.out.charset(), line));
        if (!verdict.passed()) {
            String seedText = Long.toString(verdict.seed());
            out.println(texts.format(
                    "run-failed",
                    verdict.runs() + 1,
                    test.listSeeds(1).length,
                    seedText,
                    texts.translate(verdict.reason())));
            String hint = verdict.findHint(texts);
            if (!hint.isEmpty()) {
                out.println("   " + hint);
            }
            String command = formatCommand(
                    "lab", "test", project.toString(), "--test", Integer.toString(test.number()), "--seed", seedText);
            out.println(texts.format("see-it", command));
        }
        out.flush();
    }

    private int replayRun(Lab.Test test, LabTestRunner judge, LocalizedTexts texts, PrintWriter out)
            throws IOException {
        Path page = project.resolve("test-" + test.number() + "-seed-" + seed + ".html");
        String reason = judge.replay(test, seed, out::println, page);
        String result = reason == null ? texts.format("held") : texts.translate(reason);
        out.println(Files.exists(page) ? texts.format("page", page, result) : result);
        return reason == null ? LabCommand.PASSED : LabCommand.FAILED;
    }
}
