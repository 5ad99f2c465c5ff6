package dev.regente.sim.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.sim.explore.kernel.Counterexample;
import dev.regente.sim.explore.kernel.KernelModel;
import dev.regente.sim.explore.kernel.NodeState;
import dev.regente.sim.explore.kernel.SystemState;
import dev.regente.sim.explore.search.ExplorationStrategy;
import dev.regente.sim.explore.search.SearchResult;
import dev.regente.sim.explore.search.ViolationPath;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clocks that run fast or slow, chosen for each node in each jump. The kernel assumes a drift of at most 10,000 ppm. */
@Tag("slow")
class DriftTest {
    private static final String BOUNDS = "terms=2 ticks=2 timers=4 slow-disk=0 network=multiset without=pre-check";

    private static KernelModel model(String bounds) {
        return Searches.election("bully", "leased", bounds);
    }

    /** R4: a lease as long as the barriers outlives them on a slow clock. */
    @Test
    void leaseThatIsNotShortenedOutlivesTheBarriers() {
        KernelModel wrong = model(BOUNDS + " drift-ppm=10000 without=drift-off-the-lease");
        ViolationPath<SystemState> finding = Searches.walk(wrong, ExplorationStrategy.POS, 1_000_000)
                .findings()
                .get(0);
        assertThat(finding.violation().property()).isEqualTo("one-leader-at-a-time");
        Counterexample whole = Counterexample.of(wrong, finding);
        assertThat(whole.turns().stream().filter(turn -> turn.step() == null)).hasSize(2);
        // two jumps are half a second, and in half a second a clock is up to five milliseconds off
        assertThat(whole.turns().stream()
                        .filter(turn -> turn.step() != null)
                        .map(turn -> turn.step().after())
                        .map(NodeState::clock))
                .last()
                .satisfies(clock -> assertThat(clock - 1_000_000_000_000L).isBetween(495_000_000L, 505_000_000L));
    }

    /** The assumption is necessary: beyond it two nodes lead at once. Within it the same walks find nothing. */
    @ParameterizedTest
    @CsvSource({"'', false", "drift-ppm=10000, false", "drift-ppm=50000, true"})
    void kernelHoldsOnlyWithinTheAssumedDrift(String drift, boolean breaks) {
        SearchResult<SystemState> result =
                Searches.walk(model(BOUNDS + " " + drift), ExplorationStrategy.POS, breaks ? 1_000_000 : 5_000);
        assertThat(result.findings()).hasSize(breaks ? 1 : 0);
        assertThat(result.findings())
                .allMatch(finding -> finding.violation().property().equals("one-leader-at-a-time"));
    }

    /** All combinations are explored: with no other action, n jumps of three clocks end in (n + 1)^3 states. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void everyCombinationOfFastAndSlowClocksIsExplored(int jumps) {
        String quiet = "terms=1 timers=0 slow-disk=0 network=multiset ticks=";
        SearchResult<SystemState> still = Searches.all(model(quiet + jumps), Searches.LIMITS);
        SearchResult<SystemState> drifting = Searches.all(model(quiet + jumps + " drift-ppm=10000"), Searches.LIMITS);
        assertThat(still.isComplete()).isTrue();
        assertThat(drifting.isComplete()).isTrue();
        long without = Searches.all(model(quiet + 0), Searches.LIMITS).distinct();
        assertThat(still.distinct()).isEqualTo(without * (jumps + 1));
        long sum = 0;
        for (long jump = 0; jump <= jumps; jump++) {
            sum += (jump + 1) * (jump + 1) * (jump + 1);
        }
        assertThat(drifting.distinct()).isEqualTo(without * sum);
    }

    @ParameterizedTest
    @CsvSource({"ticks=21 drift-ppm=1, at most 20 clock jumps (--ticks)", "ticks=2 drift-ppm=500001, 500001"})
    void tooManyTicksAndTooMuchDriftAreRejected(String bounds, String message) {
        assertThatThrownBy(() -> model(bounds))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }
}
