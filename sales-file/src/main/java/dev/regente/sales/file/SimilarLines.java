package dev.regente.sales.file;

import dev.regente.sales.file.id.SaleIdGenerator;
import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.table.ImportAnswers;
import java.util.ArrayList;
import java.util.List;

/** What users are told about the lines that {@link DuplicateFinder} finds similar to recorded sales. */
public final class SimilarLines {
    /** A line's number, and the beginning of its text. */
    public record Example(int line, String text) {}

    /** An export usually has its new sales at one end and the recorded ones at the other, so both ends are shown. */
    private static final int EXAMPLES_PER_END = 3;

    private final List<Example> examples = new ArrayList<>();
    private int newIdCount;

    /** Keeps only the first and the last rows. Their texts are cut, because a small workbook can have very long ones. */
    void add(SaleRow row, boolean hasVoidedId) {
        if (examples.size() == 2 * EXAMPLES_PER_END) {
            examples.remove(EXAMPLES_PER_END);
        }
        examples.add(new Example(row.line(), ImportAnswers.toDisplayText(row.text())));
        newIdCount += hasVoidedId || SaleIdGenerator.isGenerated(row.id()) ? 0 : 1;
    }

    /** Returns the first and the last few lines. */
    public List<Example> examples() {
        return List.copyOf(examples);
    }

    /**
     * Returns how many lines have an id of their own that the servers do not have. They are different sales, unless a
     * seller or another file has recorded them under other ids.
     */
    public int newIdCount() {
        return newIdCount;
    }
}
