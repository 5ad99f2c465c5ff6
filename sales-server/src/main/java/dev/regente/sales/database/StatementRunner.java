package dev.regente.sales.database;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.sqlite.SQLiteConnection;

/** Runs SQL statements on one database connection, and caches the prepared statements. Only {@link #cancelQuery} is thread-safe. */
final class StatementRunner implements AutoCloseable {
    private final Connection connection;
    private final Map<String, PreparedStatement> prepared = new HashMap<>();

    /** The query that is running; null if there is none. */
    private volatile Statement running;

    /** Converts the current row of a result set to an object. */
    interface Row<T> {
        T read(ResultSet row) throws SQLException;
    }

    StatementRunner(Connection connection) {
        this.connection = connection;
    }

    /** Runs a statement that changes rows, and returns the number of changed rows. */
    int executeUpdate(String sql, Object... values) {
        try {
            return prepareAndBind(sql, values).executeUpdate();
        } catch (SQLException e) {
            throw new DatabaseException("a database write failed", e);
        }
    }

    /** Runs the SQL statements in a resource file of this package. */
    void executeSqlResource(String name) {
        String text;
        try (InputStream in = StatementRunner.class.getResourceAsStream(name)) {
            text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (String sql : text.replaceAll("--[^\n]*", "").split(";")) {
            if (!sql.isBlank()) {
                executeUpdate(sql);
            }
        }
    }

    <T> List<T> queryAll(String sql, Row<T> row, Object... values) {
        try {
            PreparedStatement statement = prepareAndBind(sql, values);
            running = statement;
            try (ResultSet rows = statement.executeQuery()) {
                List<T> found = new ArrayList<>();
                while (rows.next()) {
                    found.add(row.read(rows));
                }
                return found;
            } catch (SQLException e) {
                // SQLite's driver cannot run a statement again after it has failed.
                prepared.remove(sql).close();
                throw e;
            }
        } catch (SQLException e) {
            throw new DatabaseException("a database query failed", e);
        } finally {
            running = null;
        }
    }

    /** Makes the running query fail, if there is one. */
    void cancelQuery() {
        Statement statement = running;
        try {
            if (statement != null) {
                statement.cancel();
            }
        } catch (SQLException e) {
            // The query has just ended, or runs to its end.
        }
    }

    boolean isSqlite() {
        return connection instanceof SQLiteConnection;
    }

    <T> Optional<T> queryFirst(String sql, Row<T> row, Object... values) {
        return queryAll(sql, row, values).stream().findFirst();
    }

    boolean hasRows(String sql, Object... values) {
        return queryFirst(sql, row -> Boolean.TRUE, values).isPresent();
    }

    /** Returns the first column of the query's first row as a number, or 0 if there is no row. */
    long queryNumber(String sql, Object... values) {
        return queryFirst(sql, row -> row.getLong(1), values).orElse(0L);
    }

    /** Returns the index of the last log entry that was applied to the database. */
    long readAppliedIndex() {
        return readMeta("applied")
                .map(Long::parseLong)
                .orElseThrow(() -> new DatabaseException(
                        "the database is damaged: the row 'applied' is missing from the table meta"));
    }

    /** Returns a value from the table {@code meta}. */
    Optional<String> readMeta(String name) {
        return queryFirst("SELECT value FROM meta WHERE name = ?", row -> row.getString(1), name);
    }

    /** Sets a value in the table {@code meta}. */
    int writeMeta(String name, String value) {
        return executeUpdate(
                "INSERT INTO meta (name, value) VALUES (?, ?) ON CONFLICT (name) DO UPDATE SET value = excluded.value",
                name,
                value);
    }

    private PreparedStatement prepareAndBind(String sql, Object... values) throws SQLException {
        PreparedStatement statement = prepared.get(sql);
        if (statement == null) {
            statement = connection.prepareStatement(sql);
            prepared.put(sql, statement);
        }
        statement.clearParameters();
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException e) {
            throw new DatabaseException("cannot close the database", e);
        }
    }
}
