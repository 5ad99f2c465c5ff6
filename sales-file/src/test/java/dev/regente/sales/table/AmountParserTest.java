package dev.regente.sales.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.table.AmountParser.Decimals;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AmountParserTest {
    /** A bare number is parsed by a loop, and one with a currency by regular expressions. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "7",
                "007",
                "12.5",
                "12,5",
                "0.5",
                "12.50",
                "12,05",
                "1.234",
                "1,2,3",
                "1.2,30",
                "12.",
                ".5",
                ",50",
                "99999999.9",
                "100000000.9",
                "000000001.5",
                "12345678901234567890123"
            })
    void bareNumberIsReadLikeOneWithCurrency(String number) {
        for (Decimals decimals : Decimals.values()) {
            assertThat(AmountParser.parse(number, decimals)).isEqualTo(AmountParser.parse("R$ " + number, decimals));
        }
        assertThat(AmountParser.detectDecimalSeparator(number))
                .isEqualTo(AmountParser.detectDecimalSeparator("R$ " + number));
    }
}
