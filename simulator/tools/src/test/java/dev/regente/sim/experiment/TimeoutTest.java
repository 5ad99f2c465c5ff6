package dev.regente.sim.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.core.Conditions;
import dev.regente.sim.core.Latency;
import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.replay.GeneratedRun;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Heartbeats and their answers must fit into the timeout; see docs/benchmarks/README.md. */
@Tag("slow")
class TimeoutTest {
    private static final long MS = 1_000_000;

    @ParameterizedTest
    @ValueSource(strings = {"bully", "ring"})
    void leadLastsOnlyIfAnswersFitIntoTheTimeout(String algorithm) {
        ScenarioRun.Outcome fits = TimeoutExperiment.simulate(algorithm, 300, 100, "0%", 2);
        ScenarioRun.Outcome doesNot = TimeoutExperiment.simulate(algorithm, 200, 100, "0%", 2);
        assertThat(TimeoutExperiment.countLeadershipLosses(fits)).isZero();
        assertThat(TimeoutExperiment.countLeadershipLosses(doesNot)).isGreaterThan(300);
        assertThat(TimeoutExperiment.computeLeaderlessFraction(doesNot))
                .isGreaterThan(100 * TimeoutExperiment.computeLeaderlessFraction(fits));
    }

    /** A heartbeat's answer takes from 300 to 800 ms here, and the timeout is 200 ms: no lead can last. */
    @ParameterizedTest
    @ValueSource(strings = {"bully", "ring"})
    void missingLeaderIsOnlyAFindingIfAnswersAreTooLate(String algorithm) {
        Scenario slow = Scenario.of("answers come too late", "election")
                .with(Scenario.Cluster.DEFAULT
                        .withNodes(5)
                        .with(algorithm, "tokens")
                        .withTimes(100 * MS, 200 * MS, 500 * MS))
                .with(
                        new Conditions.Network(new Latency.Uniform(150 * MS, 400 * MS), 0, 0, 0, 0, false),
                        Conditions.Clocks.PERFECT,
                        Conditions.Storage.NORMAL);
        assertThat(GeneratedRun.check(new ElectionSystem(), slow).findings())
                .anySatisfy(finding -> assertThat(finding.toString()).contains("agreed-leader"));
    }
}
