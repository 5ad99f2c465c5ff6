package dev.regente.sim.tla;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TlaTraceMappingTest {

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '%', textBlock = """
            Matches(e, k) == has[e.node] = e.state.has                           # true
            Same(e) == LET s == e.state IN s.has = 1; Matches(e, k) == Same(e)   # true
            EXTENDS Other; Matches(e, k) == Elsewhere(e)                         # true
            Step(e, k) == n' = e.state.n; Matches(e, k) == k = 1                 # true
            Matches(e, k) == k = 1                                               # false
            Matches(e, k) == k = 1 (* e.state *)                                 # false
            Matches(e, k) == k = 1; Show(e) == e.state                           # false
            EXTENDS Other; Matches(e, k) == e.statement = 1                      # false
            """)
    void stateCountsOnlyWhereItDecidesTheVerdict(String lines, boolean compares) {
        Map<String, String> files =
                Map.of("Mine.tla", lines.replace("; ", "\n"), "Other.tla", "Elsewhere(e) == e.state.n = n");

        assertThat(new TlaTraceMapping("Mine", "", files, "", KernelTraceRecorder::new).comparesState())
                .isEqualTo(compares);
    }
}
