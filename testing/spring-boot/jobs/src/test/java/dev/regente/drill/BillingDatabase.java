package dev.regente.drill;

import dev.regente.support.Postgres;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * A new PostgreSQL server for one drill. All results are read from this database, not from what the instances report.
 */
final class BillingDatabase implements AutoCloseable {
    private final Postgres server =
            Postgres.start("shared_preload_libraries=pg_stat_statements", "track_commit_timestamp=on");
    private final SingleConnectionDataSource connection = new SingleConnectionDataSource(server.url(), true);
    private final JdbcTemplate jdbc = new JdbcTemplate(connection);

    /** A committed row of the billing table. */
    record Invoice(Instant due, Instant committed, String instance) {}

    /** A transaction that has written its invoice, and is still working. */
    record OpenRun(String instance, String transaction) {}

    BillingDatabase(Tool tool) throws IOException {
        jdbc.execute("CREATE EXTENSION pg_stat_statements");
        jdbc.execute("CREATE ROLE billing LOGIN SUPERUSER");
        // no unique key, so that a doubled run shows
        jdbc.execute("CREATE TABLE invoice (due TIMESTAMPTZ NOT NULL, instance TEXT NOT NULL)");
        jdbc.execute(tool.table);
    }

    /** Returns the URL for an instance, whose connections then carry its name. */
    String urlFor(String instance) {
        return "jdbc:postgresql://127.0.0.1:" + server.port() + "/postgres?ApplicationName=" + instance;
    }

    /** Returns the invoices in the order of their commits. */
    List<Invoice> invoices() {
        return jdbc.query(
                "SELECT due, pg_xact_commit_timestamp(xmin), instance FROM invoice ORDER BY 2",
                (row, number) -> new Invoice(
                        row.getTimestamp(1).toInstant(), row.getTimestamp(2).toInstant(), row.getString(3)));
    }

    Optional<OpenRun> openRun() {
        return jdbc
                .query(
                        "SELECT application_name, backend_xid::text FROM pg_stat_activity"
                                + " WHERE state = 'idle in transaction' AND query LIKE 'INSERT INTO invoice%'",
                        (row, number) -> new OpenRun(row.getString(1), row.getString(2)))
                .stream()
                .findFirst();
    }

    /** Returns "in progress", "committed" or "aborted". */
    String statusOf(OpenRun run) {
        return jdbc.queryForObject("SELECT pg_xact_status(?::xid8)", String.class, run.transaction());
    }

    /** Returns how many statements the server has executed for the instances, with BEGIN and COMMIT. */
    long statements() {
        return jdbc.queryForObject(
                "SELECT coalesce(sum(calls), 0) FROM pg_stat_statements WHERE userid = 'billing'::regrole", Long.class);
    }

    @Override
    public void close() throws IOException {
        connection.destroy();
        server.close();
    }
}
