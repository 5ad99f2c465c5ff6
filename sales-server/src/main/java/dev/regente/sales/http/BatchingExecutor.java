package dev.regente.sales.http;

import dev.regente.election.observe.QueuedLog;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs non-blocking tasks on a thread pool, and wakes one thread for every eight tasks. The server sends many HTTP
 * responses at once when a group of sales is committed, and waking a thread for each response would cost as much as
 * sending it. Thread-safe.
 */
final class BatchingExecutor implements Executor {
    private static final QueuedLog LOG = QueuedLog.of("dev.regente.sales.http.ShortTasks");
    private static final int TASKS_PER_THREAD = 8;

    private final Executor pool;
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    /** Tasks that are waiting or running. */
    private final AtomicInteger unfinished = new AtomicInteger();

    BatchingExecutor(Executor pool) {
        this.pool = pool;
    }

    /** Queues a task. If the pool rejects the work, the queued tasks run on the calling thread. */
    @Override
    public void execute(Runnable task) {
        // Add the task before counting it. A running thread polls again after each task, and so finds the new task.
        waiting.add(task);
        if (unfinished.getAndIncrement() % TASKS_PER_THREAD == 0) {
            try {
                pool.execute(this::runWaiting);
            } catch (RejectedExecutionException e) {
                runWaiting();
            }
        }
    }

    private void runWaiting() {
        for (Runnable task = waiting.poll(); task != null; task = waiting.poll()) {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                // Catch everything, because the queued tasks would never run if this thread ended.
                LOG.error("Unexpected error while answering a request. This is a bug; please report it", e);
            } finally {
                unfinished.decrementAndGet();
            }
        }
    }
}
