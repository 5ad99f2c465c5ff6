package dev.regente.examples.kit.server;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs SQL statements inside a transaction. Values are always bound, never part of the SQL text. If the database fails,
 * each method throws {@link Failure} and the transaction is rolled back.
 */
public final class Sql {
    private final Connection connection;

    Sql(Connection connection) {
        this.connection = connection;
    }

    /** Converts one row of a query result into an object. */
    @FunctionalInterface
    public interface RowMapper<T> {
        /** Returns the object for the current row, which must not be null. */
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
    public <T> List<T> queryAll(RowMapper<T> row, String sql, Object... values) {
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
    public <T> Optional<T> queryFirst(RowMapper<T> row, String sql, Object... values) {
        return queryAll(row, sql, values).stream().findFirst();
    }

    /** Returns the first column of the first row as text. */
    public Optional<String> queryText(String sql, Object... values) {
        return queryFirst(row -> row.getString(1), sql, values);
    }

    /** Returns the first column of the first row as a number, or 0 if there is no row. */
    public long queryLong(String sql, Object... values) {
        return queryFirst(row -> row.getLong(1), sql, values).orElse(0L);
    }

    /** Returns whether the current schema has a table with this name. The name must be in lower case. */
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
