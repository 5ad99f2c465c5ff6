package dev.regente.sales.client.model;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.sales.file.SaleBatch;
import dev.regente.sales.file.SalesExportReader;
import dev.regente.sales.file.model.BadLine;
import dev.regente.sales.file.model.SaleRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Merges a file of exported sales into the sales recorded on the servers: each exported sale whose id is missing on the
 * servers is recorded under that id. Recorded sales are never changed, so a merge can be interrupted and repeated. All
 * calls block until the servers respond.
 *
 * <p>To find the missing sales, this class fetches the recorded sales one day at a time, which is efficient because an
 * export is sorted by date. The comparison only avoids sending sales that are already recorded: the servers still check
 * the id of every sale that is sent.
 */
public final class ExportMerger {
    private static final int PAGE = 500;

    /** The maximum number of sales of one day that are kept in memory. */
    private static final int MAX_KNOWN = 200_000;

    /**
     * The number of sales per batch. A batch of this size fits into one request even if all texts have their maximum
     * length.
     */
    private static final int BATCH = 50;

    private record RecordedSale(int contentHash, boolean voided) {
        static RecordedSale of(JsonNode sale) {
            List<String> content = Stream.of(
                            "date", "store", "seller", "amount", "product", "note", "payment", "customer", "original")
                    .map(field -> sale.path(field).asText(""))
                    .toList();
            return new RecordedSale(content.hashCode(), sale.path("voided").asBoolean());
        }

        boolean hasContentOf(SaleRow row) {
            List<String> content = Stream.of(
                            row.date(),
                            row.store(),
                            row.seller(),
                            row.amount(),
                            row.product(),
                            row.note(),
                            row.details().payment(),
                            row.details().customer(),
                            row.details().original())
                    .map(text -> Objects.requireNonNullElse(text, ""))
                    .toList();
            return content.hashCode() == contentHash;
        }
    }

    private final SalesClient client;
    private final String file;
    private final boolean dryRun;
    private final Consumer<BadLine> differences;
    private final UUID importId = UUID.randomUUID();
    private final Map<String, RecordedSale> known = new HashMap<>();
    private final List<SaleRow> batch = new ArrayList<>();
    private String day = "";
    private int recorded;
    private int present;
    private int voided;

    /**
     * Creates a merger for one file. The servers list the sales that it records as one import.
     *
     * @param file the file name to show to users
     * @param dryRun true to count the missing sales without sending them
     * @param differences receives the lines that conflict with a recorded sale or that the server rejects
     */
    public ExportMerger(SalesClient client, String file, boolean dryRun, Consumer<BadLine> differences) {
        this.client = client;
        this.file = file;
        this.dryRun = dryRun;
        this.differences = differences;
    }

    /** Merges one line. A missing sale may be buffered until {@link #flush} is called. */
    public void add(SalesExportReader.Entry entry) throws SalesException {
        SaleRow row = entry.sale();
        RecordedSale sale = findRecordedSale(row);
        if (sale == null && entry.voided()) {
            voided++;
        } else if (sale == null) {
            batch.add(row);
            if (batch.size() == BATCH) {
                flush();
            }
        } else if (!sale.hasContentOf(row)) {
            reportDifference(row, "other-content", "another sale has this id; record this one under a new id");
        } else if (entry.voided() && !sale.voided()) {
            // The sale is voided in the file but not on the servers. Either the servers have lost that change, or a
            // manager has restored the sale. Only a manager can decide which state is right.
            reportDifference(
                    row,
                    "voided-in-file",
                    "this sale is voided in the file but not on the servers; use 'sales void' if it should be voided"
                            + " there too");
        } else {
            present++;
        }
    }

    /**
     * Returns the recorded sale that has the id of {@code row}, or null if the row's day has no such sale. Fetches the
     * sales of that day first if necessary.
     */
    private RecordedSale findRecordedSale(SaleRow row) throws SalesException {
        if (!row.date().equals(day)) {
            loadSalesOfDay(row.date());
        }
        RecordedSale sale = known.get(row.id());
        return sale != null || known.size() < MAX_KNOWN
                ? sale
                : client.findResource("/api/sales/" + row.id())
                        .map(RecordedSale::of)
                        .orElse(null);
    }

    private void loadSalesOfDay(String date) throws SalesException {
        day = date;
        known.clear();
        SalesQuery query = new SalesQuery(date, date, null, null, null, null, PAGE, null);
        while (query != null && known.size() < MAX_KNOWN) {
            JsonNode page = client.fetchSales(query);
            page.path("sales").forEach(sale -> known.put(sale.path("id").asText(), RecordedSale.of(sale)));
            query = page.hasNonNull("next") ? query.withCursor(page.path("next").asText()) : null;
        }
    }

    /** Sends the buffered sales. Call this after the last line. */
    public void flush() throws SalesException {
        while (!dryRun && !batch.isEmpty()) {
            try {
                Receipt receipt = client.recordBatch(new SaleBatch(List.copyOf(batch)), importId, file);
                int already = receipt.countAlreadyRecorded(batch.size());
                present += already;
                recorded += batch.size() - already;
                batch.clear();
            } catch (SalesException e) {
                removeRefusedSales(e);
            }
        }
        recorded += batch.size();
        batch.clear();
    }

    private void removeRefusedSales(SalesException e) throws SalesException {
        List<SaleRow> refused = new ArrayList<>();
        for (RejectedSale fault : e.faults()) {
            if (fault.place() >= 0 && fault.place() < batch.size()) {
                refused.add(batch.get(fault.place()));
                reportDifference(batch.get(fault.place()), fault.reason(), fault.detail());
            }
        }
        if (!batch.removeAll(refused)) {
            throw e;
        }
    }

    private void reportDifference(SaleRow row, String reason, String detail) {
        differences.accept(new BadLine(row.line(), reason, detail, row.text(), row.id()));
    }

    /** Returns the number of sales that were recorded. In a dry run, it is the number that would have been recorded. */
    public int recordedCount() {
        return recorded;
    }

    /** Returns the number of sales that the servers had already. */
    public int alreadyRecordedCount() {
        return present;
    }

    /** Returns the number of voided sales in the file that the servers do not have. These sales are not recorded. */
    public int skippedVoidedCount() {
        return voided;
    }
}
