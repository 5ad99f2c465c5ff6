package dev.regente.sim.scenario;

import java.util.List;

/** The defaults of releases up to 0.14 that have changed since: a lease of 500 ms, which allows for a clock drift of 1 %. */
public final class FormerDefaults {
    private static final List<String> CONFIRMED = List.of("bully", "ring", "random", "database");

    private FormerDefaults() {}

    /** Reads a scenario as those releases did. Only the checks of a confirmed election read the bound on drift. */
    public static Scenario read(YamlTree stored) {
        YamlTree withLease = setIfAbsent(stored, "lease", "500ms");
        Scenario scenario = ScenarioFormat.read(withLease);
        Scenario.Cluster cluster = scenario.cluster();
        return !cluster.safety().equals("classic") && CONFIRMED.contains(cluster.algorithm())
                ? ScenarioFormat.read(setIfAbsent(withLease, "max-clock-drift", "1%"))
                : scenario;
    }

    private static YamlTree setIfAbsent(YamlTree scenario, String key, String value) {
        List<String> path = List.of("cluster", key);
        return scenario.find(path) != null
                ? scenario
                : scenario.withValueAt(path, YamlTree.parseCommandLineValue("the default of 0.14", value, null));
    }
}
