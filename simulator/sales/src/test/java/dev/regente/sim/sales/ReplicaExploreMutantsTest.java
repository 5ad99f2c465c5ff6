package dev.regente.sim.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.explore.Bounds;
import dev.regente.sim.explore.kernel.KernelModel;
import dev.regente.sim.explore.kernel.SystemState;
import dev.regente.sim.explore.search.BreadthFirstSearch;
import dev.regente.sim.explore.search.ExplorationStrategy;
import dev.regente.sim.explore.search.PathShrinker;
import dev.regente.sim.explore.search.RandomWalkSearch;
import dev.regente.sim.explore.search.SearchLimits;
import dev.regente.sim.explore.search.SearchResult;
import dev.regente.sim.explore.search.ViolationPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The explorer finds every wrong replica, and finds nothing in the correct one within the same bounds. */
@Tag("slow")
class ReplicaExploreMutantsTest {
    private static final int DEPTH = 80;

    /** The mistakes, each with the bounds in which it shows and the strategy that finds it soonest. */
    enum Wrong {
        ACK_AFTER_MAJORITY(ExplorationStrategy.POS, "terms=3"),
        COPY_DURABLE_BEFORE_COUNTED(ExplorationStrategy.POS, "slow-disk=1 terms=2 values=1"),
        ADOPT_BEFORE_SERVING(ExplorationStrategy.POS, "terms=2 values=1"),
        COMPARE_LAST_TERM_FIRST(ExplorationStrategy.SWARM, "terms=3 values=0 crashes=0 network=multiset", 1, 2, 1),
        /** With one entry in a message, a late answer contains nothing that was not promised. */
        FETCH_ONLY_WHILE_PROMISED(ExplorationStrategy.PCT, "terms=3 values=0 crashes=0 network=multiset", 2, 1, 2),
        COMMIT_ONLY_OWN_TERM(ExplorationStrategy.SWARM, "terms=4 values=0 crashes=0 network=multiset", 1, 2, 1, 2),
        REFUSE_SMALLER_TERM(ExplorationStrategy.POS, "terms=2"),
        POSITION_AFTER_PROMISE(ExplorationStrategy.SWARM, "timers=2 terms=2 values=1 crashes=0"),
        OWN_PROMISE_BINDS(ExplorationStrategy.SWARM, "terms=2 values=1 crashes=0"),
        FAILED_SOURCE_LEAVES(ExplorationStrategy.PCT, "timers=1 crashes=1 network=multiset"),
        RESTART_ENDS_TERM(ExplorationStrategy.POS, "slow-disk=1 terms=2 values=1"),
        FOLLOWER_COMMIT_COMPARED(ExplorationStrategy.POS, "terms=3 values=1 timers=1 crashes=0"),
        CUT_AT_FIRST_DIFFERENCE(ExplorationStrategy.POS, "terms=2 values=2 crashes=0"),
        RETURNED_DISK_LEARNS(
                ExplorationStrategy.PCT, "returns=1 crashes=0 restarts=1 terms=2 values=0 network=multiset", 1, 2),
        /** Not a rule of the kernel: a node that lost its disk must not take part, but here it does. */
        LOST_DISK_STAYS_OUT(ExplorationStrategy.SWARM, "wipes=1 crashes=0 restarts=1 terms=2 values=1");

        final ExplorationStrategy quickest;
        final String bounds;

        @SuppressWarnings("ImmutableEnumChecker") // never changed
        final int[] holders;

        Wrong(ExplorationStrategy quickest, String bounds, int... holders) {
            this.quickest = quickest;
            this.bounds = bounds;
            this.holders = holders;
        }

        private String rule() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** The maximum number of entries in a message. */
        private int entries() {
            return this == FETCH_ONLY_WHILE_PROMISED ? 4 : 1;
        }

        private String where() {
            return bounds
                    + (entries() > 1 ? ", up to " + entries() + " entries in a message" : "")
                    + (holders.length > 0 ? ", tokens to fixed nodes" : "");
        }

