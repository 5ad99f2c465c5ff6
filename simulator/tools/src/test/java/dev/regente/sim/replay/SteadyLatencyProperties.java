package dev.regente.sim.replay;

import dev.regente.sim.election.NominationAlgorithm;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/**
 * Checks that the liveness guarantee L1 holds for Bully and Ring on {@linkplain SteadyScenarios constantly slow links
 * and disks}, up to the latency limit that it allows. Random nomination promises no bound, so {@link SteadyLatencyTest}
 * runs it from fixed seeds only.
 */
class SteadyLatencyProperties {

    @Property(tries = 40, seed = "1", shrinking = ShrinkingMode.OFF)
    void leaderIsElectedAndReplaced(@ForAll boolean ring, @ForAll boolean leased, @ForAll long seed) {
        NominationAlgorithm algorithm = ring ? NominationAlgorithm.RING : NominationAlgorithm.BULLY;
        SteadyScenarios.check(SteadyScenarios.draw(algorithm, leased ? "leased" : "tokens", seed));
    }
}
