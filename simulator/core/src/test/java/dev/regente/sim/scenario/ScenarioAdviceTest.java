package dev.regente.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.regente.sim.core.Choices;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.yaml.ScenarioYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The errors of a scenario that is typed from memory lead to its right form. */
class ScenarioAdviceTest {
    private static String refuse(String yaml) {
        return catchThrowableOfType(ScenarioException.class, () -> ScenarioYaml.read("x", yaml))
                .getMessage();
    }

    private static void prepare(String yaml) {
        new ScenarioRun(ScenarioYaml.read(yaml, yaml)).prepare(Choices.seeded(1));
    }

    @Test
    void independentErrorsAreReportedTogetherEachWithItsLine() {
        assertThat(refuse("""
                        duration: 10s
                        cluster:
                          nodes: 3
                          algorithm: anel
                        network:
                          latency: 5-20ms
                          drop: 1%
                        faults:
                          - { at: 1s, crash: 7 }
                        expect:
                          always:
                            - one-leader
                            - no-split-brain
                        sweep:
                          size: [3, 5]
                          timeout: [1s, 2]
                        """).lines().map(line -> Integer.valueOf(line.replaceFirst("x, line ([0-9]+), .*", "$1"))))
                .containsExactlyInAnyOrder(1, 4, 6, 7, 9, 12, 13, 15, 16);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            { nodes: 5, faults: [{ at: 1s, crash: 5 }] }                     | 1
            { cluster: { size: 5 }, faults: [{ at: 1s, crash: 5 }] }         | 1
            { cluster: { ids: [0, 1], lease: 1 }, sweep: { loss: [0, 1%] } } | 1
            faults: [{ at: 1s, pause: 1, duration: 2s }]                     | 1
            faults: [{ at: 1s, partition: [1, 2, 3] }]                       | 1
            faults: [{ at: 1s, skew: 2, by: 5% }]                            | 1
            faults: [{ at: 1, kill: 2 }, { time: 2s, restart: n2 }]          | 4
            """)
    void consequenceOfAnErrorIsNotReported(String yaml, int errors) {
        assertThat(refuse(yaml)).hasLineCount(errors);
    }

    @Test
    void numberOfErrorsIsBounded() {
        assertThat(refuse("faults:\n" + "  - { at: 1s, kill: 1 }\n".repeat(1_000)))
                .hasLineCount(20);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cluster: { priorities: { 1: 10 } }               | settings: { priorities: [1, 0, 0] }
            cluster: { settings: { priorities: { 1: 10 } } } | priorities: [1, 0, 0]
            cluster: { arbiters: [3] }                       | roles: [voter, voter, witness]
            cluster: { nodes: [{ id: 1, priority: 9 }] }     | priorities: [1, 0, 0]
            cluster: { ids: { 3: witness } }                 | roles: [voter, voter, witness]
            faults: [{ at: 1s, loss: 50%, for: 2s }]         | do: drop, for: 2s
            network: { latency: 5-20ms }                     | latency: { uniform: [1ms, 5ms] }
            network: { latency: [5ms, 20ms] }                | latency: { uniform: [1ms, 5ms] }
            network: { latency: { min: 5ms } }               | latency: { uniform: [1ms, 5ms] }
            network: { latency: { normal: [9ms, 2ms] } }     | normal: { mean: 50ms, deviation: 10ms }
            cluster: { nodes: [4, 8] }                       | sweep: { nodes: [
            cluster: { nodes: 4..8 }                         | sweep: { nodes: [
            seed: 1..20                                      | sweep: { seeds:
            clocks: { drift: { 2: 5% } }                     | drift-clock: 2, by: 5%
            clocks: { n2: { drift: 5% } }                    | drift-clock: 2, by: 5%
            faults: [{ at: 1s, clockSkew: 2 }]               | drift-clock: 2, by: 5%
            network: { latency: { 1->2: 1s } }               | slow-link: 1--2, by: 500ms
            faults: [{ at: 1s, slow: 3 }]                    | slow-link: 1--2, by: 500ms
            expect: { max-messages: 50 }                     | not messages(any 101)
            expect: { always: [messages < 50] }              | not messages(any 101)
            expect: { always: [messages(50)] }               | not messages(any 101)
            expect: { always: [one-leader] }                 | not two-self-styled-leaders
            expect: { eventually: agreed-leader }            | eventually: { agreed-leader: 2s }
            faults: [{ at: 1s, cut: [1, 2] }]                | cut: 1->2 # -> is one way
            faults: [{ at: 1s, slow-node: 2, delay: 1s }]    | slow-node: 2, by: 2s
            faults: [{ at: 1,5s, crash: 2 }]                 | needs a point
            faults: [{ at: 1s, link-down: 1--2 }]            | cut: 1->2
            faults: [{ at: 1s, node-down: 2 }]               | "crash" stops a node
            expect: { terminates: true }                     | eventually: { agreed-leader: 3s }
            network: { no-reorder: true }                    | known here
            cluster: { until: 5s }                           | belongs at the top level
            latency: 5ms                                     | belongs under "network"
            """)
    void intentLeadsToItsForm(String yaml, String advice) {
        assertThat(refuse(yaml)).contains(advice).doesNotContain("did you mean");
    }

