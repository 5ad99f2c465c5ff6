package dev.regente.sim.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.protocol.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Every rule is needed: the checks must catch a cluster without it, within a bounded number of seeds. With all rules the same
 * schedules break nothing (see {@link #schedulesBreakNothingWithAllRules}).
 */
@Tag("slow")
class ElectionMutantsTest {
    private static final int SEEDS = 4_000;
    private static final Map<Mutant, String> ROWS = new TreeMap<>();

    /** The mutants of {@code docs/internals/verification.md}. */
    @AfterAll
    static void writeTable() throws IOException {
        Files.write(Path.of("target", "mutants.md"), ROWS.values());
    }

    @ParameterizedTest
    @EnumSource
    void missingRuleIsCaught(Mutant mutant) {
        Optional<Mutant.Caught> caught = mutant.firstCaught(SEEDS);
        assertThat(caught)
                .as("a seed of %d that shows as %s what happens without %s", SEEDS, mutant.caughtAs(), mutant.removed())
                .isPresent();
        String rules = mutant.removed().stream()
                .map(rule -> "R" + rule.number() + " `" + rule + "`")
                .collect(Collectors.joining(", "));
        ROWS.put(
                mutant,
                "| " + rules + " | " + mutant.schedules() + " | `"
                        + caught.get().property() + "` | " + caught.get().seed() + " |");
    }

    @ParameterizedTest
    @EnumSource
    void schedulesBreakNothingWithAllRules(MutantSchedules schedules) {
        for (long seed = 1; seed <= 15; seed++) {
            assertThat(schedules.run(Set.of(), seed)).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void everyRuleHasAMutant() {
        Set<Rule> removed = EnumSet.noneOf(Rule.class);
        for (Mutant mutant : Mutant.values()) {
            removed.addAll(mutant.removed());
        }
        // BackOffTest and FlappingTest count what these two save: without them no single run breaks a promise
        removed.add(Rule.STABLE_BEFORE_RESET);
        removed.add(Rule.DAMPED_RETURN);
        // NonVotingNodeTest has this one, which shows only after minutes.
        removed.add(Rule.PRE_VOTE_ONLY_IF_VOTING);
        // CombinedFeaturesTest, AdmissionTest or LossesDuringAChangeTest has a case for each of these.
        removed.addAll(EnumSet.of(
                Rule.ABOVE_TERMS_OF_OTHER_LISTS,
                Rule.ASK_AGAIN_AFTER_CHANGE,
                Rule.NOTICE_ONLY_FOR_KNOWN_DISK,
                Rule.NO_GREETING_AFTER_REFUSAL,
                Rule.LEASE_GRANTED_BEFORE_CHANGE,
                Rule.NO_FOUNDING_AFTER_PROMISE,
                Rule.ONLY_VOTER_BY_OWN_LIST,
                Rule.MEMBERS_STORED_BEFORE_COMMIT,
                Rule.VOTE_WITH_SAME_MEMBERS));
        assertThat(removed).containsExactlyInAnyOrder(Rule.values());
        assertThat(Arrays.stream(Rule.values()).mapToInt(Rule::number).distinct())
                .containsExactly(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15);
    }
}
