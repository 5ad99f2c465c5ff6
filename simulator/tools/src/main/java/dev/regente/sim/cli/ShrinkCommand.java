package dev.regente.sim.cli;

import dev.regente.sim.files.RunFiles;
import dev.regente.sim.replay.CausalHistory;
import dev.regente.sim.replay.Shrinker;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.scenario.Units;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code sim shrink}. It takes a recorded run that violates a property, searches for a smaller run that
 * violates the same property, and explains what led to the violation.
 */
@Command(
        name = "shrink",
        header = "Reduces a failing run to a small one.",
        description =
                "Finds a small run that violates the same property, and prints what led to the violation. The output file"
                        + " always has the smallest run found. Exit status 0, or 2 if the input is wrong or violates nothing.")
final class ShrinkCommand extends SimSubcommand {
    @Parameters(index = "0", paramLabel = "FILE", description = "A .run file.")
    private Path file;

    @Option(names = "--time", description = "Stop after this time (default: ${DEFAULT-VALUE}).", defaultValue = "60s")
    private String time;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Output file for the shrunk run (default: FILE-shrunk.run).")
    private Path out;

    @Option(
            names = "--property",
            paramLabel = "NAME",
            description =
                    "The property that the shrunk run must still violate (default: the only one, or the first that was violated).")
    private String property;

    @Override
    int runCommand() throws IOException {
        long timeLimitNanos = Units.parseNanos(time);
        RunFile recorded = loadRunFile(file);
        Path target = out == null ? chooseDefaultOutputFile(file) : out;
        PrintWriter err = err();
        String broken = replayAndChooseProperty(recorded, property);
        long begun = System.nanoTime();
        AtomicBoolean saved = new AtomicBoolean();
        Thread stopped = new Thread(() -> {
            if (saved.get()) {
                err.println("stopped; the smallest run found is in " + target);
                err.flush();
            }
        });
        Runtime.getRuntime().addShutdownHook(stopped);
        Shrinker.Result result;
        try (ProgressLine line = new ProgressLine(err)) {
            result = new Shrinker(recorded)
                    .withProperty(broken)
                    .continueWhile(() -> System.nanoTime() - begun < timeLimitNanos)
                    .withProgressListener(progress -> {
                        progress.best().ifPresent(best -> {
                            saveOrThrowUnchecked(best, target);
                            saved.set(true);
                        });
                        line.printIfDue(() -> String.format(
                                Locale.ROOT,
                                "%.0f s, %d runs tried; best: %s",
                                (System.nanoTime() - begun) / 1e9,
                                progress.tries(),
                                progress.size()));
                    })
                    .shrink();
            RunFiles.save(result.shrunk(), target);
        } finally {
            Runtime.getRuntime().removeShutdownHook(stopped);
        }
        PrintWriter to = out();
        to.println("broken: " + NodeLabels.of(recorded.scenario()).relabelText(result.property()));
        to.println("before: " + result.before());
        to.println("after:  " + result.after());
        to.println(
                result.complete()
                        ? "the run cannot be shrunk further (" + result.tries() + " runs tried)"
                        : "stopped after " + time + " and " + result.tries()
                                + " runs; to continue, use a longer --time on " + target);
        to.println("What led to it:");
        CausalHistory.explainViolation(result.shrunk(), result.property()).forEach(to::println);
        RunTimeline.explainMissingLeader(result.shrunk()).ifPresent(to::println);
        to.println("replay it: " + formatShellCommand(recorded.scenario(), "replay", target));
        return SUCCESS;
    }

    private static void saveOrThrowUnchecked(RunFile best, Path target) {
        try {
            RunFiles.save(best, target);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the default output file: for {@code x.run}, the file {@code x-shrunk.run} in the same directory. If the
     * input's name already ends in {@code -shrunk.run}, returns the input file itself.
     */
    static Path chooseDefaultOutputFile(Path file) {
        String name = file.getFileName().toString().replaceAll("\\.run$", "");
        return file.resolveSibling(name.endsWith("-shrunk") ? name + ".run" : name + "-shrunk.run");
    }
}
