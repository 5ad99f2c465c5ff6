package dev.regente.election.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.confirmation.LeaseRule;
import dev.regente.election.protocol.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests that the model of the election and its kernel use the same names for the rules. */
class SpecTest {
    private static final Path SPEC = Path.of("..", "docs", "spec");
    private static final Pattern REMOVED = Pattern.compile("M\\(\"([A-Z_]+)\"\\)");

    @Test
    void modelUsesRuleNamesOfKernel() throws IOException {
        assertThat(rulesOf("Election.tla")).hasSizeGreaterThan(10).isSubsetOf(names(Rule.values()));
        assertThat(rulesOf("Members.tla")).hasSize(5).isSubsetOf(names(Rule.values()));
        assertThat(rulesOf("Combined.tla")).hasSize(2).isSubsetOf(names(Rule.values()));
        assertThat(rulesOf("Register.tla")).hasSizeGreaterThan(5).isSubsetOf(names(LeaseRule.values()));
    }

    private static Set<String> rulesOf(String model) throws IOException {
        return REMOVED.matcher(Files.readString(SPEC.resolve(model)))
                .results()
                .map((MatchResult found) -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<String> names(Enum<?>... rules) {
        return Arrays.stream(rules).map(Enum::name).toList();
    }

    @Test
    void everyRuleIsDocumented() throws IOException {
        String page = Files.readString(SPEC.resolve("runs.txt"));
        List<String> missing = new ArrayList<>(names(Rule.values()));
        missing.addAll(names(LeaseRule.values()));
        missing.removeIf(
                rule -> Pattern.compile("\\b" + rule + "\\b").matcher(page).find());
        assertThat(missing).isEmpty();
    }
}
