package dev.regente.sim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.explore.kernel.SystemState;
import dev.regente.sim.explore.search.ExplorationStrategy;
import dev.regente.sim.explore.search.Model;
import dev.regente.sim.explore.search.PathShrinker;
import dev.regente.sim.explore.search.SearchResult;
import dev.regente.sim.explore.search.ViolationPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The explorer finds every wrong kernel, and finds nothing in the correct one within the same bounds. */
@Tag("slow")
class ExploreMutantsTest {
    private static final int RIGHT = Boolean.getBoolean("regente.long") ? 20_000 : 300;

    static Stream<Mutants.Mutant> mutants() {
        return Mutants.all().stream();
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void mutantIsFoundAndTheCorrectKernelHolds(Mutants.Mutant mutant) {
        assertThat(Searches.walk(mutant.wrong().get(), mutant.quickest(), 400_000)
                        .findings())
                .as("%s by %s", mutant.name(), mutant.quickest())
                .isNotEmpty();
        assertThat(Searches.walk(mutant.right().get(), mutant.quickest(), RIGHT).findings())
                .as("the same without the mistake")
                .isEmpty();
    }

    /** The mutants of {@code docs/internals/verification.md}, with every strategy. */
    @Test
    @EnabledIfSystemProperty(named = "regente.long", matches = "true")
    void everyMutantIsFoundBySomeStrategy() throws IOException {
        List<String> rows = new ArrayList<>();
        for (Mutants.Mutant mutant : Mutants.all()) {
            StringBuilder row = new StringBuilder("| " + mutant.name() + " | " + mutant.where() + " |");
            ViolationPath<SystemState> shortest = null;
            for (ExplorationStrategy strategy : List.of(
                    ExplorationStrategy.BFS,
                    ExplorationStrategy.PCT,
                    ExplorationStrategy.POS,
                    ExplorationStrategy.SWARM)) {
                Model<SystemState> model = mutant.wrong().get();
                SearchResult<SystemState> result = strategy == ExplorationStrategy.BFS
                        ? Searches.all(model, Searches.LIMITS.withStates(400_000))
                        : Searches.walk(model, strategy, 400_000);
                boolean found = !result.findings().isEmpty();
                row.append(found ? String.format(Locale.ROOT, " %,d |", result.generated()) : " - |");
                if (found) {
                    ViolationPath<SystemState> shrunk =
                            PathShrinker.shrink(model, result.findings().get(0), 5_000_000_000L);
                    shortest = shortest == null
                                    || shrunk.steps().size() < shortest.steps().size()
                            ? shrunk
                            : shortest;
                }
            }
            assertThat(shortest).as(mutant.name()).isNotNull();
            rows.add(row + " `" + shortest.violation().property() + "` | "
                    + shortest.steps().size() + " |");
            Files.write(Path.of("target", "explore-mutants.md"), rows);
        }
    }
}
