package dev.regente.sim.cli;

import dev.regente.sim.core.Choices;
import dev.regente.sim.files.Directories;
import dev.regente.sim.replay.Replay;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.PlainText;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.sweep.IdleLines;
import dev.regente.sim.tla.TlaTraceMapping;
import dev.regente.sim.tla.Tlc;
import dev.regente.sim.tla.TraceValidation;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code sim validate}. It checks that simulated runs conform to a TLA+ specification (the model), that is,
 * that the model allows every step that a run took. The TLA+ model checker TLC does the checking.
 */
@Command(
        name = "validate",
        header = "Checks runs against a TLA+ model.",
        description =
                "Uses TLC to check that runs are behaviours of a TLA+ model (trace validation). Exit status 0 if all"
                        + " are, 1 if one is rejected or violates a property, 2 if the input is wrong, a run has a fault"
                        + " that the model cannot represent, or the model or a line of the scenario acted in no run.")
final class ValidateCommand extends SimSubcommand {
    private static final int EXPLAINED_RUNS = 3;

    @Parameters(
            index = "0",
            paramLabel = "FILE|NAME",
            description = "A scenario file, a bundled scenario's name, or a .run file.")
    private String name;

    @Mixin
    private ScenarioOptions changes;

    @Option(names = "--seeds", paramLabel = "A..B", description = "One run for each of these seeds.")
    private String seeds;

    @Option(
            names = "--mapping",
            paramLabel = "FILE",
            description = "Your TLA+ module that maps events to steps of your model (default: a bundled model).")
    private Path mappingFile;

    @Option(
            names = "--tlc",
            paramLabel = "JAR",
            description = "TLC 2.18 or later (default: from the class path or the local Maven repository).")
    private Path tlcJar;

    @Option(names = "--out", paramLabel = "DIR", description = "Keep the generated modules and TLC's output here.")
    private Path directory;

    private final IdleLines idle = new IdleLines();

    @Override
    int runCommand() throws IOException {
        boolean isRecorded = name.endsWith(".run");
        if (isRecorded && (seeds != null || changes.hasOverrides())) {
            throw new IllegalArgumentException(name + " is a recorded run; --seed, --seeds and --set need a scenario");
        }
        RunFile recorded = isRecorded ? loadRunFile(Path.of(name)) : null;
        Scenario scenario = isRecorded ? recorded.scenario() : changes.loadScenario(name, err());
        TlaTraceMapping mapping =
                mappingFile == null ? TlaTraceMapping.of(scenario) : TlaTraceMapping.read(mappingFile);
        Tlc tlc = Tlc.find(tlcJar);
        checkUserKernels(scenario);
        if (!isRecorded) {
            IdleLines.requireNoneInAdvance(scenario);
        }
        TraceValidation validation = new TraceValidation(mapping);
        if (isRecorded) {
            addRecordedRun(validation, recorded);
        } else {
            addRunForEachSeed(validation, scenario);
        }
        if (!mapping.definesNextAction()) {
            printWarnings(
                    List.of(
                            "the model has no action named Next, so TLC cannot check that the model allows the steps of the mapping"));
        }
        if (mappingFile != null && !mapping.comparesState()) {
            printWarnings(List.of(
                    "the mapping never compares the kernel's state with the model's, so a wrong state is not noticed;"
                            + " make the mapping's Matches operator compare the model's variables with e.state"));
        }
        List<TraceValidation.Verdict> verdicts;
        try (ProgressLine progress = new ProgressLine(err())) {
            verdicts = runTlc(validation, tlc, progress);
        }
        return printVerdicts(mapping, verdicts, validation.usedExtraSteps());
    }

    private void addRecordedRun(TraceValidation validation, RunFile recorded) {
        validation.recordRun(name, watcher -> {
            ScenarioRun run = new ScenarioRun(recorded.scenario());
            Replay.Result replayed = Replay.replayAndCompare(run, recorded, List.of(watcher));
            idle.add(run, replayed.outcome());
            printDifferences(Path.of(name), replayed);
            return replayed.outcome();
        });
    }

