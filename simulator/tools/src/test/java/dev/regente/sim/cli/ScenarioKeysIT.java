package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.sim.scenario.ScenarioFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that no command with a verdict silently ignores a scenario key: it either uses the key or reports it as
 * unused.
 */
class ScenarioKeysIT extends CommandTest {

    /** Sets all keys but those that trace validation refuses by name, and {@code nodes}, for which it has {@code ids}. */
    private static final String SCENARIO = """
            name: all keys
            system: election
            seed: 5
            until: 2s
            warm-up: 100ms
            stop: { when: leads(1), times: 9 }
            cluster:
              algorithm: bully
              safety: tokens
              ids: [1, 2, 4]
              down: [1]
              heartbeat: 50ms
              timeout: 300ms
              lease: 300ms
              preemption: manual
              without: [pre-check]
              stagger: false
            network: { latency: 2ms }
            clocks: { skew: 1s }
            storage: { sync: 2ms }
            faults: [{ at: 1s, restart: 1 }]
            workload: { app: register }
            sweep: { seeds: 1..2 }
            """;

    /** The keys from which the kernels are made, in a search as in a run. */
    private static final String KERNELS = "name system cluster.algorithm cluster.safety cluster.nodes cluster.ids"
            + " cluster.max-clock-drift cluster.shuffle cluster.down cluster.heartbeat cluster.timeout cluster.lease cluster.preemption"
            + " cluster.starters cluster.without cluster.settings cluster.stagger cluster.from-zero cluster.wins";

    /** The keys that every simulated run uses. */
    private static final String RUNS = KERNELS
            + " until warm-up stop cluster.initial-leader cluster.detector network clocks storage faults workload";

    @TempDir
    Path folder;

    /** Returns all keys of the format; the other tests go through those below {@code expect}. */
    private static List<String> keys(String block) throws IOException {
        JsonNode schema = new ObjectMapper().readTree(ScenarioFormat.buildJsonSchema());
        JsonNode part = block.isEmpty() ? schema : schema.path("properties").path(block);
        List<String> keys = new ArrayList<>();
        (part.has("$ref") ? schema.at(part.get("$ref").asText().substring(1)) : part)
                .path("properties")
                .fieldNames()
                .forEachRemaining(key -> keys.add(block.isEmpty() ? key : block + "." + key));
        assertThat(keys).hasSizeGreaterThan(5);
        return keys;
    }

    private int verdict(String command, String scenario) throws IOException {
        Path file = Files.writeString(Files.createTempFile(folder, "keys", ".yaml"), scenario);
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        return switch (command) {
            case "explore" ->
                sim(
                        command,
                        file.toString(),
                        "--depth=9",
                        "--timers=1",
                        "--crashes=0",
                        "--network=fifo",
                        "--failures=" + folder);
            case "run" -> sim(command, file.toString(), "--failures=" + folder);
            case "sweep" -> sim(command, file.toString(), "--out=" + folder);
            default -> sim(command, file.toString());
        };
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run      | seed expect
            sweep    | sweep expect
            validate | seed expect
            twin     | seed
            explore  | expect
            """)
    void eachKeyIsUsedOrNamed(String command, String alsoUsed) throws IOException {
        boolean searches = command.equals("explore");
        Set<String> used = Set.of(((searches ? KERNELS : RUNS) + " " + alsoUsed).split(" "));
        String more = searches ? "  initial-leader: 2\n  detector: perfect\nnetwork:" : "network:";

        verdict(command, SCENARIO.replace("network:", more) + "expect: { always: [one-leader-per-term] }");

        List<String> named = (out + "\n" + err)
                .lines()
                .filter(line -> line.startsWith("not used by") || line.startsWith("scenario keys that explore"))
                .flatMap(line -> Stream.of(line.replaceFirst(".*: ", "").split(", ")))
                .toList();
        assertThat(named)
                .as("%s%s", out, err)
                .containsExactlyInAnyOrderElementsOf(Stream.concat(keys("").stream(), keys("cluster").stream())
                        .filter(key -> !key.equals("cluster") && !used.contains(key))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"run", "sweep", "validate", "explore"})
    void eachFalseExpectationFailsOrIsNamed(String command) throws IOException {
        for (String key : keys("expect")) {
            String level = key.matches("expect.(classic|tokens|leased)") ? key.substring("expect.".length()) : "tokens";
            String value = switch (key) {
                case "expect.always" -> "[not up(2)]";
                case "expect.eventually" -> "{ not up(2): 100ms }";
                case "expect.leads-to" -> "[{ from: up(2), to: not up(2), within: 100ms }]";
                case "expect.sometimes" -> "[not up(2)]";
                case "expect.leader-at" -> "{ 500ms: 1 }";
                case "expect.holds-at" -> "{ 500ms: [not up(2)] }";
                default -> "{ always: [not up(2)] }";
            };
            if (command.equals("validate") && !key.matches("expect.(always|sometimes)")) {
                continue; // each starts TLC; one kind ends a run, and the other is judged at its end like all others
            }

            int status = verdict(
                    command,
                    (level.equals("classic")
                                            ? SCENARIO.replaceAll(
                                                    "(?m)^ *(preemption|without|stagger|storage):.*\\n", "")
                                            : SCENARIO)
                                    .replace("tokens", level)
                            + "expect: { " + key.substring("expect.".length()) + ": " + value + " }");

            assertThat(status == 1 || out.toString().contains("NOT CHECKED: " + key))
                    .as("%s: %s%s", key, out, err)
                    .isTrue();
            assertThat(out.toString()).doesNotContain("visited, all held");
        }
    }
}
