package dev.regente.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.election.Election;
import dev.regente.election.JdbcRegister;
import dev.regente.election.RevokeReason;
import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.observe.Counters;
import dev.regente.election.observe.ElectionHttp;
import dev.regente.kit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the pages in {@code docs/reference} from the code, each below its own introduction. */
@Tag("slow")
class ReferenceTest {
    private static final String MARK =
            "<!-- Generated: mvn -pl cli -am test -Dtest=ReferenceTest -Dregente.docs.rewrite=true -->\n";

    private static void compare(String name, CharSequence generated) throws IOException {
        Path page = Checkout.ROOT.resolve("docs/reference").resolve(name);
        String text = Files.readString(page).replace("\r\n", "\n");
        String right = text.substring(0, text.indexOf(MARK)) + MARK + generated;
        if (Boolean.getBoolean("regente.docs.rewrite")) {
            Files.writeString(page, right);
        } else {
            assertThat(text).as("%s: its comment says how to renew it", page).isEqualTo(right);
        }
    }

    private static String prose(String text) {
        return text.replace("%n", " ")
                .replace("%%", "%")
                .replaceAll("\\s+", " ")
                .replaceAll("[<|*_\\[\\\\]", "\\\\$0")
                .strip();
    }

    @Test
    void commands() throws IOException {
        Map<String, CommandLine> all = Commands.byName();
        StringBuilder table = new StringBuilder("\n| command | purpose | subcommands |\n|---|---|---|\n");
        all.forEach((name, command) -> {
            String description = prose(
                    String.join(" ", command.getCommandSpec().usageMessage().description()));
            if (name.split(" ").length == 2) {
                String firstSentence = description.split("(?<=\\.) ")[0];
                String subcommands = all.keySet().stream()
                        .filter(other -> other.startsWith(name + " "))
                        .map(other -> "`" + other.substring(name.length() + 1) + "`")
                        .collect(joining(", "));
                table.append("| `" + name + "` | " + firstSentence + " | " + subcommands + " |\n");
            }
        });
        compare("commands.md", table);
    }

    /** A longer label does not fit beside the command's name, and the help breaks it in the middle of a word. */
    @Test
    void labelsFitALineOfTheHelp() {
        assertThat(Commands.byName().entrySet())
                .allSatisfy(command -> assertThat(
                                command.getValue().getCommandSpec().args())
                        .extracting(argument -> "Usage: " + command.getKey() + " ["
                                + label(argument).replaceAll("[`\\\\]", "") + "]")
                        .allMatch(line -> line.length() <= 80));
    }

    private static String label(ArgSpec argument) {
        String value = argument.arity().max() > 0 ? argument.paramLabel() : "";
        String text = argument instanceof OptionSpec option ? option.longestName() + " " + value : value;
        return "`" + text.strip().replace("|", "\\|") + "`";
    }

    @Test
    void sql() throws IOException {
        List<String> statements =
                new ArrayList<>(JdbcRegister.of(new PGSimpleDataSource()).tableDefinitions());
        statements.add(JdbcGuard.of("orders").tableDefinition());
        compare(
                "sql.md",
                statements.stream()
                        .map(sql -> sql.replaceFirst(" \\(", " (\n    ")
                                .replaceAll(", (?![a-z_]+\\))", ",\n    ")
                                .replaceFirst("\\)$", "\n);\n"))
                        .collect(joining("", "\n```sql\n", "```\n")));
    }

    @Test
    void metrics() throws Exception {
        Counters counters = new Counters();
        counters.electionBegan("start");
        counters.revoked(RevokeReason.CLOSED, 1);
        counters.echo(2, 1);
        counters.heartbeatsMissed(2, 1);
        counters.callbackFailed("onElected");
        String text;
        try (Election election = Election.builder("orders")
                        .node(1)
                        .peers(FreePorts.peers(3))
                        .volatileData()
                        .build()
                        .start();
                ElectionHttp http = ElectionHttp.start(election, counters, 0);
                InputStream in = URI.create("http://127.0.0.1:" + http.address().getPort() + "/metrics")
                        .toURL()
                        .openStream()) {
            text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        compare(
                "metrics.md",
                Pattern.compile("# HELP (\\w+) (.*)\n# TYPE \\w+ (\\w+)\n(?:\\w+\\{(.*)})?")
                        .matcher(text)
                        .results()
                        .map(it -> "| `" + it.group(1) + "` | " + it.group(3) + " | " + labels(it.group(4)) + " | "
                                + it.group(2) + " |\n")
                        .collect(joining("", "\n| metric | type | label | meaning |\n|---|---|---|---|\n", "")));
    }

    private static String labels(String pairs) {
        return Pattern.compile("(\\w+)=")
                .matcher(String.valueOf(pairs))
                .results()
                .map(name -> name.group(1))
                .filter(name -> !Set.of("cluster", "node", "le").contains(name))
                .collect(joining(", "));
    }

    /** The schema is generated from the reader of scenarios, so the page states the types that the reader accepts. */
    @Test
    void scenarioKeysHaveTheTypesOfTheSchema() throws IOException {
        JsonNode schema = new ObjectMapper()
                .readTree(Checkout.ROOT.resolve("docs/scenario.schema.json").toFile());
        List<String> blocks = List.of("cluster", "network", "clocks", "storage", "workload");
        List<String> rows = new ArrayList<>();
        for (var key : schema.get("properties").properties()) {
            if (blocks.contains(key.getKey())) {
                for (var inner : key.getValue().get("properties").properties()) {
                    rows.add("| `" + key.getKey() + "." + inner.getKey() + "` | " + type(inner.getValue()) + " |");
                }
            } else {
                rows.add("| `" + key.getKey() + "` | " + type(key.getValue()) + " |");
            }
        }
        assertThat(Checkout.ROOT.resolve("docs/simulator/scenario-format.md"))
                .content()
                .contains(rows);
    }

    private static String type(JsonNode value) {
        if (value.has("$ref")) {
            return value.get("$ref").asText().replace("#/$defs/", "");
        } else if (value.has("enum")) {
            return value.get("enum")
                    .valueStream()
                    .map(it -> "`" + it.asText() + "`")
                    .collect(joining(", "));
        } else if (value.has("const")) {
            return "`" + value.get("const").asText() + "`";
        } else if (value.has("anyOf")) {
            return value.get("anyOf")
                    .valueStream()
                    .map(ReferenceTest::type)
                    .distinct()
                    .collect(joining(" or "));
        } else if (value.has("items")) {
            return "list of " + type(value.get("items"));
        }
        JsonNode types = value.path("type");
        String type = (types.isArray() ? types.valueStream() : Stream.of(types))
                .findFirst()
                .orElseThrow()
                .asText();
        return type.equals("object") ? "map" : type;
    }
}
