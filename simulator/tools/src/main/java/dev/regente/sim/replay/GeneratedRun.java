package dev.regente.sim.replay;

import dev.regente.sim.core.Choices;
import dev.regente.sim.process.KernelProgramRegistry;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.PlainText;
import dev.regente.sim.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs a scenario in a test, and fails the test if a property is violated. A failing run is saved as {@code
 * target/regente-failures/*.run}. The smallest run that fails in the same way is saved there too, so a property-testing
 * framework does not need to shrink the failure itself. {@link FailureMessage} builds the error message.
 */
public final class GeneratedRun {
    /** The directory for failing runs, relative to the working directory. */
    public static final Path FAILURES = Path.of("target", "regente-failures");

    private GeneratedRun() {}

    /**
     * Runs a scenario with the seed and the system under test that the scenario itself names, and throws {@link
     * AssertionError} if the run fails.
     */
    public static ScenarioRun.Outcome check(Scenario scenario) {
        return check(SystemUnderTest.named(scenario.system()), scenario);
    }

    /**
     * Runs a scenario on the given system with the scenario's seed, and throws {@link AssertionError} if the run fails.
     */
    public static ScenarioRun.Outcome check(SystemUnderTest system, Scenario scenario) {
        return check(system, scenario, Choices.seeded(scenario.seed()));
    }

    /**
     * Runs a scenario, and throws {@link AssertionError} if the run fails. The run's random choices take their values
     * from {@code numbers}, and are zero once these are used up (see {@link Choices#ofInts}).
     */
    public static ScenarioRun.Outcome check(SystemUnderTest system, Scenario scenario, List<Integer> numbers) {
        return check(system, scenario, Choices.ofInts(numbers));
    }

    /**
     * Runs a scenario with the given source of random choices, and checks that it passes.
     *
     * @throws AssertionError if a property is violated or an expectation is not met
     */
    public static ScenarioRun.Outcome check(SystemUnderTest system, Scenario scenario, Choices choices) {
        ScenarioRun run = new ScenarioRun(system, scenario);
        ScenarioRun.Outcome outcome = run.run(choices);
        if (outcome.held()) {
            return outcome;
        }
        throw new AssertionError(
                new FailureMessage(run, outcome).saveRunsAndBuildMessage("", file -> List.of(replayCommand(file))));
    }

    /** Returns a shell command that replays the run saved in the given file. */
    public static String replayCommand(Path file) {
        return ShellCommandFormatter.formatRegenteCommand(
                "",
                KernelProgramRegistry.appendKernelOptions(
                        "sim", "replay", file.toAbsolutePath().toString()));
    }

    /**
     * Returns a file name for saving a run. It consists of the scenario's name, the violated property and the start of
     * the run's fingerprint, so different runs get different names.
     */
    public static String fileName(ScenarioRun.Outcome outcome) {
        String property = outcome.held()
                ? "held"
                : outcome.violations().isEmpty()
                        ? "not-as-expected"
                        : outcome.violations().get(0).property();
        return PlainText.toFileName(outcome.scenario().name()) + "-" + PlainText.toFileName(property) + "-"
                + outcome.fingerprint().toString().substring(0, 8) + ".run";
    }
}
