package dev.regente.sim.replay;

import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Trace;
import dev.regente.sim.core.World;
import dev.regente.sim.run.IntermediateHashes;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Repeats a recorded run and compares the result with the recorded one. */
public final class Replay {
    /** The words before each of the {@link Result#differences} where they are printed. */
    public static final String DIFFERS = "replay differs from the recording: ";

    private Replay() {}

    /**
     * The result of a replay.
     *
     * @param differences a sentence for each way in which the replay differs from the recording; empty if they are
     *     identical
     */
    public record Result(ScenarioRun.Outcome outcome, List<String> differences) {}

    /** Records the first event at which the run asks for a random choice that does not match the recording. */
    private static final class DivergenceDetector implements Checker {
        private final Choices choices;
        private long event = -1;

        DivergenceDetector(Choices choices) {
            this.choices = choices;
        }

        @Override
        public void after(Occurrence o, World world) {
            if (event < 0 && choices.divergence().isPresent()) {
                event = o.index();
            }
        }
    }

    /** Replays a run on the system that its scenario names, and passes each line of the trace to {@code trace}. */
    public static Result replayAndCompare(RunFile file, Consumer<String> trace) {
        return replayAndCompare(new ScenarioRun(file.scenario()), file, trace);
    }

    /**
     * Replays the recording in {@code file}, and passes each line of the trace to {@code trace}.
     *
     * @param run the scenario and the system under test on which the recording is replayed
     */
    public static Result replayAndCompare(ScenarioRun run, RunFile file, Consumer<String> trace) {
        NodeLabels labels = NodeLabels.of(file.scenario());
        return replayAndCompare(run, file, List.of(new Trace(line -> trace.accept(labels.relabelText(line)))));
    }

    /**
     * Replays the recording in {@code file}, while the checkers observe each event.
     *
     * @param run the scenario and the system under test on which the recording is replayed
     */
    public static Result replayAndCompare(ScenarioRun run, RunFile file, List<? extends Checker> checkers) {
        Choices choices = Choices.replay(file.choices());
        IntermediateHashes.Recorder trail = new IntermediateHashes.Recorder();
        DivergenceDetector watch = new DivergenceDetector(choices);
        List<Checker> all = new ArrayList<>(checkers);
        all.add(trail);
        all.add(watch);
        ScenarioRun.Outcome outcome = run.run(choices, file.moves(), all);
        List<String> differences = new ArrayList<>();
        choices.divergence()
                .ifPresent(where -> differences.add("the replay diverged from the recording " + where
                        + (watch.event < 0 ? "" : ", at event " + watch.event) + "; later choices are random"));
        if (choices.unused() > 0) {
            differences.add(choices.unused() + " of " + file.choices().size() + " recorded choices were not used");
        }
        String violation = RunFile.of(outcome).violation();
        if (!stripDescription(violation).equals(stripDescription(file.violation()))) {
            differences.add(RunFile.describeChangedViolation(file.violation(), violation));
        }
        if (!outcome.fingerprint().equals(file.fingerprint())) {
            differences.add("recorded fingerprint " + file.fingerprint() + ", now " + outcome.fingerprint());
            trail.describeFirstDifference(file.trail()).ifPresent(differences::add);
            file.trail().describeDifferingAspects(trail.build()).ifPresent(differences::add);
        }
        if (!differences.isEmpty()) {
            differences.add(describeLikelyCause(file));
        }
        return new Result(outcome, List.copyOf(differences));
    }

    /**
     * Reduces a violation's line to its property, time and node, for comparison. The description that follows them is
     * left out, because another release may word it differently. The line of a failed expectation has no description,
     * and is returned unchanged.
     */
    private static String stripDescription(String violation) {
        return violation.replaceFirst("^(.+? at [0-9.]+ s(?: on \\S+)?): .*", "$1");
    }

    /** Returns the possible reasons why a replay of this file diverged, the most likely first. */
    public static String describeLikelyCause(RunFile file) {
        return describeLikelyCause(file, RunFile.currentProgramVersion(), RunFile.currentJavaVersion());
    }

    static String describeLikelyCause(RunFile file, String version, String jdk) {
        Optional<String> otherRelease = RunFile.describeOtherRelease(file.program(), version);
        Scenario.Cluster cluster = file.scenario().cluster();
        boolean ownKernel = AlgorithmCatalog.usesUserKernel(cluster);
        List<String> causes = new ArrayList<>();
        if (ownKernel || otherRelease.isEmpty()) {
            causes.add((ownKernel ? "your kernel " + cluster.algorithm() : "the simulated code")
                    + " has changed since the recording, or is not deterministic (sim twin checks that)");
        }
        otherRelease.ifPresent(causes::add);
        if (!jdk.equals(file.jdk())) {
            causes.add("Java " + file.jdk() + " recorded the run, and this is Java " + jdk);
        }
        return "likely cause: " + String.join("; less likely: ", causes);
    }
}
