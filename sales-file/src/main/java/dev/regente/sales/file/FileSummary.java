package dev.regente.sales.file;

import dev.regente.sales.file.model.BadLine;
import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.file.model.SaleVisitor;
import dev.regente.sales.file.parse.EntryClassifier;
import dev.regente.sales.file.parse.SaleParser;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/**
 * Summarizes a file of sales before the sales are recorded. It visits each line, and collects the totals of each store,
 * the invalid lines, and the data that {@link DuplicateFinder} needs to recognize sales that are already recorded.
 */
public final class FileSummary implements SaleVisitor<RuntimeException> {
    /** The maximum number of invalid lines to keep; the others are only counted. */
    private static final int MAX_BAD_LINES = 10_000;

    private static final int MAX_NOTES = 20;

    /**
     * A remark for the user about how the file was read.
     *
     * @param word the key of the message
     * @param arguments the values to insert into the message
     */
    public record Note(String word, List<Object> arguments) {}

    /** The totals of a group of sales: their number, the sum of their amounts, and their first and last date. */
    public record Sum(int count, BigDecimal total, LocalDate from, LocalDate to) {
        static final Sum NONE = new Sum(0, BigDecimal.ZERO, LocalDate.MAX, LocalDate.MIN);

        Sum plus(BigDecimal amount, LocalDate day) {
            return plus(new Sum(1, amount, day, day));
        }

        Sum plus(Sum other) {
            return new Sum(
                    count + other.count,
                    total.add(other.total),
                    other.from.isBefore(from) ? other.from : from,
                    other.to.isAfter(to) ? other.to : to);
        }
    }

    private Sum all = Sum.NONE;
    private Sum returns = Sum.NONE;
    private final Map<String, Sum> stores = new TreeMap<>();
    private final List<BadLine> bad = new ArrayList<>();
    private final List<Note> notes = new ArrayList<>();
    private final DuplicateFinder duplicates;
    private final IntConsumer progress;
    private int badCount;
    private int voidedCount;
    private int skippedCount;
    private boolean damaged;

    /**
     * Creates an empty summary.
     *
     * @param today the date to assume for sales that have no date
     * @param manager whether the user is a manager, who may import the sales of several sellers
     * @param progress is called with the number of lines read since its previous call
     */
    public FileSummary(LocalDate today, boolean manager, IntConsumer progress) {
        duplicates = new DuplicateFinder(today, manager);
        this.progress = progress;
    }

    @Override
    public void onSale(SaleRow row) {
        progress.accept(1);
        LocalDate day = duplicates.add(row);
        BigDecimal amount = new BigDecimal(row.amount());
        all = all.plus(amount, day);
        returns = amount.signum() < 0 ? returns.plus(amount, day) : returns;
        stores.put(row.store(), stores.getOrDefault(row.store(), Sum.NONE).plus(amount, day));
        if (!damaged && SaleParser.hasSpreadsheetDamage(row)) {
            damaged = true;
            onNote("damaged", row.line());
        }
    }

    @Override
    public void onInvalidLine(BadLine line) {
        progress.accept(1);
        if (line.reason().equals(EntryClassifier.ZERO_AMOUNT)) {
            return; // reported as a note instead
        }
        if (line.reason().equals(EntryClassifier.VOIDED)) {
            voidedCount++;
            return;
        }
        if (line.reason().equals(EntryClassifier.SKIPPED)) {
            skippedCount++;
            return;
        }
        badCount++;
        if (bad.size() < MAX_BAD_LINES) {
            bad.add(new BadLine(line.line(), line.reason(), line.detail(), "", line.value()));
        }
    }

    @Override
    public void onNote(String word, Object... arguments) {
        if (notes.size() < MAX_NOTES) {
            notes.add(new Note(word, List.of(arguments)));
        }
    }

    /** Returns the totals of all stores together. */
    public Sum overallTotals() {
        return all;
    }

    /**
     * Returns the totals of the lines for returned goods, whose sum is negative. These lines are also included in
     * {@link #overallTotals}.
     */
    public Sum returnTotals() {
        return returns;
    }

    /** Returns the totals of each store, by store id. */
    public Map<String, Sum> totalsByStore() {
        return stores;
    }

    /** Returns the invalid lines, up to a limit. Their original text is omitted to save memory. */
    public List<BadLine> badLines() {
        return bad;
    }

    public int badLineCount() {
        return badCount;
    }

    /** Returns the number of sales that are marked as voided in the file; they are left out. */
    public int voidedCount() {
        return voidedCount;
    }

    /** Returns the number of lines that were left out because they contain a value that the user chose to skip. */
    public int skippedCount() {
        return skippedCount;
    }

    public List<Note> notes() {
        return notes;
    }

    /**
     * Returns the duplicate finder, which has seen all sales of the file. Its counts are valid only after {@link
     * DuplicateFinder#compareWithRecordedSales} has been called.
     */
    public DuplicateFinder duplicateFinder() {
        return duplicates;
    }
}
