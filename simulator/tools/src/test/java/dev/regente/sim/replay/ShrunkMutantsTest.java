package dev.regente.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.election.Mutant;
import dev.regente.sim.election.MutantSchedules;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Measures how short the run that reveals each removed rule becomes: see {@code docs/internals/verification.md}. */
@EnabledIfSystemProperty(named = "regente.long", matches = "true")
class ShrunkMutantsTest {
    /** Their faults are not all in a scenario, so there is no run to shrink. */
    private static final Set<MutantSchedules> BY_HAND =
            Set.of(MutantSchedules.ABANDONED_VOTE, MutantSchedules.HIGHER_PROMISE, MutantSchedules.HIDDEN_RETURN);

    private static final long ENOUGH = 20_000;
    private static final Map<Mutant, String> ROWS = new TreeMap<>();
    private static final Map<Mutant, int[]> LENGTHS = new TreeMap<>();

    @AfterAll
    static void writeTable() throws IOException {
        List<String> lines = new ArrayList<>(ROWS.values());
        lines.add("");
        lines.add("medians: " + median(0) + " steps, length " + median(1));
        Files.write(Path.of("target", "shrunk.md"), lines);
    }

    private static double median(int place) {
        int[] sorted =
                LENGTHS.values().stream().mapToInt(each -> each[place]).sorted().toArray();
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2.0;
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void shrunkRunIsShorter(Mutant mutant) {
        if (BY_HAND.contains(mutant.schedules())) {
            return;
        }
        long seed = mutant.firstCaught(4_000).orElseThrow().seed();
        SystemUnderTest system = new ElectionSystem(mutant.removed()).withoutEarlyChecks();
        ScenarioRun.Outcome outcome = new ScenarioRun(system, mutant.schedules().scenario(seed)).run();
        long[] tried = {0};
        Shrinker.Result result = new Shrinker(system, RunFile.of(outcome))
                .continueWhile(() -> tried[0]++ < ENOUGH)
                .shrink();
        assertThat(result.after()).isLessThan(result.before());
        long listed = CausalHistory.explainViolation(system, result.shrunk(), result.property()).stream()
                .filter(line -> line.matches(" *[0-9]+\\. .*"))
                .count();
        assertThat(listed).isEqualTo(result.after().steps());
        LENGTHS.put(mutant, new int[] {
            result.after().steps(), result.after().steps() + result.after().unusual()
        });
        ROWS.put(
                mutant,
                String.format(
                        Locale.ROOT,
                        "| %s | `%s` | %d, %d, %d, %d, %d | %d, %d, %d, %d, %d | %d | %d |",
                        mutant,
                        result.property(),
                        result.before().nodes(),
                        result.before().faults(),
                        result.before().unusual(),
                        result.before().past(),
                        result.before().steps(),
                        result.after().nodes(),
                        result.after().faults(),
                        result.after().unusual(),
                        result.after().past(),
                        result.after().steps(),
                        result.after().steps() + result.after().unusual(),
                        result.tries()));
    }
}
