package dev.regente.sales.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParsedDateTest {
    @ParameterizedTest
    @CsvSource({
        "'', 4",
        "' am', 4",
        "Z, 3",
        "' UTC', 3",
        "' gmt', 3",
        "+0, 3",
        "+00, 3",
        "-00:00, 3",
        "' +0000', 3",
        "' GMT+0', 3",
        "-03:00, 4",
        "+0530, 4",
        "' PST', 4"
    })
    void oneParseGivesTheDayInEveryZone(String zone, int dayInBrazil) {
        ParsedDate written = ParsedDate.parseCellAsWritten("2025-07-04 01:10:05" + zone, false)
                .orElseThrow();

        assertThat(written.inZone(ZoneOffset.UTC).dayFirst()).isEqualTo(LocalDate.of(2025, 7, 4));
        assertThat(written.inZone(ZoneOffset.ofHours(-3)).dayFirst()).isEqualTo(LocalDate.of(2025, 7, dayInBrazil));
    }
}
