package dev.regente.sales.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.table.UnusableFileException;
import java.io.IOException;
import java.util.Currency;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An import records amounts in the shop's currency, and no others, even with {@code --guess}. */
class CurrencyTest {
    private static void assertResult(byte[] file, String shop, String expected) throws IOException {
        for (List<String> answers : List.of(List.of("column=amount=#1"), List.of("column=amount=#1", "guess"))) {
            String result;
            try {
                result = Upload.check(
                                file,
                                Upload.HINTS
                                        .withCurrency(Currency.getInstance(shop))
                                        .withAnswers(Upload.TODAY.withAdded(answers)))
                        .result();
            } catch (UnusableFileException e) {
                result = e.reason();
            }
            assertThat(result).as("%s", answers).isEqualTo(expected);
        }
    }

    /** A slash stands for a line break. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BRL | Amount (€);Product/10,00;a                | file-currency
            BRL | Valor US$;Product/10,00;a                 | file-currency
            BRL | amount_usd;Product/10,00;a                | file-currency
            BRL | TotalEUR;Product/10,00;a                  | file-currency
            BRL | Importe (PEN);Product/10,00;a             | file-currency
            BRL | Amount (£);Currency/10,00;BRL             | file-currency
            BRL | Valores em €/Amount;Product/10,00;a       | file-currency
            BRL | Amount;Refunded (USD)/10,00;2,00          | file-currency
            BRL | Amount;Refunded (BRL)/10,00;2,00          | 1 sales, 8.00
            BRL | Valor (R$);Product/10,00;a                | 1 sales, 10.00
            BRL | Amount ($);Product/$10.00;a               | 1 sales, 10.00
            BRL | Valor real;Product/10,00;Euro 2024        | 1 sales, 10.00
            BRL | Amount;Fee (USD)/10,00;1,00               | 1 sales, 10.00
            BRL | Amount;Currency/10,00;USD                 | line 2 other-currency
            BRL | Amount;Currency/10,00;Real/5,00;zł        | line 3 other-currency
            BRL | Amount;Currency/10,00;$/5,00;986          | 2 sales, 15.00
            BRL | Amount;TX_CUR/10,00;ARS                   | asks currency TX_CUR
            BRL | Amount;Product/US$ 10,00;a                | line 2 other-currency
            BRL | Amount;Amount refunded/10,00;5,00 €       | line 2 other-currency
            EUR | Amount (€);Currency/10,00 €;Euro/-€2,50;EUR/EUR 1.000,00;€ | 3 sales, 1007.50
            EUR | Amount;Amount refunded/€10,00;€4,00       | 1 sales, 6.00
            EUR | Valor (R$);Product/10,00;a                | file-currency
            EUR | Amount;Product/R$ 10,00;a                 | line 2 other-currency
            EUR | Amount;Currency/10,00;BRL                 | line 2 other-currency
            USD | Amount (US$);Currency/$10.00;US Dollar    | 1 sales, 10.00
            CAD | Amount;Currency/10.00;US Dollar           | line 2 other-currency
            PLN | Amount;Product/10,00 zł;a                 | 1 sales, 10.00
            """)
    void columnsHeadingsAndTitlesNameCurrencies(String shop, String text, String expected) throws IOException {
        assertResult((text.replace('/', '\n') + "\n").getBytes(UTF_8), shop, expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BRL | #,##0.00\\ [$€-816]          | line 2 other-currency
            BRL | "£"#,##0.00                  | line 2 other-currency
            BRL | [$USD] 0.00                  | line 2 other-currency
            BRL | \\U\\S\\$ 0.00               | line 2 other-currency
            BRL | 0.00 [$zł-415]               | line 2 bad-amount
            BRL | [$R$-416] #,##0.00           | 1 sales, 10.00
            BRL | _-"R$"\\ * #,##0.00_-        | 1 sales, 10.00
            BRL | [$-416]#,##0.00;[Red]0.00    | 1 sales, 10.00
            BRL | "$"#,##0.00                  | 1 sales, 10.00
            BRL | _-* #,##0.00\\ _€_-          | 1 sales, 10.00
            EUR | #,##0.00\\ [$€-816]          | 1 sales, 10.00
            EUR | [$R$-416] #,##0.00           | line 2 other-currency
            """)
    void formatsOfCellsNameCurrencies(String shop, String format, String expected) throws IOException {
        String styles = "<numFmt numFmtId='164' formatCode='" + format
                + "'/><cellXfs><xf numFmtId='0'/><xf numFmtId='164'/></cellXfs>";
        String rows = Workbooks.HEADINGS + "<row><c s='1'><v>10</v></c></row>";

        assertResult(Workbooks.zip(Workbooks.parts(rows, "", styles)), shop, expected);
    }
}
