package dev.regente.sales.log;

import dev.regente.election.observe.QueuedLog;
import java.util.concurrent.ThreadFactory;

/**
 * Creates the server's background threads. They are daemon threads, so they do not keep the JVM alive. If a thread dies
 * of an exception, the JVM's uncaught exception handler is called. In a process started with {@code regente server},
 * that handler exits the process.
 */
public final class DaemonThreads {
    private static final QueuedLog LOG = QueuedLog.of(DaemonThreads.class).onAllThreads();

    private DaemonThreads() {}

    /**
     * Creates, but does not start, a daemon thread that the server cannot work without. If {@code work} throws an
     * exception, the thread rethrows it as an {@code AssertionError}, which is treated as fatal.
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
     * Wraps a task that an executor will run periodically, so that its failures are noticed. Without the wrapper, the
     * executor would silently cancel a task that throws. The wrapper logs a {@code RuntimeException}, and passes an
     * {@code Error} to the thread's uncaught exception handler.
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
