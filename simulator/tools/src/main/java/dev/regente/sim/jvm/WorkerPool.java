package dev.regente.sim.jvm;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;

/** A pool of daemon threads that runs a batch of tasks in parallel and returns their results in a fixed order. */
public final class WorkerPool implements AutoCloseable {
    private final ExecutorService threads;

    /** Creates a pool with {@code size} threads. */
    public WorkerPool(int size) {
        threads = Executors.newFixedThreadPool(size, work -> {
            Thread thread = new Thread(work, "worker");
            thread.setDaemon(true);
            return thread;
        });
    }

    /**
     * Calls {@code task} in parallel for each index from 0 to {@code count} - 1, and returns the results in index
     * order.
     */
    public <T> List<T> runAll(int count, IntFunction<T> task) {
        List<Callable<T>> tasks = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int number = i;
            tasks.add(() -> task.apply(number));
        }
        try {
            List<T> results = new ArrayList<>();
            for (Future<T> each : threads.invokeAll(tasks)) {
                results.add(each.get());
            }
            return results;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for worker threads", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            // The cast is safe, because tasks cannot throw checked exceptions.
            throw (RuntimeException) e.getCause();
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
