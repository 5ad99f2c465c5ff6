package dev.regente.sales.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.file.model.SaleRow;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SimilarLinesTest {
    @Test
    void onlyTheBeginningsOfTheFirstAndLastRowsAreKept() {
        List<SaleRow> kept = new ArrayList<>();
        for (int line = 1; line <= 9; line++) {
            SaleRow row = new SaleRow(line, null, "s1", "5.00", null, null, null, null, "x".repeat(40_000), null);
            SimilarLines.addKeepingEnds(kept, row, 2);
        }

        assertThat(kept).map(SaleRow::line).containsExactly(1, 2, 8, 9);
        assertThat(kept).map(row -> row.text().length()).containsOnly(300);
    }
}
