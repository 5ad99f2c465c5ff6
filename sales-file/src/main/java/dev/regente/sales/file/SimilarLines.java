package dev.regente.sales.file;

import dev.regente.sales.file.id.SaleIdGenerator;
import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.table.ImportAnswers;
import dev.regente.sales.table.TextNormalizer;
import java.util.ArrayList;
import java.util.List;

/** What users are told about the lines that {@link DuplicateFinder} finds similar to recorded sales. */
public final class SimilarLines {
    /** A line's number, and the beginning of its text. */
    public record Example(int line, String text) {}

    /** An export usually has its new sales at one end and the recorded ones at the other, so both ends are shown. */
    private static final int EXAMPLES_PER_END = 3;

    private final List<SaleRow> examples = new ArrayList<>();
    private final List<SaleRow> withRecordedIds = new ArrayList<>();
    private int newIdCount;
    private int voidedIdCount;

    void add(SaleRow row, boolean hasVoidedId) {
        addKeepingEnds(examples, row, EXAMPLES_PER_END);
        voidedIdCount += hasVoidedId ? 1 : 0;
        newIdCount += hasVoidedId || row.id() == null || SaleIdGenerator.isGenerated(row.id()) ? 0 : 1;
    }

    /** A line also counts as similar if its id is recorded with other content. It is shown if there is no other example. */
    void addWithRecordedId(SaleRow row) {
        addKeepingEnds(withRecordedIds, row, EXAMPLES_PER_END);
    }

    /**
     * Appends a row, and keeps only the first and the last {@code perEnd} rows. Its text is cut, because a small workbook
     * can have a very long one in every row.
     */
    static void addKeepingEnds(List<SaleRow> rows, SaleRow row, int perEnd) {
        if (rows.size() == 2 * perEnd) {
            rows.remove(perEnd);
        }
        rows.add(row.withText(TextNormalizer.truncate(row.text())));
    }

    /** Returns the first and the last few lines. */
    public List<Example> examples() {
        List<SaleRow> rows = examples.isEmpty() ? withRecordedIds : examples;
        return rows.stream()
                .map(row -> new Example(row.line(), ImportAnswers.toDisplayText(row.text())))
                .toList();
    }

    /**
     * Returns how many lines have an id of their own that the servers do not have. They are different sales, unless a
     * seller or another file has recorded them under other ids.
     */
    public int newIdCount() {
        return newIdCount;
    }

    /**
     * Returns how many lines have the id of a voided sale. They keep that id, so the servers do not record them even if
     * they are sent. A new id would be wrong: the similar sale may be this very line, recorded again after the void, and
     * each repetition of the import would then record it once more.
     */
    public int voidedIdCount() {
        return voidedIdCount;
    }
}
