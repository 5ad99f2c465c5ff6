package dev.regente.examples.clinic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.examples.kit.Refusal;
import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DateInputParserTest {
    /** A Monday. */
    private static final LocalDate TODAY = LocalDate.of(2026, 12, 21);

    @ParameterizedTest
    @CsvSource({
        "18/12/2027,2027-12-18",
        "1/3/27,2027-03-01",
        "06.01.2027,2027-01-06",
        "6-1-27,2027-01-06",
        "2027-01-06,2027-01-06",
        "6/1,2027-01-06",
        "21/12,2026-12-21",
        "hoje,2026-12-21",
        "Amanhã,2026-12-22",
        "AMANHA,2026-12-22",
        "depois de amanhã,2026-12-23",
        "tomorrow,2026-12-22",
        "segunda,2026-12-21",
        "Terça-feira,2026-12-22",
        "sabado,2026-12-26",
        "friday,2026-12-25"
    })
    void typedDateIsParsed(String typed, LocalDate date) {
        assertThat(DateInputParser.parse(typed, TODAY)).isEqualTo(date);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "31/02/2027", "2027-13-01", "0/1/27", "someday", "1/3/027", "1/3/27/4", "29/2"})
    void invalidDateIsRejected(String typed) {
        assertThatThrownBy(() -> DateInputParser.parse(typed, TODAY)).isInstanceOf(Refusal.class);
    }

    @ParameterizedTest
    @CsvSource({"2027-03-01,2028-02-29", "2027-12-20,2028-02-29", "2028-02-29,2028-02-29"})
    void leapDayWithoutYearIsFoundWithinTheNextYear(LocalDate today, LocalDate date) {
        assertThat(DateInputParser.parse("29/2", today)).isEqualTo(date);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2028-03-01", "2028-12-31"})
    void leapDayThatHasPassedDoesNotBecomeAnotherDay(LocalDate today) {
        assertThatThrownBy(() -> DateInputParser.parse("29/2", today)).isInstanceOf(Refusal.class);
    }
}
