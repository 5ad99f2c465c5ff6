package dev.regente.sales.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InputValidationTest {
    private static final LocalDate TODAY = LocalDate.of(2026, 1, 2);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2023-02-31",
                "2023-13-01",
                "2023-00-10",
                "0000-01-01",
                "1899-12-31",
                "15/05/2023",
                "2023-5-1",
                "20230515",
                "",
                "today",
                "2023-+5-15",
                "+023-05-15",
                "2023-05-1\u0665",
                "+12023-01-01"
            })
    void invalidDateIsRejected(String text) {
        assertThatThrownBy(() -> InputValidation.parseDate("from", text)).isInstanceOf(InvalidInput.class);
    }

    @Test
    void isoDateIsParsed() {
        assertThat(InputValidation.parseDate("from", "2024-02-29")).isEqualTo(LocalDate.of(2024, 2, 29));
    }

    @Test
    void periodMayBeOneDayButNotReversed() {
        LocalDate day = LocalDate.of(2023, 1, 20);
        assertThat(new Period(day, day).from()).isEqualTo(day);
        // compared as dates, not day first: 20 January to 10 February is a period
        assertThat(new Period(day, LocalDate.of(2023, 2, 10)).to()).isEqualTo("2023-02-10");
        assertThatThrownBy(() -> new Period(LocalDate.of(2023, 5, 1), LocalDate.of(2022, 2, 10)))
                .isInstanceOf(InvalidInput.class)
                .hasMessageContaining("before it begins");
    }

    @Test
    void birthYearIsBetween1900AndCurrentYear() {
        assertThat(InputValidation.checkBirthYear(1990, TODAY)).isEqualTo(1990);
        assertThat(InputValidation.checkBirthYear(2026, TODAY)).isEqualTo(2026);
        assertThatThrownBy(() -> InputValidation.checkBirthYear(1432, TODAY))
                .hasMessageContaining("between 1900 and 2026");
        assertThatThrownBy(() -> InputValidation.checkBirthYear(2027, TODAY)).isInstanceOf(InvalidInput.class);
    }

    @Test
    void nameIsTrimmedAndValidated() {
        assertThat(InputValidation.checkName("name", "  Ana, de Souza ")).isEqualTo("Ana, de Souza");
        assertThatThrownBy(() -> InputValidation.checkName("name", "  ")).hasMessage("name must not be empty");
        assertThatThrownBy(() -> InputValidation.checkName("name", "x".repeat(101)))
                .hasMessageContaining("at most 100");
        assertThatThrownBy(() -> InputValidation.checkName("name", "a\nb")).hasMessageContaining("control characters");
        assertThatThrownBy(() -> InputValidation.checkName("name", "a\u2028b"))
                .hasMessageContaining("control characters");
        assertThatThrownBy(() -> InputValidation.checkName("name", "a\u202Eb"))
                .hasMessageContaining("control characters");
    }

    @Test
    void invalidIdIsRejected() {
        assertThat(InputValidation.checkId("id", "5f0c2f7e-8a9b_1.2")).isNotEmpty();
        assertThatThrownBy(() -> InputValidation.checkId("id", "")).isInstanceOf(InvalidInput.class);
        assertThat(InputValidation.checkId("id", "Z".repeat(64))).isNotEmpty();
        assertThatThrownBy(() -> InputValidation.checkId("id", "pão")).isInstanceOf(InvalidInput.class);
        assertThatThrownBy(() -> InputValidation.checkId("id", "a b")).isInstanceOf(InvalidInput.class);
        assertThatThrownBy(() -> InputValidation.checkId("id", "x".repeat(65))).isInstanceOf(InvalidInput.class);
        assertThatThrownBy(() -> InputValidation.checkId("id", "../x")).isInstanceOf(InvalidInput.class);
    }

    @Test
    void cnpjHasTwelveLettersOrDigitsAndTwoDigits() {
        assertThat(InputValidation.parseCnpj("11111111000101")).isEqualTo("11111111000101");
        assertThat(InputValidation.parseCnpj("11.111.111/0001-01")).isEqualTo("11111111000101");
        assertThat(InputValidation.parseCnpj("12.abc.345/01de-35")).isEqualTo("12ABC34501DE35");
        assertThatThrownBy(() -> InputValidation.parseCnpj("1111111100010")).isInstanceOf(InvalidInput.class);
        assertThatThrownBy(() -> InputValidation.parseCnpj("12ABC34501DE3X")).isInstanceOf(InvalidInput.class);
    }
}
