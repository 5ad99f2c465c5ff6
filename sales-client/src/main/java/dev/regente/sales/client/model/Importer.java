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
 * Records the sales of a file in batches. A batch is recorded completely or not at all, and no sale twice, however
 * often the import is repeated. Blocks its caller.
 */
public final class Importer implements SaleVisitor<SalesException> {
    private static final int MAX_REJECTED = 10_000;

    private final SalesClient client;
    private final String file;
    private UUID importId;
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
    private boolean detailsOmitted;

    /**
     * @param importId the id for voiding the whole import later
     * @param file the file name to show to users
     * @param skipBad true to leave out lines that the server rejects, false to stop there
     * @param duplicates the sales that the servers have already
     * @param includeSimilar whether to record sales that look like others
     * @param onSkippedLine receives every line that is left out, in the order of the file
     * @param progress receives the number of further rows that have been processed
     */
    public Importer(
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
    public void sale(SaleRow row) throws SalesException {
        Optional<SaleRow> one = duplicates.toRecord(row, includeSimilar);
        if (one.isEmpty()) {
            repeated++;
            progress.accept(1);
            return;
        }
        batch.add(one.get());
        if (batch.size() == SaleBatch.SIZE) {
            flush();
        }
    }

    @Override
    public void bad(BadLine line) {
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
     * Sends the remaining sales; must be called after the last line.
     *
     * @throws SalesException if the import must stop; sales recorded before stay recorded
     */
    public void flush() throws SalesException {
        List<SaleRow> rows = List.copyOf(batch);
        batch.clear();
        try {
            send(rows);
        } finally {
            reportBadLines();
        }
        progress.accept(rows.size());
    }

    private void send(List<SaleRow> rows) throws SalesException {
        List<SaleRow> remaining = rows;
        while (!remaining.isEmpty()) {
            try {
                Receipt receipt = client.sellAll(new SaleBatch(remaining), importId, file);

                int already = receipt.recordedBefore(remaining.size());
                repeated += already;
                recorded += remaining.size() - already;
                return;
            } catch (SalesException e) {
                remaining = rowsToResend(remaining, e);
            }
        }
    }

    /**
     * Returns the rows of a rejected batch to send again, perhaps in an older format. Throws if the import must stop.
     */
    private List<SaleRow> rowsToResend(List<SaleRow> rows, SalesException e) throws SalesException {
        boolean unknownField = e.reason().equals("unknown-field");
        if (unknownField && importId != null) { // the first release does not group sales into imports
            importId = null;
            return rows;
        }
        if ((unknownField || e.reason().equals("old-node")) && rows.stream().anyMatch(SaleRow::hasDetails)) {
            detailsOmitted = true;
            return rows.stream().map(SaleRow::withoutDetails).toList();
        }
        if (unknownField) {
            String why = "a server is too old to record returns: upgrade every node";
            throw e.as(e.kind(), "old-node", List.of(why));
        }
        if (e.reason().equals("too-large") && rows.size() > 1) { // the server's limit is in bytes
            send(rows.subList(0, rows.size() / 2));
            send(rows.subList(rows.size() / 2, rows.size()));
            return List.of();
        }
        return withoutRejected(rows, e);
    }

    private List<SaleRow> withoutRejected(List<SaleRow> rows, SalesException e) throws SalesException {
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
                    return fault.reason().equals("other-content") && SalesFile.isGenerated(row.id())
                            ? new BadLine(
                                    row.line(),
                                    "recorded-otherwise",
                                    "an earlier import recorded this line with different values, such as another date",
                                    row.text())
                            : new BadLine(row.line(), fault.reason(), fault.detail(), row.text());
                })
                .toList();
    }

    /** Returns whether an older server accepted sales only without payment and customer. */
    public boolean detailsOmitted() {
        return detailsOmitted;
    }

    public int recorded() {
        return recorded;
    }

    /** Returns the number of sales that were recorded before, including similar ones that were left out. */
    public int repeated() {
        return repeated;
    }

    /** Returns the first lines that the server rejected. */
    public List<BadLine> rejected() {
        return List.copyOf(rejected);
    }

    public int rejectedCount() {
        return rejectedCount;
    }
}
