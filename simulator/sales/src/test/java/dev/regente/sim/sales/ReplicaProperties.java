package dev.regente.sim.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.kit.FaultScenario;
import dev.regente.kit.Observation;
import dev.regente.sim.core.Conditions;
import dev.regente.sim.core.Latency;
import dev.regente.sim.election.SweptRuns;
import dev.regente.sim.replay.GeneratedRun;
import dev.regente.sim.run.ScenarioRun;
import java.time.Duration;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;

/**
 * Checks replicas under an election that guarantees only one holder per token. The properties of {@link ReplicaChecker}
 * always hold, and within {@link WorstCaseElectionSimulation#FAULT_FREE_NANOS} after the faults a proposal is applied on every
 * node.
 */
class ReplicaProperties {
    @Property(tries = 20, shrinking = ShrinkingMode.OFF)
    void acknowledgedEntriesAreNotLostInStorms(
            @ForAll("storms") String storm, @ForAll("sizes") int nodes, @ForAll long seed) {
        GeneratedRun.check(new ReplicaSystem(), SalesScenarios.replicas(storm, nodes, seed));
    }

    @Property(tries = 20, seed = "1")
    void acknowledgedEntriesAreNotLostUnderRandomFaults(@ForAll("scenarios") FaultScenario scenario) {
        SweptRuns.checkDrawn(new ReplicaSystem(), scenario::check)
                .ifPresent(observed -> observed.cover(Observation.FAULT, 80)
                        .cover(Observation.LONG_PARTITION, 40)
                        .cover(Observation.CRASH_DURING_WRITE, 20));
    }

    @Provide
    Arbitrary<FaultScenario> scenarios() {
        long until = SalesScenarios.replicas("mixed", 3, 1).untilNanos();
        return SalesScenarios.generated("replicas")
                .lasting(Duration.ofSeconds(5))
                .set("workload.app=mixed", "until=" + until + "ns");
    }

    @Example
    void leaderThatGivesUpAfterLateMessagesIsNoViolation() {
        Conditions.Network straggling =
                new Conditions.Network(new Latency.Uniform(200_000, 2_000_000), 0, 0, 100_000, 2_500_000_000L, true);
        GeneratedRun.check(
                new ReplicaSystem(),
                SalesScenarios.replicas("mixed", 3, 58)
                        .with(straggling, Conditions.Clocks.PERFECT, Conditions.Storage.NORMAL));
    }

    @Property(tries = 10, seed = "1", shrinking = ShrinkingMode.OFF)
    void manyShortDelaysRaiseNoFalseAlarm(@ForAll long seed) {
        Conditions.Network straggling =
                new Conditions.Network(new Latency.Uniform(200_000, 2_000_000), 0, 0, 500_000, 100_000_000, true);
        SweptRuns.check(
                new ReplicaSystem(),
                SalesScenarios.replicas("short-messages", 3, seed)
                        .with(straggling, Conditions.Clocks.PERFECT, Conditions.Storage.NORMAL),
                GeneratedRun::check);
    }

    @Property(tries = 2, shrinking = ShrinkingMode.OFF)
    void repeatedRunIsIdentical(@ForAll("storms") String storm, @ForAll long seed) {
        assertThat(new ScenarioRun(SalesScenarios.replicas(storm, 3, seed)).twin())
                .isEmpty();
    }

    @Provide
    Arbitrary<String> storms() {
        return Arbitraries.of(RandomWorkload.ALL.keySet());
    }

    @Provide
    Arbitrary<Integer> sizes() {
        return Arbitraries.of(3, 5);
    }
}
