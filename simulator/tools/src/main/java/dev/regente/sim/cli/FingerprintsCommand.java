package dev.regente.sim.cli;

import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Fingerprint;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.files.BundledScenarios;
import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code sim fingerprints}: prints the {@linkplain Fingerprint fingerprint} of each scenario's run, to detect changes
 * in behaviour between versions.
 */
@Command(
        name = "fingerprints",
        header = "Prints the fingerprints of scenarios.",
        description =
                "Prints a fingerprint (a hash of all events) of each scenario's run, for comparison after a change of the program or the Java version.")
final class FingerprintsCommand extends SimSubcommand {
    /** The maximum virtual time for which each scenario runs. */
    private static final long MAX_NANOS = 10_000_000_000L;

    @Parameters(paramLabel = "FILE|NAME", description = "Scenarios (default: all bundled ones).")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--ingredients",
            description =
                    "Which fields of each event to hash. Give one string of letters for each fingerprint to print,"
                            + " separated by commas: t=time, n=node, k=kind, m=message, d=effects, s=state"
                            + " (default: ${DEFAULT-VALUE}).",
            split = ",",
            defaultValue = Fingerprint.INGREDIENTS + ",nkm")
    private List<String> hashedFields;

    @Override
    int runCommand() throws IOException {
        PrintWriter out = out();
        for (String name : names.isEmpty() ? BundledScenarios.names() : names) {
            out.println(formatLine(name, hashedFields));
            out.flush();
        }
        return SUCCESS;
    }

    /**
     * Runs a scenario and returns its output line: the name, the first 16 digits of a hash of the scenario's
     * definition, and the fingerprints of the run.
     *
     * @param hashedFields one string per fingerprint, whose letters select the fields of each event that are hashed
     */
    static String formatLine(String name, List<String> hashedFields) throws IOException {
        Scenario scenario = ScenarioSource.find(name).scenario();
        StringBuilder line = new StringBuilder(name).append(' ').append(scenario.digest(), 0, 16);
        for (String letters : hashedFields) {
            line.append(' ').append(letters).append('=').append(computeFingerprint(scenario, letters));
        }
        return line.toString();
    }

    private static Fingerprint computeFingerprint(Scenario scenario, String letters) {
        Simulation simulation = new ScenarioRun(scenario)
                .prepare(Choices.unrecorded(scenario.seed()))
                .ingredients(letters);
        simulation.run(Math.min(MAX_NANOS, scenario.untilNanos()));
        simulation.checkpoint();
        return simulation.fingerprint();
    }
}
