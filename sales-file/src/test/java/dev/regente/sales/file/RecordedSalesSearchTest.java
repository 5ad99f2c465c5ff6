package dev.regente.sales.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.file.RecordedSales.Recorded;
import dev.regente.sales.file.RecordedSales.State;
import dev.regente.sales.file.id.SuccessorId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordedSalesSearchTest {
    private final ImportedSales shop = new ImportedSales();

    private void record(String id, String date, String amount, State state) {
        shop.sales.put(id, new Recorded(id, date, "centro", "", amount, state, Set.of()));
    }

    /** The days between the lines are read in the small shops, and skipped in the large ones. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3, 40})
    void verdictsAndCostDoNotDependOnTheSalesBetweenTheLines(int salesPerDay) throws IOException {
        for (int i = 0; i < 365 * salesPerDay; i++) {
            record("other-" + i, LocalDate.of(2025, 1, 1).plusDays(i % 365).toString(), "9.99", State.VALID);
        }
        record("typed-early", "2025-01-01", "1.00", State.VALID);
        record("typed-late", "2025-12-31", "2.00", State.VALID);
        record("order-c", "2025-03-03", "3.00", State.VOIDED);
        record(SuccessorId.ofLine("order-c", 1), "2025-04-04", "3.00", State.VOIDED);
        record("order-d", "2025-01-02", "4.00", State.VOIDED);
        String file = """
                date,amount,id
                2025-01-01,1.00,order-a
                2025-12-31,2.00,order-b
                2025-12-31,3.00,order-c
                2025-12-31,4.00,order-d
                2025-12-31,2.00,order-e
                """;

        DuplicateFinder found = shop.importFile(Upload.check(file.getBytes(StandardCharsets.UTF_8), List.of()));

        assertThat(found.similarCount()).isEqualTo(2);
        assertThat(found.voidedCount()).isEqualTo(2);
        assertThat(shop.sales)
                .containsKeys(SuccessorId.ofLine("order-c", 2), SuccessorId.ofLine("order-d", 1), "order-e");
        assertThat(shop.readCount).isLessThan(1000);
    }
}
