package dev.regente.bench.tool;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessUsageTest {
    @ParameterizedTest
    @CsvSource({"'  0:01.25 ', PT1.25S", "'125:00,50', PT2H5M0.5S", "01:02:03, PT1H2M3S", "'',", "no such process,"})
    void timeOfPsIsParsed(String text, Duration time) {
        assertThat(ProcessUsage.parseTime(text)).isEqualTo(Optional.ofNullable(time));
    }
}
