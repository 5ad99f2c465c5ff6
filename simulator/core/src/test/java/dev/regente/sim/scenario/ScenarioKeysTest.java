package dev.regente.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Goes through every key of the format's schema, so that a new key is covered without a new test. */
@Tag("slow")
class ScenarioKeysTest {
    private static final Map<?, ?> SCHEMA = new Yaml().load(ScenarioFormat.buildJsonSchema());

    /** No two of these have the same meaning. */
    private static final List<String> VALUES = List.of("""
            7ms|8ms|1|2|3|4s|5s|2%|3%|true|false|[1, 3]|[1, 2, 3]|[2ms, 3ms]|[2ms, 4ms]|1->3|3->1|[[1], [3]]|[[2], [3]]
            classic|tokens|highest|smallest|4/s|5/s|2s ago|3s ago|drop|hold|up(1)|up(2)|{ up(1): 1s }|{ up(2): 1s }
            { 1s: 1 }|{ 1s: 2 }|{ 1s: up(1) }|{ 1s: up(2) }|{ split: 1 }|{ split: 2 }|1..2|1..3|{ a: [1, 2, 3] }
            { b: [1, 2, 3] }|{ eu--us: 3ms }|{ eu--us: 4ms }|[1--2, 1--3]|[1--3, 2--3]|[voter, voter, witness]
            [voter, witness, voter]""".split("[|\n]"));

    /** Each key is tried in each of these scenarios that has its section. */
    private static final List<String> BASES = Stream.concat(
                    Stream.of(
                            "{ name: a, system: election, seed: 1, until: 9s, warm-up: 0, cluster: {}, network: {}, clocks: {},"
                                    + " storage: {}, workload: {}, expect: {}, sweep: {}, stop: { when: no-leader } }",
                            "network: { latency: { uniform: [1ms, 5ms] }, regions: { eu: [1, 2], us: 3 }, between: { eu--us: { uniform: [1ms, 5ms] } } }",
                            "{ network: { latency: { normal: { mean: 5ms, deviation: 1ms } } }, storage: { sync: { pareto: { least: 1ms, shape: 1.5 } } } }",
                            "{ network: { latency: { pareto: { least: 1ms, shape: 1.5 } } }, storage: { sync: { normal: { mean: 5ms, deviation: 1ms } } } }",
                            "expect: { leads-to: [{ from: up(3), to: up(3), within: 1s }] }",
                            "faults: [{ at: 1s, partition: [[1], [2]], heal: 9s }]",
                            "{ cluster: { nodes: 5 }, network: { topology: { random: 4 } } }",
                            "faults: [{ when: up(3), crash: 1 }]",
                            "faults: [{ at: { uniform: [1s, 2s] }, crash: 1 }]",
                            "faults: [{ every: { uniform: [1s, 2s] }, lasting: { uniform: [1s, 2s] }, pick: all, until: 9s }]"),
                    FaultFormat.listHomes().map(KeyAdvice.Row::example))
            .toList();

    /** Returns the dotted keys below a schema. A list has the entry 0, and the map {@code between} the entry eu--us. */
    private static Set<String> listKeys(Map<?, ?> schema, String key) {
        Set<String> keys = new TreeSet<>(key.isEmpty() || key.endsWith(".0") ? List.of() : List.of(key.substring(1)));
        if (schema.get("$ref") instanceof String name) {
            keys.addAll(listKeys((Map<?, ?>) ((Map<?, ?>) SCHEMA.get("$defs")).get(name.replace("#/$defs/", "")), key));
        }
        if (schema.get("anyOf") instanceof List<?> choices) {
            choices.forEach(choice -> keys.addAll(listKeys((Map<?, ?>) choice, key)));
        }
        if (schema.get("items") instanceof Map<?, ?> item) {
            keys.addAll(listKeys(item, key + ".0"));
        }
        if (schema.get("properties") instanceof Map<?, ?> below) {
            below.forEach((name, value) -> keys.addAll(listKeys((Map<?, ?>) value, key + "." + name)));
        }
        if (key.endsWith(".between") && schema.get("additionalProperties") instanceof Map<?, ?> value) {
            keys.addAll(listKeys(value, key + ".eu--us"));
        }
        return keys;
    }

    /** Returns the text of a file with one more value, as its author would add it. */
    private static String edit(String base, String key, String value) {
        return YamlTree.parse("base", base)
                .withValueAt(List.of(key.split("\\.")), YamlTree.parse("value", value))
                .toFlowStyle();
    }

