package dev.regente.sales.database;

import dev.regente.sales.domain.Period;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** A database in which every report on a store runs a statement that never ends by itself. */
public record EndlessReports(SalesDataReader store, AtomicInteger running, int timeoutMillis)
        implements SalesDataReader {
    public EndlessReports(SalesDataReader store, AtomicInteger running) {
        this(store, running, 0);
    }

    @Override
    public <T> T read(Function<SalesView, T> query) {
        return store.read(view -> query.apply(new SalesView(view.statements) {
            @Override
            public Total sumSales(Scope scope, String id, Period period) {
                if (scope == Scope.STORE) {
                    running.incrementAndGet();
                    try {
                        if (!statements.isSqlite()) {
                            statements.executeUpdate("SET LOCAL statement_timeout = " + timeoutMillis);
                        }
                        statements.hasRows(
                                statements.isSqlite()
                                        ? "WITH RECURSIVE c(i) AS (SELECT 1 UNION ALL SELECT i FROM c) SELECT COUNT(*) FROM c"
                                        : "SELECT pg_sleep(3600)");
                    } finally {
                        running.decrementAndGet();
                    }
                }
                return super.sumSales(scope, id, period);
            }
        }));
    }

    @Override
    public long appliedIndex() {
        return store.appliedIndex();
    }

    @Override
    public void close() {
        store.close();
    }
}
