package dev.regente.examples.atm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.examples.kit.Refusal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MoneyTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    50             | 5000
                    50,5           | 5050
                    50.00          | 5000
                    R$ 50          | 5000
                    r$50,10        | 5010
                    1.234,56       | 123456
                    1,234.56       | 123456
                    R$ 1.234.567,89| 123456789
                    0,01           | 1
                    """)
    void typedAmountIsParsed(String typed, long cents) {
        assertThat(Money.parseCents(typed)).isEqualTo(cents);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "x", "-5", "1e9", "0", "1,005", "1.234", "1.23.45", "1.234.56", "5 reais", "12345678901"})
    void invalidOrAmbiguousAmountIsRejected(String typed) {
        assertThatThrownBy(() -> Money.parseCents(typed)).isInstanceOf(Refusal.class);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"5|R$ 0,05", "100000|R$ 1.000,00", "123456789|R$ 1.234.567,89", "99999|R$ 999,99"})
    void amountIsDisplayedWithThousandsSeparators(long cents, String shown) {
        assertThat(Money.formatForDisplay(cents)).isEqualTo(shown);
    }
}
