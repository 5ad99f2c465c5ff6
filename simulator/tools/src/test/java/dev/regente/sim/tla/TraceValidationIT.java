package dev.regente.sim.tla;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioSetting;
import dev.regente.sim.tla.TraceValidation.Result;
import dev.regente.sim.tla.TraceValidation.Verdict;
import dev.regente.sim.yaml.ScenarioYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The kernels take the steps of their models, and a kernel without one of its rules does not. */
class TraceValidationIT {
    /** Runs of each variant. */
    private static final int SEEDS = Boolean.getBoolean("regente.long") ? 250 : 12;

    private static final String DATABASE = "algorithm=database; nodes=4; ";

    /**
     * A kernel without a rule.
     *
     * @param seeds the number of runs, of which at least one must be rejected
     * @param rejection a part of the explanation
     */
    private record Mutant(String settings, int seeds, String rejection) {}

    @TempDir
    private Path directory;

    private final Set<String> faults = new TreeSet<>();

    private static Scenario scenario(String settings) throws IOException {
        return ScenarioYaml.read(
                "faults.yaml",
                TlaTraceMapping.readResource("faults.yaml"),
                Stream.of(settings.split("; ")).map(ScenarioSetting::parse).toList());
    }

    private void add(TraceValidation validation, String settings, int seeds) throws IOException {
        Scenario scenario = scenario(settings);
        Checker notesFaults = (event, world) -> {
            faults.add(event.kind().word());
            event.sent().forEach(sent -> faults.add(sent.fate().word()));
        };
        for (int seed = 1; seed <= seeds; seed++) {
            ScenarioRun run = new ScenarioRun(scenario.withSeed(seed));
            Choices choices = Choices.unrecorded(seed);
            validation.recordRun(
                    settings + ", seed " + seed, watcher -> run.run(choices, List.of(watcher, notesFaults)));
        }
    }

    /** Checks runs of the variants, and of the mutants, in one process of TLC. */
    private void validate(List<String> variants, List<Mutant> mutants) throws IOException {
        TraceValidation validation = new TraceValidation(TlaTraceMapping.of(scenario(variants.get(0))));
        for (String variant : variants) {
            add(validation, variant, SEEDS);
        }
        assertThat(faults)
                .contains(Occurrence.Kind.CRASHED.word(), Occurrence.Kind.PAUSED.word(), Occurrence.Fate.LOST.word());
        for (Mutant mutant : mutants) {
            add(validation, mutant.settings(), mutant.seeds());
        }
        List<Verdict> verdicts = validation.check(Tlc.find(null), directory, progress -> {});
        SoftAssertions softly = new SoftAssertions();
        for (Verdict verdict : verdicts.subList(0, SEEDS * variants.size())) {
            softly.assertThat(verdict.result()).as("%s", verdict).isEqualTo(Result.ACCEPTED);
            softly.assertThat(verdict.events()).as("%s", verdict).isPositive();
            softly.assertThat(verdict.steps()).as("%s", verdict).isPositive();
        }
        for (Mutant mutant : mutants) {
            softly.assertThat(verdicts.stream()
                            .filter(verdict -> verdict.name().startsWith(mutant.settings() + ", seed"))
                            .filter(verdict -> verdict.result() == Result.REJECTED)
                            .map(verdict -> String.join("\n", verdict.lines())))
                    .as("%s", mutant)
                    .anyMatch(lines -> lines.contains(mutant.rejection()));
        }
        softly.assertThat(validation.usedExtraSteps()).isEqualTo(variants.get(0).startsWith(DATABASE) ? "Advance" : "");
        softly.assertAll();
    }

    /** Each step that a mapping knows occurred in some run. */
    private void assertAllStepsOccur(String mapping) throws IOException {
        String runs = Files.readString(directory.resolve("Validation.tla"));
        assertThat(Pattern.compile("s\\[1] = (\"\\w+\")")
                        .matcher(Files.readString(directory.resolve(mapping)))
                        .results()
                        .map(step -> step.group(1)))
                .isNotEmpty()
                .allMatch(runs::contains);
    }

    @Test
    void bullyAndRingTakeTheStepsOfTheElectionModel() throws IOException {
        validate(
                List.of("algorithm=bully", "algorithm=ring"),
                List.of(
                        new Mutant("without=[own-promise-first]", 2, "cannot take the step SendVote"),
                        new Mutant("without=[promise-durable]", 2, "states differ after Grant"),
                        new Mutant("without=[promise-once, pre-check]", 3, "cannot take the step Grant"),
                        new Mutant("without=[acks-before-active]", 2, "cannot take the step Activate"),
                        new Mutant("without=[ack-raises-promise]", 4, "states differ after Ack"),
                        new Mutant("without=[one-lead-term]", 20, "cannot take the step Win"),
                        new Mutant("without=[ended-lead-stays-ended]", 10, "cannot take the step Activate")));
        assertAllStepsOccur("ElectionTrace.tla");
    }

    @Test
    void leaseStoreKernelTakesTheStepsOfItsModel() throws IOException {
        String leased = DATABASE + "safety=leased";
        String deleted = leased + "; faults=[{ at: 2s, delete-record: 4 }, { at: 4s, pause: leader, for: 1s }, "
                + "{ at: 6s, crash: leader, for: 500ms }]";
        // answers to a process may reach its successor
        String quickRestarts = leased + "; until=3s; latency={ uniform: [1ms, 120ms] }; faults.0.lasting=5ms;"
                + " faults.0.every={ exponential: 150ms }; faults.0.until=2s";
        // every answer comes after the candidate has asked again
        String lateAnswers = leased + "; timeout=200ms; latency={ uniform: [105ms, 200ms] }";
        validate(
                List.of(leased, deleted, quickRestarts, lateAnswers),
                List.of(
                        new Mutant(leased + "; without=[own-version]", 2, "cannot take the step SendWrite"),
                        new Mutant(leased + "; without=[above-all-seen]", 4, "cannot take the step SendWrite"),
                        // The usual allowance for drift is longer than a round trip, and the model has no drift.
                        new Mutant(
                                leased + "; max-clock-drift=1%; without=[lease-from-send]",
                                2,
                                "states differ after Tick"),
                        new Mutant(leased + "; without=[whole-wait]", 2, "cannot take the step Hold"),
                        new Mutant(leased + "; without=[end-before-release]", 6, "Release, SendWrite"),
                        new Mutant(leased + "; without=[ended-lead-stays-ended]", 10, "states differ after Tick"),
                        new Mutant(deleted + "; without=[unknown-is-held]", 2, "cannot take the step Hold")));
        assertAllStepsOccur("RegisterTrace.tla");
    }

    @Test
    void leaseStoreKernelTakesTheStepsOfItsModelAtTokens() throws IOException {
        validate(List.of(DATABASE + "safety=tokens"), List.of());
    }
}
