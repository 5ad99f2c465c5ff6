package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.util.JavacTask;
import dev.regente.labs.definition.Lab;
import dev.regente.labs.judge.LabTestRunner;
import dev.regente.labs.program.ClassCompiler;
import dev.regente.labs.program.CompiledSubmission;
import dev.regente.labs.source.JavaSource;
import dev.regente.labs.text.LocalizedTexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every {@linkplain Mutants mechanical mutant} of a reference solution loses points, or {@code harmless.txt} of its lab says
 * why it need not. The result for each mutant is written to {@code target/mutants}.
 *
 * <p>This test changes each Java reference solution in one place at a time: it removes a statement or an operand, fixes
 * a condition, replaces an operator, a literal, a node or a duration, or scales a timer by four. It does not change the
 * methods that the starter code provides, nor those that save the state. Every mutant that compiles is then graded with
 * the seed of {@code lab test}.
 *
 * <p>{@code simulator/labs/src/test/resources/LAB/harmless.txt} lists each harmless mutant with the reason, and the
 * build fails if any other mutant keeps all points. The first failed test of each mutant is written to
 * {@code simulator/labs/target/mutants}. The slowest labs {@linkplain Course#isGradedRepeatedly need the long run}.
 */
@Tag("slow")
class MutationTest {
    private static final LocalizedTexts WORDS = new LocalizedTexts(false);
    private static final Path HOME = Path.of(System.getProperty("regente.home", "../.."));

    static List<String> labs() {
        return Course.labs().stream().filter(Course::isGradedRepeatedly).toList();
    }

    @ParameterizedTest
    @MethodSource("labs")
    void everyMutantLosesPointsOrIsKnownToBeHarmless(String name) throws Exception {
        Map<String, LabTestRunner.Verdict> results = grade(name);
        List<String> survivors = new ArrayList<>(results.keySet());
        survivors.removeIf(mutant -> results.get(mutant) != null);
        assertThat(survivors)
                .containsExactlyInAnyOrderElementsOf(Course.text("/" + name + "/harmless.txt")
                        .lines()
                        .filter(line -> !line.isBlank() && !line.startsWith("#"))
                        .toList());
        assertThat(HOME.resolve("docs/internals/verification.md"))
                .content()
                .contains("| %s | %d | %d | %d |"
                        .formatted(name, results.size(), results.size() - survivors.size(), survivors.size()));
    }

    /** Returns the first failed test of each mutant that compiles; null for one that gets all points. */
    static Map<String, LabTestRunner.Verdict> grade(String name) throws Exception {
        Lab lab = Course.lab(name);
        List<Mutants.Mutant> mutants =
                Mutants.of(Course.solution(name), Course.files(name).readStarter(lab.kernel(), WORDS));
        Map<Integer, JavaSource> sources = compilable(mutants, lab.kernel());
        // one call of the compiler for all: each call costs more than the grading of a mutant
        SortedMap<String, byte[]> classes = new TreeMap<>(ClassCompiler.compile(List.copyOf(sources.values()), WORDS));
        Map<String, LabTestRunner.Verdict> results = new TreeMap<>();
        StringBuilder table = new StringBuilder();
        for (int number : sources.keySet()) {
            CompiledSubmission program = new CompiledSubmission(
                    "m" + number + "." + lab.kernel(),
                    classes.subMap("m" + number + ".", "m" + number + "/"),
                    List.of());
            LabTestRunner.Verdict lost = firstLost(lab, new LabTestRunner(lab, program.createLocalFactory()));
            results.put(mutants.get(number).name(), lost);
            table.append(lost == null ? "passes" : "test " + lost.test().number())
                    .append('\t')
                    .append(mutants.get(number).name())
                    .append(lost == null ? "" : "\t" + WORDS.translate(lost.reason()))
                    .append('\n');
        }
        Files.writeString(
                Files.createDirectories(HOME.resolve("simulator/labs/target/mutants"))
                        .resolve(name + ".tsv"),
                table);
        return results;
    }

    private static LabTestRunner.Verdict firstLost(Lab lab, LabTestRunner judge) {
        for (Lab.Test test : lab.tests()) {
            LabTestRunner.Verdict verdict = judge.runTest(test, 1);
            if (!verdict.passed()) {
                return verdict;
            }
        }
        return null;
    }

    /** Returns the mutants that compile, by their numbers, each in a package of its own. */
    private static Map<Integer, JavaSource> compilable(List<Mutants.Mutant> mutants, String kernel) throws IOException {
        Map<Integer, JavaSource> sources = new TreeMap<>();
        List<JavaFileObject> files = new ArrayList<>();
        for (Mutants.Mutant mutant : mutants) {
            String text = "package m" + files.size() + "; " + withLimitedLoops(mutant.source());
            sources.put(files.size(), JavaSource.of(kernel, text));
            files.add(Mutants.file("m" + files.size() + "/" + kernel, text));
        }
        DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
        List<String> options = List.of("-proc:none", "-Xmaxerrs", "10000", "-XDshould-stop.ifError=FLOW");
        ((JavacTask) ToolProvider.getSystemJavaCompiler().getTask(null, null, found, options, null, files)).analyze();
        found.getDiagnostics().stream()
                .filter(each -> each.getKind() == Diagnostic.Kind.ERROR)
                .forEach(each -> sources.remove(files.indexOf(each.getSource())));
        return sources;
    }

    /** Lets an endless loop throw: the grader would end its process, and here there is none. */
    private static String withLimitedLoops(String source) {
        return source.replaceAll(
                        "(?m)^ +(for|while) \\(.*\\{$",
                        "$0 if (++turns > 20_000_000) throw new IllegalStateException();")
                .replaceFirst("}\\s*$", "private static int turns; }");
    }
}
