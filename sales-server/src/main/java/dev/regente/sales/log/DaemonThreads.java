package dev.regente.sales.log;

import dev.regente.election.observe.QueuedLog;
import java.util.concurrent.ThreadFactory;

/**
 * Creates the server's background threads. They are daemon threads, so they do not keep the JVM alive. A failure that
 * ends a thread reaches the uncaught exception handler, which exits the process when it runs as {@code regente server}.
 */
public final class DaemonThreads {
    private static final QueuedLog LOG =
            QueuedLog.of("dev.regente.sales.log.Threads").onAllThreads();

    private DaemonThreads() {}

    /**
     * Creates an unstarted thread that the server cannot work without. An exception in it is rethrown as a fatal error.
     */
    public static Thread newDaemon(String name, Runnable work) {
        return newThread(name, () -> {
            try {
                work.run();
            } catch (RuntimeException e) {
                throw new AssertionError("The thread " + name + " failed with an unexpected exception", e);
            }
        });
    }

    /** Returns a factory of daemon threads, for an executor. */
    public static ThreadFactory newDaemonFactory(String name) {
        return work -> newThread(name, work);
    }

    private static Thread newThread(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        return thread;
    }

    /**
     * Wraps a task for periodic execution. An executor silently cancels a periodic task that throws, so the wrapper
     * logs exceptions and passes errors to the uncaught exception handler.
     */
    public static Runnable withFailureReporting(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                LOG.error(
                        "Unexpected error in the thread {}. This is a bug; please report it",
                        Thread.currentThread().getName(),
                        e);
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
