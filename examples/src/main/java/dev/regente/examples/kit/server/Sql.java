package dev.regente.examples.kit.server;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs SQL statements inside a transaction. Values are always bound, never part of the SQL text. If the database fails, each
 * method throws {@link Failure} and the transaction is rolled back.
 */
public final class Sql {
    private final Connection connection;

    Sql(Connection connection) {
        this.connection = connection;
    }

    /** Converts a row of a result. */
    @FunctionalInterface
    public interface RowMapper<T> {
        /** Returns the value of the current row; never null. */
        T map(ResultSet row) throws SQLException;
    }

    /** Thrown when the database fails. */
    public static final class Failure extends RuntimeException {
        Failure(SQLException cause) {
            super(cause.getMessage(), cause);
        }
    }

    /** Runs a statement that changes data, and returns the number of changed rows. */
    public int update(String sql, Object... values) {
        try (PreparedStatement statement = prepare(sql, values)) {
            return statement.executeUpdate();
        } catch (SQLException e) {
            throw new Failure(e);
        }
    }

    /** Returns all rows of a query. */
    public <T> List<T> all(RowMapper<T> row, String sql, Object... values) {
        try (PreparedStatement statement = prepare(sql, values);
                ResultSet result = statement.executeQuery()) {
            List<T> rows = new ArrayList<>();
            while (result.next()) {
                rows.add(row.map(result));
            }
            return rows;
        } catch (SQLException e) {
            throw new Failure(e);
        }
    }

    /** Returns the first row of a query. */
    public <T> Optional<T> first(RowMapper<T> row, String sql, Object... values) {
        return all(row, sql, values).stream().findFirst();
    }

    /** Returns the first column of the first row as text. */
    public Optional<String> text(String sql, Object... values) {
        return first(row -> row.getString(1), sql, values);
    }

    /** Returns the first column of the first row as a number, or 0 if there is no row. */
    public long number(String sql, Object... values) {
        return first(row -> row.getLong(1), sql, values).orElse(0L);
    }

    /** Whether the current schema has a table of this name, which is in lower case. */
    public boolean hasTable(String name) {
        try (ResultSet found =
                connection.getMetaData().getTables(connection.getCatalog(), connection.getSchema(), name, null)) {
            return found.next();
        } catch (SQLException e) {
            throw new Failure(e);
        }
    }

    private PreparedStatement prepare(String sql, Object... values) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }
}
