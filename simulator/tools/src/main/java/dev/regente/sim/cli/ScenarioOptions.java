package dev.regente.sim.cli;

import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioFormat;
import dev.regente.sim.scenario.ScenarioSetting;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options {@code --seed} and {@code --set}, shared by all commands that run a scenario. */
final class ScenarioOptions {
    @Option(names = "--seed", description = "Override the scenario's seed.")
    private Long seed;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Override a scenario setting, like cluster.safety=classic; may be repeated.")
    private List<String> settings = new ArrayList<>();

    /** Whether one of the options is given. */
    boolean isGiven() {
        return seed != null || !settings.isEmpty();
    }

    /**
     * Returns the scenario of this file or name, with the options applied; prints notes and warnings to {@code err}.
     *
     * @param unused the keys that the command does not use, besides {@code sweep}
     */
    Scenario of(String name, PrintWriter err, String... unused) throws IOException {
        ScenarioSource source = ScenarioSource.find(name);
        List<ScenarioSetting> given =
                settings.stream().map(ScenarioSetting::parse).toList();
        Scenario scenario = source.scenario(given);
        source.files().notes().forEach(err::println);
        source.ignored(scenario, given).forEach(each -> err.println("warning: " + each));
        warnOfUnusedKeys(
                scenario,
                err,
                Stream.concat(Stream.of(unused), Stream.of("sweep")).toList());
        return seed == null ? scenario : scenario.withSeed(seed);
    }

    /**
     * Prints which of these keys the scenario sets although the command ignores them, so that nobody assumes that the
     * verdict covers them.
     */
    static void warnOfUnusedKeys(Scenario scenario, PrintWriter err, List<String> keys) {
        List<String> given = ScenarioFormat.given(scenario, keys);
        if (!given.isEmpty()) {
            err.println("not used by this command: " + String.join(", ", given));
        }
    }
}
