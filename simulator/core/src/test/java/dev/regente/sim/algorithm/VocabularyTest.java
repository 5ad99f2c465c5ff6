package dev.regente.sim.algorithm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.property.Evidence;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Proposition;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class VocabularyTest {
    static Stream<String> algorithms() {
        return Stream.concat(
                AlgorithmCatalog.listBuiltInAlgorithms().stream().map(SimulatedAlgorithm::name),
                Stream.of(
                        "bully",
                        "ring",
                        "random",
                        "database",
                        "bully, safety: classic",
                        "ring, safety: classic",
                        "bully, heartbeat: off",
                        "ring, heartbeat: off"));
    }

    @ParameterizedTest
    @MethodSource("algorithms")
    void allThatAnAlgorithmProducesIsKnownBeforehand(String algorithm) {
        Scenario scenario = ScenarioYaml.read("x", """
                until: 30s
                cluster: { nodes: 4, preemption: { afterStable: 1s }, algorithm: %s }
                workload: { app: commands, rate: 1/s }
                faults: [{ every: 700ms, pick: all, until: 30s }]
                """.formatted(algorithm));
        Set<String> events = new TreeSet<>();
        Checker collector = (event, world) -> {
            event.sent().forEach(sent -> events.add("sent(" + sent.type() + ")"));
            event.explanations().forEach(each -> events.add("explained(" + each.key() + ")"));
            event.notices().stream()
                    .filter(ElectionNotice.Suspected.class::isInstance)
                    .forEach(any -> events.add("suspected"));
            event.notices().stream()
                    .filter(ElectionNotice.Trusted.class::isInstance)
                    .forEach(any -> events.add("trusted"));
        };
        Evidence known = new Evidence();
        AlgorithmCatalog.addKnownEvents(scenario.cluster(), known);

        for (int seed = 1; seed <= 3; seed++) {
            new ScenarioRun(scenario).run(Choices.unrecorded(seed), List.of(collector));
        }

        assertThat(events)
                .isNotEmpty()
                .filteredOn(event -> known.explainUntested(Proposition.parse(event), scenario.cluster())
                        .isPresent())
                .isEmpty();
    }
}
