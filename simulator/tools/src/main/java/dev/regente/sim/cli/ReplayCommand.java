package dev.regente.sim.cli;

import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Trace;
import dev.regente.sim.explore.CounterexampleFile;
import dev.regente.sim.explore.search.Model;
import dev.regente.sim.explore.system.ExploreTarget;
import dev.regente.sim.files.RunFiles;
import dev.regente.sim.replay.Replay;
import dev.regente.sim.replay.ReplayBranch;
import dev.regente.sim.replay.StopConditionParser;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.ScenarioStepper;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.textbook.ExerciseResultRecorder;
import dev.regente.sim.textbook.RoundCaptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code sim replay}: repeats a recorded run in full, step by step, or with a different outcome for a random choice. It
 * also repeats a counterexample that the model checker ({@code sim explore}) has saved.
 */
@Command(
        name = "replay",
        header = "Repeats a recorded run.",
        description =
                "Repeats a recorded run, all of it or step by step, or with another choice at one event. Exit status 0"
                        + " if all held, 1 after a violation, 2 if the run cannot start or has a line that did nothing. If the code has changed, the run may"
                        + " diverge from the recording; the status is then that of the new run.")
final class ReplayCommand extends SimSubcommand {
    private static final int LINES_BEFORE = 10;

    @Parameters(index = "0", paramLabel = "FILE", description = "A .run file, or an .explore file.")
    private Path file;

    @Mixin
    private ViewOptions view;

    @Option(names = "--step", description = "Step through the events interactively; begins where --until stops.")
    private boolean step;

    @Option(
            names = "--until",
            paramLabel = "PLACE",
            description = "Where to stop: a time like 3.5s, an event number like 812, term=N, or the word violation.")
    private String until;

    @Option(
            names = "--branch",
            paramLabel = "EVENT=CHOICE",
            description =
                    "Give a random choice another value, and continue with new random choices. 812=1 sets the first"
                            + " choice of event 812 to 1; 812=link/1>2:1 sets its choice named link/1>2 to 1 (c in"
                            + " --step lists the choices). May be repeated; each branch starts from the previous one.")
    private List<String> branches = new ArrayList<>();

