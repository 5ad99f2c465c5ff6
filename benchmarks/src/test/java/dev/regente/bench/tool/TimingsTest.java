package dev.regente.bench.tool;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TimingsTest {
    @Test
    void cellsAreQuantilesOfMeasuredValues() {
        Timings times = new Timings();
        for (int i = 20; i >= 1; i--) {
            times.addNanos(i * 1_000_000L);
        }
        assertThat(times.formatCells()).isEqualTo("10.0 | 20.0 | 20.0");
        Timings twice = new Timings();
        twice.addAll(times);
        twice.addAll(times);
        assertThat(twice.formatCells()).isEqualTo(times.formatCells());
    }

    @Test
    void missingMeasurementsAreShownAsDashes() {
        assertThat(new Timings().formatCells()).isEqualTo("- | - | -");
    }
}
