package dev.regente.support;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import javax.sql.DataSource;

/** A JDBC method call that a test has intercepted. Its target is a {@code DataSource}, a connection or a statement. */
public final class JdbcCall {
    private final Object target;
    private final Method method;
    private final Object[] arguments;
    private final Connection connection;
    private final String sql;

    /** Handles each intercepted call. Runs on the caller's thread, and may block. */
    @FunctionalInterface
    public interface Interceptor {
        /** Returns the result of the call. To leave the call unchanged, return {@link JdbcCall#proceed}. */
        Object intercept(JdbcCall call) throws Throwable;
    }

    private JdbcCall(Object target, Method method, Object[] arguments, Connection connection, String prepared) {
        this.target = target;
        this.method = method;
        this.arguments = arguments;
        this.connection = connection;
        this.sql = arguments != null && arguments[0] instanceof String text ? text : prepared;
    }

    /** Returns a {@code DataSource} whose calls, and those of its connections and statements, go to the interceptor. */
    public static DataSource intercept(DataSource source, Interceptor interceptor) {
        return (DataSource) wrap(DataSource.class, source, null, "", interceptor);
    }

    /** Returns a connection whose calls, and those of its statements, go to the interceptor. */
    public static Connection intercept(Connection connection, Interceptor interceptor) {
        return (Connection) wrap(Connection.class, connection, connection, "", interceptor);
    }

    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    private static Object wrap(
            Class<?> type, Object target, Connection connection, String prepared, Interceptor interceptor) {
        return Proxy.newProxyInstance(
                JdbcCall.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    JdbcCall call = new JdbcCall(target, method, arguments, connection, prepared);
                    if (method.getDeclaringClass() == Object.class) {
                        return call.hasName("equals") ? proxy == arguments[0] : call.proceed();
                    }
                    Object result = interceptor.intercept(call);
                    if (call.isDataSourceCall() && result instanceof Connection opened) {
                        return intercept(opened, interceptor);
                    }
                    return Statement.class.isAssignableFrom(method.getReturnType())
                            ? wrap(method.getReturnType(), result, connection, call.sql, interceptor)
                            : result;
                });
    }

    /** Returns the name of the called method. */
    public String name() {
        return method.getName();
    }

    /** Returns whether the called method has the given name. */
    public boolean hasName(String name) {
        return name().equals(name);
    }

    /** Returns whether the method was called on the {@code DataSource} itself. */
    public boolean isDataSourceCall() {
        return connection == null;
    }

    /** Returns whether the method was called on a connection. */
    public boolean isConnectionCall() {
        return target instanceof Connection;
    }

    /**
     * Returns the driver's connection, whose calls are not intercepted, or null for a call on the {@code DataSource}.
     */
    public Connection connection() {
        return connection;
    }

    /** Returns the SQL that the call prepares or executes, or the empty string. */
    public String sql() {
        return sql;
    }

    /** Carries out the call, and returns the driver's result or throws the driver's exception. */
    public Object proceed() throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
