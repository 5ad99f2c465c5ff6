package dev.regente.models;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The tables that {@link ModelsIT} runs leave out no model and no rule. */
class ChecksTest {
    private static final Pattern RULE = Pattern.compile("M\\(\"([A-Z_]+)\"\\)");

    static List<String> models() throws IOException {
        try (Stream<Path> files = Files.list(Check.SPEC)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".tla"))
                    .map(name -> name.replace(".tla", ""))
                    .toList();
        }
    }

    private static List<Check> checksOf(String model) throws IOException {
        return Check.all().stream().filter(check -> check.model().equals(model)).toList();
    }

    @ParameterizedTest
    @MethodSource("models")
    void shippedConfigurationIsChecked(String model) throws IOException {
        assertThat(checksOf(model))
                .anyMatch(check -> check.constants().isEmpty()
                        && check.removed().isEmpty()
                        && check.violated().isEmpty());
    }

    @ParameterizedTest
    @MethodSource("models")
    void eachRuleIsRemovedInSomeRun(String model) throws IOException {
        String text = Files.readString(Check.SPEC.resolve(model + ".tla"));
        List<String> removed = checksOf(model).stream()
                .flatMap(check -> check.removed().stream())
                .toList();
        assertThat(RULE.matcher(text).results().map(rule -> rule.group(1)))
                .isNotEmpty()
                .isSubsetOf(removed);
        assertThat(removed).as("no misspelt name").allMatch(name -> text.contains("M(\"" + name + "\")"));
    }

    /** The message leaves the checksum out, because only the runs themselves may supply it. */
    @ParameterizedTest
    @MethodSource("models")
    void modelHasNotChangedSinceItsLongRuns(String model) throws IOException {
        boolean isCurrent = Check.longRunsOf(model).isEmpty()
                || Files.readAllLines(Check.SPEC.resolve("runs.txt")).contains(Check.formatPassedLine(model));
        assertThat(isCurrent)
                .withFailMessage(
                        "%1$s has changed since its long runs. Run mvn -pl testing/models -am test -Dtest=ModelsIT"
                                + " -Dregente.long=true -Dregente.models=%1$s, and copy its line \"# passed\" to docs/spec/runs.txt",
                        model)
                .isTrue();
    }
}
