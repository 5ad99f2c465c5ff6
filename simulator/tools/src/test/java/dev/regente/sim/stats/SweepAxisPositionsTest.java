package dev.regente.sim.stats;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SweepAxisPositionsTest {

    @ParameterizedTest
    @CsvSource({
        "500us 1ms 0.005s, axis (ms), 0.5 1.0 5.0",
        "0 20ms, axis (ms), 0.0 20.0",
        "0% 1% 200ppm, axis (%), 0.0 1.0 0.02",
        "3 5 9.5, axis, 3.0 5.0 9.5",
        "5/s 20/s, axis (1/s), 5.0 20.0",
        "bully ring, axis, 1.0 2.0",
        "1ms 1%, axis, 1.0 2.0", // no common unit: names
    })
    void valuesHaveOneUnit(String values, String label, String places) {
        SweepAxisPositions axis = SweepAxisPositions.of("axis", List.of(values.split(" ")));
        assertThat(axis.formatLabel()).isEqualTo(label);
        assertThat(axis.places().values()).map(Object::toString).containsExactly(places.split(" "));
    }
}