    @Option(
            names = "--seed",
            description = "With --branch: seed for the rest of the run (default: the scenario's seed).")
    private Long seed;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "With --branch: file for the new run (default: FILE-EVENT.run).")
    private Path target;

    @Override
    int runCommand() throws IOException {
        PrintWriter out = out();
        checkExists(file);
        boolean isFullReplay = !step && until == null && branches.isEmpty();
        if (CounterexampleFile.isCounterexample(file)) {
            if (!isFullReplay) {
                throw new IllegalArgumentException(
                        file + " is a counterexample of sim explore, which can only be replayed in full:"
                                + " --step, --until and --branch need a recorded run");
            }
            return replayCounterexample(out);
        }
        RunFile recorded = loadRunFile(file);
        if (!isFullReplay) {
            view.rejectFileOptions("leave out --step, --until and --branch, or replay the file that --branch writes");
            if (!recorded.moves().isEmpty()) {
                throw new IllegalArgumentException("this run has manual steps; --step, --until and --branch work only"
                        + " on automatic runs: use sim serve to branch this run");
            }
            if (RunFile.describeOtherRelease(recorded.program()).isPresent()) {
                // Say it before the first step, because the reader may never reach the event that differs.
                printDifferences(file, Replay.replayAndCompare(recorded, line -> {}));
            }
            return branches.isEmpty() ? replayStepwise(recorded, out) : replayWithChangedChoices(recorded, out);
        }
        return replayInFull(recorded, out);
    }

    private int replayInFull(RunFile recorded, PrintWriter out) throws IOException {
        Scenario scenario = recorded.scenario();
        Optional<ExerciseResultRecorder> exercise =
                Optional.of(scenario).filter(ExerciseResultRecorder::isExercise).map(ExerciseResultRecorder::new);
        Replay.Result result = view.replayAndWriteFiles(scenario, out, watchers -> {
            List<Checker> all = new ArrayList<>(watchers);
            exercise.ifPresent(all::add);
            return Replay.replayAndCompare(new ScenarioRun(scenario), recorded, all);
        });
        RunPrinter printer = new RunPrinter(out, false);
        printer.printHeader(result.outcome());
        result.differences().forEach(difference -> out.println(Replay.DIFFERS + difference));
        printer.printSummary(result.outcome());
        out.println(
                result.differences().isEmpty()
                        ? "the replay is identical to the recording"
                        : "this result and the exit status are those of the new run");
        Optional<String> goneViolation = Optional.of("the recorded violation no longer occurs")
                .filter(text -> !recorded.violation().equals(RunFile.NO_VIOLATION));
        printer.printVerdict(
                result.outcome(),
                goneViolation.or(() -> exercise.map(ExerciseResultRecorder::computeAnswer)
                        .flatMap(new RoundCaptions(false)::describeProblem)));
        return judge(recorded, result.outcome());
    }

    /** The replay of a failure asks only whether it still occurs. */
    private static int judge(RunFile recorded, ScenarioRun.Outcome outcome) {
        return chooseStatus(
                !outcome.held(),
                recorded.violation().equals(RunFile.NO_VIOLATION)
                        && !outcome.idleLines().isEmpty());
    }

    private int replayStepwise(RunFile recorded, PrintWriter out) throws IOException {
        Choices choices = Choices.replay(recorded.choices());
        ScenarioStepper run = new ScenarioStepper(recorded.scenario(), choices);
        RunPrinter.printUnchecked(new ScenarioRun(recorded.scenario()).listUnchecked(), out::println);
        Trace.Tail tail = new Trace.Tail(LINES_BEFORE);
        if (until != null) {
            Predicate<ScenarioStepper> place = StopConditionParser.parse(until);
            boolean reached = false;
            while (!reached && run.step()) {
                reached = place.test(run);
                if (!reached) {
                    tail.accept(StepConsole.formatEvent(run));
                }
            }
            tail.lines().forEach(out::println);
            if (reached) {
                StepConsole.printEvent(run, out);
            } else {
                StepConsole.printFinalResults(run, out);
                out.println(until + " is not reached: the run is over after event "
                        + run.lastEvent().index());
            }
        }
        if (step) {
            new StepConsole(run, new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset())), out)
                    .runCommandLoop();
        }
        choices.divergence()
                .filter(where -> !run.isOver() || !where.contains("the recording ends"))
                .ifPresent(where -> out.println(
                        Replay.DIFFERS + "it diverged " + where + "; " + Replay.describeLikelyCause(recorded)));
        return run.hasPassedSoFar() ? SUCCESS : VIOLATED;
    }

    private int replayWithChangedChoices(RunFile recorded, PrintWriter out) throws IOException {
        Scenario scenario = recorded.scenario();
        Choices.Recording choices = recorded.choices();
        ScenarioRun.Outcome outcome = null;
        String events = "";
        for (String text : branches) {
            ReplayBranch branch = ReplayBranch.parse(text);
            outcome = branch.runWithChangedChoice(scenario, choices, seed == null ? scenario.seed() : seed);
            choices = outcome.choices().recording();
            events += "-" + branch.event();
        }
        String name = file.getFileName().toString().replaceAll("\\.run$", "") + events + ".run";
        Path to = target == null ? file.resolveSibling(name) : target;
        RunFiles.save(RunFile.of(new ScenarioRun(scenario), outcome), to);
        RunPrinter printer = new RunPrinter(out, false);
        printer.printHeader(outcome);
        printer.printSummary(outcome);
        printer.printVerdict(outcome, Optional.empty());
        out.println("replay it: " + formatShellCommand(scenario, "replay", to));
        return judge(recorded, outcome);
    }

    /** Replays a counterexample of {@code sim explore}. */
    private int replayCounterexample(PrintWriter out) throws IOException {
        CounterexampleFile counterexample = CounterexampleFile.load(file);
        ExploreTarget target = ExploreTarget.of(counterexample);
        if (view.wantsFiles()) {
            String name = file.getFileName().toString().replaceAll("\\.explore$", "");
            view.write(CounterexampleTraces.replayAsTrace(name, target, counterexample));
        }
        return replayCounterexample(counterexample, target.model(), out);
    }

    /** Replays the counterexample, and prints each step together with the parts of the state that the step changed. */
    private static <S> int replayCounterexample(CounterexampleFile counterexample, Model<S> model, PrintWriter out) {
        List<String> before = new ArrayList<>();
        int[] number = {0};
        CounterexampleFile.ReplayResult<S> replay = counterexample.replay(model, (step, state) -> {
            out.println(number[0]++ + "  " + step);
            List<String> now = model.show(state);
            now.stream().filter(line -> !before.contains(line)).forEach(line -> out.println("     " + line));
            before.clear();
            before.addAll(now);
        });
        if (replay.differences().isEmpty()) {
            out.println("VIOLATED: " + replay.finding().violation());
            out.println("the same as recorded");
        }
        replay.differences().forEach(difference -> out.println("not as recorded: " + difference));
        return replay.finding() == null ? SUCCESS : VIOLATED;
    }
}
