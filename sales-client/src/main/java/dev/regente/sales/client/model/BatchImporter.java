package dev.regente.sales.client.model;

import dev.regente.sales.file.DuplicateFinder;
import dev.regente.sales.file.SaleBatch;
import dev.regente.sales.file.SalesFile;
import dev.regente.sales.file.model.BadLine;
import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.file.model.SaleVisitor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Records the sales of a file in batches. A batch is recorded completely or not at all. No sale is recorded twice,
 * however often the import is repeated. All calls block until the servers respond.
 */
public final class BatchImporter implements SaleVisitor<SalesException> {
    private static final int MAX_REJECTED = 10_000;

    private final SalesClient client;
    private final String file;
    private final UUID importId;
    private final boolean skipBad;
    private final DuplicateFinder duplicates;
    private final boolean includeSimilar;
    private final Consumer<BadLine> onSkippedLine;
    private final IntConsumer progress;
    private final List<SaleRow> batch = new ArrayList<>();
    private final List<BadLine> unreported = new ArrayList<>();
    private final List<BadLine> rejected = new ArrayList<>();
    private int rejectedCount;
    private int recorded;
    private int repeated;
    private int unsent;

    /**
     * Creates an importer for one file.
     *
     * @param importId the id with which the whole import can be voided later
     * @param file the file name to show to users
     * @param skipBad true to skip lines that the server rejects, false to stop at the first rejected batch
     * @param duplicates the finder that tells which sales the servers have already recorded
     * @param includeSimilar whether to record a sale even if a recorded sale with another id has the same date, store,
     *     seller and amount
     * @param onSkippedLine receives every line that is left out, in the order of the file
     * @param progress is called with the number of rows processed since its previous call
     */
    public BatchImporter(
            SalesClient client,
            UUID importId,
            String file,
            boolean skipBad,
            DuplicateFinder duplicates,
            boolean includeSimilar,
            Consumer<BadLine> onSkippedLine,
            IntConsumer progress) {
        this.client = client;
        this.importId = importId;
        this.file = file;
        this.skipBad = skipBad;
        this.duplicates = duplicates;
        this.includeSimilar = includeSimilar;
        this.onSkippedLine = onSkippedLine;
        this.progress = progress;
    }

    @Override
    public void onSale(SaleRow row) throws SalesException {
        Optional<SaleRow> one = duplicates.selectSaleToRecord(row, includeSimilar);
        if (one.isEmpty()) {
            unsent++;
            progress.accept(1);
            return;
        }
        batch.add(one.get());
        if (batch.size() == SaleBatch.SIZE) {
            flush();
        }
    }

    @Override
    public void onInvalidLine(BadLine line) {
        unreported.add(line);
        if (unreported.size() == SaleBatch.SIZE) {
            reportBadLines();
        }
    }

    private void reportBadLines() {
        unreported.sort(Comparator.comparingInt(BadLine::line));
        unreported.forEach(onSkippedLine);
        unreported.clear();
    }

    /**
     * Sends the buffered sales. Call this after the last line.
     *
     * @throws SalesException if the import must stop; sales recorded before stay recorded
     */
    public void flush() throws SalesException {
        List<SaleRow> rows = List.copyOf(batch);
        batch.clear();
        try {
            sendBatch(rows);
        } finally {
            reportBadLines();
        }
        progress.accept(rows.size());
    }

    private void sendBatch(List<SaleRow> rows) throws SalesException {
        List<SaleRow> remaining = rows;
        while (!remaining.isEmpty()) {
            try {
                Receipt receipt = client.recordBatch(new SaleBatch(remaining), importId, file);

                int already = receipt.countAlreadyRecorded(remaining.size());
                repeated += already;
                recorded += remaining.size() - already;
                return;
            } catch (SalesException e) {
                remaining = recoverFromRejectedBatch(remaining, e);
            }
        }
    }

    /**
     * Reacts to the server's rejection of a batch, and returns the rows to send again. Usually these are the rows to
     * which the server did not object. If the batch is too large, this method sends it in two halves and returns
     * no rows.
     *
     * @throws SalesException if the import must stop
     */
    private List<SaleRow> recoverFromRejectedBatch(List<SaleRow> rows, SalesException e) throws SalesException {
        if (e.reason().equals("too-large") && rows.size() > 1) {
            // The server limits the size of a request in bytes, so send the batch in two halves.
            sendBatch(rows.subList(0, rows.size() / 2));
            sendBatch(rows.subList(rows.size() / 2, rows.size()));
            return List.of();
        }
        return removeRejectedRows(rows, e);
    }

    private List<SaleRow> removeRejectedRows(List<SaleRow> rows, SalesException e) throws SalesException {
        List<BadLine> faults = toBadLines(rows, e);
        unreported.addAll(faults);
        rejectedCount += faults.size();
        if (rejected.size() < MAX_REJECTED) {
            rejected.addAll(faults);
        }
        if (faults.isEmpty() || !skipBad) {
            throw e;
        }
        Set<Integer> wrong = new HashSet<>();
        faults.forEach(fault -> wrong.add(fault.line()));
        return rows.stream().filter(row -> !wrong.contains(row.line())).toList();
    }

    private static List<BadLine> toBadLines(List<SaleRow> rows, SalesException e) {
        return e.faults().stream()
                .filter(fault -> fault.place() >= 0 && fault.place() < rows.size())
                .map(fault -> {
                    SaleRow row = rows.get(fault.place());
                    return fault.reason().equals("other-content") && SalesFile.isGeneratedId(row.id())
                            ? new BadLine(
                                    row.line(),
                                    "recorded-otherwise",
                                    "an earlier import recorded this line with different values, such as another seller; ask a manager to import the file",
                                    row.text())
                            : new BadLine(row.line(), fault.reason(), fault.detail(), row.text());
                })
                .toList();
    }

    /** Returns the number of sales that this import has recorded. */
    public int recordedCount() {
        return recorded;
    }

    /**
     * Returns the number of sales that were not recorded again because the servers already had them. This includes
     * sales that were left out because a recorded sale has the same date, store, seller and amount.
     */
    public int alreadyRecordedCount() {
        return repeated + unsent - stayVoidedCount();
    }

    /** Returns the number of lines that were left out because their sales were voided by themselves. */
    public int stayVoidedCount() {
        return includeSimilar ? 0 : Math.min(unsent, duplicates.voidedAloneCount());
    }

    /**
     * Returns the lines that the server rejected. No more are added once the list has {@link #MAX_REJECTED} entries.
     */
    public List<BadLine> rejectedLines() {
        return List.copyOf(rejected);
    }

    /** Returns the number of lines that the server rejected, which may exceed the size of {@link #rejectedLines}. */
    public int rejectedCount() {
        return rejectedCount;
    }
}
