package dev.regente.sales.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ParsedDateTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "", " am", "Z", " UTC", " gmt", "+0", "+00", "-00:00", " +0000", " GMT+0", "-03:00", "+0530", " PST"
            })
    void quickTestForUtcAgreesWithTheParser(String zone) {
        String text = "2025-07-04 01:10:05" + zone;
        boolean dependsOnZone = !ParsedDate.parseCell(text, false, ZoneOffset.UTC)
                .equals(ParsedDate.parseCell(text, false, ZoneOffset.ofHours(-3)));
        assertThat(ParsedDate.mayNameUtc(text)).isEqualTo(dependsOnZone);
    }
}
