package dev.regente.sales.database;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** Reads a page of sales. The search begins at the page's cursor, so all pages of a list cost the same. */
record SalePages(StatementRunner statements, SaleFilter filter) {
    List<SalesView.ListedSale> read(int limit) {
        LocalDate from = filter.period().from();
        LocalDate to = filter.period().to();
        SaleFilter.Cursor after = filter.after()
                .filter(cursor -> !cursor.date().isAfter(to))
                .orElse(new SaleFilter.Cursor(to, Long.MAX_VALUE));
        if (after.date().isBefore(from)) {
            return List.of();
        }
        String day = after.date().toString();
        if (!statements.isSqlite()) {
            // With outdated statistics, as after a large import, PostgreSQL would sort all remaining sales.
            statements.executeUpdate("SET LOCAL enable_sort = off");
            return select(limit, "date >= ? AND (date, seq) < (?, ?)", from.toString(), day, after.seq());
        }
        // SQLite searches an index by the sequence number only within one date.
        List<SalesView.ListedSale> page = new ArrayList<>(select(limit, "date = ? AND seq < ?", day, after.seq()));
        page.addAll(select(limit - page.size(), "date >= ? AND date < ?", from.toString(), day));
        return page;
    }

    private List<SalesView.ListedSale> select(int limit, String range, Object... bounds) {
        StringBuilder sql = new StringBuilder(SalesView.SALE + "WHERE " + range);
        List<Object> values = new ArrayList<>(List.of(bounds));
        BiConsumer<SalesView.Scope, String> restrict = (scope, id) -> {
            sql.append(scope.salesCondition);
            values.add(id);
        };
        filter.seller().ifPresent(seller -> restrict.accept(SalesView.Scope.SELLER, seller.digits()));
        filter.store().ifPresent(store -> restrict.accept(SalesView.Scope.STORE, store));
        filter.chain().ifPresent(chain -> restrict.accept(SalesView.Scope.CHAIN, chain));
        filter.voided().ifPresent(voided -> sql.append(" AND voided_by IS " + (voided ? "NOT NULL" : "NULL")));
        values.add(limit);
        return statements.queryAll(
                sql + " ORDER BY date DESC, seq DESC LIMIT ?", SalesView::readListedSale, values.toArray());
    }
}
