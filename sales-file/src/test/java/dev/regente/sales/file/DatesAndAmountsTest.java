package dev.regente.sales.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.table.AmountParser;
import dev.regente.sales.table.ParsedDate;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The formats of dates and amounts in files. */
class DatesAndAmountsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-11-02",
                "2026/11/2",
                "2026-11-02 23:35:10",
                "2026-11-02T23:10:00.123-03:00",
                "2026-11-02T00:00:00Z",
                "20261102",
                "46328",
                "46328,6041666667",
                "2 de novembro de 2026",
                "Segunda-feira, 2 de Novembro de 2026",
                "seg., 2 de nov. de 2026",
                "02-nov-26",
                "2/nov/2026",
                "Nov 2, 2026",
                "November 2nd, 2026",
                "Mon, 2 Nov 2026 10:00:00 -0300",
                "\u00A02 NOV 2026\u00A0"
            })
    void unambiguousDateIsParsed(String text) {
        LocalDate day = LocalDate.of(2026, 11, 2);

        assertThat(ParsedDate.parseCell(text, false, ZoneId.systemDefault())).contains(new ParsedDate(day, day));
    }

    /** At 01:00 UTC it is still the day before in São Paulo. */
    @ParameterizedTest
    @CsvSource({
        "Z, 1",
        "UTC, 1",
        "GMT, 1",
        "+00, 1",
        "+00:00, 1",
        "GMT+0000 (Coordinated Universal Time), 1",
        "UTC+0, 1",
        "-03, 2",
        "-03:00, 2",
        "BRT, 2",
        "GMT-3, 2",
        "GMT-0300 (Brasilia Standard Time), 2",
        "UTC-03:00, 2",
        "GMT+05:30, 2"
    })
    void onlyTimeInUtcIsConvertedToLocalDay(String zone, int dayOfMonth) {
        LocalDate day = LocalDate.of(2026, 11, dayOfMonth);

        assertThat(ParsedDate.parseCell("2026-11-02 01:00:00 " + zone, false, ZoneId.of("America/Sao_Paulo")))
                .contains(new ParsedDate(day, day));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "02/11/2026",
                "2/11/26",
                "02.11.2026",
                "02-11-2026",
                "02112026",
                "2112026",
                "02/11/2026 14:35",
                "2/11/2026 às 14h35",
                "2/11/2026 3:04 PM"
            })
    void ambiguousDateKeepsBothMeanings(String text) {
        assertThat(ParsedDate.parseCell(text, false, ZoneId.systemDefault()))
                .contains(new ParsedDate(LocalDate.of(2026, 11, 2), LocalDate.of(2026, 2, 11)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "02/11",
                "nov/2026",
                "31/02/2026",
                "2026-02-30",
                "26-11-02",
                "26/11/02",
                "12",
                "99999",
                "ontem",
                "14:35"
            })
    void otherTextIsNotADate(String text) {
        assertThat(ParsedDate.parseCell(text, false, ZoneId.systemDefault())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1234,5        | 1234.50",
                "R$ 1.234,50   | 1234.50",
                "1.234,50 R$   | 1234.50",
                "R$1,234.50    | 1234.50",
                "1 234,50      | 1234.50",
                "1\u00A0234,50 | 1234.50",
                "1.234.567     | 1234567.00",
                "BRL 10        | 10.00",
                "10,00 reais   | 10.00",
                "199.9000      | 199.90",
                "17.700000000000003 | 17.70",
                "-12,299999999999999 | -12.30",
                "0.9999999999999999 | 1.00",
                "0.10000000000002274 | 0.10",
                "12345678.899999999 | 12345678.90",
                ",50           | 0.50",
                "-5,00         | -5.00",
                "R$ -5,00      | -5.00",
                "5,00-         | -5.00",
                "(5,00)        | -5.00",
                "\u22125,00    | -5.00"
            })
    void amountIsParsedWithCurrencyGroupingAndSign(String text, BigDecimal amount) {
        assertThat(AmountParser.parse(text, AmountParser.Decimals.UNKNOWN)).contains(amount);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "1.234",
                "1,234",
                "US$ 5",
                "5 €",
                "1e3",
                "5,00E+00",
                "--5",
                "1.23.4",
                "123456789",
                "10 50",
                "3.3049",
                "3.300001",
                "3.3333333333333335",
                "99999999.999999999"
            })
    void invalidOrAmbiguousAmountIsRejected(String text) {
        assertThat(AmountParser.parse(text, AmountParser.Decimals.UNKNOWN)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1.234,COMMA,1234.00", "'1,234',POINT,1234.00"})
    void decimalSeparatorOfFileResolvesAmbiguousAmount(String text, AmountParser.Decimals decimals, BigDecimal amount) {
        assertThat(AmountParser.parse(text, decimals)).contains(amount);
    }
}