        KernelModel model(boolean wrong) {
            boolean disk = this == LOST_DISK_STAYS_OUT;
            String all = bounds + (wrong && !disk ? " without=" + rule() : "");
            return ReplicaExplorable.open(
                    Bounds.parse(all).or(new ReplicaExplorable().standard()), wrong && disk, entries(), holders);
        }

        /** A seed that finds it soon. */
        private long seed() {
            return this == FAILED_SOURCE_LEAVES ? 11 : 1;
        }

        /** Whether a walk of a second or two finds it; the others take some hundred thousand steps. */
        boolean isFoundSoon() {
            return EnumSet.of(
                            ACK_AFTER_MAJORITY,
                            COPY_DURABLE_BEFORE_COUNTED,
                            ADOPT_BEFORE_SERVING,
                            COMPARE_LAST_TERM_FIRST,
                            FETCH_ONLY_WHILE_PROMISED,
                            FAILED_SOURCE_LEAVES,
                            REFUSE_SMALLER_TERM,
                            RETURNED_DISK_LEARNS,
                            OWN_PROMISE_BINDS,
                            CUT_AT_FIRST_DIFFERENCE)
                    .contains(this);
        }
    }

    private static SearchResult<SystemState> walk(
            Wrong wrong, boolean mistaken, ExplorationStrategy strategy, long actions) {
        SearchLimits limits =
                SearchLimits.defaults().withThreads(1).withStates(actions).withDepth(DEPTH);
        return new RandomWalkSearch<>(wrong.model(mistaken), strategy, wrong.seed(), limits, line -> {}).run();
    }

    @ParameterizedTest
    @EnumSource
    void mutantIsFoundAndTheCorrectReplicaHolds(Wrong wrong) {
        if (wrong.isFoundSoon()) {
            assertThat(walk(wrong, true, wrong.quickest, 500_000).findings()).isNotEmpty();
        }
        assertThat(walk(wrong, false, wrong.quickest, 1_000).findings()).isEmpty();
    }

    /**
     * The mutants of {@code docs/internals/verification.md}, with every strategy. {@code RESTART_ENDS_TERM} takes more
     * than twenty million actions: {@link ReplicaMutantsTest} finds it.
     */
    @Test
    @EnabledIfSystemProperty(named = "regente.long", matches = "true")
    void everyMutantIsFoundBySomeStrategy() throws IOException {
        List<String> rows = new ArrayList<>();
        for (Wrong wrong : EnumSet.complementOf(EnumSet.of(Wrong.RESTART_ENDS_TERM))) {
            KernelModel model = wrong.model(true);
            SearchLimits limits = SearchLimits.defaults().withThreads(1).withStates(1_500_000);
            List<SearchResult<SystemState>> results = List.of(
                    new BreadthFirstSearch<>(model, limits, false, line -> {}).run(),
                    walk(wrong, true, ExplorationStrategy.PCT, 1_500_000),
                    walk(wrong, true, ExplorationStrategy.POS, 1_500_000),
                    walk(wrong, true, ExplorationStrategy.SWARM, 1_500_000));
            StringBuilder row = new StringBuilder("| replica: without " + wrong.rule() + " | " + wrong.where() + " |");
            results.forEach(each -> row.append(
                    each.findings().isEmpty() ? " - |" : String.format(Locale.ROOT, " %,d |", each.generated())));
            ViolationPath<SystemState> shortest = results.stream()
                    .flatMap(each -> each.findings().stream())
                    .map(each -> PathShrinker.shrink(wrong.model(true), each, 5_000_000_000L))
                    .min(Comparator.comparingInt(each -> each.steps().size()))
                    .orElseThrow(() -> new AssertionError(wrong.rule() + " is missed by all"));
            rows.add(row + " `" + shortest.violation().property() + "` | "
                    + shortest.steps().size() + " |");
            Files.write(Path.of("target", "explore-mutants.md"), rows);
        }
    }
}
