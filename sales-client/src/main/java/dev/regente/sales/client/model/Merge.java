package dev.regente.sales.client.model;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.sales.file.BadLine;
import dev.regente.sales.file.ExportedSales;
import dev.regente.sales.file.SaleBatch;
import dev.regente.sales.file.SalesFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Records the exported sales whose ids the servers lack, under these ids. It never changes a recorded sale, so it can be interrupted and
 * repeated. Blocks its caller.
 *
 * <p>An export is sorted by date, so the recorded sales are fetched one day at a time. That only saves requests: the servers check the id
 * of every sale that is sent.
 */
public final class Merge {
    private static final int PAGE = 500;

    /** The most sales of one day that are kept in memory. */
    private static final int MAX_KNOWN = 200_000;

    /** Fits into a request even if all texts have their full length. */
    private static final int BATCH = 50;

    private record Known(int contentHash, boolean voided) {
        static Known of(JsonNode sale) {
            List<String> content = Stream.of(
                            "date", "store", "seller", "amount", "product", "note", "payment", "customer", "original")
                    .map(field -> sale.path(field).asText(""))
                    .toList();
            return new Known(content.hashCode(), sale.path("voided").asBoolean());
        }

        boolean hasContentOf(SalesFile.Row row) {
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
    private final Map<String, Known> known = new HashMap<>();
    private final List<SalesFile.Row> batch = new ArrayList<>();
    private String day = "";
    private int recorded;
    private int present;
    private int voided;

    /**
     * Creates a merge, which the servers list as one import.
     *
     * @param file the file name to show to users
     * @param dryRun true to count the missing sales without sending them
     * @param differences receives the lines that a person must look at
     */
    public Merge(SalesClient client, String file, boolean dryRun, Consumer<BadLine> differences) {
        this.client = client;
        this.file = file;
        this.dryRun = dryRun;
        this.differences = differences;
    }

    /** Merges one line. It may be sent only with {@link #flush}. */
    public void add(ExportedSales.Entry entry) throws SalesException {
        SalesFile.Row row = entry.sale();
        Known sale = lookUp(row);
        if (sale == null && entry.voided()) {
            voided++;
        } else if (sale == null) {
            batch.add(row);
            if (batch.size() == BATCH) {
                flush();
            }
        } else if (!sale.hasContentOf(row)) {
            report(row, "other-content", "another sale has this id; record this one under a new id");
        } else if (entry.voided() && !sale.voided()) {
            // the void may be lost, or undone since: only a manager knows
            report(row, "voided-in-file", "the file has this sale as voided, the servers as valid; see sales void");
        } else {
            present++;
        }
    }

    /** Returns the recorded sale with the id of a row, if it is of the same day; else null. */
    private Known lookUp(SalesFile.Row row) throws SalesException {
        if (!row.date().equals(day)) {
            fetch(row.date());
        }
        Known sale = known.get(row.id());
        return sale != null || known.size() < MAX_KNOWN
                ? sale
                : client.find("/api/sales/" + row.id()).map(Known::of).orElse(null);
    }

    private void fetch(String date) throws SalesException {
        day = date;
        known.clear();
        SalesQuery query = new SalesQuery(date, date, null, null, null, null, PAGE, null);
        while (query != null && known.size() < MAX_KNOWN) {
            JsonNode page = client.sales(query);
            page.path("sales").forEach(sale -> known.put(sale.path("id").asText(), Known.of(sale)));
            query = page.hasNonNull("next") ? query.after(page.path("next").asText()) : null;
        }
    }

    /** Sends the remaining sales; must be called after the last line. */
    public void flush() throws SalesException {
        while (!dryRun && !batch.isEmpty()) {
            try {
                Receipt receipt = client.sellAll(new SaleBatch(List.copyOf(batch)), importId, file);
                int already = receipt.recordedBefore(batch.size());
                present += already;
                recorded += batch.size() - already;
                batch.clear();
            } catch (SalesException e) {
                removeRefused(e);
            }
        }
        recorded += batch.size();
        batch.clear();
    }

    private void removeRefused(SalesException e) throws SalesException {
        List<SalesFile.Row> refused = new ArrayList<>();
        for (Fault fault : e.faults()) {
            if (fault.place() >= 0 && fault.place() < batch.size()) {
                refused.add(batch.get(fault.place()));
                report(batch.get(fault.place()), fault.reason(), fault.detail());
            }
        }
        if (!batch.removeAll(refused)) {
            throw e;
        }
    }

    private void report(SalesFile.Row row, String reason, String detail) {
        differences.accept(new BadLine(row.line(), reason, detail, row.text(), row.id()));
    }

    /** Returns the number of sales that were recorded, or that would be after a dry run. */
    public int recorded() {
        return recorded;
    }

    /** Returns the number of sales that the servers had already. */
    public int present() {
        return present;
    }

    /** Returns the number of voided sales that the servers lack; they are left out. */
    public int voided() {
        return voided;
    }
}
