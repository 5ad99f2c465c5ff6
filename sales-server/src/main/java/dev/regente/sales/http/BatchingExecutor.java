package dev.regente.sales.http;

import dev.regente.election.observe.QueuedLog;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs short, non-blocking tasks on a thread pool, but wakes only one thread of the pool for every eight unfinished
 * tasks. The server uses this to send HTTP responses. Many responses are due at once when a group of sales is
 * committed, and waking a thread for each response would cost as much as sending the response. Thread-safe.
 */
final class BatchingExecutor implements Executor {
    private static final QueuedLog LOG = QueuedLog.of(BatchingExecutor.class);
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
        // Queue the task before counting it. If no thread is woken below, another task was still unfinished at that
        // point. The thread that runs that task polls the queue afterwards, and is sure to find this task there.
        waiting.add(task);
        if (unfinished.getAndIncrement() % TASKS_PER_THREAD == 0) {
            try {
                pool.execute(this::runQueuedTasks);
            } catch (RejectedExecutionException e) {
                runQueuedTasks();
            }
        }
    }

    private void runQueuedTasks() {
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
