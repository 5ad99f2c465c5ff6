package dev.regente.election.spring;

import dev.regente.support.JdbcCall;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.BiConsumer;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * A {@code DataSource} for use below a pool. It tells a listener of each statement and commit before sending it, and
 * the listener may block.
 */
final class WatchedDatabase extends DriverManagerDataSource {
    /** Gets the physical connection, and the SQL or {@code commit}. */
    volatile BiConsumer<Connection, String> listener = (connection, sql) -> {};

    WatchedDatabase(String url) {
        super(url);
    }

    @Override
    public Connection getConnection() throws SQLException {
        Connection real = super.getConnection();
        return JdbcCall.intercept(real, call -> {
            if (call.name().startsWith("execute") || call.hasName("commit")) {
                listener.accept(real, call.hasName("commit") ? "commit" : call.sql());
            }
            return call.proceed();
        });
    }

    @Override
    public void setLoginTimeout(int seconds) {}
}
