package dev.regente.sim.files;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.regente.sim.scenario.Assumption;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.PropertyType;
import dev.regente.sim.scenario.Proposition;
import dev.regente.sim.scenario.ScenarioFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The JSON Schema for editors accepts the same keys as the parser, and every bundled scenario is valid by it. */
class ScenarioSchemaTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

    private final JsonNode schema;

    ScenarioSchemaTest() throws IOException {
        schema = JSON.readTree(document("scenario.schema.json"));
    }

    private static String document(String name) throws IOException {
        return Files.readString(path(name));
    }

    private static Path path(String name) {
        return Path.of(System.getProperty("regente.home", "../.."))
                .resolve("docs")
                .resolve(name);
    }

    /** {@code -Dregente.renew=true} writes the file again. */
    @Test
    void schemaIsThatOfTheFormat() throws IOException {
        JsonNode declared = JSON.readTree(ScenarioFormat.buildJsonSchema());
        describeKeys(declared);
        if (Boolean.getBoolean("regente.renew")) {
            Files.writeString(path("scenario.schema.json"), lines(declared, "\n") + "\n");
        }
        assertThat(withoutMeanings(schema))
                .as("docs/scenario.schema.json; to renew it: mvn -pl simulator/tools -am test"
                        + " -Dtest=ScenarioSchemaTest -Dregente.renew=true")
                .isEqualTo(withoutMeanings(declared));
        assertThat(declared.findValuesAsText("$ref"))
                .isNotEmpty()
                .allSatisfy(reference -> assertThat(
                                declared.at(reference.substring(1)).isMissingNode())
                        .isFalse());
    }

    /** Formats JSON; what fits on a line is not broken. */
    private static String lines(JsonNode json, String newLine) {
        String text = json.toString();
        if (text.length() + newLine.length() < 120 || !json.isContainerNode()) {
            return text;
        }
        List<String> parts = new ArrayList<>();
        String next = newLine + "  ";
        json.properties().forEach(each -> parts.add("\"" + each.getKey() + "\": " + lines(each.getValue(), next)));
        if (json.isArray()) {
            json.forEach(each -> parts.add(lines(each, next)));
        }
        String all = next + String.join("," + next, parts) + newLine;
        return json.isArray() ? "[" + all + "]" : "{" + all + "}";
    }

    /** The pages may change without the schema. */
    private static JsonNode withoutMeanings(JsonNode schema) {
        JsonNode copy = schema.deepCopy();
        copy.findParents("description").forEach(each -> ((ObjectNode) each).remove("description"));
        return copy;
    }

    /** Adds the meaning of each key, which the page on the format has. */
    private static void describeKeys(JsonNode declared) throws IOException {
        String page = document("simulator/scenario-format.md");
        String keys = page.substring(0, page.indexOf("\n## Latencies"));
        for (String line : keys.lines().toList()) {
            String[] cells = line.split(" \\| ");
            Matcher names = Pattern.compile("`([a-z.-]+)").matcher(cells[0]);
            while (line.startsWith("| `") && names.find()) {
                String pointer = "/properties/" + names.group(1).replace(".", "/properties/");
                if (declared.at(pointer) instanceof ObjectNode key) {
                    String meaning = cells[cells.length - 1].replaceAll("\\[([^]]*)]\\([^)]*\\)|`| \\|$", "$1");
                    key.put("description", meaning);
                }
            }
        }
    }

    @Test
    void bundledScenariosAreValid() throws IOException {
        for (String name : BundledScenarios.names()) {
            assertThat(errors(YAML.readTree(BundledScenarios.find(name).orElseThrow()), schema, name))
                    .isEmpty();
        }
    }

    @Test
    void invalidScenariosAreFound() throws IOException {
        assertThat(errors(YAML.readTree("nam: x"), schema, "x")).isNotEmpty();
        assertThat(errors(YAML.readTree("until: 5"), schema, "x")).isNotEmpty();
        assertThat(errors(YAML.readTree("cluster: { settings: { roles: [king] } }"), schema, "x"))
                .isNotEmpty();
        assertThat(errors(YAML.readTree("cluster: { safety: safest }"), schema, "x"))
                .isNotEmpty();
        assertThat(errors(YAML.readTree("faults: [{ at: 5s, crash: nobody }]"), schema, "x"))
                .isNotEmpty();
    }

    @Test
    void pageOnTheFormatNamesEveryKeyAndEveryProperty() throws IOException {
        String page = document("simulator/scenario-format.md");
        List<String> words = new ArrayList<>(Proposition.names());
        for (String block :
                List.of("", "cluster", "network", "clocks", "storage", "workload", "faults/items", "expect")) {
            JsonNode keys = schema.at((block.isEmpty() ? "" : "/properties/" + block) + "/properties");
            assertThat(keys).as(block).isNotEmpty();
            String prefix = List.of("", "faults/items", "expect").contains(block) ? "" : block + ".";
            keys.fieldNames().forEachRemaining(key -> words.add(prefix + key));
        }
        for (Fault.Chaos kind : Fault.Chaos.values()) {
            words.add(kind.toString());
        }
        for (Assumption assumption : Assumption.values()) {
            words.add(assumption.toString());
        }
        assertThat(words).allSatisfy(word -> assertThat(page).contains("`" + word));
    }

    @Test
    void tableOfChecksListsExactlyThePromises() throws IOException {
        List<String> listed = document("simulator/scenario-format.md")
                .lines()
                .dropWhile(line -> !line.startsWith("| check |"))
                .takeWhile(line -> line.startsWith("|"))
                .flatMap(row -> Pattern.compile("`([a-z-]+)`")
                        .matcher(row.substring(0, row.indexOf('|', 1)))
                        .results())
                .map(name -> name.group(1))
                .toList();

        assertThat(listed)
                .containsExactlyInAnyOrderElementsOf(
                        PropertyType.promises().stream().map(PropertyType::key).toList());
    }

    /** Validates by the subset of JSON Schema used here: types, enums, patterns, bounds, properties, items, anyOf, references. */
    private List<String> errors(JsonNode value, JsonNode given, String path) {
        JsonNode rule = given.has("$ref") ? schema.at(given.get("$ref").asText().substring(1)) : given;
        List<String> errors = new ArrayList<>();
        if (rule.has("anyOf")) {
            for (JsonNode each : rule.get("anyOf")) {
                if (errors(value, each, path).isEmpty()) {
                    return List.of();
                }
            }
            return List.of(path + ": " + value + " fits none of " + rule.get("anyOf"));
        }
        if (rule.has("enum")) {
            for (JsonNode each : rule.get("enum")) {
                if (each.equals(value)) {
                    return List.of();
                }
            }
            return List.of(path + ": " + value + " is none of " + rule.get("enum"));
        }
        if (rule.has("type") && !hasType(value, rule.get("type"))) {
            return List.of(path + ": " + value + " is no " + rule.get("type"));
        }
        if (rule.has("pattern") && !value.asText().matches(rule.get("pattern").asText())) {
            errors.add(path + ": " + value + " does not fit " + rule.get("pattern"));
        }
        if (rule.has("minimum") && value.asLong() < rule.get("minimum").asLong()) {
            errors.add(path + ": " + value + " is too small");
        }
        if (value.isArray() && rule.has("items")) {
            value.forEach(item -> errors.addAll(errors(item, rule.get("items"), path + "[]")));
        }
        if (value.isObject() && rule.has("additionalProperties")) {
            value.properties().forEach(field -> {
                String below = path + "." + field.getKey();
                JsonNode known = rule.path("properties").get(field.getKey());
                JsonNode other = rule.get("additionalProperties");
                if (known != null) {
                    errors.addAll(errors(field.getValue(), known, below));
                } else if (other.isObject()) {
                    errors.addAll(errors(field.getValue(), other, below));
                } else {
                    errors.add(below + " is unknown");
                }
            });
        }
        return errors;
    }

    private static boolean hasType(JsonNode value, JsonNode type) {
        if (type.isArray()) {
            for (JsonNode each : type) {
                if (hasType(value, each)) {
                    return true;
                }
            }
            return false;
        }
        return switch (type.asText()) {
            case "string" -> value.isTextual();
            case "integer" -> value.isIntegralNumber();
            case "boolean" -> value.isBoolean();
            case "array" -> value.isArray();
            default -> value.isObject();
        };
    }
}
