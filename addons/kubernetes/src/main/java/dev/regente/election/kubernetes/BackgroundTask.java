package dev.regente.election.kubernetes;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Runs a blocking task on its own daemon thread, so that the caller can time out and no thread pool can delay it. */
final class BackgroundTask<T> extends FutureTask<T> {
    private BackgroundTask(Callable<T> work) {
        super(work);
    }

    static <T> BackgroundTask<T> start(String name, Callable<T> work) {
        BackgroundTask<T> task = new BackgroundTask<>(work);
        Thread thread = new Thread(task, "regente-kubernetes-" + name);
        thread.setDaemon(true);
        thread.start();
        return task;
    }

    /**
     * Waits for the task and returns its result, or throws its exception. If the task has not finished after {@code
     * millis}, throws the exception from {@code timeout}; the task keeps running.
     */
    T await(long millis, Supplier<IOException> timeout) throws IOException {
        try {
            return get(millis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw timeout.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for Kubernetes");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        }
    }
}
