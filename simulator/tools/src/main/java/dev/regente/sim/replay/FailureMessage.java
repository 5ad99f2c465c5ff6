package dev.regente.sim.replay;

import dev.regente.election.kernel.Notice;
import dev.regente.sim.causality.FailureOutline;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Trace;
import dev.regente.sim.files.RunFiles;
import dev.regente.sim.process.KernelProgramRegistry;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.scenario.Units;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Builds the failure message of a simulation test, and saves the failing run as a file. It also shrinks the run, which
 * means that it searches for the smallest run with the same violation, and saves that run too. The message contains, in
 * this order: the violation, the faults and an outline of the shrunk run, the commands that replay the original and the
 * shrunk run, and the election's events in detail.
 *
 * <p>The system property {@code regente.shrink} limits the time spent on shrinking one run; the default is ten seconds.
 * All failures in one JVM together may use six times that limit. This second limit is needed because a property-testing
 * tool repeats a failing test many times while it does its own shrinking.
 */
public final class FailureMessage {

    private static final int MAX_TRACE_LINES = 30;
    private static final int MAX_HISTORY_LINES = 50;
    private static final int MAX_PAGE_EVENTS = 200_000;
    /** How often the shrinker repeats the whole run before it can be stopped. */
    private static final int REPLAYS_BEFORE_SHRINKING = 3;

    private static final int FAILURES_TO_SHRINK = 6;
    private static final AtomicLong SPENT_NANOS = new AtomicLong();

    private final ScenarioRun run;
    private final ScenarioRun.Outcome outcome;
    private final Path path;
    private Optional<PageWriter> page = Optional.empty();
    private boolean detailsInFile;
    private Supplier<List<String>> finalState = List::of;
    private Function<Path, String> shrinkCommand = file -> ShellCommandFormatter.formatRegenteCommand(
            "", KernelProgramRegistry.appendKernelOptions("sim", "shrink", file.toString()));
    private BiFunction<String, List<Notice>, List<Notice>> culprits = (property, notices) -> List.of();

    /** Writes an HTML page that shows a run. */
    public interface PageWriter {
        /** Replays the recorded run and writes the page to the given file. */
        void write(ScenarioRun run, RunFile recorded, Path file) throws IOException;
    }

    /** Prepares the message for a run that violated a property or missed an expectation. */
    public FailureMessage(ScenarioRun run, ScenarioRun.Outcome outcome) {
        this.run = run;
        this.outcome = outcome;
        this.path =
                GeneratedRun.FAILURES.resolve(GeneratedRun.fileName(outcome)).toAbsolutePath();
    }

    /** Makes {@link #saveRunsAndBuildMessage} also produce an HTML page of the smallest failing run. */
    public FailureMessage withPage(PageWriter writer) {
        page = Optional.of(writer);
        return this;
    }

    /**
     * Makes {@link #saveRunsAndBuildMessage} put the election's detailed events into a file instead of the message. Use
     * this for tests of applications, whose authors rarely need those details.
     */
    public FailureMessage withDetailsInFile() {
        detailsInFile = true;
        return this;
    }

    /** Sets the command that shrinks a saved run. The default is {@code regente sim shrink}. */
    public FailureMessage withShrinkCommand(Function<Path, String> command) {
        shrinkCommand = command;
        return this;
    }

    /**
     * Sets a function that gets the name of the violated property and all notices of the run, and returns those that
     * violate it. The outline always shows them.
     */
    public FailureMessage withCulprits(BiFunction<String, List<Notice>, List<Notice>> finder) {
        culprits = finder;
        return this;
    }

    /** Adds lines below the outline. They are requested directly after the run that the outline shows. */
    public FailureMessage withFinalState(Supplier<List<String>> lines) {
        finalState = lines;
        return this;
    }

    /**
     * Saves the runs and returns the message.
     *
     * @param place a label that tells this run apart from the test's other runs; empty if there is only one
     * @param replay a function that returns the shell commands for replaying a saved run
     */
    public String saveRunsAndBuildMessage(String place, Function<Path, List<String>> replay) {
        try {
            return String.join("\n", saveRunsAndBuildLines(place, replay)) + "\n";
        } catch (IOException e) {
            throw new UncheckedIOException("cannot save the failing run as " + path, e);
        }
    }

