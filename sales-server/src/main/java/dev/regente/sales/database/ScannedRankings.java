package dev.regente.sales.database;

import dev.regente.sales.database.SalesView.RankingRow;
import dev.regente.sales.database.SalesView.Scope;
import dev.regente.sales.database.SalesView.Total;
import dev.regente.sales.domain.Period;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Builds the rankings that the {@linkplain RunningTotals running totals} do not cover, by reading every sale of the
 * period. It remembers the latest results, so that a repeated report reads only the sales that were recorded since.
 * After a voiding it reads the period again. Thread-safe; an instance serves one database.
 */
public final class ScannedRankings {
    private static final int MAX_REMEMBERED = 64;
    private static final int MAX_REMEMBERED_ROWS = 500;

    /** With more new sales than this, the period is read again, because it may have fewer. */
    private static final int MAX_NEW_SALES = 100_000;

    /** The sales after a sequence number. The upper bound and the limit make both databases use the primary key. */
    private static final String NEW_SALES =
            "(SELECT * FROM sales WHERE seq > ? AND seq <= ? LIMIT " + MAX_NEW_SALES + ") sales";

    /** The order of the databases, which compare texts byte by byte. */
    private static final Comparator<RankingRow> ORDER = Comparator.comparingLong(
                    (RankingRow row) -> -row.total().cents())
            .thenComparing(row -> row.name().getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned)
            .thenComparing(RankingRow::id);

    /** The field by which sales are grouped. Sales without it are left out. */
    public enum GroupBy {
        /** Groups by the payment method. */
        PAYMENT("payment, payment", " WHERE payment IS NOT NULL"),
        /** Groups by the customer. */
        CUSTOMER("customer, customer", " WHERE customer IS NOT NULL"),
        /** Groups by the seller. */
        SELLER("seller, users.name", ", users WHERE users.cpf = seller");

        private final String columns;
        private final String where;

        GroupBy(String columns, String where) {
            this.columns = columns;
            this.where = where;
        }
    }

    /** A ranking of the sales of one seller, store or chain, or of the whole business. */
    public record Query(GroupBy field, Scope scope, String id, Period period) {}

    /** A complete ranking, with the log index, the last sale and the running total at which it was valid. */
    private record Result(List<RankingRow> rows, long entry, long lastSequenceNumber, Total total) {}

    /** The latest results, the least recently used first. */
    private final Map<Query, Result> results = new LinkedHashMap<>();

    /** Returns up to {@code limit} groups, sorted by descending sum and then by name. */
    public List<RankingRow> rank(SalesView view, Query query, int limit) {
        Total total = view.sumSales(query.scope(), query.id(), query.period());
        Result earlier = find(query);
        List<RankingRow> rows = earlier != null && hasOnlyNewSales(view, query, earlier, total)
                ? merge(earlier.rows(), group(view, query, earlier.lastSequenceNumber(), MAX_NEW_SALES))
                : group(view, query, 0, Math.max(limit, MAX_REMEMBERED_ROWS + 1));
        remember(query, new Result(rows, view.appliedIndex(), view.queryLastSequenceNumber(), total));
        return rows.stream().limit(limit).toList();
    }

    private synchronized Result find(Query query) {
        return results.get(query);
    }

    private synchronized void remember(Query query, Result result) {
        results.remove(query);
        if (result.rows().size() <= MAX_REMEMBERED_ROWS && result.lastSequenceNumber() > 0) {
            results.put(query, result);
        }
        if (results.size() > MAX_REMEMBERED) {
            results.remove(results.keySet().iterator().next());
        }
    }

    /**
     * Returns whether nothing but new sales can have changed the ranking. The audit trail alone does not show that,
     * because it has one record for the many steps in which an import is voided or restored.
     */
    private static boolean hasOnlyNewSales(SalesView view, Query query, Result earlier, Total total) {
        if (view.appliedIndex() < earlier.entry()
                || view.queryLastSequenceNumber() - earlier.lastSequenceNumber() > MAX_NEW_SALES
                || view.statements.hasRows(
                        "SELECT 1 FROM audit WHERE entry > ? AND what <> 'import-batch' ORDER BY entry LIMIT 1",
                        earlier.entry())) {
            return false;
        }
        Total added = view.statements
                .queryFirst(
                        "SELECT COUNT(*), SUM(cents) FROM " + NEW_SALES + " WHERE " + buildCondition(query),
                        row -> new Total(row.getLong(1), row.getLong(2)),
                        listValues(query, earlier.lastSequenceNumber()))
                .orElseThrow();
        return add(earlier.total(), added).equals(total);
    }

    /** Ranks the sales after the sequence number {@code after}, or all sales if that is 0. */
    private static List<RankingRow> group(SalesView view, Query query, long after, int limit) {
        return view.statements.queryAll(
                "SELECT " + query.field().columns + ", COUNT(*), SUM(cents) FROM " + (after == 0 ? "sales" : NEW_SALES)
                        + query.field().where + " AND " + buildCondition(query)
                        + " GROUP BY 1, 2 ORDER BY 4 DESC, 2, 1 LIMIT " + limit,
                SalesView::readRankingRow,
                listValues(query, after));
    }

    private static String buildCondition(Query query) {
        return "voided_by IS NULL AND date BETWEEN ? AND ?" + query.scope().salesCondition;
    }

    private static Object[] listValues(Query query, long after) {
        List<Object> values = new ArrayList<>(after == 0 ? List.of() : List.of(after, after + MAX_NEW_SALES));
        values.add(query.period().from().toString());
        values.add(query.period().to().toString());
        if (query.scope() != Scope.NETWORK) {
            values.add(query.id());
        }
        return values.toArray();
    }

    private static List<RankingRow> merge(List<RankingRow> earlier, List<RankingRow> added) {
        Map<String, RankingRow> rows = new HashMap<>();
        Stream.concat(earlier.stream(), added.stream())
                .forEach(row -> rows.merge(
                        row.id(),
                        row,
                        (one, other) -> new RankingRow(one.id(), one.name(), add(one.total(), other.total()))));
        return rows.values().stream().sorted(ORDER).toList();
    }

    private static Total add(Total one, Total other) {
        return new Total(one.count() + other.count(), one.cents() + other.cents());
    }
}
