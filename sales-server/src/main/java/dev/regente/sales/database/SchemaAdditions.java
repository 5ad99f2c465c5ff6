package dev.regente.sales.database;

import java.util.List;

/**
 * Adds the columns and tables introduced after release 0.1. Release 0.1 ignores these additions, because its statements
 * name each column that they read or write. Old and new nodes can therefore exchange databases and snapshots, and the
 * schema version stays the same.
 */
final class SchemaAdditions {
    static final String VOIDED_INDEX =
            "INDEX IF NOT EXISTS sales_voided ON sales (date, seq) WHERE voided_by IS NOT NULL";

    private static final List<String> COLUMNS = List.of("original", "payment", "customer");
    /**
     * The statements without their leading {@code CREATE}. {@code %1$s} is the SQL type for text, {@code %2$s} for a
     * 64-bit integer.
     */
    private static final List<String> STATEMENTS = List.of(
            "INDEX IF NOT EXISTS sales_by_original ON sales (original) WHERE original IS NOT NULL",
            "INDEX IF NOT EXISTS sales_by_payment ON sales (date, payment) WHERE payment IS NOT NULL",
            "INDEX IF NOT EXISTS sales_by_customer ON sales (date, customer) WHERE customer IS NOT NULL",
            VOIDED_INDEX,
            "INDEX IF NOT EXISTS sales_by_voiding ON sales (voided_at, seq) WHERE voided_at IS NOT NULL",
            "TABLE IF NOT EXISTS imports (id %1$s PRIMARY KEY, file %1$s NOT NULL, by_whom %1$s NOT NULL,"
                    + " at_millis %2$s NOT NULL, voided_by %1$s, void_reason %1$s, voided_at %2$s)",
            "TABLE IF NOT EXISTS import_parts (import_id %1$s NOT NULL, first_seq %2$s NOT NULL, last_seq %2$s NOT NULL,"
                    + " count %2$s NOT NULL, cents %2$s NOT NULL, PRIMARY KEY (import_id, first_seq))");

    private SchemaAdditions() {}

    /**
     * Adds the columns, indexes and tables that the database does not have yet.
     *
     * @param columns the names of the columns that the table {@code sales} already has
     * @param text the name of this database's SQL type for text that is compared byte by byte
     * @param number the name of this database's SQL type for a 64-bit integer
     */
    static void addMissingColumnsAndTables(
            StatementRunner statements, List<String> columns, String text, String number) {
        for (String column : COLUMNS) {
            if (!columns.contains(column)) {
                statements.executeUpdate("ALTER TABLE sales ADD COLUMN " + column + " " + text);
            }
        }
        STATEMENTS.forEach(sql -> statements.executeUpdate("CREATE " + sql.formatted(text, number)));
    }
}
