package dev.regente.sales.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CpfTest {

    @ParameterizedTest
    @ValueSource(strings = {"1234567890", "123456789012", "1234567890a", "123/456/789-01", "", "١٢٣٤٥٦٧٨٩٠١"})
    void cpfWithoutElevenDigitsIsRejected(String text) {
        assertThatThrownBy(() -> Cpf.parse(text))
                .isInstanceOf(InvalidInput.class)
                .hasMessage("a CPF must have exactly 11 digits");
    }

    @ParameterizedTest
    @ValueSource(strings = {"12345678901", " 123.456.789-01 ", "123456789-01"})
    void punctuationOfCpfIsRemoved(String text) {
        assertThat(Cpf.parse(text).digits()).isEqualTo("12345678901");
    }

    @ParameterizedTest
    @CsvSource({
        "12345678909, true",
        "11144477735, true",
        "12345678901, false",
        "23456789012, false",
        "34567890123, false",
        "45678901234, false",
        "56789012345, false",
        "12345678919, false",
        "12345678900, false",
        "11111111111, false",
        "00000000000, false",
    })
    void checkDigitsAreVerified(String digits, boolean valid) {
        assertThat(Cpf.parse(digits).hasValidCheckDigits()).isEqualTo(valid);
    }

    @Test
    void toStringShowsOnlyLastTwoDigits() {
        assertThat(new Cpf("12345678901")).hasToString("*********01");
    }
}
