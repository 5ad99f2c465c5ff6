package dev.regente.sales.database;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A connection that prepares each statement only once. Not thread-safe. */
final class Statements implements AutoCloseable {
    private final Connection connection;
    private final Map<String, PreparedStatement> prepared = new HashMap<>();

    interface Row<T> {
        T read(ResultSet row) throws SQLException;
    }

    Statements(Connection connection) {
        this.connection = connection;
    }

    /** Runs a statement that changes rows, and returns their number. */
    int run(String sql, Object... values) {
        try {
            return bind(sql, values).executeUpdate();
        } catch (SQLException e) {
            throw new DatabaseException("a database write failed", e);
        }
    }

    /** Runs the SQL statements in a resource file of this package. */
    void runFile(String name) {
        String text;
        try (InputStream in = Statements.class.getResourceAsStream(name)) {
            text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (String sql : text.replaceAll("--[^\n]*", "").split(";")) {
            if (!sql.isBlank()) {
                run(sql);
            }
        }
    }

    <T> List<T> all(String sql, Row<T> row, Object... values) {
        try (ResultSet rows = bind(sql, values).executeQuery()) {
            List<T> found = new ArrayList<>();
            while (rows.next()) {
                found.add(row.read(rows));
            }
            return found;
        } catch (SQLException e) {
            throw new DatabaseException("a database query failed", e);
        }
    }

    <T> Optional<T> first(String sql, Row<T> row, Object... values) {
        return all(sql, row, values).stream().findFirst();
    }

    boolean any(String sql, Object... values) {
        return first(sql, row -> Boolean.TRUE, values).isPresent();
    }

    /** Returns the number that a query finds; 0 if there is none. */
    long number(String sql, Object... values) {
        return first(sql, row -> row.getLong(1), values).orElse(0L);
    }

    /** Returns the index of the last log entry in the state. */
    long applied() {
        return meta("applied")
                .map(Long::parseLong)
                .orElseThrow(() -> new DatabaseException(
                        "the database is damaged: the row 'applied' is missing from the table meta"));
    }

    /** Returns a value from the table {@code meta}. */
    Optional<String> meta(String name) {
        return first("SELECT value FROM meta WHERE name = ?", row -> row.getString(1), name);
    }

    private PreparedStatement bind(String sql, Object... values) throws SQLException {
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
