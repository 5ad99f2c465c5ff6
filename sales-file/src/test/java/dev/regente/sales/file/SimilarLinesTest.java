package dev.regente.sales.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.file.model.SaleRow;
import org.junit.jupiter.api.Test;

class SimilarLinesTest {
    @Test
    void onlyTheBeginningsOfTheFirstAndLastRowsAreKept() {
        SimilarLines kept = new SimilarLines();
        for (int line = 1; line <= 9; line++) {
            SaleRow row = new SaleRow(line, "a", "s1", "5.00", null, null, null, null, "x".repeat(40_000), null);
            kept.add(row, false);
        }

        assertThat(kept.examples()).map(SimilarLines.Example::line).containsExactly(1, 2, 3, 7, 8, 9);
        assertThat(kept.examples()).map(row -> row.text().length()).containsOnly(100);
    }
}
