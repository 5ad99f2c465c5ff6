package dev.regente.sim.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.sales.replica.ReplicaKernel;
import dev.regente.sales.replica.ReplicaNotice;
import dev.regente.sales.replica.ReplicaRequest;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.election.SweptRuns;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.support.Seeds;
import dev.regente.support.Sweep;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tells a running replica, at random moments, that a clone has acted under its id, and checks that nothing is lost. */
class SupersededReplicaTest {
    @Test
    @Sweep
    void logStaysSafeAndTheReplicaVotesAgain() {
        int[] seeds = Seeds.of(10, 400);
        int[] lostVotes = {0};
        for (int seed : seeds) {
            Scenario scenario = SalesScenarios.replicas(seed % 2 == 0 ? "mixed" : "duels", 3, seed);
            Simulation run = new ScenarioRun(new ReplicaSystem(), scenario).prepare(Choices.seeded(seed));
            SplittableRandom random = new SplittableRandom(seed);
            NodeId cloned = run.nodes().get(random.nextInt(3));
            for (int i = 0; i < 4; i++) {
                long number = random.nextLong();
                run.at(
                        random.nextLong(scenario.untilNanos() - WorstCaseElectionSimulation.FAULT_FREE_NANOS),
                        s -> s.ask(cloned, ReplicaChecker.PART, new ReplicaRequest.RestoredFromCopy(number)));
            }
            run.watch((occurrence, world) -> lostVotes[0] += (int) occurrence.notices().stream()
                    .filter(new ReplicaNotice.Eligible(false, ReplicaNotice.Eligible.RETURNED)::equals)
                    .count());
            run.run(scenario.untilNanos());
            SweptRuns.judge(run, scenario.untilNanos(), seed);
            assertThat(run.kernel(cloned, ReplicaChecker.PART, ReplicaKernel.class)
                            .canVote())
                    .as("seed %d", seed)
                    .isTrue();
        }
        if (!Seeds.areNew()) {
            assertThat(lostVotes[0]).isGreaterThan(seeds.length);
        }
    }
}
