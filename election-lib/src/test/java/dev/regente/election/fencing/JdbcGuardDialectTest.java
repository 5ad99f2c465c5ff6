package dev.regente.election.fencing;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Nested;

/**
 * Runs the statements for databases that tests cannot start in the compatibility modes of H2. This checks their syntax
 * and results, not how the real databases lock.
 */
class JdbcGuardDialectTest {
    /** MySQL with {@code useAffectedRows=true}: the driver counts only the rows that changed. */
    @Nested
    class MySql extends OnH2 {
        MySql() {
            super("MySQL", "MySQL");
        }

        @Override
        Object prepared(Connection real, String sql) throws SQLException {
            PreparedStatement statement = real.prepareStatement(sql);
            if (!sql.startsWith("UPDATE")) {
                return statement;
            }
            return newProxy(PreparedStatement.class, (proxy, method, arguments) -> {
                if (!method.getName().equals("executeUpdate")) {
                    return call(method, statement, arguments);
                }
                long before = token(real);
                Object matched = call(method, statement, arguments);
                return token(real) == before ? 0 : matched;
            });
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
            return newProxy(DataSource.class, (source, asked, none) -> {
                Connection real = h2.getConnection();
                return newProxy(Connection.class, (proxy, method, arguments) -> switch (method.getName()) {
                    case "getMetaData" -> newProxy(DatabaseMetaData.class, (meta, question, nothing) -> product);
                    case "prepareStatement" -> prepared(real, (String) arguments[0]);
                    default -> call(method, real, arguments);
                });
            });
        }

        Object prepared(Connection real, String sql) throws SQLException {
            return real.prepareStatement(sql);
        }

        @Override
        protected String identity() {
            return "INT GENERATED ALWAYS AS IDENTITY PRIMARY KEY";
        }

        static Object call(Method method, Object target, Object... arguments) throws Throwable {
            try {
                return method.invoke(target, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }
    }
}
