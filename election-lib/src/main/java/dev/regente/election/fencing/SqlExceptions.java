package dev.regente.election.fencing;

import java.lang.reflect.Constructor;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Explains a driver's exception without changing its class, SQL state or error code, on which callers may depend. */
final class SqlExceptions {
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
            if (types.length == 2 && types[0] == String.class && types[1].isEnum()) {
                // PostgreSQL's driver takes the SQL state as a constant of its own.
                for (Object state : types[1].getEnumConstants()) {
                    SQLException copy = withCause(constructor.newInstance(message, state), e);
                    if (Objects.equals(copy.getSQLState(), e.getSQLState())) {
                        return copy;
                    }
                }
            }
        }
        return null;
    }

    private static SQLException withCause(Object copy, SQLException cause) {
        return (SQLException) ((SQLException) copy).initCause(cause);
    }
}
