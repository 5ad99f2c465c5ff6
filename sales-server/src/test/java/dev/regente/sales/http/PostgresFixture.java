package dev.regente.sales.http;

import dev.regente.sales.database.SalesDataReader;
import dev.regente.sales.database.SharedDatabase;
import dev.regente.sales.log.LocalLog;
import dev.regente.support.Postgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** A real PostgreSQL for the tests of this JVM, and HTTP servers that use it, each with its own schema. */
public final class PostgresFixture {
    private static final long TOKEN = 1;
    private static final AtomicInteger SCHEMAS = new AtomicInteger();
    private static Postgres postgres;

    private PostgresFixture() {}

    /** Starts PostgreSQL once; skips the tests where it cannot run. */
    public static synchronized void start() {
        if (postgres != null) {
            return;
        }
        try {
            postgres = Postgres.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A store in a new schema. */
    public static SharedDatabase database() {
        return SharedDatabase.open(url(), "test");
    }

    /** The URL of a new schema. */
    public static String url() {
        return postgres.url() + "&currentSchema=" + newSchema();
    }

    private static String newSchema() {
        String schema = "t" + SCHEMAS.incrementAndGet();
        try (Connection connection = DriverManager.getConnection(postgres.url());
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE SCHEMA " + schema);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        return schema;
    }

    static HttpFixture open() {
        return open(database(), UnaryOperator.identity());
    }

    /** Starts a server that reads through a wrapper of the store. */
    static HttpFixture open(SharedDatabase store, UnaryOperator<SalesDataReader> wrapper) {
        LocalLog log = new LocalLog(store, payload -> {
            try {
                return store.apply(TOKEN, List.of(payload)).get(0);
            } catch (SharedDatabase.WriteFailedException e) {
                throw new IllegalStateException(e);
            }
        });
        return new HttpFixture(wrapper.apply(store), log);
    }
}
