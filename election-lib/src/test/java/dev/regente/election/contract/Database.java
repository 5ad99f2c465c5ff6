package dev.regente.election.contract;

import static org.junit.jupiter.api.Assumptions.abort;
import static org.mockito.Mockito.mock;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.jdbc.Dialect;
import dev.regente.support.JdbcCall;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** The database of one test: emptied, with a pool as an application has it, and a connection of the test's own. */
final class Database implements AutoCloseable {
    /** A second schema, which a test may create. */
    static final String TENANT = "regente_tenant";

    private static final List<String> TABLES = List.of(
            "regente_elections", "regente_candidates", "regente_slots", "regente_fencing", "written", "stock", "extra");

    final Dialect dialect;
    final HikariDataSource pool;
    final String url;
    private final Connection own;
    private final List<HikariDataSource> pools = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** Something that a test does. */
    @FunctionalInterface
    interface Step {
        void run() throws Exception;
    }

    /** Returns a {@code DataSource} that always hands out this connection, and neither resets nor closes it. */
    static DataSource sharing(Connection connection) {
        return JdbcCall.intercept(
                mock(DataSource.class, any -> connection),
                call -> call.isConnectionCall() && call.hasName("close") ? null : call.proceed());
    }

    Database(String url) throws SQLException {
        this.url = url;
        own = connect();
        dialect = Dialect.of(own);
        dropTables();
        execute("DROP SCHEMA IF EXISTS " + TENANT + (dialect == Dialect.MYSQL ? "" : " CASCADE"));
        pool = newPool(config -> {});
    }

    void dropTables() throws SQLException {
        for (String table : TABLES) {
            execute("DROP TABLE IF EXISTS " + table);
        }
    }

    Connection connect() throws SQLException {
        return DriverManager.getConnection(url);
    }

    /** Returns the pool of another process. */
    HikariDataSource newPool(Consumer<HikariConfig> settings) {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(url);
        config.setMinimumIdle(0);
        config.setConnectionTimeout(300_000);
        settings.accept(config);
        pools.add(new HikariDataSource(config));
        return pools.get(pools.size() - 1);
    }

    JdbcGuard sealedGuard(long token) throws SQLException {
        JdbcGuard guard = JdbcGuard.of("orders");
        guard.prepare(pool);
        guard.seal(pool, token);
        return guard;
    }

    Future<?> inBackground(Step step) {
        return threads.submit(() -> {
            step.run();
            return null;
        });
    }

    void execute(String sql) throws SQLException {
        execute(own, sql);
    }

    static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    long number(String query) throws SQLException {
        return number(own, query);
    }

    static long number(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getLong(row.getMetaData().getColumnCount());
        }
    }

    // --- what differs between databases

    String identityColumn() {
        return dialect == Dialect.MYSQL
                ? "BIGINT AUTO_INCREMENT PRIMARY KEY"
                : "BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY";
    }

    long tenantTables() throws SQLException {
        return number("SELECT COUNT(*) FROM information_schema.tables WHERE LOWER(table_schema) = '" + TENANT + "'");
    }

    /** Returns the name of the second schema as the catalog spells it. */
    String tenant() throws SQLException {
        return own.getMetaData().storesUpperCaseIdentifiers() ? "REGENTE_TENANT" : TENANT;
    }

    /** Returns a pool whose URL leads to the second schema. Skips the test on other databases than PostgreSQL and MySQL. */
    HikariDataSource tenantPool() {
        String tenantUrl = switch (dialect) {
            case POSTGRESQL -> url + (url.contains("?") ? "&" : "?") + "currentSchema=" + TENANT;
            case MYSQL -> url.replaceFirst("(//[^/]*/)[^?]*", "$1" + TENANT);
            default -> abort("the URL of this database shows no schema");
        };
        return newPool(config -> config.setJdbcUrl(tenantUrl));
    }

    void switchToTenant(Connection connection) throws SQLException {
        if (dialect == Dialect.MYSQL) {
            connection.setCatalog(TENANT);
        } else {
            connection.setSchema(tenant());
        }
    }

    /** Returns the number of sessions that wait for a lock. Skips the test on other databases than PostgreSQL and MySQL. */
    long waitingSessions() throws SQLException {
        return switch (dialect) {
            case POSTGRESQL -> number("SELECT COUNT(*) FROM pg_locks WHERE NOT granted");
            case MYSQL -> number("SHOW GLOBAL STATUS LIKE 'Innodb_row_lock_current_waits'");
            default -> abort("this database does not show who waits for a lock");
        };
    }

    /** Makes a session read-only behind the back of its driver. Skips the test on other databases than PostgreSQL and MySQL. */
    void demote(Connection connection) throws SQLException {
        switch (dialect) {
            case POSTGRESQL -> execute(connection, "SET default_transaction_read_only = on");
            case MYSQL -> execute(connection, "SET SESSION TRANSACTION READ ONLY");
            default -> abort("this database has no read-only sessions");
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        pools.forEach(HikariDataSource::close);
        try {
            own.close();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
