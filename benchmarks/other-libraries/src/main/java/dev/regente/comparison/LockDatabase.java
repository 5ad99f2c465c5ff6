package dev.regente.comparison;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/**
 * The database for libraries that elect a leader with a database lock. The benchmark programs for these libraries take
 * the arguments of {@link BenchmarkNode}, then the JDBC URL and the lease in milliseconds. The holder of the lock renews it
 * three times per lease period, as Regente does.
 */
record LockDatabase(HikariDataSource source, Duration lease) {
    private static final int CONNECTIONS = 2;

    /**
     * Connects to the database, and creates the lock table if it does not exist.
     *
     * @param args the command-line arguments of the program
     * @param table the name of the lock table, followed by its column definitions in SQL
     */
    static LockDatabase open(String[] args, String table) throws SQLException {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(args[5]);
        config.setMaximumPoolSize(CONNECTIONS);
        LockDatabase database =
                new LockDatabase(new HikariDataSource(config), Duration.ofMillis(Long.parseLong(args[6])));
        try (Connection connection = database.source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE IF NOT EXISTS " + table);
        } catch (SQLException e) {
            System.out.println(
                    "could not create the table, probably because another instance is creating it: " + e.getMessage());
        }
        return database;
    }

    /** Returns the time between two renewals of the lock, which is a third of the lease. */
    Duration renewalInterval() {
        return lease.dividedBy(3);
    }
}
