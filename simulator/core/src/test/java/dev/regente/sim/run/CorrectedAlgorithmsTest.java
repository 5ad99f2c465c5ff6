package dev.regente.sim.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.yaml.ScenarioYaml;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CorrectedAlgorithmsTest {
    private static ScenarioRun.Outcome run(String yaml) {
        return new ScenarioRun(ScenarioYaml.read("test", yaml, List.of())).run();
    }

    private static long sent(ScenarioRun.Outcome outcome, String type) {
        return outcome.traffic().byType().get(type).sent();
    }

    /** A starter asks all higher nodes, and each of them does the same once: k(k-1)/2 messages for the k highest nodes. */
    @ParameterizedTest
    @ValueSource(ints = {3, 10, 50})
    void nodeHoldsOneElectionAtATime(int nodes) {
        ScenarioRun.Outcome outcome = run("name: one election\nuntil: 2s\n"
                + "cluster: {algorithm: bully, safety: classic, heartbeat: 100ms, nodes: " + nodes + "}\n"
                + "network: {latency: {uniform: [1ms, 5ms]}}\n");
        long elections = sent(outcome, "ELECTION");
        long asked = Math.round((1 + Math.sqrt(1 + 8.0 * elections)) / 2);
        assertThat(asked * (asked - 1) / 2).isEqualTo(elections);
        assertThat(asked).isLessThanOrEqualTo(nodes);
    }

    /** Only node 1 reaches both others: a leader that is cut off from its successor learns from node 1 that its term is over. */
    @Test
    void staleLeaderLearnsTheHigherTerm() {
        ScenarioRun.Outcome outcome = run("name: chained\nuntil: 20s\n"
                + "cluster: {algorithm: raft-like, nodes: 3, initial-leader: 2, heartbeat: 100ms, timeout: 500ms}\n"
                + "network: {latency: {uniform: [1ms, 5ms]}}\n"
                + "faults: [{at: 10s, cut: 2--3}]\n");
        assertThat(sent(outcome, "REJECTED")).isPositive();
        assertThat((List<?>) outcome.report().get("leaders"))
                .as("each steps down for the next")
                .hasSizeGreaterThan(3);
    }
}
