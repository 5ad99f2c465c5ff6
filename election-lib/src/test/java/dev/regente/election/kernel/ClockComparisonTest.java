package dev.regente.election.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.ClockComparison.Reading;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what node 1 says of the clocks of its peers. A difference of 10 s is tolerated. */
class ClockComparisonTest {

    /** {@code peers} is how far the clocks of nodes 2, 3 and so on are ahead of node 1's, in seconds, with the error if there is one. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', emptyValue = "", textBlock = """
            # peers        | offset | correction | problem
            ''             |        | 0      |
            0              | 0      | 0      |
            10             | 0      | 0      |
            11             |        | 0      | the wall clock of n2 is 11 s ahead of that of n1; too few clocks are known to say which is right
            0 0            | 0      | 0      |
            -3 4           | 0      | 0      |
            0 86400        | 0      | 0      | the wall clock of n3 is 24 h ahead of the cluster's time
            -86400 -86399  | 86399  | 86399  | the wall clock of n1 is 24 h ahead of the cluster's time
            7300 7301      | -7300  | -7300  | the wall clock of n1 is 2 h behind the cluster's time
            -9 -9          | 9      | 0      |
            -60 60         |        | 0      | the wall clock of n2 is 60 s behind that of n1, and that of n3 is 60 s ahead of that of n1; too few clocks are known to say which is right
            0 60 60        |        | 0      | the wall clock of n3 is 60 s ahead of that of n1, and that of n4 is 60 s ahead of that of n1; too few clocks are known to say which is right
            60 60 60       | -60    | -60    | the wall clock of n1 is 60 s behind the cluster's time
            0 0 -600 9e6   | 0      | 0      | the wall clock of n4 is 10 min behind the cluster's time, and that of n5 is 104 days ahead of the cluster's time
            60+49 0        | 0      | 0      | the wall clock of n2 is 60 s ahead of the cluster's time
            60+50 0        | 0      | 0      |
            """)
    void clocksAreComparedWithMedian(String peers, Long offset, long correction, String problem) {
        Map<NodeId, Reading> readings = new TreeMap<>();
        for (String clock : peers.isEmpty() ? new String[0] : peers.split(" ")) {
            String[] parts = clock.split("\\+");
            readings.put(
                    NodeId.of(readings.size() + 2),
                    new Reading(millis(parts[0]), parts.length == 1 ? 0 : millis(parts[1])));
        }
        ClockComparison clocks = ClockComparison.of(NodeId.of(1), readings, Duration.ofSeconds(10));
        assertThat(clocks.offset().map(Duration::toSeconds).orElse(null)).isEqualTo(offset);
        assertThat(clocks.correction()).isEqualTo(Duration.ofSeconds(correction));
        assertThat(clocks.problem().orElse(null)).isEqualTo(problem);
        assertThat(clocks.offsets()).hasSize(readings.size() + 1);
    }

    private static long millis(String seconds) {
        return Math.round(Double.parseDouble(seconds) * 1_000);
    }
}
