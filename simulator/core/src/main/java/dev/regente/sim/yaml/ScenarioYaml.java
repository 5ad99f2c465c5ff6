package dev.regente.sim.yaml;

import dev.regente.sim.scenario.DataFiles;
import dev.regente.sim.scenario.FormerDefaults;
import dev.regente.sim.scenario.RemovedKeys;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.scenario.ScenarioFormat;
import dev.regente.sim.scenario.ScenarioSetting;
import dev.regente.sim.scenario.YamlTree;
import java.util.List;

/** Reads and writes scenarios in YAML. Reading the output of {@link #write} gives an equal scenario. */
public final class ScenarioYaml {
    /** The maximum length of a scenario text, in characters. */
    public static final int MAX_CHARS = 4_000_000;

    private ScenarioYaml() {}

    /**
     * Reads a scenario.
     *
     * @param source the name of the text in error messages, such as a file name
     * @throws ScenarioException if the scenario is invalid; the message gives the position of the error
     */
    public static Scenario read(String source, String yaml) {
        return read(source, yaml, List.of());
    }

    /** Reads a scenario and overrides its values with the given settings. */
    public static Scenario read(String source, String yaml, List<ScenarioSetting> settings) {
        return read(source, yaml, settings, null);
    }

    /**
     * Reads a scenario that may refer to data files.
     *
     * @param files reads the data files that the scenario names; null if the scenario may not refer to files
     */
    public static Scenario read(String source, String yaml, List<ScenarioSetting> settings, DataFiles files) {
        return ScenarioFormat.read(ScenarioFormat.applySettings(parse(source, yaml, files), settings, files));
    }

    /** Reads the scenario that a recording or a counterexample contains, given as its lines. */
    public static Scenario readRecorded(String source, List<String> lines) {
        return ScenarioFormat.read(parseRecorded(source, lines));
    }

    /** Like {@link #readRecorded}, for a file of release 0.14 or earlier, whose leases had other defaults. */
    public static Scenario readWithFormerDefaults(String source, List<String> lines) {
        return FormerDefaults.read(parseRecorded(source, lines));
    }

    private static YamlTree parseRecorded(String source, List<String> lines) {
        return RemovedKeys.strip(parse(source, String.join("\n", lines) + "\n", null));
    }

    private static YamlTree parse(String source, String yaml, DataFiles files) {
        if (yaml.length() > MAX_CHARS) {
            throw new ScenarioException(
                    source + ": the scenario is too long; the limit is " + MAX_CHARS + " characters");
        }
        YamlTree root = YamlTree.parse(source, yaml, files);
        root.keys();
        return root;
    }

    /** Formats a scenario canonically: all keys, in a fixed order. Equal scenarios have equal texts. */
    public static String write(Scenario scenario) {
        return ScenarioFormat.write(scenario);
    }
}
