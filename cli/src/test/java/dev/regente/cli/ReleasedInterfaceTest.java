package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.sales.http.SalesHttp;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * The commands, options and routes of the last release still exist, and need no new arguments. The lists in
 * {@code release/baseline} name them; a line that ends in {@code !} is a required argument.
 * {@code -Dregente.released.rewrite=true} writes the lists again, for a release only.
 */
@Tag("slow")
class ReleasedInterfaceTest {
    private static final String REQUIRED = "!";
    private static final Pattern IMPORT = Pattern.compile("import (dev\\.regente\\.[\\w.]+);");

    private final TreeSet<String> lines = new TreeSet<>();

    private void compare(String file) throws IOException {
        Path path = Checkout.ROOT.resolve("release/baseline").resolve(file);
        if (Boolean.getBoolean("regente.released.rewrite")) {
            Files.write(path, lines);
        }
        List<String> released = Files.readAllLines(path);
        assertThat(released).hasSizeGreaterThan(100);
        assertThat(released.stream().filter(line -> !line.endsWith(REQUIRED) && !lines.contains(line)))
                .as("gone since the last release")
                .isEmpty();
        assertThat(lines.stream()
                        .filter(line -> line.endsWith(REQUIRED) && !released.contains(line))
                        .filter(line -> released.contains(line.substring(0, line.lastIndexOf(' ')))))
                .as("must be given since the last release")
                .isEmpty();
    }

    /** {@code regente node --id=} takes a value, {@code regente sim run <0>} is the first word after the command. */
    @Test
    void releasedCommandsAndOptionsExist() throws Exception {
        for (Main.Command command : Main.COMMANDS) {
            Object instance =
                    Class.forName(command.className()).getDeclaredConstructor().newInstance();
            describe("regente " + command.name(), new CommandLine(instance));
        }
        compare("commands.txt");
    }

    private void describe(String name, CommandLine command) {
        lines.add(name);
        for (OptionSpec option : command.getCommandSpec().options()) {
            for (String each : option.names()) {
                describe(name, each + (option.arity().max() > 0 ? "=" : ""), option);
            }
        }
        for (PositionalParamSpec word : command.getCommandSpec().positionalParameters()) {
            describe(name, "<" + word.index().min() + ">", word);
        }
        command.getSubcommands().forEach((sub, line) -> describe(name + " " + sub, line));
    }

    private void describe(String command, String name, ArgSpec argument) {
        lines.add(command + " " + name);
        boolean alternative = argument.group() != null; // of a group, one is enough
        if (argument.required() && !alternative) {
            lines.add(command + " " + name + REQUIRED);
        }
        if (argument.completionCandidates() != null) {
            argument.completionCandidates().forEach(value -> lines.add(command + " " + name + value));
        }
    }

    /** Build files of users name the released libraries, and must get the present ones under the same names. */
    @Test
    void releasedLibrariesExist() throws IOException {
        String present = Files.readString(Checkout.ROOT.resolve("release/bom/pom.xml"));
        List<String> released = Pattern.compile("<lead from=\"([^\"]+)\"")
                .matcher(Files.readString(Checkout.ROOT.resolve("release/earlier-versions.xml")))
                .results()
                .map(name -> "<artifactId>" + name.group(1) + "</artifactId>")
                .toList();
        assertThat(released).hasSize(10).allSatisfy(name -> assertThat(present).contains(name));
    }

    /** Solutions of labs and kernels of one's own begin with these imports, so the comparison of the API must cover them. */
    @Test
    void whatStartersImportIsInTheBaseline() throws IOException {
        TreeSet<String> released = new TreeSet<>();
        for (String library : List.of("election-lib.jar", "simulator.jar")) {
            try (ZipFile jar = new ZipFile(
                    Checkout.ROOT.resolve("release/baseline/" + library).toFile())) {
                jar.stream().forEach(entry -> released.add(entry.getName().replaceAll("[/$]", ".")));
            }
        }
        TreeSet<String> imported = new TreeSet<>();
        for (String folder : List.of("docs/labs", "docs/simulator")) {
            try (Stream<Path> files = Files.walk(Checkout.ROOT.resolve(folder))) {
                for (Path file : files.filter(each -> each.toString().matches(".*\\.(java|md)"))
                        .toList()) {
                    IMPORT.matcher(Files.readString(file))
                            .results()
                            .forEach(type -> imported.add(type.group(1) + ".class"));
                }
            }
        }
        imported.removeIf(type -> type.startsWith("dev.regente.kit.")); // the comparison covers all of the test kit
        assertThat(imported)
                .contains("dev.regente.election.protocol.ElectionNotice.class")
                .isSubsetOf(released);
    }

    /**
     * {@code POST /api/sales <store} is a field of the request, {@code GET /api/stores 200 >stores.id} one of the
     * response.
     */
    @Test
    void releasedRoutesExist() throws IOException {
        JsonNode description;
        try (InputStream in = SalesHttp.class.getResourceAsStream("openapi.json")) {
            description = new ObjectMapper().readTree(in);
        }
        description.path("paths").properties().forEach(path -> path.getValue()
                .properties()
                .forEach(method -> describe(
                        description,
                        method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(),
                        method.getValue())));
        describeSchema(description, description.at("/components/schemas/Problem"), "a problem >", false);
        compare("routes.txt");
    }

    private void describe(JsonNode description, String route, JsonNode operation) {
        lines.add(route);
        for (JsonNode given : operation.path("parameters")) {
            JsonNode parameter = resolve(description, given);
            String line = route + " ?" + parameter.path("name").asText();
            lines.add(line);
            if (parameter.path("required").asBoolean()) {
                lines.add(line + REQUIRED);
            }
        }
        describeFields(description, operation.path("requestBody"), route + " <", true);
        operation.path("responses").properties().forEach(response -> {
            if (response.getKey().startsWith("2")) {
                String line = route + " " + response.getKey();
                lines.add(line);
                describeFields(description, resolve(description, response.getValue()), line + " >", false);
            }
        });
    }

    private void describeFields(JsonNode description, JsonNode body, String at, boolean request) {
        for (JsonNode type : body.path("content")) {
            describeSchema(description, type.path("schema"), at, request);
        }
    }

    /** Returns the part of the description to which this refers, or the given node if it is no reference. */
    private static JsonNode resolve(JsonNode description, JsonNode given) {
        return given.has("$ref") ? description.at(given.path("$ref").asText().substring(1)) : given;
    }

    private void describeSchema(JsonNode description, JsonNode given, String at, boolean request) {
        JsonNode schema = resolve(description, given);
        schema.path("enum").forEach(value -> lines.add(at + "=" + value.asText()));
        schema.path("properties").properties().forEach(field -> {
            lines.add(at + field.getKey());
            describeSchema(description, field.getValue(), at + field.getKey() + ".", request);
        });
        if (request) {
            schema.path("required").forEach(field -> lines.add(at + field.asText() + REQUIRED));
        }
        if (schema.has("items")) {
            describeSchema(description, schema.path("items"), at, request);
        }
    }
}
