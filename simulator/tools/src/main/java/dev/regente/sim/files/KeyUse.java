package dev.regente.sim.files;

import dev.regente.sim.run.OptionalKeys;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import java.util.Map;
import java.util.Set;

/**
 * Says which keys a run of a scenario reads.
 *
 * @param unread the result of {@link SystemUnderTest#findUnreadKeys}
 * @param entries the names in {@code cluster.settings}
 */
public record KeyUse(Map<String, String> unread, Set<String> entries) {
    /** Asks the scenario's system. A system that is not on the class path is taken to read all. */
    public static KeyUse of(Scenario scenario) {
        return new KeyUse(
                SystemUnderTest.all().stream()
                        .filter(system -> system.name().equals(scenario.system()))
                        .findFirst()
                        .map(system -> system.findUnreadKeys(scenario))
                        .orElse(Map.of()),
                scenario.cluster().settings().keySet());
    }

    /** Returns whether the run reads the key with this full name. */
    public boolean reads(String key) {
        return !unread.containsKey(key)
                && (!key.startsWith(OptionalKeys.ENTRY)
                        || entries.contains(key.substring(OptionalKeys.ENTRY.length())));
    }

    /** Returns {@code given} if the run reads the key, and otherwise the value that applies instead, or null. */
    public String findUsedValue(String key, String given) {
        String used = unread.getOrDefault(key, given);
        return used.isEmpty() ? null : used;
    }

    /** Returns the scenario without the entries that are meant for other algorithms, which its own may refuse. */
    public Scenario removeUnreadEntries(Scenario scenario) {
        Scenario rest = scenario;
        for (String name : entries) {
            rest = reads(OptionalKeys.ENTRY + name)
                    ? rest
                    : rest.with(rest.cluster().withSetting(name, null));
        }
        return rest;
    }
}