    private void addRunForEachSeed(TraceValidation validation, Scenario scenario) {
        long[] range = seeds == null ? new long[] {scenario.seed(), scenario.seed()} : parseSeedRange(seeds);
        if (range[1] < range[0]) {
            throw new IllegalArgumentException("--seeds must go from a smaller to a larger number, not " + seeds);
        }
        for (long i = 0; i <= range[1] - range[0]; i++) {
            long seed = range[0] + i;
            ScenarioRun run = new ScenarioRun(scenario.withSeed(seed));
            validation.recordRun("seed " + seed, watcher -> {
                ScenarioRun.Outcome outcome = run.run(Choices.unrecorded(seed), List.of(watcher));
                idle.add(run, outcome);
                return outcome;
            });
        }
    }

    private List<TraceValidation.Verdict> runTlc(TraceValidation validation, Tlc tlc, ProgressLine progress)
            throws IOException {
        if (directory != null) {
            Files.createDirectories(directory);
            if (mappingFile != null
                    && Files.isSameFile(directory, mappingFile.toAbsolutePath().getParent())) {
                throw new IllegalArgumentException(
                        "--out " + directory + " contains your own TLA+ modules; choose another directory");
            }
            return validation.check(tlc, directory, progress::printIfDue);
        }
        CompletableFuture<Void> deleted = new CompletableFuture<>();
        Path temporary = Files.createTempDirectory("regente-tlc");
        try {
            // Ctrl-C stops TLC as well as this JVM. This hook delays the JVM's exit, for at most 30 seconds, until the
            // finally block below has deleted the temporary files.
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(() -> deleted.completeOnTimeout(null, 30, TimeUnit.SECONDS)
                            .join()));
            return validation.check(tlc, temporary, progress::printIfDue);
        } finally {
            try {
                Directories.delete(temporary);
            } finally {
                deleted.complete(null);
            }
        }
    }

    /**
     * Prints the runs that were rejected or could not be checked, followed by a summary, and returns the command's exit
     * status.
     */
    private int printVerdicts(TlaTraceMapping mapping, List<TraceValidation.Verdict> verdicts, String extraSteps) {
        PrintWriter out = out();
        int rejected = 0;
        int incomplete = 0;
        boolean violated = false;
        for (TraceValidation.Verdict verdict : verdicts) {
            List<String> lines = verdict.lines().stream()
                    .map(PlainText::sanitizeKeepingLines)
                    .toList();
            if (verdict.result() == TraceValidation.Result.REJECTED) {
                out.println(verdict.name() + ": REJECTED at " + lines.get(0));
                if (++rejected <= EXPLAINED_RUNS) {
                    lines.stream().skip(1).forEach(line -> out.println("  " + line));
                }
            } else if (verdict.result() == TraceValidation.Result.INCOMPLETE) {
                incomplete++;
                out.println(verdict.name() + ": NOT CHECKED " + lines.get(0));
            } else if (verdict.result() == TraceValidation.Result.VACUOUS && ++incomplete <= EXPLAINED_RUNS) {
                out.println(verdict.name() + ": NOT CHECKED: " + lines.get(0));
            }
            if (verdict.violation() != null) {
                violated = true;
                out.println(verdict.name() + ": VIOLATED: " + verdict.violation());
            }
        }
        out.printf(
                Locale.ROOT,
                "%s: %d of %d runs accepted, %d rejected, %d not checked to the end; %,d events matched%n",
                mapping.description(),
                verdicts.size() - rejected - incomplete,
                verdicts.size(),
                rejected,
                incomplete,
                verdicts.stream().mapToInt(TraceValidation.Verdict::events).sum());
        if (rejected < verdicts.size()) {
            int steps = verdicts.stream()
                    .filter(verdict -> verdict.result() != TraceValidation.Result.REJECTED)
                    .mapToInt(TraceValidation.Verdict::steps)
                    .sum();
            out.printf(Locale.ROOT, "minimum number of model steps needed to match these runs: %,d%n", steps);
            if (steps == 0) {
                printWarnings(List.of(
                        "the model matches the runs without taking a step, so the verdict says nothing about its steps;"
                                + " check that the mapping's Matches operator compares the model's variables"
                                + " with e.state, and that the runs change the kernel's state"));
            }
        }
        if (!extraSteps.isEmpty()) {
            out.println("steps that are not in the model's Next action, but that the mapping declares: "
                    + PlainText.sanitizeKeepingLines(extraSteps));
        }
        idle.describe().forEach(out::println);
        return chooseStatus(
                rejected > 0 || violated, incomplete > 0 || !idle.describe().isEmpty());
    }
}
