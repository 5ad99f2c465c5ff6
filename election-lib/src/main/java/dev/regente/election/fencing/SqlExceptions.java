package dev.regente.election.fencing;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Explains a driver's exception without changing its class, SQL state or error code, on which callers may depend. */
final class SqlExceptions {
    /** H2's exceptions take a message, a statement, an SQL state, an error code, a cause and the server's stack. */
    private static final List<Class<?>> H2_PARAMETERS =
            List.of(String.class, String.class, String.class, int.class, Throwable.class, String.class);

    private SqlExceptions() {}

    /**
     * Returns a copy of {@code e} whose message begins with {@code reason}, and whose cause is {@code e}. If its class
     * has no suitable constructor, returns {@code e} itself, with the reason as a suppressed exception.
     */
    static SQLException explain(SQLException e, String reason) {
        try {
            SQLException copy = tryCopy(e, reason + " (" + e.getMessage() + ")");
            if (copy != null) {
                return copy;
            }
        } catch (ReflectiveOperationException | RuntimeException failure) {
            // The driver's module may not export the class.
        }
        e.addSuppressed(new SQLException(reason));
        return e;
    }

    private static @Nullable SQLException tryCopy(SQLException e, String message) throws ReflectiveOperationException {
        for (Constructor<?> constructor : e.getClass().getConstructors()) {
            Class<?>[] types = constructor.getParameterTypes();
            if (Arrays.equals(types, new Class<?>[] {String.class, String.class, int.class})) {
                return withCause(constructor.newInstance(message, e.getSQLState(), e.getErrorCode()), e);
            }
            if (List.of(types).equals(H2_PARAMETERS)) {
                return (SQLException)
                        constructor.newInstance(message, null, e.getSQLState(), e.getErrorCode(), e, null);
            }
            if (types.length == 2 && types[0] == String.class && types[1].isEnum()) {
                // PostgreSQL's driver takes the SQL state as a constant of its own, and SQLite's its result code.
                for (Object state : findPossibleConstants(e, types[1])) {
                    SQLException copy = withCause(constructor.newInstance(message, state), e);
                    if (Objects.equals(copy.getSQLState(), e.getSQLState())) {
                        return copy;
                    }
                }
            }
        }
        return null;
    }

    /** Returns the constant that {@code e} holds if it has a getter for it, and otherwise all constants of the type. */
    private static Object[] findPossibleConstants(SQLException e, Class<?> type) throws ReflectiveOperationException {
        for (Method getter : e.getClass().getMethods()) {
            if (getter.getReturnType() == type && getter.getParameterCount() == 0) {
                return new Object[] {getter.invoke(e)};
            }
        }
        return type.getEnumConstants();
    }

    private static SQLException withCause(Object copy, SQLException cause) {
        return (SQLException) ((SQLException) copy).initCause(cause);
    }
}
