package dev.regente.election.jdbc;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings that say where tables are looked for, and whether they may be created.
 *
 * @param schema the schema that the application has set; null to use the connection's schema
 * @param alternatives schemas whose table is used if the connection's own schema has no such table
 * @param creates whether a missing table is created
 * @param isPerTenant whether each tenant's schema has its own table
 */
public record TableLocation(@Nullable String schema, List<String> alternatives, boolean creates, boolean isPerTenant) {
    /** The default settings: tables are in the connection's schema, and are created if they are missing. */
    public static final TableLocation DEFAULT = new TableLocation(null, List.of(), true, false);

    private static final String IDENTIFIER = "[A-Za-z_][A-Za-z0-9_]{0,62}";

    /**
     * Returns the table name if it is safe to insert into SQL, and throws {@link IllegalArgumentException} otherwise.
     */
    public static String checkName(String table) {
        if (!table.matches(IDENTIFIER + "(\\." + IDENTIFIER + ")?")) {
            throw new IllegalArgumentException(
                    "'" + table + "' is not the name of a table: use only letters, digits and _,"
                            + " in the form table or schema.table");
        }
        return table;
    }

    /** Returns a copy that uses the schema {@code name}. */
    public TableLocation inSchema(String name) {
        if (!name.matches(IDENTIFIER)) {
            throw new IllegalArgumentException(
                    "'" + name + "' is not a supported schema name: use only letters, digits and _."
                            + " To use a schema with other characters, set it as the default schema of the connection pool");
        }
        return new TableLocation(name, alternatives, creates, isPerTenant);
    }

    /** Returns a copy with one more fallback schema. */
    public TableLocation withFallbackSchema(String name) {
        List<String> all = new ArrayList<>(alternatives);
        all.add(name);
        return new TableLocation(schema, List.copyOf(all), creates, isPerTenant);
    }

    /** Returns a copy that creates no table. */
    public TableLocation withoutTableCreation() {
        return new TableLocation(schema, alternatives, false, isPerTenant);
    }

    /** Returns a copy that uses a separate table in each tenant's schema. */
    public TableLocation perTenant() {
        return new TableLocation(schema, alternatives, creates, true);
    }

    /** Prefixes a table name with the configured schema, unless the name has a schema already. */
    public String qualify(String table) {
        return schema == null || table.contains(".") ? table : schema + "." + table;
    }
}
