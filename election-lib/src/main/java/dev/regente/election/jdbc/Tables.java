package dev.regente.election.jdbc;

import dev.regente.election.loop.Log;
import java.lang.ref.WeakReference;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The library's tables in one {@code DataSource}. Each is looked up once, in the schemas that the first connection had, and created only
 * then. A second, empty table would admit old tokens and run slots again, and a pool hands out connections in whatever schema the
 * application has left them. Blocks; thread-safe.
 */
public final class Tables {
    /** The name of the table for the slots of scheduled jobs, unless another is given. */
    public static final String SLOTS = "regente_slots";

    /** The most characters of a job's name in that table. */
    public static final int LONGEST_JOB_NAME = 100;

    private static final Log LOG = Log.of(Tables.class);
    private static final Map<Key, Tables> ALL = new ConcurrentHashMap<>();

    private final AtomicReference<@Nullable List<String>> searchPath = new AtomicReference<>();
    /** By the name that the settings give. */
    private final Map<String, Table> found = new ConcurrentHashMap<>();

    /** Makes the statement that creates a table. */
    @FunctionalInterface
    public interface Definition {
        /** Returns the statement for a table of this name. */
        String of(String name, Dialect dialect);
    }

    /** A {@code DataSource} by its identity. It does not keep it from being collected. */
    private static final class Key extends WeakReference<DataSource> {
        private final int hash;

        Key(DataSource database) {
            super(database);
            hash = System.identityHashCode(database);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return this == other || (other instanceof Key key && !refersTo(null) && key.refersTo(get()));
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    private Tables() {}

    /** Returns the statement that creates a table for the slots of scheduled jobs. */
    public static String slotsDefinition(String table) {
        return "CREATE TABLE " + table + " (job VARCHAR(" + LONGEST_JOB_NAME + ") NOT NULL PRIMARY KEY,"
                + " slot_millis NUMERIC(19) NOT NULL, token NUMERIC(19) NOT NULL, done NUMERIC(1) NOT NULL)";
    }

    /**
     * Returns a table. Only the first successful call for a table and a {@code DataSource} uses the database. Other processes may create
     * the table at the same time.
     *
     * @throws SQLException if the database cannot be used, or the table is missing and cannot or must not be created
     */
    public static Table find(DataSource database, TablePlace place, String table, Definition definition)
            throws SQLException {
        Tables tables = of(database);
        String name = place.qualify(table);
        Table known = tables.found.get(name);
        if (known != null) {
            return known;
        }
        Table first =
                BorrowedConnection.call(database, connection -> tables.lookUp(connection, place, name, definition));
        Table faster = tables.found.putIfAbsent(name, first);
        if (faster == null) {
            LOG.info("uses the table {}", first.name());
        }
        return faster == null ? first : faster;
    }

    private static Tables of(DataSource database) {
        Key key = new Key(database);
        Tables known = ALL.get(key);
        if (known != null) {
            return known;
        }
        ALL.keySet().removeIf(each -> each.refersTo(null));
        return ALL.computeIfAbsent(key, any -> new Tables());
    }

    private Table lookUp(Connection connection, TablePlace place, String name, Definition definition)
            throws SQLException {
        Dialect dialect = Dialect.of(connection);
        List<String> present = dialect.searchPath(connection);
        searchPath.compareAndSet(null, present);
        boolean hasSchema = name.contains(".");
        List<String> candidates = new ArrayList<>();
        if (!hasSchema) {
            searchPath.get().forEach(schema -> candidates.add(dialect.quote(schema) + "." + name));
        }
        if (candidates.isEmpty() || (dialect != Dialect.POSTGRESQL && present.equals(searchPath.get()))) {
            // without a schema, the name may also be a synonym, or resolve in a default schema such as dbo
            candidates.add(name);
        }
        if (!hasSchema) {
            place.alternatives().forEach(schema -> candidates.add(dialect.quote(schema) + "." + name));
        }
        SQLException missing = null;
        for (String candidate : candidates) {
            SQLException why = whyMissing(connection, candidate);
            if (why == null) {
                return new Table(candidate);
            }
            missing = missing == null ? why : missing;
        }
        String home = candidates.get(0);
        List<String> elsewhere = hasSchema ? List.of() : dialect.schemasWith(connection, name);
        // another process may have created it just now
        if (whyMissing(connection, home) != null) {
            String hint = elsewhere.isEmpty()
                    ? ""
                    : ". The schema " + String.join(", ", elsewhere) + " has a table " + name
                            + ": if that is the one to use, set the schema (inSchema, regente.schema)";
            if (!place.creates()) {
                throw failure("the table " + home + " does not exist, and is not created here" + hint, missing);
            }
            create(connection, home, definition.of(home, dialect), hint, missing);
        }
        return new Table(home);
    }

    /** Returns null if the table exists. Throws if the database does not say that it is missing. */
    private static @Nullable SQLException whyMissing(Connection connection, String table) throws SQLException {
        try {
            Sql.query(connection, "SELECT 1 FROM " + table + " WHERE 1 = 0", row -> true);
            return null;
        } catch (SQLException e) {
            if (Dialect.isMissingTable(e)) {
                return e;
            }
            throw e;
        }
    }

    private static void create(
            Connection connection, String table, String definition, String hint, SQLException missing)
            throws SQLException {
        try {
            Sql.update(connection, definition);
        } catch (SQLException e) {
            if (whyMissing(connection, table) == null) {
                return; // another process was faster
            }
            throw failure(Sql.firstLine(missing) + " (an attempt to create it: " + Sql.firstLine(e) + ")" + hint, e);
        }
        if (hint.isEmpty()) {
            LOG.info("has created the table {}", table);
        } else {
            LOG.warn("has created the table {}{}", table, hint);
        }
    }

    private static SQLException failure(String message, SQLException cause) {
        return new SQLException(
                message + ". To create the tables yourself, see docs/library/database.md",
                cause.getSQLState(),
                cause.getErrorCode(),
                cause);
    }
}
