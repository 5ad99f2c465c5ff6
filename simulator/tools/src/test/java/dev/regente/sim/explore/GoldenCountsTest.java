package dev.regente.sim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.explore.search.Model;
import dev.regente.sim.explore.search.SearchResult;
import dev.regente.sim.explore.system.PackedRingModel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The numbers that TLC gives for the TLA+ specification: generated, distinct, depth. */
@Tag("slow")
class GoldenCountsTest {
    private static void assertCounts(Model<Long> ring, int threads, long generated, long distinct, int depth) {
        SearchResult<Long> result = Searches.all(ring, Searches.LIMITS.withThreads(threads));
        assertThat(result.isComplete()).as(result.stopped()).isTrue();
        assertThat(result.findings()).isEmpty();
        assertThat(result.generated()).isEqualTo(generated);
        assertThat(result.distinct()).isEqualTo(distinct);
        assertThat(result.depth()).isEqualTo(depth);
    }

    @ParameterizedTest
    @CsvSource({"5, 1, 15113, 5455, 21", "6, 1, 138221, 40261, 28", "6, 3, 138221, 40261, 28"})
    void countsEqualThoseOfTlc(int nodes, int threads, long generated, long distinct, int depth) {
        assertCounts(PackedRingModel.withAscendingIds(nodes), threads, generated, distinct, depth);
    }

    @ParameterizedTest
    @CsvSource({"7, 1, 1385875, 333161, 36", "8, 1, 15292587, 3095363, 45", "8, 2, 15292587, 3095363, 45"})
    @EnabledIfSystemProperty(named = "regente.long", matches = "true")
    void countsOfLargerRingsEqualThoseOfTlc(int nodes, int threads, long generated, long distinct, int depth) {
        assertCounts(PackedRingModel.withAscendingIds(nodes), threads, generated, distinct, depth);
    }

    /** Rotations of a ring count as different orders: the counts are those of (n - 1)! rings, times n. */
    @ParameterizedTest
    @CsvSource({"3, 1311, 798, 10", "5, 1446140, 542215, 21"})
    void countsOverAllOrdersOfARingAreExact(int nodes, long generated, long distinct, int depth) {
        assertCounts(PackedRingModel.withEveryIdOrder(nodes), 2, generated, distinct, depth);
    }
}
