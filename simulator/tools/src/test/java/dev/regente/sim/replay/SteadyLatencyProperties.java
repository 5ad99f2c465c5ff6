package dev.regente.sim.replay;

import dev.regente.sim.election.NominationAlgorithm;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/**
 * Checks that the liveness guarantee L1 holds for every algorithm on {@linkplain SteadyScenarios constantly slow links
 * and disks}, up to the latency limit that it allows.
 */
class SteadyLatencyProperties {

    @Property(tries = 40, seed = "1", shrinking = ShrinkingMode.OFF)
    void leaderIsElectedAndReplaced(@ForAll NominationAlgorithm algorithm, @ForAll boolean leased, @ForAll long seed) {
        SteadyScenarios.check(SteadyScenarios.draw(algorithm, leased ? "leased" : "tokens", seed));
    }
}