    private List<String> saveRunsAndBuildLines(String place, Function<Path, List<String>> replay) throws IOException {
        RunFile file = RunFile.of(run, outcome);
        RunFiles.save(file, path);
        Trace.Tail tail = new Trace.Tail(MAX_TRACE_LINES);
        long begun = System.nanoTime();
        List<String> differences = Replay.replayAndCompare(run, file, List.of(traceLastEvents(tail)))
                .differences();
        long replayNanos = System.nanoTime() - begun;
        List<String> lines = new ArrayList<>(List.of(file.violation()));
        if (!place.isEmpty()) {
            lines.add("(" + place + ", " + outcome.events() + " events)");
        }
        differences.forEach(
                each -> lines.add("NOT DETERMINISTIC: replaying this run gave a different result: " + each));
        Optional<Shrinker.Result> shrunk =
                differences.isEmpty() ? shrinkWithinTimeBudget(file, replayNanos, lines) : Optional.empty();
        Optional<Shrinker.Result> smaller =
                shrunk.filter(result -> result.after().compareTo(result.before()) < 0);
        List<String> outline = new ArrayList<>();
        int faults = addOutlineAndWritePage(smaller.map(Shrinker.Result::shrunk).orElse(file), outline);
        smaller.ifPresent(result -> lines.add("shrunk" + (result.complete() ? "" : " so far") + ": "
                + result.after().toShortString(faults)));
        if (shrunk.isPresent() && smaller.isEmpty()) {
            lines.add("not shrunk: no smaller run was found" + (shrunk.get().complete() ? "" : " in the time allowed"));
        }
        lines.addAll(outline);
        replay.apply(path).forEach(command -> lines.add("replay it: " + command));
        if (smaller.isPresent()) {
            RunFiles.save(smaller.get().shrunk(), resolveWithSuffix("-shrunk.run"));
            replay.apply(resolveWithSuffix("-shrunk.run"))
                    .forEach(command -> lines.add("replay the shrunk one: " + command));
        }
        if (differences.isEmpty() && !shrunk.map(Shrinker.Result::complete).orElse(false)) {
            lines.add(
                    smaller.isPresent()
                            ? "shrink it further: " + shrinkCommand.apply(resolveWithSuffix("-shrunk.run"))
                            : "shrink it: " + shrinkCommand.apply(path));
        }
        List<String> details =
                new ArrayList<>(shrunk.map(this::explainViolation).orElse(List.of()));
        details.add("how it ended:");
        details.addAll(tail.lines());
        if (detailsInFile) {
            lines.add("the steps of the election: " + Files.write(resolveWithSuffix(".txt"), details));
        } else {
            lines.addAll(details);
        }
        return lines;
    }

    /** Traces only the end of the run, because a run that has hit the event limit would take minutes. */
    private Checker traceLastEvents(Trace.Tail tail) {
        NodeLabels labels = NodeLabels.of(outcome.scenario());
        Trace trace = new Trace(line -> tail.accept(labels.relabelText(line)));
        return (occurrence, world) -> {
            if (occurrence.index() >= outcome.events() - MAX_TRACE_LINES) {
                trace.after(occurrence, world);
            }
        };
    }

    private Optional<Shrinker.Result> shrinkWithinTimeBudget(RunFile file, long replayNanos, List<String> lines) {
        long most = Units.parseNanos(System.getProperty("regente.shrink", "10s"));
        long budget = Math.min(most, FAILURES_TO_SHRINK * most - SPENT_NANOS.get());
        if (budget <= 0) {
            lines.add(
                    most == 0
                            ? "not shrunk: regente.shrink is 0"
                            : "not shrunk: earlier failures in this JVM have used up the time for shrinking");
            return Optional.empty();
        }
        if (REPLAYS_BEFORE_SHRINKING * replayNanos > budget) {
            lines.add("not shrunk: the run is too long for the time allowed");
            return Optional.empty();
        }
        long begun = System.nanoTime();
        try {
            return Optional.of(new Shrinker(run.system(), file)
                    .continueWhile(() -> System.nanoTime() - begun < budget)
                    .shrink());
        } catch (IllegalArgumentException e) {
            lines.add("not shrunk: " + e.getMessage());
            return Optional.empty();
        } finally {
            SPENT_NANOS.addAndGet(System.nanoTime() - begun);
        }
    }

    /**
     * Adds a run's faults and outline to {@code lines}, and writes its HTML page if {@link #withPage} was called.
     * Returns the number of faults that began before the run failed.
     */
    private int addOutlineAndWritePage(RunFile file, List<String> lines) throws IOException {
        ScenarioRun shown = new ScenarioRun(run.system(), file.scenario());
        FailureOutline outline = new FailureOutline();
        ScenarioRun.Outcome again =
                Replay.replayAndCompare(shown, file, List.of(outline)).outcome();
        List<String> faults = file.scenario().faults().stream()
                .filter(fault -> fault.atNanos() <= again.virtualNanos())
                .map(fault -> "  - " + fault.text())
                .toList();
        lines.add(faults.isEmpty() ? "faults: none" : "faults:");
        lines.addAll(faults.subList(Math.max(0, faults.size() - FailureOutline.MAX_STEPS), faults.size()));
        if (faults.size() > FailureOutline.MAX_STEPS) {
            lines.add("  (and " + (faults.size() - FailureOutline.MAX_STEPS) + " earlier ones)");
        }
        lines.add("what happened:");
        lines.addAll(outline.formatSteps(
                again.violations().isEmpty()
                        ? List.of()
                        : culprits.apply(again.violations().get(0).property(), outline.notices())));
        lines.add("      Broken: " + again.firstFailure());
        if (again.violations().isEmpty()) {
            again.expectations().stream()
                    .filter(each -> !each.held())
                    .findFirst()
                    .ifPresent(unmet -> again.explain(unmet).forEach(line -> lines.add("        " + line)));
        }
        lines.addAll(finalState.get());
        if (page.isPresent() && again.events() <= MAX_PAGE_EVENTS) {
            page.get().write(shown, file, resolveWithSuffix(".html"));
            lines.add("view it: " + resolveWithSuffix(".html").toUri());
        }
        return faults.size();
    }

    private List<String> explainViolation(Shrinker.Result result) {
        List<String> history = CausalHistory.explainViolation(run.system(), result.shrunk(), result.property());
        int left = Math.max(0, history.size() - MAX_HISTORY_LINES);
        List<String> lines = new ArrayList<>(List.of("what led to it:"));
        if (left > 0) {
            lines.add("      (" + left + " lines before this)");
        }
        lines.addAll(history.subList(left, history.size()));
        return lines;
    }

    private Path resolveWithSuffix(String ending) {
        return path.resolveSibling(path.getFileName().toString().replaceAll("\\.run$", ending));
    }
}
