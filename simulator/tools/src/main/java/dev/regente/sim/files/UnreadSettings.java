package dev.regente.sim.files;

import dev.regente.sim.run.OptionalKeys;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.scenario.ScenarioFormat;
import dev.regente.sim.scenario.ScenarioSetting;
import dev.regente.sim.scenario.SpellingSuggestions;
import dev.regente.sim.scenario.YamlTree;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Refuses settings that a user has given, but that none of a command's scenarios reads. */
public final class UnreadSettings {
    /** One file serves all safety levels, so it may always have these keys. */
    public static final List<String> OF_LEASES = List.of("cluster.lease", "cluster.max-clock-drift");

    /** The checks of an election read these times even if its algorithm has no timers. */
    private static final List<String> OF_CHECKS = List.of("cluster.heartbeat", "cluster.timeout");

    private static final String SAFETY = "cluster.safety";
    private static final List<String> ENTRIES = List.of(
            LibrarySettings.ROLES,
            LibrarySettings.PRIORITIES,
            LibrarySettings.SESSIONS,
            LibrarySettings.DRIFT_AT_LIMIT,
            Scenario.RESTART_LEASE,
            "range",
            "form");

    private final Map<String, String> refusals = new TreeMap<>();
    private final Set<KeyUse> readers = new HashSet<>(); // only used for lookups

    /**
     * Adds a scenario, and what it does not read of its file and of the command line's {@code settings}.
     *
     * @throws ScenarioException if one of its values replaces another
     */
    public KeyUse add(ScenarioSource source, Scenario scenario, List<ScenarioSetting> settings) {
        YamlTree written = YamlTree.parse(source.name(), source.text());
        List<String> replaced = ScenarioFormat.findUnusedValues(written, settings);
        if (!replaced.isEmpty()) {
            throw new ScenarioException(String.join("\n", replaced));
        }
        YamlTree cluster = ScenarioFormat.applySettings(written, settings, null).get("cluster");
        KeyUse use = addReader(scenario);
        use.unread().forEach((key, instead) -> {
            boolean isSet = settings.stream().anyMatch(each -> each.sets(key));
            if ((isSet || isGivenInFile(key, scenario, cluster)) && !instead.equals(findName(key, scenario))) {
                refusals.putIfAbsent(key, describe(key, instead, scenario));
            }
        });
        return use;
    }

    /** Adds a scenario that only justifies the keys which it reads. */
    public KeyUse addReader(Scenario scenario) {
        KeyUse use = KeyUse.of(scenario);
        readers.add(use);
        return use;
    }

    /** Accepts a key although no scenario may read it. */
    public void allow(String key) {
        refusals.remove(key);
    }

    /** Returns the keys that were given, and that no scenario so far reads. */
    public List<String> listKeys() {
        return refusals.keySet().stream()
                .filter(key -> readers.stream().noneMatch(use -> use.reads(key)))
                .toList();
    }

    /** Throws a {@link ScenarioException} that names each of {@link #listKeys}, if there is one. */
    public void requireNone() {
        List<String> messages = listKeys().stream().map(refusals::get).toList();
        if (!messages.isEmpty()) {
            throw new ScenarioException(String.join("\n", messages));
        }
    }

    /** A default asks for nothing, except a level that a person has written. Regente's own files spell out all defaults. */
    private static boolean isGivenInFile(String key, Scenario scenario, YamlTree cluster) {
        if (key.equals(SAFETY)
                && cluster != null
                && cluster.has("safety")
                && !(cluster.has("down") && cluster.has("preemption"))) {
            return true;
        }
        boolean isOfChecks = scenario.system().equals("election") && OF_CHECKS.contains(key);
        return key.startsWith(OptionalKeys.ENTRY)
                || (!OF_LEASES.contains(key)
                        && !isOfChecks
                        && !ScenarioFormat.findNonDefaultKeys(scenario, List.of(key))
                                .isEmpty());
    }

    private static String findName(String key, Scenario scenario) {
        return switch (key) {
            case SAFETY -> scenario.cluster().safety();
            case "cluster.algorithm" -> scenario.cluster().algorithm();
            case "cluster.starters" -> scenario.cluster().starters().all() ? "all" : null;
            case "workload.app" -> scenario.workload().app();
            default -> null;
        };
    }

    private static String describe(String key, String instead, Scenario scenario) {
        String entry = key.startsWith(OptionalKeys.ENTRY) ? key.substring(OptionalKeys.ENTRY.length()) : null;
        String suggestion =
                entry == null || ENTRIES.contains(entry) ? "" : SpellingSuggestions.formatSuggestion(entry, ENTRIES);
        return key + " has no effect with " + describeCause(key, scenario)
                + (!suggestion.isEmpty()
                        ? suggestion
                        : instead.isEmpty() ? "; remove it" : "; remove it, or set it to " + instead);
    }

    private static String describeCause(String key, Scenario scenario) {
        Scenario.Cluster cluster = scenario.cluster();
        if (key.equals("network.straggler")) {
            return "network.straggle: 0%";
        } else if (!scenario.system().equals("election")) {
            return "system: " + scenario.system();
        } else if (key.startsWith("workload.")) {
            return "workload.app: " + scenario.workload().app();
        }
        return "algorithm: " + cluster.algorithm()
                + (KeyUse.of(scenario).reads(SAFETY)
                        ? " and safety: " + cluster.safety()
                        : cluster.hasTextbookRules() ? " and heartbeat: off" : "");
    }
}
