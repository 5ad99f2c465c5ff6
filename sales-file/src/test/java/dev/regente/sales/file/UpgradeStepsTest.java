package dev.regente.sales.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.file.RecordedSales.Recorded;
import dev.regente.sales.file.RecordedSales.State;
import java.io.IOException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Follows the steps of {@code docs/upgrading.md} that repair imports. Each test first leaves the sales as the earlier
 * release did. {@link WorkbookValuesTest} has the step for workbooks, and {@code ImportHistoriesIT} that for 0.13.
 */
class UpgradeStepsTest {
    private static final ZoneId SHOP = ZoneId.of("America/Sao_Paulo");
    private static final String IN_UTC = "Created (UTC),Amount,Till/";

    private final ImportedSales servers = new ImportedSales();

    /** A slash stands for a line break. */
    private DuplicateFinder importFile(String text, ZoneId zone, String... answers) throws IOException {
        return servers.importFile(Upload.check(
                text.replace('/', '\n').getBytes(UTF_8),
                Upload.HINTS.withZone(zone).withAnswers(Upload.TODAY.withAdded(List.of(answers)))));
    }

    private void importAll(String text, ZoneId zone) throws IOException {
        servers.includesSimilar = true;
        importFile(text, zone);
        servers.includesSimilar = false;
    }

    /** Returns the day of the month and the amount of each valid sale. */
    private List<String> sales() {
        return servers.sales.values().stream()
                .filter(sale -> sale.state() == State.VALID)
                .map(sale -> sale.date().substring(8) + " " + sale.amount())
                .sorted()
                .toList();
    }

    private void voidAlone(String amount) {
        servers.sales.replaceAll((id, sale) -> sale.amount().equals(amount)
                ? new Recorded(id, sale.date(), sale.store(), "", amount, State.VOIDED_ALONE, Set.of())
                : sale);
    }

    @Test
    void fileWithIdsIsRecordedAfterEachVoidAndCorrectionOfItsDates() throws IOException {
        String file = "Date,Amount,id/2026-03-DAY,10.00,first/2026-03-DAY,20.00,second";
        for (String day : List.of("05", "20", "11")) {
            servers.voidImports();
            importFile(file.replace("DAY", day), SHOP);
            importFile(file.replace("DAY", day), SHOP);

            assertThat(sales()).containsExactly(day + " 10.00", day + " 20.00");
        }
    }

    @Test
    void saleThatCameBackStaysAwayOnceItIsVoidedAgain() throws IOException {
        String monday = "Date,Amount/2026-03-02,10.00/2026-03-02,9000.00";
        String week = monday + "/2026-03-03,25.00";
        importFile(monday, SHOP);
        voidAlone("9000.00");
        importAll(week.replace("/2026-03-02,10.00", ""), SHOP);

        voidAlone("9000.00");
        importFile(week + "/2026-03-04,5.00", SHOP);

        assertThat(sales()).containsExactly("02 10.00", "03 25.00", "04 5.00");
    }

    @Test
    void eveningThatWasLeftOutOfAnExportCutInUtcIsRecordedByTheAnswerNone() throws IOException {
        String next = IN_UTC + "2026-03-03 01:00,30.00,1/2026-03-03 15:00,5.00,1";
        importFile(IN_UTC + "2026-03-02 15:00,30.00,1", SHOP);
        assertThat(importFile(next, SHOP).similarCount()).isEqualTo(1);

        importAll(next, SHOP);

        assertThat(sales()).containsExactly("02 30.00", "02 30.00", "03 5.00");
    }

    @Test
    void eveningThatWasLeftOutForTheNextDayIsRecordedByAgain() throws IOException {
        String monday = IN_UTC + "2026-03-02 15:00,5.00,1/2026-03-03 01:00,30.00,1";
        importFile(monday, SHOP);
        servers.sales.values().removeIf(sale -> sale.amount().equals("30.00"));
        importFile(IN_UTC + "2026-03-03 15:00,30.00,1", SHOP);

        importFile(monday, SHOP);

        assertThat(sales()).containsExactly("02 30.00", "02 5.00", "03 30.00");
    }

    @Test
    void salesOfTwoTillsThatWereDatedInUtcGetTheShopsDayAndAreNotDoubled() throws IOException {
        String first = IN_UTC + "2026-03-02 15:00,5.00,1/2026-03-03 01:00,30.00,1";
        String second = IN_UTC + "2026-03-03 01:10,30.00,2";
        importFile(first, ZoneOffset.UTC);
        importAll(second, ZoneOffset.UTC);

        servers.voidImports();
        importFile(first, SHOP);
        importAll(second, SHOP);
        importFile(first + "/2026-03-03 15:00,7.00,1", SHOP);

        assertThat(sales()).containsExactly("02 30.00", "02 30.00", "02 5.00", "03 7.00");
    }

    @Test
    void importUnderOneStoreIsVoidedBeforeItsLinesGetTheirOwn() throws IOException {
        String file = "id_loja,Date,Amount/sul,2026-03-02,5.00/centro,2026-03-02,7.00";
        importFile(file, SHOP);

        servers.voidImports();
        importFile(file, SHOP, "column=store=id_loja");
        importFile(file + "/sul,2026-03-03,9.00", SHOP, "column=store=id_loja");

        assertThat(sales()).containsExactly("02 5.00", "02 7.00", "03 9.00");
    }

    @Test
    void orderWhoseRefundWasIgnoredIsCorrectedByAVoid() throws IOException {
        String file = "Order,Date,Order total,Amount refunded/7,2026-03-02,30.00,0.00/7,2026-03-02,30.00,10.00";
        importFile(file, SHOP, "column=ignore=Amount refunded");
        assertThat(importFile(file, SHOP).changedCount()).isEqualTo(1);

        servers.voidImports();
        importFile(file, SHOP);

        assertThat(sales()).containsExactly("02 20.00");
    }
}
