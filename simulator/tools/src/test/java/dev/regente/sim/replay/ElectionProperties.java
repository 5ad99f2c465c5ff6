package dev.regente.sim.replay;

import dev.regente.sim.core.Choices;
import dev.regente.sim.election.ElectionScenarios;
import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.election.Nomination;
import dev.regente.sim.scenario.Scenario;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.constraints.Size;

/** Under random faults, the election keeps its promises at every step, and elects a leader after the last fault. */
class ElectionProperties {

    @Property(tries = 60, shrinking = ShrinkingMode.OFF)
    void bullyKeepsItsPromisesAtLevelTokens(@ForAll @Size(max = 150) List<Integer> numbers, @ForAll long seed) {
        check(Nomination.BULLY, "tokens", numbers, seed);
    }

    @Property(tries = 60, shrinking = ShrinkingMode.OFF)
    void bullyKeepsItsPromisesAtLevelLeased(@ForAll @Size(max = 150) List<Integer> numbers, @ForAll long seed) {
        check(Nomination.BULLY, "leased", numbers, seed);
    }

    @Property(tries = 60, shrinking = ShrinkingMode.OFF)
    void ringKeepsItsPromisesAtLevelTokens(@ForAll @Size(max = 150) List<Integer> numbers, @ForAll long seed) {
        check(Nomination.RING, "tokens", numbers, seed);
    }

    @Property(tries = 60, shrinking = ShrinkingMode.OFF)
    void ringKeepsItsPromisesAtLevelLeased(@ForAll @Size(max = 150) List<Integer> numbers, @ForAll long seed) {
        check(Nomination.RING, "leased", numbers, seed);
    }

    @Property(tries = 60, shrinking = ShrinkingMode.OFF)
    void randomNominationKeepsThePromisesAtLevelLeased(
            @ForAll @Size(max = 150) List<Integer> numbers, @ForAll long seed) {
        check(Nomination.RANDOM, "leased", numbers, seed);
    }

    private static void check(Nomination algorithm, String safety, List<Integer> numbers, long seed) {
        Scenario scenario = ElectionScenarios.draw(algorithm, safety, seed, Choices.ofInts(numbers));
        GeneratedRun.check(new ElectionSystem(), scenario);
    }
}
