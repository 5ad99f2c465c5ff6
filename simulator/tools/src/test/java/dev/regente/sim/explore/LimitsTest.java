package dev.regente.sim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.explore.kernel.KernelModel;
import dev.regente.sim.explore.search.ExplorationStrategy;
import dev.regente.sim.explore.search.RandomWalkSearch;
import dev.regente.sim.explore.search.SearchLimits;
import dev.regente.sim.explore.search.SearchResult;
import dev.regente.sim.explore.system.PackedRingModel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A search that reaches a limit reports it, and its partial result is correct. */
@Tag("slow")
class LimitsTest {
    private static final int MIB = 1 << 20;
    private static final SearchLimits STANDARD = SearchLimits.defaults().withThreads(2);

    private static SearchResult<Long> search(SearchLimits limits) {
        return Searches.all(PackedRingModel.withAscendingIds(7), limits);
    }

    private static SearchResult<?> walk(KernelModel model, SearchLimits limits) {
        return new RandomWalkSearch<>(model, ExplorationStrategy.POS, 1, limits, line -> {}).run();
    }

    private static KernelModel bully() {
        return Searches.election("bully", "tokens", "network=set crashes=1");
    }

    @Test
    void memoryIsBounded() {
        SearchResult<Long> result = search(STANDARD.withBytes(2 * MIB));
        assertThat(result.stopped()).isEqualTo("the budget of 2 MiB is used up");
        assertThat(result.distinct()).isBetween(1_000L, 333_160L);
    }

    @Test
    void depthIsBounded() {
        SearchResult<Long> result = search(STANDARD.withDepth(9));
        assertThat(result.isComplete()).isFalse();
        assertThat(result.stopped()).contains("depth of 9 actions");
        assertThat(result.left()).isPositive();
    }

    /** The limit also holds in the middle of a level. */
    @Test
    void statesAreBounded() {
        SearchResult<Long> result = search(STANDARD.withStates(50_000));
        assertThat(result.stopped()).isEqualTo("the budget of 50000 states is used up");
        assertThat(result.distinct()).isBetween(50_000L, 70_000L);
        assertThat(result.left()).isBetween(1L, result.distinct() / 2);
    }

    @Test
    void timeIsBounded() {
        assertThat(search(STANDARD.withNanos(1)).stopped()).isEqualTo("the time is up");
    }

    /** States found by a walk are cached for the next ones: without a limit the cache would fill the memory. */
    @Test
    void cacheOfRandomWalksCountsAsMemory() {
        KernelModel model = bully();
        SearchResult<?> result = walk(model, STANDARD.withBytes(8L * MIB).withStates(2_000_000));
        assertThat(result.stopped()).isEqualTo("the budget of 8 MiB is used up");
        assertThat(model.bytes()).isLessThan(16L * MIB);
    }

    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void endlessWalkStopsWhenTheTimeIsUp() {
        SearchLimits limits = STANDARD.withDepth(1_000_000_000).withNanos(200_000_000);
        assertThat(walk(bully(), limits).stopped()).isEqualTo("the time is up");
    }
}
