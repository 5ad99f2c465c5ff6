package dev.regente.sim.cli;

import dev.regente.sim.determinism.DeterminismChecks;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code sim twin}. It checks that a scenario is deterministic by repeating its run in several ways, and
 * comparing each repetition (a twin) with the original. The checks are in {@link DeterminismChecks}.
 */
@Command(
        name = "twin",
        header = "Checks that a scenario is deterministic.",
        description =
                "Checks that a scenario is deterministic: runs it twice, handles up to half of the events twice, runs it in"
                        + " a differently configured (hostile) JVM, and inspects the kernels' byte code. Names the first event that differs. Exit status 0 if all is the same, 1 if"
                        + " not, 2 if the input is wrong.")
final class CheckDeterminismCommand extends SimSubcommand {
    @Parameters(index = "0", paramLabel = "FILE|NAME", description = "A scenario file, or a bundled scenario's name.")
    private String scenarioName;

    @Mixin
    private ScenarioOptions changes;

    @Option(
            names = "--handlers",
            paramLabel = "PERCENT",
            description = "Percentage of events that are handled a second time, by a kernel restored from its saved"
                    + " state, to check that the result is the same; at most 50 (default: ${DEFAULT-VALUE}).",
            defaultValue = "50")
    private double handlers;

    @Option(
            names = "--java",
            paramLabel = "DIR",
            description = "A JDK for the run in a second JVM; may be repeated (default: the current JDK).")
    private List<Path> javas = new ArrayList<>();

    @Override
    int runCommand() throws IOException {
        if (!(handlers >= 0 && handlers <= 50)) {
            throw new IllegalArgumentException("--handlers must be from 0 to 50 percent, not " + handlers);
        }
        for (Path java : javas) {
            if (!Files.isDirectory(java.resolve("bin"))) {
                throw new IllegalArgumentException("--java " + java + " has no bin/java; name a JDK's directory");
            }
        }
        DeterminismChecks checks = new DeterminismChecks(changes.loadScenario(scenarioName, err(), "expect"));
        boolean same = printResult(checks.scanByteCode());
        same &= printResult(checks.compareTwoRuns());
        same &= printResult(checks.compareRepeatedHandlers((int) Math.round(handlers * 10_000)));
        for (Path java : javas.isEmpty() ? List.of(Path.of(System.getProperty("java.home"))) : javas) {
            same &= printResult(checks.compareWithOtherJvm(java));
        }
        return same ? SUCCESS : VIOLATED;
    }

    /** Prints the result of one check, and returns true if the check found no problem. */
    private boolean printResult(DeterminismChecks.Result result) {
        PrintWriter out = out();
        boolean same = result.problems().isEmpty();
        out.println(result.check() + ": " + (same ? "nothing differs" : "DIFFERS"));
        result.problems().forEach(problem -> out.println("  " + problem.replace("\n", "\n  ")));
        return same;
    }
}
