package dev.regente.election.jdbc;

import java.lang.ref.WeakReference;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Finds or creates the library's tables, and caches them for each {@code DataSource}. The methods block, and are
 * thread-safe.
 *
 * <p>One {@code DataSource} may route its connections to several databases or users, called <em>tenants</em>. Each
 * tenant has its own tables for fencing, whereas all tenants share the tables of elections and jobs.
 */
public final class TableCache {
    /** The default name of the table that records the scheduled runs of jobs. */
    public static final String SLOTS = "regente_slots";

    /** The maximum length of a job's name in the table of slots. */
    public static final int LONGEST_JOB_NAME = 100;

    private static final Map<WeakDataSourceKey, TableCache> ALL = new ConcurrentHashMap<>();

    /** Each tenant's tables, by its JDBC URL and user. A URL may contain a password, so the keys are never shown. */
    private final Map<List<?>, TenantTables> tenants = new ConcurrentHashMap<>();
    /** The tables that are the same for all tenants, by their configured name. */
    private final Map<String, Table> found = new ConcurrentHashMap<>();

    private volatile boolean acceptsNetworkTimeout;

    /** Makes the statement that creates a table. */
    @FunctionalInterface
    public interface Definition {
        /** Returns the statement that creates the table {@code name}. */
        String formatCreateStatement(String name, Dialect dialect);
    }

    /** A weak key that compares a {@code DataSource} by identity, and lets it be garbage-collected. */
    private static final class WeakDataSourceKey extends WeakReference<DataSource> {
        private final int hash;

        WeakDataSourceKey(DataSource database) {
            super(database);
            hash = System.identityHashCode(database);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return this == other || (other instanceof WeakDataSourceKey key && !refersTo(null) && key.refersTo(get()));
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    private TableCache() {}

    /** Returns the statement that creates a table for the slots of scheduled jobs. */
    public static String formatSlotsDefinition(String table) {
        return "CREATE TABLE " + table + " (job VARCHAR(" + LONGEST_JOB_NAME + ") NOT NULL PRIMARY KEY,"
                + " slot_millis NUMERIC(19) NOT NULL, token NUMERIC(19) NOT NULL, done NUMERIC(1) NOT NULL)";
    }

    /**
     * Finds a table, and creates it if it is missing and {@code place} allows that. Only the first successful call for
     * a table and a {@code DataSource} uses the database; later calls return the cached result. Other processes may
     * create the table at the same time.
     *
     * @throws SQLException if the database cannot be used, or the table is missing and cannot or must not be created
     */
    public static Table findOrCreate(DataSource database, TableLocation place, String table, Definition definition)
            throws SQLException {
        TableCache tables = of(database);
        String name = place.qualify(table);
        Table known = tables.found.get(name);
        if (known == null) {
            Table first = BorrowedConnection.borrowAndRun(
                    database,
                    connection -> tables.findTenantTables(connection, place)
                            .findOrCreate(connection, place, name, definition));
            known = tables.found.computeIfAbsent(name, any -> first);
        }
        return known;
    }

    /**
     * Returns the tables in the database to which {@code connection} leads. The {@code DataSource} may route other
     * connections to other databases.
     */
    public static TenantTables of(DataSource database, Connection connection, TableLocation place) throws SQLException {
        return of(database).findTenantTables(connection, place);
    }

    /**
     * Returns false for a driver that must not be given a network timeout, because HikariCP closes the connection when
     * it sees the refusal. A positive answer is cached: without auto-commit, HikariCP follows each use of the metadata
     * with a rollback.
     */
    static boolean acceptsNetworkTimeout(DataSource database, Connection connection) throws SQLException {
        TableCache cache = of(database);
        if (!cache.acceptsNetworkTimeout && !Dialect.refusesNetworkTimeout(connection)) {
            cache.acceptsNetworkTimeout = true;
        }
        return cache.acceptsNetworkTimeout;
    }

    private TenantTables findTenantTables(Connection connection, TableLocation place) throws SQLException {
        DatabaseMetaData server = connection.getMetaData();
        List<String> schemas = place.isPerTenant() ? Dialect.of(connection).querySearchPath(connection) : List.of();
        return tenants.computeIfAbsent(
                Arrays.asList(server.getURL(), server.getUserName(), schemas), any -> new TenantTables());
    }

    private static TableCache of(DataSource database) {
        WeakDataSourceKey key = new WeakDataSourceKey(database);
        TableCache known = ALL.get(key);
        if (known != null) {
            return known;
        }
        ALL.keySet().removeIf(each -> each.refersTo(null));
        return ALL.computeIfAbsent(key, any -> new TableCache());
    }
}
