package dev.regente.sim.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.PreemptionPolicy;
import dev.regente.election.protocol.SafetyLevel;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Conditions;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Elections in typical situations. */
class ElectionRunTest {
    private static final long MS = 1_000_000L;
    private static final long S = 1_000 * MS;

    private final List<String> trace = new ArrayList<>();

    private Simulation cluster(NominationAlgorithm algorithm, int n, SafetyLevel safety) {
        return cluster(algorithm, n, safety, PreemptionPolicy.sticky());
    }

    private Simulation cluster(NominationAlgorithm algorithm, int n, SafetyLevel safety, PreemptionPolicy preemption) {
        Roster roster = Roster.of(n);
        ElectionProgram program = new ElectionProgram(
                node -> ElectionSettings.of(node, roster, safety).withPreemption(preemption), Set.of(), algorithm);
        return new Simulation(Conditions.calm(n), program, Choices.seeded(1))
                .watch(new ElectionChecks(safety == SafetyLevel.LEASED))
                .watch(new Trace(trace::add));
    }

    private void assertLeader(Simulation run, int leader) {
        assertThat(run.violations()).isEmpty();
        assertThat(ElectionChecks.findAgreedLeader(run))
                .as(() -> String.join("\n", trace.subList(Math.max(0, trace.size() - 60), trace.size())))
                .isEqualTo(NodeId.of(leader));
    }

    @ParameterizedTest
    @EnumSource(names = {"BULLY", "RING"})
    void highestNodeLeadsAtTheStartWithoutATimeout(NominationAlgorithm algorithm) {
        for (SafetyLevel safety : List.of(SafetyLevel.TOKENS, SafetyLevel.LEASED)) {
            Simulation run = cluster(algorithm, 3, safety);
            run.run(100 * MS);
            assertLeader(run, 3);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BULLY", "RING"})
    void closedConnectionStartsAnElectionAtOnceAtLevelTokens(NominationAlgorithm algorithm) {
        Simulation run = cluster(algorithm, 3, SafetyLevel.TOKENS);
        run.at(2 * S, s -> s.crash(NodeId.of(3), false));
        run.run(2 * S + 60 * MS);
        assertLeader(run, 2);
    }

    @ParameterizedTest
    @EnumSource(names = {"BULLY", "RING"})
    void successorWaitsForTheEndOfTheLeaseAtLevelLeased(NominationAlgorithm algorithm) {
        Simulation run = cluster(algorithm, 3, SafetyLevel.LEASED);
        run.at(2 * S, s -> s.crash(NodeId.of(3), false));
        run.run(2 * S + 550 * MS);
        assertLeader(run, 2);
    }

    @ParameterizedTest
    @EnumSource(names = {"BULLY", "RING"})
    void silentCrashIsDetectedByTheTimeout(NominationAlgorithm algorithm) {
        for (SafetyLevel safety : List.of(SafetyLevel.TOKENS, SafetyLevel.LEASED)) {
            Simulation run = cluster(algorithm, 5, safety);
            run.at(2 * S, s -> s.crash(NodeId.of(5), true));
            run.run(4 * S);
            assertLeader(run, 4);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BULLY", "RING"})
    void principalRegainsTheLeadByHandOff(NominationAlgorithm algorithm) {
        for (SafetyLevel safety : List.of(SafetyLevel.TOKENS, SafetyLevel.LEASED)) {
            Simulation run = cluster(algorithm, 3, safety, PreemptionPolicy.afterStable(3 * S));
            run.at(2 * S, s -> s.crash(NodeId.of(3), false));
            run.at(4 * S, s -> s.restart(NodeId.of(3)));
            run.run(6 * S);
            assertLeader(run, 2);
            run.run(8 * S);
            assertLeader(run, 3);
        }
    }
}