    /** A verb and a noun, in either order. The verb decides between an action and its opposite. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            heal repair restore reconnect up        | link network       | heal
            heal stop end remove                    | partition netsplit | heal
            start create add                        | partition          | partition
            up                                      | split              | partition
            drop block down kill stop remove        | link               | cut
            restart recover revive restore start up | node process       | restart
            kill stop crash down                    | node process       | crash
            kill                                    | restart            | crash
            pause freeze resume                     | node process       | pause
            add remove                              | node member voter  | members
            add-node fixed-link transfer            | delay              | slow-link
            step                                    | down               | crash
            step jump                               | clock              | jump-clock
            """)
    void actionOfTwoWordsLeadsToItsMeaning(String verbs, String nouns, String action) {
        for (String verb : verbs.split(" ", -1)) {
            for (String noun : nouns.split(" ", -1)) {
                for (String key : List.of(verb + "-" + noun, noun + "_" + verb)) {
                    if (!key.equals(action)) {
                        assertThat(refuse("faults: [{ at: 1s, " + key + ": 2 }]"))
                                .containsPattern("Example: .*s, " + action + ": [^{]*$");
                    }
                }
            }
        }
    }

    @Test
    void pluralOfAKeyGetsItsSuggestion() {
        assertThat(refuse("cluster: { timeouts: 1s }")).contains("did you mean \"timeout\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            one-leader    |
            on-leader     |
            new-leader    |
            two-leaders   |
            single-leader |
            unsuspected   |
            restarted     |
            agreed_leader | agreed-leader
            agreedLeader  | agreed-leader
            agreed-laeder | agreed-leader
            no-leaders    | no-leader
            conflicting   | conflicting-views
            """)
    void onlyATypingErrorGetsASuggestion(String typed, String meant) {
        assertThat(SpellingSuggestions.findMisspelled(typed, Proposition.names())
                        .orElse(null))
                .isEqualTo(meant);
    }

    @Test
    void eachExampleOfAnUnknownKeyRuns() {
        Stream.concat(KeyAdvice.ROWS.stream(), ScenarioFormat.listHomes()).forEach(row -> {
            if (row.example().isEmpty()) {
                assertThat(row.places()).isSubsetOf("fault", "property", "sweep"); // their keys give the example
            } else if (KeyAdvice.ROWS.contains(row)) {
                prepare(row.example());
            } else if (!row.words().get(0).matches("regions|between")) { // each of these needs the other
                ScenarioYaml.read(row.example(), row.example());
            }
            if (row.places().contains("property")) {
                Pattern.compile("\"([^\"]+)\"")
                        .matcher(row.meaning().replace("\"eventually\"", ""))
                        .results()
                        .forEach(quoted -> Proposition.parse(quoted.group(1)));
            }
        });
    }

    /** Covers the examples that are part of a message's text; {@link ScenarioKeysTest} covers those of the keys. */
    @Test
    void eachBlockInTheTextOfAMessageIsAccepted() throws IOException {
        List<String> places = List.of(
                "%s",
                "faults: [%s]",
                "faults: [{ at: %s, crash: 1 }]",
                "faults: [{ every: 1s, until: 9s, pick: %s }]",
                "network: { latency: %s }",
                "network: { topology: %s }",
                "{ cluster: { nodes: 3 }, network: { topology: %s } }",
                "cluster: { preemption: %s }",
                "cluster: { detector: %s }");
        List<String> blocks = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("src/main/java/dev/regente/sim/scenario"))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".java") && !each.endsWith("YamlTree.java"))
                    .toList()) {
                String code = Files.readString(file).replaceAll("\"\\s+\\+ \"", "");
                Pattern.compile(
                                "(?<=like |or |be |either |at: |, )\\{ [a-zA-Z-]+: (?:[^{}\"]|\\{[^{}\"]*})* }(?=[,;\"]| [a-z(])")
                        .matcher(code.replaceAll("(?s)\"\"\".*?\"\"\"|withExample\\(\\s*\"[^\"]*\"", ""))
                        .results()
                        .map(MatchResult::group)
                        .forEach(blocks::add);
            }
        }
        assertThat(blocks)
                .hasSizeGreaterThan(12)
                .allMatch(block -> places.stream()
                        .map(place -> (place.startsWith("faults") || place.startsWith("network")
                                        ? "cluster: { nodes: 5 }\n"
                                        : "")
                                + place.formatted(block))
                        .anyMatch(yaml -> catchThrowable(() -> ScenarioYaml.read("x", yaml)) == null));
    }

    @Test
    void namesOfAlgorithmsAreThoseOfARun() {
        assertThat(catchThrowable(() -> prepare("cluster: { algorithm: none }")))
                .hasMessageContaining("(known: " + String.join(", ", ScenarioFormat.ALGORITHMS) + ", class:");
    }
}
