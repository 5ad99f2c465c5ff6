package dev.regente.election.spring.internal.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Opens database connections on a new thread that has no thread-local state. In a multi-tenant application, a {@code
 * DataSource} may choose the database by the tenant that is stored in a thread-local variable, and a job may have left
 * a tenant set on the calling thread. Regente's connections must always reach the same database.
 */
public final class TenantFreeConnector {
    private TenantFreeConnector() {}

    static Connection connect(DataSource database) throws SQLException {
        return openOnNewThread(() -> {
            Connection connection = database.getConnection();
            try {
                connection.getMetaData(); // Forces a lazy connection proxy to choose its database now, on this thread.
                return connection;
            } catch (SQLException | RuntimeException e) {
                connection.close();
                throw e;
            }
        });
    }

    /**
     * Opens a resource on a new thread, and waits for it. If the caller is interrupted first, the resource is closed
     * again.
     */
    public static <T extends @Nullable AutoCloseable> T openOnNewThread(Callable<T> opening) throws SQLException {
        CompletableFuture<T> result = new CompletableFuture<>();
        startThread(() -> {
            try {
                T resource = opening.call();
                if (!result.complete(resource) && resource != null) {
                    resource.close();
                }
            } catch (Throwable e) {
                result.completeExceptionally(e);
            }
        });
        try {
            return result.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            if (result.cancel(false) || result.isCompletedExceptionally()) {
                throw new SQLException("interrupted while waiting for a database connection", e);
            }
            return result.join();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof SQLException failure
                    ? failure
                    : new SQLException(
                            e.getCause()
                                    + ". If the DataSource routes by tenant, it must also serve a thread without one:"
                                    + " give it a default target, or mark another DataSource as @Primary",
                            e.getCause());
        }
    }

    static void startThread(Runnable work) {
        Thread thread = new Thread(null, work, "regente-connect", 0, false);
        thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
        thread.setDaemon(true);
        thread.start();
    }
}
