package dev.regente.bench.election;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderlessTimeTest {
    /** {@code 3+10} says that node 3 began to lead at 10. The period is from 100 to 200. */
    @ParameterizedTest
    @CsvSource({
        "3+10, 0, 0, false",
        "3+10 3-120 2+125 2-150 3+152, 7, 2, false",
        "2+125 3+10 3-120, 5, 1, false",
        "3+10 3-20 2+130, 30, 1, false",
        "3+10 3-190 2+250, 10, 1, false",
        "3+10 3-20 2+30, 0, 0, false",
        "3+10 2+120 3-130, 0, 0, true"
    })
    void gapsWithinThePeriodAreAdded(String changes, long nanos, int gaps, boolean overlaps) {
        LeaderlessTime time = new LeaderlessTime();
        for (String change : changes.split(" ", -1)) {
            time.record(change.charAt(0) - '0', change.charAt(1) == '+', Long.parseLong(change.substring(2)));
        }

        assertThat(time.between(100, 200)).isEqualTo(new LeaderlessTime.Total(nanos, gaps, overlaps));
    }
}
