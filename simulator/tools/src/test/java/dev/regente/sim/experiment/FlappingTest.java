package dev.regente.sim.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.experiment.FlappingExperiment.LeaderChangeCounts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A principal that crashes and restarts again and again for ten minutes; see docs/benchmarks/README.md. */
@Tag("slow")
class FlappingTest {
    private static final String LEASED = "cluster.safety=leased";
    private static final String TOKENS = "cluster.safety=tokens";
    private static final String AFTER_STABLE = "cluster.preemption={ afterStable: 3s }";

    @Test
    void flappingPrincipalTakesOverRarelyWithDampedReturn() {
        LeaderChangeCounts damped = FlappingExperiment.countLeaderChanges("4s", 1, LEASED, AFTER_STABLE);
        LeaderChangeCounts undamped =
                FlappingExperiment.countLeaderChanges("4s", 1, LEASED, AFTER_STABLE, "cluster.without=[damped-return]");
        assertThat(undamped.toPrincipal()).as("once in each of its 120 lives").isGreaterThan(100);
        assertThat(damped.toPrincipal()).isBetween(1, 12);
        assertThat(damped.all()).isLessThanOrEqualTo(2 * damped.toPrincipal() + 1);
    }

    @Test
    void principalThatCrashesWithinTheHoldDownNeverTakesOver() {
        LeaderChangeCounts counted = FlappingExperiment.countLeaderChanges("1s", 1, TOKENS, AFTER_STABLE);
        assertThat(counted.toPrincipal()).as("it leads once, at the start").isEqualTo(1);
        assertThat(counted.all()).isEqualTo(2);
    }
}
