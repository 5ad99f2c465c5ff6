package dev.regente.sim.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.core.Choices;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.yaml.ScenarioYaml;
import dev.regente.support.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every algorithm runs under every fault: it may break what it does not promise, but it never throws or violates a claim. */
@Tag("slow")
class FaultMatrixTest {

    private static final int MOST_EVENTS = 20_000;
    private static final String NETWORK = "network: { latency: { uniform: [1ms, 20ms] }%s }\n";

    static Stream<String> algorithms() {
        List<String> all = new ArrayList<>();
        for (String name : List.of("bully", "ring", "random", "database")) {
            all.addAll(List.of(name + ", safety: tokens", name + ", safety: leased"));
        }
        AlgorithmCatalog.listBuiltInAlgorithms().forEach(algorithm -> all.add(algorithm.name() + ", safety: classic"));
        for (String name : List.of("bully", "ring", "chang-roberts", "chang-roberts-starters")) {
            Stream.of("", ", heartbeat: off", ", detector: perfect")
                    .forEach(more -> all.add(name + ", safety: classic" + more));
        }
        return all.stream().distinct();
    }

    /** Returns a network and faults for each kind of fault; with an even seed, the faults hit the first election. */
    private static List<String> faults(int nodes, int seed) {
        String interval = seed % 2 == 0 ? "60ms" : "600ms";
        String plain = NETWORK.formatted("");
        List<String> all = new ArrayList<>(List.of(plain));
        Stream.of("loss: 10%", "duplicate: 20%", "reorder: true", "corrupt: 10%", "straggle: 10%")
                .forEach(condition -> all.add(NETWORK.formatted(", " + condition)));
        Stream.concat(Stream.of(Fault.Chaos.values()).map(kind -> "{ " + kind + ": 1 }"), Stream.of("all"))
                .forEach(pick -> all.add(plain
                        + "faults: [{ every: { exponential: %s }, pick: %s, lasting: { uniform: [10ms, 1200ms] }, until: %s }]"
                                .formatted(interval, pick, seed % 2 == 0 ? "400ms" : "3s")));
        Stream.of(
                        "crash: random",
                        "crash: " + nodes,
                        "crash: " + nodes + ", silent: true",
                        "crash: all",
                        "cut: any--1, silent: true",
                        "match: any any->1, do: drop, nth: 1")
                .forEach(fault ->
                        all.add(plain + "faults: [{ at: { uniform: [0ms, " + interval + "] }, " + fault + " }]"));
        if (nodes > 1) {
            all.add(plain + "faults: [{ at: 20ms, crash: 1 }, { at: 50ms, restart: 1, as: " + nodes + " }]");
        }
        return all;
    }

    @ParameterizedTest
    @MethodSource("algorithms")
    void noFaultCausesAViolation(String algorithm) {
        for (int nodes : algorithm.startsWith("database") ? List.of(2, 3, 7) : List.of(1, 2, 3, 7)) {
            for (int seed : Seeds.of(2, 4)) {
                for (String fault : faults(nodes, seed)) {
                    String text = "seed: %d\nuntil: 14s\ncluster: { algorithm: %s, nodes: %d }\n%s"
                            .formatted(seed, algorithm, nodes, fault);
                    ScenarioRun.Outcome outcome = new ScenarioRun(ScenarioYaml.read("matrix", text))
                            .run(Choices.unrecorded(seed), List.of(), MOST_EVENTS);

                    // in a ring of the textbooks, a repeated or late message may go round for ever
                    boolean mayNotEnd = algorithm.contains("classic") && !fault.equals(NETWORK.formatted(""));
                    assertThat(outcome.violations())
                            .as(text)
                            .allMatch(each -> mayNotEnd && each.property().equals("event-limit"));
                }
            }
        }
    }

    /** A clock that jumps makes a node start an election while another one is under way. */
    @Test
    void lateStarterIsOutsideTheAssumptionsEvenWithAPerfectDetector() {
        String text = """
                seed: 448996806
                until: 14s
                cluster: { algorithm: chang-roberts-starters, safety: classic, detector: perfect, nodes: 7 }
                network: { latency: { uniform: [1ms, 20ms] } }
                faults: [{ every: { exponential: 60ms }, pick: { jump-clock: 1 }, lasting: { uniform: [10ms, 1200ms] }, until: 400ms }]
                """;
        ScenarioRun.Outcome outcome = new ScenarioRun(ScenarioYaml.read("matrix", text))
                .run(Choices.unrecorded(448996806), List.of(), MOST_EVENTS);

        assertThat(outcome.violations()).isEmpty();
        assertThat(outcome.findings().toString()).contains("one-leader-at-a-time", "clock-bound");
    }

    @Test
    void invitationThatReturnsToItsSenderIsIgnored() {
        String text = """
                until: 14s
                cluster: { algorithm: invitation, safety: classic, nodes: 2 }
                network: { latency: { uniform: [1ms, 20ms] }, straggle: 10% }
                """;
        ScenarioRun.Outcome outcome = new ScenarioRun(ScenarioYaml.read("matrix", text))
                .run(Choices.unrecorded(66383908), List.of(), MOST_EVENTS);

        assertThat(outcome.violations()).isEmpty();
    }
}
