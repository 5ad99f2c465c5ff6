package dev.regente.sim.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.explore.Bounds;
import dev.regente.sim.explore.CounterexampleFile;
import dev.regente.sim.explore.kernel.KernelModel;
import dev.regente.sim.explore.kernel.SystemState;
import dev.regente.sim.explore.search.BreadthFirstSearch;
import dev.regente.sim.explore.search.ExplorationStrategy;
import dev.regente.sim.explore.search.PathShrinker;
import dev.regente.sim.explore.search.RandomWalkSearch;
import dev.regente.sim.explore.search.SearchLimits;
import dev.regente.sim.explore.search.SearchResult;
import dev.regente.sim.explore.search.ViolationPath;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Explores the unmodified replica kernel in every order of events within bounds. */
@Tag("slow")
class ReplicaExploreTest {
    private static final SearchLimits LIMITS = SearchLimits.defaults().withThreads(2);

    private static KernelModel model(String bounds, boolean rejoins) {
        return ReplicaExplorable.open(Bounds.parse(bounds).or(new ReplicaExplorable().standard()), rejoins, 1);
    }

    private static SearchResult<SystemState> search(KernelModel model, int depth) {
        return new BreadthFirstSearch<>(model, LIMITS.withDepth(depth), false, line -> {}).run();
    }

    @ParameterizedTest
    @CsvSource({"terms=3 values=2, 7", "wipes=1 crashes=0 restarts=0, 7", "slow-disk=1 timers=1 values=1, 6"})
    void replicaBreaksNothingInItsFirstSteps(String bounds, int depth) {
        SearchResult<SystemState> result = search(model(bounds, false), depth);
        assertThat(result.findings()).isEmpty();
        assertThat(result.stopped()).contains("depth of " + depth);
        assertThat(result.distinct()).isGreaterThan(3_000);
    }

    /** One token, no fault: small enough for a complete search, in each kind of network. */
    @ParameterizedTest
    @CsvSource({"set", "fifo"})
    void singleTermIsExploredCompletely(String network) {
        String bounds = "terms=1 values=1 crashes=0 network=" + network;
        SearchResult<SystemState> result = search(model(bounds, false), 1_000);
        assertThat(result.isComplete()).as(result.stopped()).isTrue();
        assertThat(result.findings()).isEmpty();
    }

    @Test
    void shrunkCounterexampleReplaysTheSameViolation() {
        String bounds = "terms=2 values=1 crashes=0 without=own-promise-binds";
        KernelModel model = model(bounds, false);
        SearchResult<SystemState> result = new RandomWalkSearch<>(
                        model, ExplorationStrategy.POS, 1, LIMITS.withDepth(80).withStates(500_000), line -> {})
                .run();
        assertThat(result.findings()).hasSize(1);
        ViolationPath<SystemState> found = result.findings().get(0);
        ViolationPath<SystemState> shrunk = PathShrinker.shrink(model, found, 30_000_000_000L);
        assertThat(shrunk.violation().property()).isEqualTo(found.violation().property());
        assertThat(shrunk.steps()).hasSizeLessThanOrEqualTo(12);
        CounterexampleFile file = CounterexampleFile.of("sales-replica", List.of(), model.bounds(), model, shrunk);
        CounterexampleFile.ReplayResult<SystemState> again =
                CounterexampleFile.parse(file.toText()).replay(model(bounds, false), (step, state) -> {});
        assertThat(again.differences()).isEmpty();
        assertThat(again.finding().violation()).isEqualTo(shrunk.violation());
    }
}
