package dev.regente.sim.scenario;

/**
 * An override of one value in a scenario, as given with {@code --set} or by a parameter sweep.
 *
 * @param key a dotted path such as {@code cluster.safety} or {@code faults.0.at}; the last segment is enough if it is
 *     unique
 * @param value the new value, in YAML
 */
public record ScenarioSetting(String key, String value) {

    /** Parses {@code key=value}. */
    public static ScenarioSetting parse(String text) {
        int equals = text.indexOf('=');
        if (equals < 1) {
            throw new ScenarioException("--set takes key=value, like --set cluster.nodes=5; not \"" + text + "\"");
        }
        return new ScenarioSetting(
                text.substring(0, equals).strip(), text.substring(equals + 1).strip());
    }

    /** Returns whether this setting gives a value to the key with this full name, or to a part of it. */
    public boolean sets(String fullKey) {
        return (String.join(".", ScenarioFormat.resolvePath(key)) + ".").startsWith(fullKey + ".");
    }

    @Override
    public String toString() {
        return key + "=" + value;
    }
}
