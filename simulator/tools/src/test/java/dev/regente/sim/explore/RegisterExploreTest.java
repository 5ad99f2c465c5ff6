package dev.regente.sim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.confirmation.LeaseRule;
import dev.regente.sim.explore.kernel.KernelModel;
import dev.regente.sim.explore.kernel.SystemState;
import dev.regente.sim.explore.search.ExplorationStrategy;
import dev.regente.sim.explore.search.SearchResult;
import dev.regente.sim.explore.system.ScenarioModelFactory;
import dev.regente.sim.scenario.Scenario;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A database confirms the leader: every order of events with two and three candidates, and what happens without each rule. */
@Tag("slow")
class RegisterExploreTest {
    private static KernelModel model(int candidates, String safety, String bounds) {
        Scenario.Cluster cluster =
                Scenario.Cluster.DEFAULT.withNodes(candidates + 1).with("database", safety);
        return ScenarioModelFactory.createModel(
                Scenario.of("explored", "election").with(cluster),
                Bounds.parse(bounds + " slow-disk=0 network=multiset"));
    }

    @ParameterizedTest
    @CsvSource({
        "2, tokens, terms=3 timers=2 ticks=1 crashes=1",
        "2, leased, terms=3 timers=2 ticks=2 crashes=1",
        "3, tokens, terms=2 timers=2 ticks=1",
        "3, leased, terms=3 timers=2 ticks=1"
    })
    void everyOrderOfEventsKeepsThePromises(int candidates, String safety, String bounds) {
        SearchResult<SystemState> result = Searches.all(model(candidates, safety, bounds), Searches.LIMITS);
        assertThat(result.findings()).isEmpty();
        assertThat(result.isComplete()).isTrue();
        assertThat(result.distinct()).isGreaterThan(1_000);
    }

    /** Random walks rarely find this schedule, so all orders are tried. */
    @Test
    void leaseThatCountsFromTheAnswerIsFoundAndTheCorrectKernelHolds() {
        String bounds = "terms=2 ticks=2 tick-millis=400 timers=3";
        assertThat(Searches.all(model(2, "leased", bounds + " without=lease-from-send"), Searches.LIMITS)
                        .findings())
                .isNotEmpty();
        assertThat(Searches.all(model(2, "leased", bounds), Searches.LIMITS).findings())
                .isEmpty();
    }

    /** {@code RegisterSweepTest} shows what ABOVE_ALL_SEEN is for: the database must forget something. */
    @ParameterizedTest
    @CsvSource({
        "OWN_VERSION, SWARM, terms=2 ticks=2 timers=5",
        "DRIFT_OFF_THE_LEASE, POS, terms=2 ticks=2 drift-ppm=10000 timers=5",
        "WHOLE_WAIT, POS, terms=2 ticks=2 timers=5",
        "END_BEFORE_RELEASE, SWARM, terms=4 ticks=3 asks=2",
        "EXACT_RELEASE, POS, terms=4 ticks=3 asks=2",
        "ENDED_LEAD_STAYS_ENDED, POS, terms=4 ticks=3 asks=2"
    })
    void missingRuleIsFoundAndTheCorrectKernelHolds(LeaseRule rule, ExplorationStrategy strategy, String bounds) {
        String without = " without=" + rule.name().toLowerCase(Locale.ROOT).replace('_', '-');
        assertThat(Searches.walk(model(2, "leased", bounds + without), strategy, 1_000_000)
                        .findings())
                .isNotEmpty();
        assertThat(Searches.walk(model(2, "leased", bounds), strategy, 20_000).findings())
                .isEmpty();
    }
}
