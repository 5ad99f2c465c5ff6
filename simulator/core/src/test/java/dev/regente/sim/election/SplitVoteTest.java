package dev.regente.sim.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.SafetyLevel;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Conditions;
import dev.regente.sim.core.Interceptor;
import dev.regente.sim.core.Simulation;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * After a crash on a busy machine, the others answer each other late. If two of them then campaign for the same term,
 * each votes for itself, and the failover is delayed by one back-off.
 */
class SplitVoteTest {
    private static final long MS = 1_000_000L;
    private static final long CRASH = 2_000 * MS;

    /** A lap skips a successor that does not answer within half a timeout, here 250 ms. */
    @ParameterizedTest
    @ValueSource(longs = {20, 60, 100, 120, 124, 126, 130, 150})
    void firstCampaignWinsThoughAnswersAreLate(long oneWayMillis) {
        Roster roster = Roster.of(3);
        ElectionProgram program = new ElectionProgram(
                node -> ElectionSettings.of(node, roster, SafetyLevel.TOKENS), Set.of(), NominationAlgorithm.RING);
        for (long seed = 1; seed <= 20; seed++) {
            Simulation run = new Simulation(Conditions.calm(3), program, Choices.seeded(seed));
            run.at(CRASH, s -> {
                s.crash(NodeId.of(3), false);
                s.intercept((from, to, type, message) -> Interceptor.Verdict.delay(oneWayMillis * MS));
            });
            // a round trip each for the question, the votes and the acknowledgements, and the first heartbeat
            run.run(CRASH + (7 * oneWayMillis + 60) * MS);
            assertThat(run.violations()).isEmpty();
            assertThat(ElectionChecks.findAgreedLeader(run)).as("seed " + seed).isEqualTo(NodeId.of(2));
        }
    }
}
