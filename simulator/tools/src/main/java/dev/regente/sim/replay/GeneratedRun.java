package dev.regente.sim.replay;

import dev.regente.sim.core.Choices;
import dev.regente.sim.process.NamedPrograms;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.PlainText;
import dev.regente.sim.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs scenarios in tests. A failing run is saved as {@code target/regente-failures/*.run}, together with the smallest
 * run that fails in the same way, so the test framework does not need to shrink it. {@link FailureText} builds the
 * error message.
 */
public final class GeneratedRun {
    /** The directory for failing runs, relative to the working directory. */
    public static final Path FAILURES = Path.of("target", "regente-failures");

    private GeneratedRun() {}

    /** Runs a scenario with its own seed and system. */
    public static ScenarioRun.Outcome check(Scenario scenario) {
        return check(SystemUnderTest.named(scenario.system()), scenario);
    }

    /** Runs a scenario with its own seed and this system. */
    public static ScenarioRun.Outcome check(SystemUnderTest system, Scenario scenario) {
        return check(system, scenario, Choices.seeded(scenario.seed()));
    }

    /** Runs a scenario with these numbers as choices, followed by zeros; see {@link Choices#ofInts}. */
    public static ScenarioRun.Outcome check(SystemUnderTest system, Scenario scenario, List<Integer> numbers) {
        return check(system, scenario, Choices.ofInts(numbers));
    }

    /**
     * Runs a scenario with these choices.
     *
     * @throws AssertionError if anything is violated
     */
    public static ScenarioRun.Outcome check(SystemUnderTest system, Scenario scenario, Choices choices) {
        ScenarioRun run = new ScenarioRun(system, scenario);
        ScenarioRun.Outcome outcome = run.run(choices);
        if (outcome.held()) {
            return outcome;
        }
        throw new AssertionError(new FailureText(run, outcome).write("", file -> List.of(replayCommand(file))));
    }

    /** Returns the command that replays this run. */
    public static String replayCommand(Path file) {
        return LauncherCommand.of(
                "",
                NamedPrograms.appendKernelOptions(
                        "sim", "replay", file.toAbsolutePath().toString()));
    }

    /** Returns a file name with the violated property; different runs have different names. */
    public static String fileName(ScenarioRun.Outcome outcome) {
        String property = outcome.held()
                ? "held"
                : outcome.violations().isEmpty()
                        ? "not-as-expected"
                        : outcome.violations().get(0).property();
        return PlainText.fileName(outcome.scenario().name()) + "-" + PlainText.fileName(property) + "-"
                + outcome.fingerprint().toString().substring(0, 8) + ".run";
    }
}
