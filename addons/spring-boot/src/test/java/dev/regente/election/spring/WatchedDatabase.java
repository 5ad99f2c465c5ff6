package dev.regente.election.spring;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.BiConsumer;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The driver below a pool. It tells a listener of each statement and commit before it is sent, and the listener may block. */
final class WatchedDatabase extends DriverManagerDataSource {
    /** Gets the physical connection, and the SQL or {@code commit}. */
    volatile BiConsumer<Connection, String> listener = (connection, sql) -> {};

    WatchedDatabase(String url) {
        super(url);
    }

    @Override
    public Connection getConnection() throws SQLException {
        Connection real = super.getConnection();
        return (Connection) watch(Connection.class, real, real, "commit");
    }

    @Override
    public void setLoginTimeout(int seconds) {}

    private Object watch(Class<?> type, Object target, Connection connection, String prepared) {
        return Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    String name = method.getName();
                    String sql = arguments != null && arguments[0] instanceof String text ? text : prepared;
                    if (name.equals("equals")) {
                        return proxy == arguments[0];
                    } else if (name.startsWith("execute") || name.equals("commit")) {
                        listener.accept(connection, sql);
                    }
                    try {
                        Object result = method.invoke(target, arguments);
                        return Statement.class.isAssignableFrom(method.getReturnType())
                                ? watch(method.getReturnType(), result, connection, sql)
                                : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }
}
