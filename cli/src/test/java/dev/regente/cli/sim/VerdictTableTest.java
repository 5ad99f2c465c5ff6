package dev.regente.cli.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.cli.sim.VerdictRow.Verdict;
import dev.regente.sim.scenario.Expect;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** A new check or kind of expectation needs rows in the table that {@link VerdictTableIT} runs. */
class VerdictTableTest {
    @Test
    void eachCheckHasARightRunAndAWrongOne() throws IOException {
        List<VerdictRow> rows = VerdictRow.readAll();
        for (String check : VerdictRow.listChecks()) {
            assertThat(rows)
                    .filteredOn(row -> row.expectation().equals(check))
                    .extracting(VerdictRow::verdict)
                    .as(check)
                    .contains(Verdict.PASSES, Verdict.FAILS);
        }
    }

    @Test
    void whatAKindOfKernelPassesItCanAlsoFail() throws IOException {
        List<VerdictRow> rows = VerdictRow.readAll();
        assertThat(rows)
                .filteredOn(row -> row.verdict() == Verdict.PASSES && !row.isIdle())
                .allMatch(right -> rows.stream()
                        .anyMatch(wrong -> wrong.verdict() == Verdict.FAILS
                                && wrong.kind().equals(right.kind())
                                && wrong.expectation().equals(right.expectation())));
    }

    @Test
    void eachKindOfExpectationHasBothForEachKindOfKernel() throws IOException {
        List<VerdictRow> rows = VerdictRow.readAll();
        for (RecordComponent goal : Expect.Goals.class.getRecordComponents()) {
            String key = goal.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT) + ":";
            for (String kind : VerdictRow.KINDS.keySet()) {
                assertThat(rows)
                        .filteredOn(row ->
                                row.expectation().startsWith(key) && row.kind().equals(kind))
                        .extracting(VerdictRow::verdict)
                        .as("%s %s", key, kind)
                        .contains(Verdict.PASSES, Verdict.FAILS);
            }
        }
    }
}
