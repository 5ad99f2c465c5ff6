package dev.regente.sales.database;

import dev.regente.sales.domain.Sale;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds out whether restoring a voided import would count sales twice, because a later import has valid sales with the
 * same date, store, seller, amount and product. The first step of a restore checks the whole import. Each later step
 * checks its own sales, so a file that is imported meanwhile still stops the restore before a sale counts twice.
 */
record RepeatedImportCheck(StatementRunner statements, String id, Sale.Voiding voided) {
    private static final String LATER_PARTS =
            " import_parts JOIN imports ON imports.id = import_id WHERE import_id <> ? AND at_millis >= ?";

    private record StoreDay(String store, String date) {}

    private record Content(String seller, long cents, String product) {}

    private record Candidate(long seq, Content content) {}

    /** Returns whether the restore must stop before it changes the sales of {@code step}. */
    boolean findsSales(List<Sale> step) {
        long[] later = statements
                .queryFirst(
                        "SELECT COALESCE(MIN(first_seq), 0), COALESCE(MAX(last_seq), -1) FROM" + LATER_PARTS,
                        row -> new long[] {row.getLong(1), row.getLong(2)},
                        id,
                        voided.atMillis())
                .orElseThrow();
        if (later[1] < later[0] || step.isEmpty()) {
            return false;
        }
        return hasBegun(step.get(0)) ? findsInStep(step, later[0], later[1]) : findsInWholeImport();
    }

    /** Sales are voided and restored in their order, so only a restore leaves a valid one before a voided one. */
    private boolean hasBegun(Sale next) {
        return statements.hasRows(
                "SELECT 1 FROM import_parts JOIN sales ON seq BETWEEN first_seq AND last_seq WHERE import_id = ?"
                        + " AND seq < (SELECT seq FROM sales WHERE id = ?) AND voided_by IS NULL LIMIT 1",
                id,
                next.id());
    }

    private boolean findsInWholeImport() {
        String content = "SELECT date, store, seller, sales.cents, product FROM sales"
                + " JOIN import_parts ON seq BETWEEN first_seq AND last_seq ";
        return statements.hasRows(
                content + "WHERE import_id = ? AND voided_at = ? INTERSECT " + content
                        + "JOIN imports ON imports.id = import_id"
                        + " WHERE import_id <> ? AND at_millis >= ? AND sales.voided_by IS NULL LIMIT 1",
                id,
                voided.atMillis(),
                id,
                voided.atMillis());
    }

    private boolean findsInStep(List<Sale> step, long firstSeq, long lastSeq) {
        Map<StoreDay, Set<Content>> contents = step.stream()
                .collect(Collectors.groupingBy(
                        sale -> new StoreDay(sale.store(), sale.date().toString()),
                        Collectors.mapping(
                                sale -> new Content(sale.seller().digits(), sale.cents(), sale.product()),
                                Collectors.toSet())));
        return contents.entrySet().stream()
                .flatMap(day -> listValidSales(day.getKey(), firstSeq, lastSeq).stream()
                        .filter(sale -> day.getValue().contains(sale.content())))
                .anyMatch(sale -> statements.hasRows(
                        "SELECT 1 FROM" + LATER_PARTS + " AND ? BETWEEN first_seq AND last_seq LIMIT 1",
                        id,
                        voided.atMillis(),
                        sale.seq()));
    }

    private List<Candidate> listValidSales(StoreDay day, long firstSeq, long lastSeq) {
        return statements.queryAll(
                "SELECT seq, seller, cents, product FROM sales"
                        + " WHERE store = ? AND date = ? AND seq BETWEEN ? AND ? AND voided_by IS NULL",
                row -> new Candidate(row.getLong(1), new Content(row.getString(2), row.getLong(3), row.getString(4))),
                day.store(),
                day.date(),
                firstSeq,
                lastSeq);
    }
}
