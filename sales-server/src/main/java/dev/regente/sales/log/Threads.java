package dev.regente.sales.log;

import dev.regente.election.observe.QueuedLog;
import java.util.concurrent.ThreadFactory;

/**
 * Creates the threads of the server. They are daemons, which do not keep the program alive, and none ends unnoticed: a
 * failure reaches the handler for uncaught exceptions, with which {@code regente server} ends its process.
 */
public final class Threads {
    private static final QueuedLog LOG = QueuedLog.of(Threads.class).onAllThreads();

    private Threads() {}

    /** Returns a thread without which the server cannot work, not started yet. An exception that ends it is an error. */
    public static Thread daemon(String name, Runnable work) {
        return newThread(name, () -> {
            try {
                work.run();
            } catch (RuntimeException e) {
                throw new AssertionError("the thread " + name + " has failed", e);
            }
        });
    }

    /** Returns a factory of daemon threads, for an executor. */
    public static ThreadFactory daemons(String name) {
        return work -> newThread(name, work);
    }

    private static Thread newThread(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        return thread;
    }

    /**
     * Returns a task that an executor can repeat. An executor never again calls one that has thrown something, and tells
     * nobody: so an exception is logged, and an error is passed to the handler for uncaught exceptions.
     */
    public static Runnable repeatable(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                LOG.error("a defect in the thread {}", Thread.currentThread().getName(), e);
            } catch (Error e) {
                Thread current = Thread.currentThread();
                current.getUncaughtExceptionHandler().uncaughtException(current, e);
            }
        };
    }

    /** Waits until a thread ends, for five seconds at most. */
    public static void awaitEnd(Thread thread) {
        try {
            thread.join(5_000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
