package dev.regente.sim.cli;

import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioSetting;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that change a scenario, for all commands that run one. */
final class ScenarioOptions {
    @Option(names = "--seed", description = "Instead of the scenario's seed.")
    private Long seed;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Instead of what the scenario says, like cluster.safety=classic; may be repeated.")
    private List<String> settings = new ArrayList<>();

    /** Whether one of the options is given. */
    boolean isGiven() {
        return seed != null || !settings.isEmpty();
    }

    /** Returns the scenario of this file or name, with the options applied; prints notes and warnings to {@code err}. */
    Scenario of(String name, PrintWriter err) throws IOException {
        ScenarioSource source = ScenarioSource.find(name);
        List<ScenarioSetting> given =
                settings.stream().map(ScenarioSetting::parse).toList();
        Scenario scenario = source.scenario(given);
        source.files().notes().forEach(err::println);
        source.ignored(scenario, given).forEach(each -> err.println("warning: " + each));
        return seed == null ? scenario : scenario.withSeed(seed);
    }
}
