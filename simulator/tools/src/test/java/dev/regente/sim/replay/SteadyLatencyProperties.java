package dev.regente.sim.replay;

import dev.regente.sim.election.Nomination;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** L1 holds for every algorithm on {@linkplain SteadyScenarios steadily slow links and disks}, up to its edge. */
class SteadyLatencyProperties {

    @Property(tries = 40, seed = "1", shrinking = ShrinkingMode.OFF)
    void leaderIsElectedAndReplaced(@ForAll Nomination algorithm, @ForAll boolean leased, @ForAll long seed) {
        SteadyScenarios.check(SteadyScenarios.draw(algorithm, leased ? "leased" : "tokens", seed));
    }
}
