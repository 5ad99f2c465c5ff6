package dev.regente.models;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** TLC gives the results that {@code docs/spec/runs.txt} shows. {@code -Dregente.models=PATTERN} selects rows. */
class ModelsIT {
    private static final Set<Check> PASSED = new HashSet<>();

    static Stream<Check> checks() throws IOException {
        Pattern wanted = Pattern.compile(System.getProperty("regente.models", ""));
        return Check.all().stream()
                .filter(check -> !check.isLong() || Boolean.getBoolean("regente.long"))
                .filter(check -> wanted.matcher(check.toString()).find());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("checks")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void resultIsTheDocumentedOne(Check check, @TempDir Path directory) throws Exception {
        assertThat(ModelCheck.run(check, directory)).as("%s", check).isEqualTo(check.result());
        PASSED.add(check);
        if (check.isLong() && PASSED.containsAll(Check.longRunsOf(check.model()))) {
            System.out.println(Check.formatPassedLine(check.model()));
        }
    }
}