    private static List<String> listBases(String key) {
        String[] parts = key.split("\\.");
        String section = parts[0];
        String name = key.replaceFirst("faults\\.0\\.([a-z-]+).*", "$1");
        return BASES.stream()
                .filter(base -> YamlTree.parse("base", base).has(section))
                .filter(base -> section.equals("faults")
                        || base.equals(BASES.get(0))
                        || (parts.length > 1 && base.contains(parts[1] + ":")))
                .filter(base -> !key.contains(".between.") || base.contains("between"))
                .filter(base -> !key.contains("leads-to.0") || base.contains("leads-to"))
                .filter(base -> !key.startsWith("faults.0.") || belongsToFault(name, key.endsWith("." + name), base))
                .toList();
    }

    /** A fault refuses the keys of other faults, and the keys of a latency are tried only where there is one. */
    private static boolean belongsToFault(String name, boolean isWhole, String base) {
        if (!isWhole) {
            return base.contains(name + ": {");
        }
        Throwable error = catchThrowable(() -> ScenarioYaml.read("x", edit(base, "faults.0." + name, "1")));
        return error == null || !error.getMessage().matches("(?s).*(unknown key|exactly one of|needs a \"when\").*");
    }

    /** Returns the scenario that runs, or null if there is an error or a warning. */
    private static Scenario readUnlessReported(String yaml, List<ScenarioSetting> settings) {
        try {
            Scenario scenario = ScenarioYaml.read("x", yaml, settings);
            return ScenarioFormat.findUnusedValues(YamlTree.parse("x", yaml), settings)
                            .isEmpty()
                    ? scenario
                    : null;
        } catch (ScenarioException e) {
            return null;
        }
    }

    @Test
    void anotherValueChangesTheScenarioOrIsReported() {
        Set<String> keys = listKeys(SCHEMA, "");
        keys.removeIf(key -> key.contains(".measured.")); // only a data file gives these a value
        Set<String> changed = new TreeSet<>();
        for (String key : keys) {
            for (String base : listBases(key)) {
                List<String> two = VALUES.stream()
                        .filter(value -> readUnlessReported(base, List.of(new ScenarioSetting(key, value))) != null)
                        .limit(2)
                        .toList();
                assertThat(two.stream()
                                .map(value -> readUnlessReported(base, List.of(new ScenarioSetting(key, value)))))
                        .as("--set %s to %s on %s", key, two, base)
                        .doesNotHaveDuplicates();
                assertThat(two.stream()
                                .map(value -> readUnlessReported(edit(base, key, value), List.of()))
                                .filter(Objects::nonNull))
                        .as("%s: %s in %s", key, two, base)
                        .doesNotHaveDuplicates();
                if (two.size() == 2) {
                    changed.add(key);
                }
            }
        }
        // A block counts through its keys. Each key of a latency must have changed the network's, at least.
        keys.removeIf(key -> {
            String same = key.replaceFirst(".*\\.(at|every|lasting|eu--us)\\.", "network.latency.")
                    .replaceFirst("expect\\.(classic|tokens|leased)", "expect");
            return changed.stream().anyMatch(each -> (each + ".").startsWith(same + "."));
        });
        assertThat(keys).as("keys that got no two values").isEmpty();
        assertThat(changed)
                .contains(
                        "network.latency.exponential",
                        "faults.0.every.exponential",
                        "network.between.eu--us.exponential");
    }

    @Test
    void eachRefusedValueShowsAnExampleThatItsKeyAccepts() {
        List<String> shown = new ArrayList<>();
        for (String key : listKeys(SCHEMA, "")) {
            for (String base : listBases(key)) {
                String error = catchThrowable(() -> ScenarioYaml.read("x", edit(base, key, "[[[{}]]]")))
                        .getMessage();
                String start = "Example: " + key.replaceFirst(".*\\.", "") + ": ";
                error.lines().filter(line -> line.contains(start)).forEach(line -> {
                    String example = line.substring(line.indexOf(start) + start.length());
                    Throwable next = catchThrowable(() -> ScenarioYaml.read("x", edit(base, key, example)));
                    // The scenario may lack another key, but this one must not be refused again.
                    assertThat(next == null ? "" : next.getMessage())
                            .as("%s: %s", key, example)
                            .doesNotContain(start);
                    shown.add(key);
                });
                assertThat(error)
                        .as("%s in %s", key, base)
                        .containsPattern("Example: |known here|files cannot be read here");
            }
        }
        assertThat(Set.copyOf(shown)).hasSizeGreaterThan(150);
    }

    @Test
    void randomNominationWithoutConfirmationIsRefused() {
        Scenario scenario = ScenarioYaml.read("x", "cluster: { algorithm: random, safety: classic }");
        assertThatThrownBy(() -> new ScenarioRun(scenario).run())
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("use tokens or leased");
    }
}
