package dev.regente.election.fencing;

import static org.mockito.Mockito.mock;

import dev.regente.support.JdbcCall;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/**
 * Runs the statements for databases that tests cannot start in the compatibility modes of H2. This checks their syntax
 * and results, not how the real databases lock.
 */
@Tag("slow")
class JdbcGuardDialectTest {
    /** MySQL with {@code useAffectedRows=true}: the driver counts only the rows that changed. */
    @Nested
    class MySql extends OnH2 {
        MySql() {
            super("MySQL", "MySQL");
        }

        @Override
        Object send(JdbcCall call) throws Throwable {
            if (!call.hasName("executeUpdate") || !call.sql().startsWith("UPDATE")) {
                return call.proceed();
            }
            long before = token(call.connection());
            Object matched = call.proceed();
            return token(call.connection()) == before ? 0 : matched;
        }

        private long token(Connection connection) throws SQLException {
            try (Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery(
                            "SELECT token FROM regente_fencing WHERE resource = '" + resource + "' FOR UPDATE")) {
                return row.next() ? row.getLong(1) : -1;
            }
        }
    }

    @Nested
    class Oracle extends OnH2 {
        Oracle() {
            super("Oracle", "Oracle");
        }
    }

    @Nested
    class SqlServer extends OnH2 {
        SqlServer() {
            super("MSSQLServer", "Microsoft SQL Server");
        }
    }

    /** H2 that reports another product name. */
    abstract static class OnH2 extends AbstractJdbcGuard {
        private final String product;
        private final JdbcDataSource h2 = new JdbcDataSource();

        OnH2(String mode, String product) {
            this.product = product;
            h2.setUrl("jdbc:h2:mem:" + mode + ";MODE=" + mode + ";DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=30000");
        }

        @Override
        protected DataSource database() {
            DatabaseMetaData metadata = mock(DatabaseMetaData.class, any -> product);
            return JdbcCall.intercept(h2, call -> {
                if (call.sql().startsWith("CREATE TABLE") || call.sql().endsWith("WHERE 1 = 0")) {
                    // Unlike H2, these databases show a new table only together with its primary key.
                    synchronized (h2) {
                        return call.proceed();
                    }
                }
                return call.hasName("getMetaData") ? metadata : send(call);
            });
        }

        Object send(JdbcCall call) throws Throwable {
            return call.proceed();
        }

        @Override
        protected String identity() {
            return "INT GENERATED ALWAYS AS IDENTITY PRIMARY KEY";
        }
    }
}
