package dev.regente.election.net;

import dev.regente.election.platform.SupervisedThread;
import dev.regente.election.platform.Threads;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs work that must not delay the event loop, such as resolving names, reading keys and computing TLS handshakes. The
 * thread exists only while there is work. If a task throws, its failure callback is called, so that the event loop
 * never waits forever for a result.
 */
final class BackgroundThread {
    private static final int MAX_QUEUED = 64;

    private final ThreadPoolExecutor executor;

    BackgroundThread(String name) {
        this(name, 1, new ArrayBlockingQueue<>(MAX_QUEUED));
    }

    private BackgroundThread(String name, int mostThreads, BlockingQueue<Runnable> queue) {
        executor = new ThreadPoolExecutor(
                1, mostThreads, 2, TimeUnit.SECONDS, queue, work -> Threads.createDaemon(name, work));
        executor.allowCoreThreadTimeOut(true);
    }

    /** Creates an instance that runs each task on a separate thread. The caller must limit how many run at once. */
    static BackgroundThread withThreadPerTask(String name) {
        return new BackgroundThread(name, Integer.MAX_VALUE, new SynchronousQueue<>());
    }

    /**
     * Queues a task. Returns false if the queue is full, or after {@link #close}.
     *
     * @param onFailure receives the task's exception, on the background thread. If this callback itself throws an
     *     {@code OutOfMemoryError}, it is called again until it succeeds
     */
    boolean execute(Runnable work, Consumer<Throwable> onFailure) {
        try {
            executor.execute(() -> {
                try {
                    work.run();
                } catch (Throwable e) {
                    SupervisedThread.retryOnOutOfMemory(Long.MAX_VALUE, () -> onFailure.accept(e));
                }
            });
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    void close() {
        executor.shutdownNow();
    }
}
